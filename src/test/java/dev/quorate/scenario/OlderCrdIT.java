package dev.quorate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Manifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The operator was upgraded, but its CRD was not. */
@Tag("failure")
class OlderCrdIT extends EnsembleTestBase {
  @Test
  void statusLacksTheNewFieldsOnlyUntilTheCrdIsUpgraded() throws Exception {
    useCluster(RunningCluster.withOperator("older-crd"));
    installCrdWithout("estimates|operator");

    applyAndAwaitReady(Manifests.ensemble(ZK, 1));

    assertThat(user.status(ZK).orElseThrow().estimates()).isNull();

    installCrdWithout("nothing");
    applyAndAwaitReady(Manifests.ensemble(ZK, 1, "rollout: {canarySoakSeconds: 1}"));

    cluster.await(() -> assertThat(user.status(ZK).orElseThrow().operator()).isNotNull());
  }

  private void installCrdWithout(String statusFields) throws IOException {
    var crd = Files.readString(Path.of("crds/zookeeperclusters.zookeeper.quorate.dev.yaml"));
    kubernetes
        .resource(crd.replaceAll("(?m)^ {14}(%s):\\n(?: {15,}.*\\n)+".formatted(statusFields), ""))
        .forceConflicts()
        .serverSideApply();
  }
}
