package dev.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Shows that each {@link Safeguard} is needed: the same search finds no violation with all of them,
 * and the shortest path to a violation without one. See docs/development/README.md for what each
 * prevents.
 */
@Tag("slow")
class SafeguardTest {
  private static final int STATES = 3_000;
  private static final int FEW = 1_000;

  private static StateSpaceSearch.Result search(
      Set<Safeguard> disabled,
      int from,
      int desired,
      FaultBudget faultBudget,
      Set<Invariant> invariants,
      int states) {
    var simOperator = new SimOperator(disabled);
    return new StateSpaceSearch(
            simOperator, new Transitions(simOperator, false), List.of(1, 3), invariants)
        .run(
            SimState.serving(from, Math.max(from, desired)).withDesiredVoters(desired),
            faultBudget,
            states);
  }

  /** Also checks that the same number of states has no violation with all safeguards enabled. */
  private static Counterexample findCounterexample(
      Safeguard disabled, int from, int desired, FaultBudget faultBudget) {
    var invariants = EnumSet.allOf(Invariant.class);
    var unsafe = search(Set.of(disabled), from, desired, faultBudget, invariants, STATES);
    var safe = search(Set.of(), from, desired, faultBudget, invariants, unsafe.states());
    assertThat(safe.counterexample()).as("all gates closed").isEmpty();
    return unsafe.counterexample().orElseThrow();
  }

  @Test
  void promotingAnUnsyncedJoinerReducesFaultTolerance() {
    var counterexample = findCounterexample(Safeguard.SYNCED_BEFORE_VOTE, 3, 5, FaultBudget.NONE);
    assertThat(counterexample.violation()).isEqualTo("JOINER_KEEPS_MARGIN");
    assertThat(counterexample.trace()).containsExactly("operator", "StatefulSet", "operator");
  }

  /** Without either safeguard, a late request can promote a member whose pod is gone. */
  @ParameterizedTest
  @EnumSource(names = {"COMPARE_AND_SET", "FENCE"})
  void lateRequestPromotesAMemberWithoutAPodIfUnguarded(Safeguard disabled) {
    var counterexample = findCounterexample(disabled, 1, 3, FaultBudget.NONE.crashes(1).edits(1));
    assertThat(counterexample.violation()).isEqualTo("COMMITTED_HAVE_PODS");
    assertThat(counterexample.trace())
        .containsExactly(
            "operator",
            "StatefulSet",
            "start 1",
            "follows 1",
            "operator fails at write 2: LATE",
            "spec.replicas 1",
            "operator",
            "late request");
  }

  @Test
  void skippingTheUncachedReadRemovesAVotersPod() {
    var counterexample =
        findCounterexample(Safeguard.UNCACHED_READ, 3, 1, FaultBudget.NONE.slow(1).edits(1));
    assertThat(counterexample.violation()).isEqualTo("COMMITTED_HAVE_PODS");
    assertThat(counterexample.trace())
        .containsExactly("operator", "operator", "spec.replicas 3", "operator with old caches");
  }

  @Test
  void promotingBeforeRecordingLeavesAVoterUnrecorded() {
    var counterexample =
        findCounterexample(Safeguard.RECORDED_BEFORE_VOTE, 3, 5, FaultBudget.NONE.crashes(1));
    assertThat(counterexample.violation()).isEqualTo("COMMITTED_ARE_LISTED");
    assertThat(counterexample.trace())
        .containsExactly(
            "operator",
            "StatefulSet",
            "start 3",
            "follows 3",
            "operator fails at write 3: ANSWER_LOST");
  }

  @Test
  void recordingAnUnsyncedJoinerReusesAnOldVolume() {
    var counterexample =
        findCounterexample(Safeguard.SYNCED_BEFORE_RECORDED, 3, 1, FaultBudget.NONE.edits(1));
    assertThat(counterexample.violation()).isEqualTo("LEFT_IS_LEFT");
    assertThat(counterexample.trace())
        .containsExactly(
            "operator",
            "operator",
            "StatefulSet",
            "pod ends 2",
            "spec.replicas 3",
            "calm",
            "operator",
            "StatefulSet",
            "start 2");
  }

  /**
   * A reconfiguration commits only with a majority of the new members, so no fault is known that
   * the barrier write prevents. It only proves that the ensemble serves without the members that
   * leave.
   */
  @Test
  void skippingTheBarrierViolatesOnlyItsOwnInvariant() {
    var faultBudget = FaultBudget.NONE.faults(1).crashes(1);
    var others = EnumSet.complementOf(EnumSet.of(Invariant.BARRIER_BEFORE_PODS_GO));
    assertThat(search(Set.of(Safeguard.BARRIER), 3, 1, faultBudget, others, FEW).counterexample())
        .isEmpty();
    var counterexample = findCounterexample(Safeguard.BARRIER, 3, 1, FaultBudget.NONE);
    assertThat(counterexample.violation()).isEqualTo("BARRIER_BEFORE_PODS_GO");
    assertThat(counterexample.trace()).containsExactly("calm", "operator", "follows 2", "operator");
  }

  @Test
  void restartingTwoMembersAtOnceLosesTheQuorum() {
    var simOperator = new SimOperator(Set.of(Safeguard.ONE_RESTART));
    var counterexample =
        new StateSpaceSearch(
                simOperator,
                new Transitions(simOperator, false),
                List.of(),
                EnumSet.of(Invariant.RESTART_KEEPS_QUORUM))
            .run(beforeFirstRestart(simOperator), FaultBudget.NONE, STATES)
            .counterexample()
            .orElseThrow();
    assertThat(counterexample.trace()).containsExactly("operator", "operator");
  }

  /** A partitioned leader still counts as ready for the PDB. */
  @Test
  void executingAStalePlanLosesTheQuorum() {
    var unsafe = searchRollingRestart(Set.of(Safeguard.FRESH_PROBES), STATES);
    var counterexample = unsafe.counterexample().orElseThrow();
    assertThat(searchRollingRestart(Set.of(), unsafe.states()).counterexample())
        .as("all gates closed")
        .isEmpty();
    assertThat(counterexample.violation()).isEqualTo("RESTART_KEEPS_QUORUM");
    assertThat(counterexample.trace())
        .containsExactly("leader is cut off", "elects 2", "slow operator");
  }

  /** The first reconciliation of a change only gives the StatefulSet the new template. */
  private static SimState beforeFirstRestart(SimOperator simOperator) {
    return simOperator.reconcile(SimState.serving(3, 3).withOtherTemplate()).simState();
  }

  private static StateSpaceSearch.Result searchRollingRestart(Set<Safeguard> disabled, int states) {
    var simOperator = new SimOperator(disabled);
    return new StateSpaceSearch(
            simOperator,
            new Transitions(simOperator, false),
            List.of(),
            EnumSet.allOf(Invariant.class))
        .run(beforeFirstRestart(simOperator), FaultBudget.NONE.faults(1).slow(1), states);
  }

  @Test
  void rollingRestartNeedsOneElectionOnlyWithTheLeaderLast() {
    assertThat(electionsInARollingRestart(Set.of())).isEqualTo(1);
    assertThat(electionsInARollingRestart(Set.of(Safeguard.LEADER_LAST))).isGreaterThan(1);
  }

  /** The member with the lowest ID is the leader. */
  private static int electionsInARollingRestart(Set<Safeguard> disabled) {
    var simOperator = new SimOperator(disabled);
    SimState first = SimState.serving(3, 3).withOtherTemplate();
    return new FaultFreeRun(simOperator, new Transitions(simOperator, false))
            .finalState(first)
            .term()
            .epoch()
        - first.term().epoch();
  }

  @Test
  void scaleDownNeedsOneElectionOnlyWithTheLeaderLast() {
    assertThat(electionsFromFiveToOne(Set.of())).isEqualTo(1);
    assertThat(electionsFromFiveToOne(Set.of(Safeguard.LEADER_LAST))).isEqualTo(3);
  }

  /** The member with the highest ID is the leader, as after an election with equal data. */
  private static int electionsFromFiveToOne(Set<Safeguard> disabled) {
    var simOperator = new SimOperator(disabled);
    var transitions = new Transitions(simOperator, false);
    SimState first = SimState.serving(5, 5);
    SimState led =
        first
            .change(0, m -> m.withMode(Member.Mode.FOLLOWING))
            .change(4, m -> m.withMode(Member.Mode.LEADING))
            .withDesiredVoters(1);
    return new FaultFreeRun(simOperator, transitions).finalState(led).term().epoch()
        - led.term().epoch();
  }
}
