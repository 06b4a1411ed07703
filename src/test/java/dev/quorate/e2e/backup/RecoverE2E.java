package dev.quorate.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.EnsembleOnCluster;
import dev.quorate.e2e.RealCluster;
import dev.quorate.e2e.SlowlyTerminatingPod;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.load.ClientLoad;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two of three volumes are lost, and the ensemble is recovered from the third one. */
@Tag("node")
class RecoverE2E {
  private static final String NAMESPACE = "e2e-recover";
  private static final int ZNODES = 200;

  private static void loseVolume(RealCluster cluster, int ordinal) {
    cluster.kubectl("-n", NAMESPACE, "delete", "pvc/data-zk-" + ordinal, "--wait=false");
    cluster.kubectl("-n", NAMESPACE, "delete", "pod/zk-" + ordinal, "--wait=false");
  }

  @Test
  void recoveryServesSurvivingMembersDataToExistingClients() throws Exception {
    try (var env = TestEnvironment.inNamespace(NAMESPACE)) {
      var cliRunner = CliRunner.using(env.cluster().kubeconfig());
      var zk = env.zk();
      zk.apply(TestEnvironment.threeMemberManifest());
      zk.awaitReady();
      try (var client = env.newClient("zk-client")) {
        for (int i = 0; i < ZNODES; i++) {
          client.create().creatingParentsIfNeeded().forPath("/data/" + i);
        }
        var rejected = cliRunner.run("recover", "zk", "-n", NAMESPACE);
        assertThat(rejected.err()).contains("zk has a quorum, so there is nothing to recover");

        loseVolume(env.cluster(), 0);
        loseVolume(env.cluster(), 2);
        zk.awaitCondition("QuorumAvailable", "False QuorumLost");
        zk.awaitMessage("QuorumAvailable", "2 of 3 voters have lost their data", "zk recover zk");
        var preview = cliRunner.run("recover", "zk", "-n", NAMESPACE);
        assertThat(preview.out())
            .contains("zk will be recovered from the data of zk-1", "--from zk-1 --yes");
        var recovery = cliRunner.run("recover", "zk", "-n", NAMESPACE, "--from", "zk-1", "--yes");
        assertThat(recovery.exitCode()).as(recovery.err()).isZero();

        assertThat(client.getChildren().forPath("/data")).hasSize(ZNODES);
        client.create().forPath("/afterwards");
        zk.awaitReady();
        assertThat(client.getChildren().forPath("/data")).hasSize(ZNODES);
        assertThat(preview.out())
            .as("the report on empty volumes")
            .contains("no snapshot found in the data directory");
      }
    }
  }

  @Test
  void secondRecoveryAndSetAsideDataKeepEveryZnode(@TempDir Path folder) throws Exception {
    try (var env = TestEnvironment.inNamespace(NAMESPACE)) {
      var cluster = env.cluster();
      var cli = CliRunner.using(cluster.kubeconfig());
      var zk = env.zk();
      zk.apply(
          TestEnvironment.threeMemberManifest()
              .replace("  storage:\n", "  storage:\n    log: {size: 1Gi}\n"));
      zk.awaitReady();
      try (var client = env.newClient("zk-client")) {
        client.create().forPath("/kept");
        loseVolumes(zk, "zk-1");
        zk.exec(
            "zk-2",
            "for f in /data/version-2/snapshot.* /datalog/version-2/log.*; do echo corrupt >$f; done; kill 1");
        zk.awaitCondition("QuorumAvailable", "False QuorumLost");

        cluster.kubectlIn(NAMESPACE, "annotate", "zkc/zk", Labels.RECOVER_FROM + "=zk-2");
        cluster.await(
            NAMESPACE,
            () ->
                assertThat(cluster.tryKubectl("", "-n", NAMESPACE, "logs", "zk-0").text())
                    .contains("keeps its data until"));
        recover(cli, zk, "zk-0");
        assertThat(client.checkExists().forPath("/kept")).isNotNull();

        // An earlier release left the intact member of a failed recovery in this state.
        var directory = "set-aside-20260101T000000Z";
        zk.exec(
            "zk-1",
            "for v in /data /datalog; do mkdir $v/%1$s; mv $v/version-2 $v/%1$s; done"
                .formatted(directory));
        var file = folder.resolve("old.snapshot.gz").toString();
        assertThat(cli.run("recover", "zk", "-n", NAMESPACE).err())
            .contains("--from zk-1/" + directory);
        assertThat(
                cli.run(
                        "backup",
                        "zk",
                        "-n",
                        NAMESPACE,
                        "--from",
                        "zk-1/" + directory,
                        "--file",
                        file)
                    .out())
            .contains("verified");
        loseVolumes(zk, "zk-0");
        loseVolumes(zk, "zk-2");
        zk.awaitCondition("QuorumAvailable", "False QuorumLost");
        recover(cli, zk, "zk-1/" + directory);
        assertThat(client.checkExists().forPath("/kept")).isNotNull();
      }
    }
  }

  /** A recovery from zk-0 leaves the other voters without pods, so they must be added again. */
  @Test
  void votersRejoinWithoutAnApproval() throws Exception {
    try (var env = TestEnvironment.inNamespace(NAMESPACE)) {
      var zk = env.zk();
      zk.apply(TestEnvironment.threeMemberManifest());
      zk.patchSpec("{\"rollout\":{\"approval\":\"Manual\"}}");
      zk.awaitReady();
      try (var _ = ClientLoad.start(zk::addresses);
          var _ = new SlowlyTerminatingPod(env.cluster(), NAMESPACE, "zk-0")) {
        loseVolume(env.cluster(), 1);
        loseVolume(env.cluster(), 2);
        zk.awaitMessage("QuorumAvailable", "2 of 3 voters have lost their data");
        recover(CliRunner.using(env.cluster().kubeconfig()), zk, "zk-0");
      }
      assertThat(zk.followers()).hasSize(2);

      zk.patchSpec("{\"replicas\":5}");
      zk.awaitCondition("Reconciling", "True WaitingForApproval");
    }
  }

  private static void loseVolumes(EnsembleOnCluster zk, String pod) {
    zk.exec(pod, "rm -rf /data/* /datalog/*; kill 1");
  }

  private static void recover(CliRunner cli, EnsembleOnCluster zk, String source) {
    var recovery = cli.run("recover", "zk", "-n", NAMESPACE, "--from", source, "--yes");
    assertThat(recovery.exitCode()).as(recovery.err()).isZero();
    zk.awaitReady();
  }
}
