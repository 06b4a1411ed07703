package dev.quorate.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.GrayFault;
import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.SlowlyTerminatingPod;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.scenario.load.ClientLoad;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/** Restarts members that lose their data with their pod, on a real node under client load. */
@Tag("node")
class EphemeralE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-ephemeral";

  @BeforeAll
  void startSingleMemberUnderLoad() throws Exception {
    setUpInNamespace(NAMESPACE);
    zk.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperCluster
        metadata: {name: zk}
        spec:
          replicas: 1
          storage: {type: Ephemeral, acknowledgeDataLoss: true}
          jvm: {heap: 128Mi, options: ["-XX:TieredStopAtLevel=1"]}
          rollout: {canarySoakSeconds: 5}
        """);
    zk.awaitReady();
    load = ClientLoad.start(zk::addresses);
    await("acknowledged writes", () -> load.acknowledged() > 50);
  }

  @Test
  @Order(1)
  void singleMemberRestartsOnlyAfterOthersHaveCopiedItsData() {
    var before = zk.uids();

    zk.patchSpec("{\"config\":{\"maxClientCnxns\":\"70\"}}");
    await(() -> assertThat(blockers()).contains("RestartWouldLoseData"));
    assertThat(zk.uids()).isEqualTo(before);

    kubectl("scale", "zkc/zk", "--replicas=3");
    awaitReplacementOf(before);
  }

  @Test
  @Order(2)
  void threeMembersRestartOneAtATimeWithASlowPod(TestReporter reporter) throws Exception {
    var before = zk.uids();
    var start = Instant.now();

    try (var _ = new SlowlyTerminatingPod(cluster, NAMESPACE, zk.followers().getFirst())) {
      zk.patchSpec("{\"config\":{\"maxClientCnxns\":\"80\"}}");
      awaitReplacementOf(before);
    }

    reporter.publishEntry("change to Ready", formatElapsed(start));
    reporter.publishEntry("longest write gap", load.longestWriteGap(start).toMillis() + " ms");
  }

  @Test
  @Order(3)
  void noAcknowledgedWriteAndNoSessionWasLost(TestReporter reporter) throws Exception {
    assertThat(load.assertGuaranteesKept(reporter).acknowledged()).isGreaterThan(100);
  }

  @Test
  @Order(4)
  void dataOfTheLastMemberIsRecovered() throws Exception {
    load.close();
    kubectl("delete", "pod", "zk-0", "zk-2");
    zk.awaitMessage("Ready", "kubectl zk recover zk");
    crashSurvivor();

    var recovery =
        CliRunner.using(cluster.kubeconfig()).run("recover", "zk", "-n", NAMESPACE, "--yes");

    assertThat(recovery.exitCode()).as(recovery.out() + recovery.err()).isZero();
    zk.awaitReady();
    assertThat(load.findLostWrites()).isEmpty();
  }

  @Test
  @Order(5)
  void backupMovesTheDataToPersistentStorage(@TempDir Path folder) throws Exception {
    var cli = CliRunner.using(cluster.kubeconfig());
    var file = folder.resolve("zk.snapshot.gz").toString();
    assertThat(cli.run("backup", "zk", "-n", NAMESPACE, "--file", file).exitCode()).isZero();
    assertThat(cli.run("restore", "zk", "-n", NAMESPACE, file).err()).contains("ephemeral storage");
    assertFormsAgainWithoutData();

    kubectl("delete", "zkc", "zk", "--cascade=foreground");
    zk.apply(TestEnvironment.threeMemberManifest().replace("replicas: 3", "replicas: 1"));
    zk.awaitReady();
    var restore = cli.run("restore", "zk", "-n", NAMESPACE, file);

    assertThat(restore.exitCode()).as(restore.err()).isZero();
    assertThat(load.findLostWrites()).isEmpty();
  }

  /** The kubelet still reports the exit code with which this pod first found its volume empty. */
  private void crashSurvivor() {
    var pods = zk.uids();
    GrayFault.findServerProcess(zk.addresses().get("zk-1")).destroyForcibly();
    await(() ->
        assertThat(kubectl("get", "pod/zk-1", "-o", "jsonpath={.status.containerStatuses[0]}"))
            .contains("\"running\"", "\"restartCount\":2"));
    assertThat(zk.uids()).isEqualTo(pods);
    assertThat(kubectl("get", "events")).doesNotContain("EphemeralDataLost");
  }

  private void assertFormsAgainWithoutData() {
    kubectl("delete", "pod", "zk-0", "zk-1", "zk-2");
    await(() -> assertThat(kubectl("get", "events")).containsPattern("Warning +EphemeralDataLost"));
    zk.awaitReady();
    assertThat(load.findLostWrites()).isNotEmpty();
  }

  private String blockers() {
    return kubectl("get", "zkc/zk", "-o", "jsonpath={.status.blocked}");
  }

  private void awaitReplacementOf(List<String> uids) {
    await(() -> assertThat(zk.uids()).hasSize(3).doesNotContainAnyElementsOf(uids));
    zk.awaitReady();
  }
}
