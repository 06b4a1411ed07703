package dev.quorate.scenario.backup;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.cli.Main;
import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.Manifests;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restores a backup file from the user's machine into a single-member ensemble, and then scales the
 * ensemble up.
 */
@Tag("cli")
class FileRestoreIT {
  private static final String ZK = "zk";

  @Test
  void restoredFileIsServedImmediatelyAndAfterScaleUp(@TempDir Path folder) throws Exception {
    try (var cluster = RunningCluster.withOperator("file-restore")) {
      var user = cluster.user();
      var cliRunner = CliRunner.using(cluster.local().kubeconfig());
      var file = folder.resolve("zk.snapshot.gz").toString();
      var start = Instant.now();
      user.apply(Manifests.ensemble(ZK, 1));
      user.awaitReady(ZK);
      create(cluster, "/before");
      var backup = cliRunner.run("backup", ZK, "--file", file);
      assertThat(backup.exitCode()).as(backup.err()).isZero();
      create(cluster, "/after");

      var rejected = cliRunner.run("restore", ZK, file);
      assertThat(rejected.exitCode()).isEqualTo(2);
      assertThat(rejected.err()).contains("zk already contains znodes", "--replace");
      assertThat(rootZnodes(cluster)).contains("before", "after");

      assertSignalLeavesNoUpload(cluster, file, folder.resolve("output"));

      // A user who has decrypted and decompressed a stored backup has a file like this.
      var unpacked = folder.resolve("zk.snapshot");
      try (var packed = new GZIPInputStream(Files.newInputStream(Path.of(file)))) {
        Files.copy(packed, unpacked);
      }
      var restored = cliRunner.run("restore", ZK, unpacked.toString(), "--replace");
      assertThat(restored.exitCode()).as(restored.out() + restored.err()).isZero();
      assertThat(restored.out()).contains("Restore complete: zk-0 serves");
      assertThat(rootZnodes(cluster)).contains("before").doesNotContain("after");

      var pod = cluster.liveMembers(ZK).uids();
      var again = cliRunner.run("restore", ZK, file, "--replace");
      assertThat(again.exitCode()).as(again.out() + again.err()).isZero();
      assertThat(again.out()).contains("zk-0 already has exactly the data of this backup");
      assertThat(cluster.liveMembers(ZK).uids()).isEqualTo(pod);
      assertThat(create(cluster, "/later") >>> Integer.SIZE)
          .as("an epoch above any that clients of a lost ensemble have seen")
          .isGreaterThanOrEqualTo(start.getEpochSecond() / 60);
      var overwritten = cliRunner.run("restore", ZK, file, "--replace");
      assertThat(overwritten.out()).contains("Restore complete: zk-0 serves");
      assertThat(rootZnodes(cluster)).contains("before").doesNotContain("later");

      user.apply(Manifests.ensemble(ZK, 3));
      var withThreeMembers = cliRunner.run("restore", ZK, file, "--replace");
      assertThat(withThreeMembers.exitCode()).isEqualTo(2);
      assertThat(withThreeMembers.err()).contains("zk has spec.replicas 3", "--replicas=1");
      user.awaitReady(ZK);
      assertThat(cluster.liveMembers(ZK).pods()).hasSize(3);
      assertThat(rootZnodes(cluster)).contains("before").doesNotContain("after");
    }
  }

  /** The member would install an upload that is left behind at its next restart. */
  private static void assertSignalLeavesNoUpload(RunningCluster cluster, String file, Path output)
      throws Exception {
    var upload =
        cluster.local().kubelet().volumeDirectory("default", "data-zk-0").resolve("to-restore");
    try (var deletion =
        cluster
            .local()
            .api()
            .faultInjector()
            .inject(
                request -> request.verb().equals("delete") && request.resource().equals("pods"),
                new Fault.Delay(Duration.ofHours(1)))) {
      var command =
          new ProcessBuilder(
                  ProcessHandle.current().info().command().orElseThrow(),
                  "-cp",
                  System.getProperty("java.class.path"),
                  Main.class.getName(),
                  "restore",
                  ZK,
                  file,
                  "--replace",
                  "--kubeconfig=" + cluster.local().kubeconfig())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      try {
        cluster.await("the attempt to delete the pod", () -> deletion.hits() > 0);
        assertThat(upload).exists();
      } finally {
        command.destroy();
        command.waitFor();
      }
      assertThat(upload).doesNotExist();
      assertThat(output).content().contains("Nothing was restored");
    }
  }

  /** Creates the znode and returns the zxid of the transaction. */
  private static long create(RunningCluster cluster, String path) throws Exception {
    var client = cluster.liveMembers(ZK).connect();
    var stat = new Stat();
    client.create(path, new byte[0], OPEN_ACL_UNSAFE, PERSISTENT, stat);
    client.close();
    return stat.getCzxid();
  }

  private static List<String> rootZnodes(RunningCluster cluster) throws Exception {
    var client = cluster.liveMembers(ZK).connect();
    try {
      return client.getChildren("/", false);
    } finally {
      client.close();
    }
  }
}
