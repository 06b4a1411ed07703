package dev.quorate.scenario.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.MemberStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.scenario.BootstrapRecorder;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.MemberModes;
import dev.quorate.testing.StatusHistory;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Wipes disks before and after the ensemble has formed, while the operator runs. {@code
 * EmptyDiskIT} proves that plain ZooKeeper servers would lose acknowledged writes in these cases.
 */
@Tag("storage")
class WipedDiskIT extends EnsembleTestBase {

  /**
   * Without a quorum, the operator reconciles every second, and the members attempt elections more
   * often than that.
   */
  private static final int MANY_RECONCILES = 8;

  private static final int FEW_RECONCILES = 3;

  @AutoClose private BootstrapRecorder recorder;
  @AutoClose private ClientLoad clients;

  @BeforeAll
  void startMembersWithoutDns() {
    useCluster(RunningCluster.withOperator("wiped-disk"));
    recorder = BootstrapRecorder.of(kubernetes, new ResourceNames("default", ZK, "cluster.local"));
    List.of("zk-0", "zk-1", "zk-2").forEach(memberFaultInjector::suspendDns);
    user.apply(Manifests.ensemble(ZK, 3));
    cluster.await("three pods", () -> liveMembers.pids().size() == 3);
  }

  @Test
  @Order(1)
  void membersWipedBeforeBootstrapCompletesDoNotVote() {
    for (var pod : List.of("zk-1", "zk-2")) {
      memberFaultInjector.resumeDns(pod);
      cluster.await(pod + " bootstraps", () -> hasLogged(pod, "starting ZooKeeper as"));
      memberFaultInjector.freeze(pod);
    }

    List.of("zk-1", "zk-2").parallelStream().forEach(memberFaultInjector::wipe);
    memberFaultInjector.resumeDns("zk-0");

    for (var pod : List.of("zk-1", "zk-2")) {
      cluster.await(
          pod + " is wiped",
          () -> hasLogged(pod, "the volume was wiped after this pod bootstrapped"));
    }
    cluster.await("zk-0 bootstraps", () -> hasLogged("zk-0", "starting ZooKeeper as"));
    cluster.awaitThroughout(
        MANY_RECONCILES, "nobody serves", () -> liveMembers.modes().equals(NONE_SERVING));
    cluster.await(() -> {
      assertThat(states()).containsExactly("zk-0 Electing", "zk-1 Wiped", "zk-2 Wiped");
      assertThat(user.condition(ZK, "Ready")).isEqualTo("False Forming");
      assertThat(user.message(ZK, "Ready"))
          .contains("zk-1: the data volume was empty", "delete the pod");
    });
    assertThat(user.status(ZK).orElseThrow().formed()).isNull();
    assertThat(recorder.bootstrapFlags()).containsExactly(true);
    assertThat(recorder.formedValues()).containsExactly(false);
  }

  private static final List<String> NONE_SERVING =
      List.of(MemberModes.NONE, MemberModes.NONE, MemberModes.NONE);

  @Test
  @Order(2)
  void wipedMembersBootstrapInNewPodsAndOneEnsembleForms() throws Exception {
    memberFaultInjector.deletePod("zk-1");
    memberFaultInjector.deletePod("zk-2");
    user.awaitReady(ZK);
    assertThat(liveMembers.followers()).hasSize(2);
    cluster.await(() -> {
      assertThat(recorder.bootstrapFlags()).containsExactly(true, false);
      assertThat(recorder.formedValues()).containsExactly(false, true);
    });
    clients = ClientLoad.start(liveMembers::addresses);
  }

  @Test
  @Order(3)
  void voterWipedInSamePodResyncsFromLeader() {
    var victim = liveMembers.followers().getFirst();
    awaitAcknowledged();
    int restarts = liveMembers.restarts();
    int reportedWipes = wipesReportedBy(victim);
    try (var history = new StatusHistory(user.resource(ZK))) {
      memberFaultInjector.wipe(victim);
      awaitSyncedAgain(victim);
      assertThat(wipesReportedBy(victim)).isEqualTo(reportedWipes + 1);
      // One restart for the kill, and one for the exit that reports the wiped disk.
      assertThat(liveMembers.restarts()).isEqualTo(restarts + 2);
      awaitReportedAsWiped(victim, history);
    }
  }

  @Test
  @Order(4)
  void voterWipedInNewPodResyncsFromLeader() {
    var victim = liveMembers.followers().getLast();
    awaitAcknowledged();
    int reportedWipes = wipesReportedBy(victim);
    try (var history = new StatusHistory(user.resource(ZK))) {
      memberFaultInjector.replaceOnEmptyDisk(victim);
      awaitSyncedAgain(victim);
      assertThat(wipesReportedBy(victim)).isEqualTo(reportedWipes + 1);
      awaitReportedAsWiped(victim, history);
    }
  }

  /**
   * The member with all writes is down, one member has missed some writes, and one has lost its
   * disk. The latter two are a majority, but must not serve.
   */
  @Test
  @Order(5)
  void wipedVoterDoesNotVoteEvenIfQuorumNeedsIt(TestReporter reporter) {
    var lagging = liveMembers.followers().getFirst();
    var wiped = liveMembers.followers().getLast();
    var leader = liveMembers.awaitLeader();
    memberFaultInjector.freeze(lagging);
    awaitAcknowledged();
    memberFaultInjector.suspendDns(leader);
    liveMembers.kill(List.of(leader, wiped));
    memberFaultInjector.wipe(wiped);
    int acknowledgedBefore = finalAcknowledgedCount();
    memberFaultInjector.thaw(lagging);

    cluster.await(
        wiped + " joins", () -> liveMembers.startDecisions(wiped).getLast().contains("joins"));
    cluster.awaitThroughout(
        MANY_RECONCILES, "nobody serves", () -> !liveMembers.modes().contains("leader"));
    assertThat(clients.acknowledged()).isEqualTo(acknowledgedBefore);
    cluster.await(() -> {
      assertThat(user.condition(ZK, "QuorumAvailable")).startsWith("False");
      assertThat(states()).contains(wiped + " Wiped", lagging + " Electing");
    });
    cluster.awaitReconcilesWithoutWrites(FEW_RECONCILES);
    reporter.publishEntry("Ready says", user.message(ZK, "Ready"));

    memberFaultInjector.resumeDns(leader);
    user.awaitReady(ZK);
    awaitAcknowledged();
    assertThat(liveMembers.startDecisions(wiped).getLast()).contains("joins as an observer");
  }

  @Test
  @Order(6)
  void noAcknowledgedWriteIsLost(TestReporter reporter) throws Exception {
    var result = clients.stopAndVerify();
    reporter.publishEntry("acknowledged writes", Integer.toString(result.acknowledged()));
    assertThat(result.failures()).isEmpty();
    assertThat(result.acknowledged()).isGreaterThan(200);
    assertThat(result.lostWrites()).isEmpty();
    assertThat(result.staleReads()).isEmpty();
    assertThat(recorder.bootstrapFlags()).containsExactly(true, false);
    assertThat(recorder.formedValues()).containsExactly(false, true);
  }

  /**
   * Waits until the count is stable, because a client counts a write shortly after it was
   * acknowledged.
   */
  private int finalAcknowledgedCount() {
    var seen = new AtomicInteger();
    cluster.awaitThroughout(
        FEW_RECONCILES,
        "the last acknowledgement",
        () -> seen.getAndSet(clients.acknowledged()) == clients.acknowledged());
    return seen.get();
  }

  private void awaitAcknowledged() {
    int acknowledgedBefore = clients.acknowledged();
    cluster.await("some writes", () -> clients.acknowledged() > acknowledgedBefore + 50);
  }

  private void awaitSyncedAgain(String pod) {
    cluster.await(
        pod + " joins",
        () -> liveMembers.startDecisions(pod).getLast().contains("joins as an observer"));
    user.awaitReady(ZK);
    assertThat(liveMembers.followers()).contains(pod);
    user.awaitEvents(ZK, "DiskWiped", "MemberRecovered");
    awaitAcknowledged();
  }

  private void awaitReportedAsWiped(String pod, StatusHistory history) {
    cluster.await(() -> {
      assertThat(history.transitionsOf("Degraded")).contains("True DiskWiped");
      assertThat(history.statuses())
          .flatExtracting(ZookeeperClusterStatus::members)
          .anyMatch(member -> member.name().equals(pod) && member.state().equals("Wiped"));
    });
  }

  private List<String> states() {
    return user.status(ZK).orElseThrow().members().stream()
        .map((MemberStatus m) -> m.name() + " " + m.state())
        .toList();
  }

  private boolean hasLogged(String pod, String text) {
    return liveMembers.log(pod).stream().anyMatch(line -> line.contains(text));
  }

  /** Returns how often the start script has exited because of a wiped disk. */
  private int wipesReportedBy(String pod) {
    return (int)
        liveMembers.log(pod).stream().filter(line -> line.contains("is a voter, but")).count();
  }
}
