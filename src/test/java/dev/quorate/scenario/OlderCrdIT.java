package dev.quorate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Manifests;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The operator was upgraded, but its CRD was not. */
@Tag("failure")
class OlderCrdIT extends EnsembleTestBase {
  @Test
  void statusIsWrittenWithoutTheEstimates() throws Exception {
    var crd = Files.readString(Path.of("crds/zookeeperclusters.zookeeper.quorate.dev.yaml"));
    useCluster(RunningCluster.withOperator("older-crd"));
    kubernetes
        .resource(crd.replaceAll("(?m)^ {14}estimates:\\n(?: {15,}.*\\n)+", ""))
        .forceConflicts()
        .serverSideApply();

    applyAndAwaitReady(Manifests.ensemble(ZK, 1));

    assertThat(user.status(ZK).orElseThrow().estimates()).isNull();
  }
}
