package dev.quorate.e2e.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.GrayFault;
import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.MemberModes;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A restart is requested immediately after another voter has failed in a way that the leader has
 * not noticed yet. The operator must postpone the restart, and {@code doctor} must name the cause.
 */
@Tag("node")
class GrayFailureE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-gray-failure";

  private CliRunner cliRunner;

  @BeforeAll
  void startEnsemble() throws IOException {
    setUpInNamespace(NAMESPACE);
    zk.apply(TestEnvironment.threeMemberManifest());
    zk.awaitReady();
    cliRunner = CliRunner.using(cluster.kubeconfig());
  }

  @ParameterizedTest
  @Order(1)
  @CsvSource({"PARTITION, PeerUnreachable", "HUNG_DISK, DiskHangs"})
  void faultPostponesRestartInIdleEnsemble(GrayFault fault, String cause, TestReporter reporter)
      throws IOException {
    restartDuring(fault, zk.followers().getFirst(), cause, reporter);
  }

  @Test
  @Order(2)
  void clientsConnect() throws Exception {
    load = ClientLoad.start(zk::addresses);
    await("writes are acknowledged", () -> load.acknowledged() > 0);
  }

  @ParameterizedTest
  @Order(3)
  @CsvSource({
    "PARTITION, PeerUnreachable",
    "PARTITION_TOWARDS_LEADER, PeerUnreachable",
    "PARTITION_FROM_LEADER, PeerUnreachable",
    "HUNG_DISK, DiskHangs"
  })
  void faultPostponesRestartInBusyEnsemble(GrayFault fault, String cause, TestReporter reporter)
      throws IOException {
    restartDuring(fault, zk.followers().getFirst(), cause, reporter);
  }

  @Test
  @Order(4)
  void frozenFollowerPostponesRestart(TestReporter reporter) throws IOException {
    restartDuring(GrayFault.FROZEN_PROCESS, zk.followers().getFirst(), "", reporter);
  }

  /** The two followers commit without the leader's disk, so ZooKeeper itself never reacts. */
  @Test
  @Order(5)
  void leaderWithHungDiskPostponesRestart(TestReporter reporter) throws IOException {
    restartDuring(GrayFault.HUNG_DISK, zk.leader(), "DiskHangs", reporter);
  }

  @Test
  @Order(6)
  void noAcknowledgedWriteWasLost(TestReporter reporter) throws Exception {
    // A client of the faulty member may lose its session, so sessions are not checked.
    var result = load.stopAndVerify();
    reporter.publishEntry("acknowledged writes", Integer.toString(result.acknowledged()));
    assertThat(result.failures()).isEmpty();
    assertThat(result.lostWrites()).isEmpty();
  }

  /**
   * @param cause the rule that {@code doctor} must report; empty to wait for the member's name only
   */
  private void restartDuring(GrayFault fault, String faulty, String cause, TestReporter reporter)
      throws IOException {
    var addresses = zk.addresses();
    String leader = zk.leader();
    String healthy = zk.followers().getLast();
    String uid = uid(healthy);
    var start = Instant.now();
    try (var _ = fault.inject(addresses.get(faulty), addresses.get(leader))) {
      kubectl("annotate", "pod", healthy, Labels.RESTART + "=true");
      await(() -> assertThat(blockers()).contains(faulty));
      reporter.publishEntry(fault + " on " + faulty + ": status", blockers());
      await(() -> {
        assertThat(uid(healthy)).as("the pod of the healthy follower").isEqualTo(uid);
        assertThat(doctor()).contains(cause.isEmpty() ? faulty : cause + " (" + faulty + ")");
      });
      reporter.publishEntry("doctor after " + formatElapsed(start), "\n" + doctor());
      if (load != null) {
        reporter.publishEntry("writes", load.formatTimings(start));
      }
      assertThat(MemberModes.modeAt(addresses.get(leader))).isEqualTo("leader");
      assertThat(MemberModes.modeAt(addresses.get(healthy))).isEqualTo("follower");
    }
    await("the postponed restart", () -> !uid(healthy).equals(uid));
    zk.awaitReady();
    await(() -> assertThat(doctor()).doesNotContain("PeerUnreachable", "DiskHangs"));
  }

  /** Empty once the pod is being deleted. */
  private String uid(String name) {
    var pod = cluster.client().pods().inNamespace(NAMESPACE).withName(name).get();
    return pod == null || pod.isMarkedForDeletion() ? "" : pod.getMetadata().getUid();
  }

  private String blockers() {
    return kubectl("get", "zkc", "zk", "-o", "jsonpath={.status.blocked}");
  }

  private String doctor() {
    return cliRunner.run("doctor", "zk", "--namespace=" + NAMESPACE).out();
  }
}
