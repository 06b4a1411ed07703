package dev.quorate.ensemble.status;

import static dev.quorate.testing.ObservedStates.healthy;
import static dev.quorate.testing.ObservedStates.starting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.LeaderStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MembershipChange;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.ReportedStatus;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Reconciliations are one second apart. Each test starts with zk-1 as the leader in epoch 3. */
class LeaderHistoryTest {
  private static final Instant LATER = ObservedStates.NOW.plusSeconds(2);
  private static final Action EVICTION =
      new Action.EvictPod(new MemberId(2), "zk-1", "uid", "1", false, false, "zk-1 is restarted");

  private static final Action REMOVAL =
      new Action.Reconfigure(
          new MemberId(2),
          MembershipChange.leave(new MemberId(2)),
          healthy(3).build().quorum().config().ifKnown().orElseThrow(),
          List.of("127.0.1.1:2181"),
          "zk-1 leaves");

  private static ReconcileSequence initialSequence() {
    return new ReconcileSequence().reconcile(healthy(3));
  }

  /** Three voters that serve after an election. */
  private static ObservedStates afterElection(int leader, long epoch) {
    return healthy(3).leader(leader).epoch(epoch);
  }

  private static List<String> history(ReconcileSequence sequence) {
    return ReportedStatus.leaderHistory(sequence.status());
  }

  private static List<Boolean> plannedFlags(
      ZookeeperClusterStatus before, ReconcileSequence sequence) {
    return LeaderHistory.newElections(before, sequence.status()).stream()
        .map(LeaderHistory.Election::planned)
        .toList();
  }

  @Test
  void historyStartsWithTheFirstObservedLeader() {
    var sequence = new ReconcileSequence().reconcile(starting(3)).reconcile(starting(3).electing());
    assertThat(history(sequence)).isEmpty();

    sequence.reconcile(healthy(3));
    assertThat(history(sequence)).containsExactly("? -> zk-1 in 3: first leader that was seen");
    assertThat(plannedFlags(null, sequence)).isEmpty();
  }

  @Test
  void historyIsUnchangedForSameLeaderAndEpoch() {
    var once = initialSequence();
    var first = once.status().leaderHistory();

    assertThat(once.reconcile(healthy(3).lagging(1, 500)).status().leaderHistory())
        .isEqualTo(first);
  }

  @Test
  void leaderEvictionIsRecordedBeforeTheElection() {
    var sequence = initialSequence().reconcileWithAction(healthy(3), EVICTION);
    var begun = sequence.status();
    assertThat(history(sequence)).first().isEqualTo("zk-1 -> ? in ?: restart by the operator");
    assertThat(plannedFlags(null, sequence)).isEmpty();

    sequence
        .reconcile(healthy(3).terminating(2))
        .reconcile(healthy(3).electing().podMissing(2))
        .reconcile(afterElection(3, 4).podMissing(2));
    assertThat(history(sequence))
        .containsExactly(
            "zk-1 -> zk-2 in 4: restart by the operator",
            "? -> zk-1 in 3: first leader that was seen");
    assertThat(plannedFlags(begun, sequence)).containsExactly(true);
  }

  /** Members report the next epoch before a reconciliation records it. */
  @Test
  void nextEpochIsPlannedAsSoonAsTheLeaderIsEvicted() {
    var sequence = initialSequence().reconcileWithAction(healthy(3), EVICTION);
    assertThat(LeaderHistory.plannedEpochs(sequence.status())).containsExactly(4L);

    sequence.reconcile(healthy(3).electing().podMissing(2)).reconcile(afterElection(3, 4));
    assertThat(LeaderHistory.plannedEpochs(sequence.status())).containsExactly(4L);

    sequence.reconcile(healthy(3).electing());
    assertThat(LeaderHistory.plannedEpochs(sequence.status())).containsExactly(4L);
  }

  @Test
  void followerRestartIsNotTheCauseOfAnElection() {
    var follower = new Action.EvictPod(new MemberId(1), "zk-0", "uid", "1", false, false, "…");

    assertThat(
            history(
                initialSequence()
                    .reconcileWithAction(healthy(3), follower)
                    .reconcile(afterElection(3, 4))))
        .first()
        .isEqualTo("zk-1 -> zk-2 in 4: unknown");
  }

  @Test
  void leaderRemovalIsRecordedAsTheCause() {
    assertThat(
            history(
                initialSequence()
                    .reconcileWithAction(healthy(3), REMOVAL)
                    .reconcile(afterElection(3, 4).committed(1, 3))))
        .first()
        .isEqualTo("zk-1 -> zk-2 in 4: taken out of the ensemble by the operator");
  }

  /** The server may close the connection before it responds to the reconfig. */
  @Test
  void leaderRemovalWithUnknownOutcomeIsRecorded() {
    var sequence = initialSequence().reconcileWithUnknownOutcome(healthy(3), REMOVAL);
    assertThat(LeaderHistory.plannedEpochs(sequence.status())).containsExactly(4L);
    assertThat(history(sequence.reconcile(afterElection(3, 4).committed(1, 3))))
        .first()
        .isEqualTo("zk-1 -> zk-2 in 4: taken out of the ensemble by the operator");
  }

  @Test
  void removalThatDidNotTakeEffectIsDropped() {
    var sequence =
        initialSequence().reconcileWithUnknownOutcome(healthy(3), REMOVAL).reconcile(healthy(3));
    assertThat(LeaderHistory.plannedEpochs(sequence.status())).isEmpty();
    assertThat(history(sequence.reconcile(afterElection(3, 4))))
        .first()
        .isEqualTo("zk-1 -> zk-2 in 4: unknown");
  }

  /** The leader fails between the two reconciliations, and is still a configured member. */
  @Test
  void removalThatDidNotTakeEffectIsNotTheCauseOfAnElection() {
    var sequence = initialSequence().reconcileWithUnknownOutcome(healthy(3), REMOVAL);
    assertThat(history(sequence.reconcile(afterElection(3, 4).podMissing(2))))
        .first()
        .isEqualTo("zk-1 -> zk-2 in 4: leader's pod was deleted");
  }

  @Test
  void externalRemovalIsRecordedAsLeaderLeft() {
    assertThat(history(initialSequence().reconcile(afterElection(3, 4).committed(1, 3))))
        .first()
        .isEqualTo("zk-1 -> zk-2 in 4: leader left the ensemble");
  }

  @Test
  void deletedReplacedOrFailedLeaderPodIsRecordedAsTheCause() {
    var sequence = initialSequence();
    var before = sequence.status();

    assertThat(history(sequence.reconcile(afterElection(3, 4).podMissing(2))))
        .first()
        .isEqualTo("zk-1 -> zk-2 in 4: leader's pod was deleted");
    assertThat(plannedFlags(before, sequence)).containsExactly(false);
    assertThat(history(initialSequence().reconcile(afterElection(3, 4).podCreatedAt(2, LATER))))
        .first()
        .isEqualTo("zk-1 -> zk-2 in 4: leader's pod was deleted");
    assertThat(history(initialSequence().reconcile(afterElection(3, 4).podFailed(2, "Evicted"))))
        .first()
        .isEqualTo("zk-1 -> zk-2 in 4: leader's pod ended");
  }

  @Test
  void causeIncludesTheExitCodeOfTheLeader() {
    assertThat(history(initialSequence().reconcile(afterElection(3, 4).exited(2, 137, LATER))))
        .first()
        .isEqualTo("zk-1 -> zk-2 in 4: process ended (exit code 137)");
  }

  @Test
  void earlierOrUndatedExitIsNotTheCause() {
    assertThat(
            history(
                initialSequence()
                    .reconcile(
                        afterElection(3, 4).exited(2, 1, ObservedStates.NOW.minusSeconds(1)))))
        .first()
        .isEqualTo("zk-1 -> zk-2 in 4: unknown");
    assertThat(history(initialSequence().reconcile(afterElection(3, 4).exited(2, 1))))
        .first()
        .isEqualTo("zk-1 -> zk-2 in 4: unknown");
  }

  @Test
  void unreachableLeaderIsRecordedAsTheCause() {
    assertThat(history(initialSequence().reconcile(afterElection(3, 4).unreachable(2))))
        .first()
        .isEqualTo("zk-1 -> zk-2 in 4: leader does not answer");
  }

  @Test
  void quorumLossIsKeptAsTheCauseOfTheNextElection() {
    var sequence = initialSequence().reconcile(healthy(3).electing(2).podMissing(1).podMissing(3));
    assertThat(history(sequence)).first().isEqualTo("zk-1 -> ? in ?: quorum was lost");

    sequence.reconcile(healthy(3).electing()).reconcile(afterElection(2, 4));
    assertThat(history(sequence))
        .containsExactly(
            "zk-1 -> zk-1 in 4: quorum was lost", "? -> zk-1 in 3: first leader that was seen");
  }

  @Test
  void leaderExitIsPreferredToQuorumLossAsTheCause() {
    var sequence =
        initialSequence()
            .reconcile(healthy(3).electing(1).podMissing(2).podMissing(3))
            .reconcile(afterElection(3, 4).exited(2, 137, LATER));

    assertThat(history(sequence))
        .first()
        .isEqualTo("zk-1 -> zk-2 in 4: process ended (exit code 137)");
  }

  @Test
  void quorumLossIsDroppedIfTheEpochIsUnchanged() {
    var lost = healthy(3).electing(2).podMissing(1).podMissing(3);

    assertThat(history(initialSequence().reconcile(lost).reconcile(healthy(3))))
        .containsExactly("? -> zk-1 in 3: first leader that was seen");
  }

  @Test
  void sameLeaderInNewEpochCountsAsElection() {
    var sequence = initialSequence();
    var before = sequence.status();

    assertThat(history(sequence.reconcile(afterElection(2, 5))))
        .first()
        .isEqualTo("zk-1 -> zk-1 in 5: unknown");
    assertThat(plannedFlags(before, sequence)).containsExactly(false);
    assertThat(sequence.events())
        .containsExactly(
            "Normal LeaderChanged zk-1: The previous leader was zk-1 (unknown); zk-1 is the"
                + " leader; 3 of 3 voters synced, majority is 2, may lose 1");
  }

  /** The member has won the election, but lost its followers before a reconciliation saw them. */
  private static ObservedStates leaderWithoutFollowers(int leader, long epoch) {
    var states = afterElection(leader, epoch);
    List.of(1, 2, 3).stream().filter(id -> id != leader).forEach(states::electing);
    return states;
  }

  @Test
  void unconfirmedLeaderStaysInTheHistory() {
    var sequence = initialSequence().reconcile(leaderWithoutFollowers(3, 4));
    var before = sequence.status();

    assertThat(history(sequence.reconcile(afterElection(1, 5))))
        .containsExactly(
            "zk-2 -> zk-0 in 5: unknown",
            "zk-1 -> zk-2 in ?: unknown",
            "? -> zk-1 in 3: first leader that was seen");
    assertThat(plannedFlags(before, sequence)).containsExactly(false);
  }

  @Test
  void leaderConfirmedLaterIsRecordedOnce() {
    var sequence =
        initialSequence()
            .reconcileWithAction(healthy(3), EVICTION)
            .reconcile(leaderWithoutFollowers(3, 4));
    assertThat(LeaderHistory.plannedEpochs(sequence.status())).containsExactly(4L);

    assertThat(history(sequence.reconcile(afterElection(3, 4))))
        .containsExactly(
            "zk-1 -> zk-2 in 4: restart by the operator",
            "? -> zk-1 in 3: first leader that was seen");
  }

  @Test
  void electionsWhileStateIsUnknownAreRecordedAsOne() {
    var unobserved =
        healthy(3).readyButUnreachable(1).readyButUnreachable(2).readyButUnreachable(3);
    var sequence =
        initialSequence()
            .reconcile(unobserved)
            .reconcile(healthy(3).electing())
            .reconcile(unobserved);
    assertThat(history(sequence)).hasSize(1);

    assertThat(history(sequence.reconcile(afterElection(1, 6)).reconcile(afterElection(1, 6))))
        .containsExactly(
            "zk-1 -> zk-0 in 6: unknown", "? -> zk-1 in 3: first leader that was seen");
  }

  /**
   * Between its election and its first own transaction, a leader reports a zxid of the previous
   * epoch.
   */
  @Test
  void newLeaderReportingTheOldEpochIsRecordedWithItsOwn() {
    assertThat(
            history(
                initialSequence().reconcile(healthy(3).leader(3)).reconcile(afterElection(3, 4))))
        .containsExactly(
            "zk-1 -> zk-2 in 4: unknown", "? -> zk-1 in 3: first leader that was seen");
  }

  @Test
  void historyKeepsTheLastTenElections() {
    var sequence = initialSequence();
    for (int epoch = 4; epoch < 20; epoch++) {
      sequence.reconcile(afterElection(1 + epoch % 3, epoch));
    }
    assertThat(sequence.status().leaderHistory())
        .extracting(LeaderStatus::epoch)
        .containsExactly(19L, 18L, 17L, 16L, 15L, 14L, 13L, 12L, 11L, 10L);
  }

  @Test
  void electionEventIncludesTheCause() {
    var sequence =
        ReconcileSequence.startingAfter(ReconcileSummaries.threeVoters(healthy(3)))
            .reconcile(healthy(3).electing().exited(2, 137, LATER))
            .reconcile(afterElection(3, 4).exited(2, 137, LATER));

    assertThat(sequence.events())
        .anyMatch(event ->
            event.startsWith(
                "Normal LeaderElected zk-2: The previous leader was zk-1 (process ended (exit code 137));"));
  }
}
