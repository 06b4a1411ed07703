package dev.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.simulation.Invariant.Actor;
import dev.quorate.simulation.ReconcileFault.Kind;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Interrupts a restore and a recovery at each of their writes. */
class NewHistorySimulationTest {
  private final SimOperator simOperator = new SimOperator(Set.of());
  private final Transitions transitions = new Transitions(simOperator, false);
  private final FaultFreeRun calm =
      new FaultFreeRun(simOperator, transitions, new HashSet<>(), EnumSet.allOf(Invariant.class));

  enum Operation {
    RESTORE,
    RECOVERY,
    EPHEMERAL_RECOVERY;

    SimState requested() {
      var serving = SimState.servingWithClock(3, 3, this == EPHEMERAL_RECOVERY, 0);
      if (this == RESTORE) {
        return SimAdministrator.requestRestore(serving);
      }
      var lost = Transitions.dataLoss(serving, serving.ready().without(1)).next().get();
      return SimAdministrator.requestRecovery(lost.afterTransition(), 1);
    }
  }

  @ParameterizedTest
  @EnumSource
  void requestRunsOnceIfTheOperatorCrashesAtAnyWrite(Operation operation) {
    var requested = operation.requested();
    var states = withCrashes(requested);

    assertThat(states).hasSizeGreaterThan(calm.path(requested).size());
    for (var state : states) {
      assertThat(calm.run(state)).isEmpty();
      if (state.lineage().begun().isEmpty()) {
        assertThat(calm.finalState(state).lineage().begun())
            .containsExactly(requested.spec().request().orElseThrow().marker());
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void requestMayBeWithdrawnOrReplacedAfterAnyWrite(Operation operation) {
    List<UnaryOperator<SimState>> edits =
        List.of(
            NewHistorySimulationTest::withdrawn,
            state -> SimAdministrator.requestRecovery(state, 1),
            state ->
                operation == Operation.RESTORE ? SimAdministrator.requestRestore(state) : state);
    for (var state : withCrashes(operation.requested())) {
      if (state.lineage().begun().isEmpty()) {
        edits.forEach(edit -> assertThat(calm.run(reconciled(edit.apply(state)))).isEmpty());
      }
    }
  }

  /** Otherwise the previous voters start with their data, beside the member of the new history. */
  @ParameterizedTest
  @EnumSource(names = {"RESTORE", "RECOVERY"})
  @Tag("slow")
  void resourceMayBeRecreatedAfterAnyWrite(Operation operation) {
    for (var state : withCrashes(operation.requested())) {
      assertThat(calm.run(PodLifecycle.deleteCluster(withdrawn(state)).afterTransition()))
          .isEmpty();
    }
  }

  /** Otherwise the first member starts as the only voter with its own data, which may be behind. */
  @Test
  void restoreThatIsWithdrawnAfterItsStartIsCompleted() {
    var withdrawn = reconciled(withdrawn(startedRestore()));

    assertThat(withdrawn.statefulSet().orElseThrow().restores()).isTrue();
    assertThat(calm.run(withdrawn)).isEmpty();
  }

  @Test
  void staleMembershipDoesNotCancelARestoreThatHasStarted() {
    var before = Operation.RESTORE.requested();
    var withdrawn = withdrawn(startedRestore());
    var cached = withdrawn.withMembership(before.membership());

    var after = transitions.staleReconcile(cached, withdrawn, withdrawn).next().get();

    assertThat(calm.run(after.afterTransition())).isEmpty();
  }

  @Test
  void requestStaysValidIfItReturnsBeforeTheOperatorSeesItsWithdrawal() {
    var recorded = reconciled(Operation.RESTORE.requested());
    var returned =
        SimAdministrator.applyAgain(withdrawn(recorded).afterTransition(), "restore nightly 0");

    assertThat(calm.run(returned)).isEmpty();
    assertThat(calm.finalState(returned).lineage().begun()).containsExactly("restore nightly 0");
  }

  /** The backup may be unreadable, so the user must be able to choose other data. */
  @Test
  void recoveryReplacesARestoreWhoseFirstMemberDoesNotStart() {
    var replaced = reconciled(reconciled(SimAdministrator.requestRecovery(startedRestore(), 1)));

    assertThat(calm.finalState(replaced).lineage().begun()).containsExactly("zk-1 1");
  }

  /**
   * Returns the state in which the new history is recorded, and its first pod does not exist yet.
   */
  private SimState startedRestore() {
    return calm.path(Operation.RESTORE.requested()).stream()
        .filter(state -> !state.membership().orElseThrow().history().isEmpty())
        .filter(state -> state.replicas().equals(Optional.of(1)))
        .findFirst()
        .orElseThrow();
  }

  private static SimState withdrawn(SimState state) {
    return state.withRequest(Optional.empty());
  }

  private SimState reconciled(SimState state) {
    return simOperator.reconcile(state).simState().afterTransition();
  }

  /** Returns the states of an undisturbed run, and those after a crash at each of its writes. */
  private Set<SimState> withCrashes(SimState requested) {
    Set<SimState> states = new LinkedHashSet<>();
    for (var state : calm.path(requested)) {
      states.add(state);
      int writes = simOperator.reconcile(state).writes();
      for (int write = 0; write < writes; write++) {
        for (var kind : List.of(Kind.NOT_DONE, Kind.ANSWER_LOST, Kind.REJECTED)) {
          var crashed = transitions.crash(state, write, kind).next().get().afterTransition();
          assertThat(Invariant.findViolated(state, crashed, Actor.PLATFORM)).isEmpty();
          states.add(crashed);
        }
      }
    }
    return states;
  }
}
