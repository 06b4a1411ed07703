package dev.quorate.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.TestEnvironment;
import dev.quorate.e2e.WorkersTestBase;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Moves an ensemble under client load to another node pool, with the commands of the guide. */
class NodePoolE2E extends WorkersTestBase {
  private GuideReader reader;

  @BeforeAll
  void labelNodes(@TempDir Path folder) throws Exception {
    setUpInNamespace("e2e-node-pool");
    reader = new GuideReader(cluster, namespace(), folder);
    cluster.kubectl("label", "--overwrite", "node", "worker-1", "pool=old");
    cluster.kubectl("label", "--overwrite", "node", "worker-2", "worker-3", "pool=new");
  }

  @AfterAll
  void removeLabels() {
    cluster.kubectl("label", "node", "--all", "pool-");
  }

  @ParameterizedTest
  @CsvSource({"standard, -o wide", "local, replace"})
  void membersMoveWithoutLosingAWriteOrASession(
      String storageClass, String partOfCommands, TestReporter reporter) throws Exception {
    zk.delete();
    zk.deleteVolumes();
    zk.apply(
        TestEnvironment.threeMemberManifest()
            .replace("size: 1Gi", "size: 1Gi\n      storageClassName: " + storageClass)
            .replace("  pod:\n", "  pod:\n    nodeSelector: {pool: old}\n"));
    zk.awaitReady();
    assertThat(zk.nodes()).containsExactly("worker-1");

    underLoad(
        reporter,
        _ -> {
          reader.run(GuideReader.example("node-maintenance", partOfCommands));
          assertThat(zk.nodes()).isNotEmpty().isSubsetOf("worker-2", "worker-3");
        });
  }
}
