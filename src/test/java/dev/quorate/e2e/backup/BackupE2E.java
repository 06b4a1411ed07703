package dev.quorate.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.EnsembleOnCluster;
import dev.quorate.e2e.TestEnvironment;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes a backup during writes and restores it into another ensemble, without losing any earlier
 * write.
 */
@Tag("node")
class BackupE2E {
  private static final String NAMESPACE = "e2e-backup";

  @TempDir Path folder;

  private static String ensemble(String name, int replicas) {
    return """
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperCluster
    metadata: {name: %s}
    spec:
      replicas: %d
      jvm: {heap: 96Mi}
      storage: {data: {size: 1Gi}}
    """
        .formatted(name, replicas);
  }

  @Test
  void writesAcknowledgedBeforeBackupExistAfterRestore() throws Exception {
    try (var env = TestEnvironment.inNamespace(NAMESPACE)) {
      var cliRunner = CliRunner.using(env.cluster().kubeconfig());
      var file = folder.resolve("backup.gz").toString();
      var zk = env.zk();
      zk.apply(ensemble("zk", 1));
      zk.awaitReady();
      int before;
      try (var writer = env.newClient("zk-client");
          var writes = new NumberedZnodeWriter(writer, "/data")) {
        env.cluster().await("writes", NAMESPACE, () -> writes.acknowledged() > 500);
        before = writes.acknowledged();
        var backup = cliRunner.run("backup", "zk", "-n", NAMESPACE, "--file", file);
        assertThat(backup.exitCode()).as(backup.err()).isZero();
      }

      var copy = new EnsembleOnCluster(env.cluster(), NAMESPACE, "copy");
      copy.apply(ensemble("copy", 1));
      copy.awaitReady();
      var rejected = cliRunner.run("restore", "zk", file, "-n", NAMESPACE);
      assertThat(rejected.err()).contains("zk already contains znodes", "--replace");
      var restored = cliRunner.run("restore", "copy", file, "-n", NAMESPACE);
      assertThat(restored.exitCode()).as(restored.err()).isZero();
      copy.apply(ensemble("copy", 3));
      copy.awaitReady();
      try (var reader = env.newClient("copy-client")) {
        assertThat(reader.getChildren().forPath("/data")).hasSizeGreaterThanOrEqualTo(before);
        reader.create().forPath("/afterwards");
      }
    }
  }
}
