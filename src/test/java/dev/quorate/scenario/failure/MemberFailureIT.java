package dev.quorate.scenario.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.StatusInvariant;
import dev.quorate.scenario.StatusSample;
import dev.quorate.scenario.StatusSampler;
import dev.quorate.testing.Manifests;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Kills servers under client load, first one at a time and then more than the quorum tolerates. */
class MemberFailureIT extends EnsembleTestBase {

  @AutoClose private StatusSampler statusSampler;
  private Instant startTime;
  private List<String> pods;

  @BeforeAll
  void setUpEnsembleUnderLoad() throws Exception {
    startEnsemble("member-failure", Manifests.ensemble(ZK, 3));
    pods = liveMembers.uids();
    startLoad();
    statusSampler = StatusSampler.of(cluster, ZK);
    cluster.awaitReconcilesWithoutWrites(2);
    startTime = Instant.now();
  }

  /**
   * The follower stays in the dynamic configuration, because removing and adding it again would
   * take minutes.
   */
  @Test
  @Order(1)
  void killedFollowerRecovers(TestReporter reporter) {
    killAndAwait(
        List.of(liveMembers.followers().getFirst()), MemberFailureIT::isOneVoterDown, reporter);
  }

  @Test
  @Order(2)
  void killedLeaderRecovers(TestReporter reporter) {
    var victim = liveMembers.awaitLeader();
    long firstEpoch = liveMembers.epoch();
    killAndAwait(List.of(victim), MemberFailureIT::isOneVoterDown, reporter);
    cluster.await(() ->
        assertThat(user.leaderHistory(ZK))
            .containsExactly(
                "%s -> %s in %d: process ended (exit code 137)"
                    .formatted(victim, liveMembers.awaitLeader(), liveMembers.epoch()),
                "? -> %s in %d: first leader that was seen".formatted(victim, firstEpoch)));
  }

  @Test
  @Order(3)
  void allMembersRecoverAfterBeingKilledTogether(TestReporter reporter) {
    killAndAwait(liveMembers.pods(), MemberFailureIT::isQuorumLost, reporter);
    cluster.await(() ->
        assertThat(user.leaderHistory(ZK))
            .first()
            .asString()
            .matches(
                "zk-. -> %s in %d: process ended \\(exit code 137\\)"
                    .formatted(liveMembers.awaitLeader(), liveMembers.epoch())));
  }

  private static boolean isOneVoterDown(StatusSample statusSample) {
    return statusSample.unsyncedVoters() == 1
        && statusSample.leader().isPresent()
        && statusSample.isConditionTrue("QuorumAvailable")
        && !statusSample.isConditionTrue("Ready");
  }

  private static boolean isQuorumLost(StatusSample statusSample) {
    return statusSample.leader().isEmpty()
        && !statusSample.isConditionTrue("QuorumAvailable")
        && !statusSample.isConditionTrue("Ready");
  }

  /**
   * Keeps the victims from starting until the outage has been sampled and the operator has reported
   * it, so that the status is really tested.
   */
  private void killAndAwait(
      List<String> victims, Predicate<StatusSample> outageSeen, TestReporter reporter) {
    int restarts = liveMembers.restarts();
    awaitWrites();
    victims.forEach(memberFaultInjector::suspendDns);
    var killedAt = Instant.now();
    liveMembers.kill(victims);
    statusSampler.awaitSample(victims + " are away", outageSeen);
    victims.forEach(memberFaultInjector::resumeDns);
    var releasedAt = Instant.now();
    cluster.await("restart", () -> liveMembers.restarts() == restarts + victims.size());
    user.awaitReady(ZK);
    reporter.publishEntry("start to Ready", formatElapsed(releasedAt));
    statusSampler.awaitSample(
        "all serve",
        statusSample -> statusSample.allMembersServe() && statusSample.isConditionTrue("Ready"));
    int acknowledgedBefore = load.acknowledged();
    cluster.await("writes again", () -> load.acknowledged() > acknowledgedBefore);
    reporter.publishEntry("longest write gap", load.longestWriteGap(killedAt).toMillis() + " ms");
  }

  private static String formatElapsed(Instant start) {
    return Duration.between(start, Instant.now()).toMillis() + " ms";
  }

  /**
   * The PDB follows the failure tolerance of the ensemble. All other writes only report what
   * happened.
   */
  @Test
  @Order(5)
  void operatorWritesOnlyStatusPdbAndEvents(TestReporter reporter) {
    var writes = cluster.operatorRequests().writesSince(startTime);
    reporter.publishEntry("writes of the operator", Integer.toString(writes.size()));
    assertThat(writes)
        .allMatch(write ->
            write.equals("apply zookeeperclusters/status zk")
                || write.equals("apply poddisruptionbudgets zk")
                || write.matches("(create|patch) events .*"));
    assertThat(liveMembers.uids()).isEqualTo(pods);
    assertThat(liveMembers.restarts()).isEqualTo(1 + 1 + 3);
  }

  @ParameterizedTest
  @EnumSource
  @Order(6)
  void statusIsCorrectWithinBoundedReconciles(StatusInvariant statement, TestReporter reporter) {
    int longest = statement.longestViolation(statusSampler.samples());
    reporter.publishEntry(statement + " wrong for at most", longest + " reconciliations");
    assertThat(longest).isLessThanOrEqualTo(StatusInvariant.MAX_STALE_RECONCILES);
  }

  /**
   * If starting a member required a reconfig, it would deadlock, because a reconfig requires a
   * quorum (NewConfigNoQuorum).
   */
  @Test
  @Order(7)
  @Tag("failure")
  void deletedMajorityRecoversWithoutReconfig() {
    var version = liveMembers.awaitConfigVersion();
    deleteAndAwaitNewPods(List.of(liveMembers.awaitLeader(), liveMembers.followers().getFirst()));
    user.awaitReady(ZK);
    assertThat(liveMembers.awaitConfigVersion()).isEqualTo(version);
  }

  /** This holds even if that member has a lower ordinal. */
  @Test
  @Order(8)
  @Tag("failure")
  void memberThatCannotStartDoesNotBlockOthers() {
    memberFaultInjector.suspendDns("zk-0");
    deleteAndAwaitNewPods(liveMembers.pods());
    cluster.await("the others serve", () -> liveMembers.leader().isPresent());
    assertThat(liveMembers.mode("zk-0")).isEqualTo("-");
    cluster.await(() -> assertThat(user.condition(ZK, "Ready")).startsWith("False"));
    int acknowledgedBefore = load.acknowledged();
    cluster.await("writes without it", () -> load.acknowledged() > acknowledgedBefore + 20);
    memberFaultInjector.resumeDns("zk-0");
    user.awaitReady(ZK);
  }

  private void deleteAndAwaitNewPods(List<String> lost) {
    var before = liveMembers.uids();
    lost.forEach(memberFaultInjector::deletePod);
    cluster.await(
        "all pods again",
        () ->
            liveMembers.pods().size() == 3
                && 3 - lost.size() == countUnchanged(before, liveMembers.uids()));
  }

  private static long countUnchanged(List<String> before, List<String> now) {
    return now.stream().filter(before::contains).count();
  }
}
