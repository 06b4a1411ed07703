package dev.quorate.simulation;

import dev.quorate.simulation.Transitions.Transition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * Runs the simulation without further faults until nothing changes, to check that the ensemble
 * converges to its spec.
 */
final class FaultFreeRun {
  /**
   * More transitions than any ensemble size needs. Reaching the limit means that the run does not
   * converge.
   */
  private static final int MAX_TRANSITIONS = 1500;

  private static final int RECREATED_REPLICAS = 3;

  /** Longer than any wait of the planner that needs no user. */
  private static final int LONGEST_WAIT_SECONDS = 120;

  private final SimOperator simOperator;
  private final Transitions transitions;
  private final Set<SimState> converging;
  private final Set<Invariant> invariants;
  private Optional<Random> order = Optional.empty();
  private MemberBitSet broken = MemberBitSet.NONE;
  private boolean isPartitionLasting;

  /**
   * Creates a run.
   *
   * @param converging the states that are known to converge; the run adds more
   */
  FaultFreeRun(
      SimOperator simOperator,
      Transitions transitions,
      Set<SimState> converging,
      Set<Invariant> invariants) {
    this.invariants = invariants;
    this.simOperator = simOperator;
    this.transitions = transitions;
    this.converging = converging;
  }

  FaultFreeRun(SimOperator simOperator, Transitions transitions) {
    this(simOperator, transitions, new HashSet<>(), EnumSet.allOf(Invariant.class));
  }

  /** Takes the transitions in a random order, instead of letting the operator act last. */
  FaultFreeRun inRandomOrder(Random random) {
    order = Optional.of(random);
    return this;
  }

  /**
   * Keeps a voter from starting. The run then checks that the others serve, and that the operator
   * names that voter and stops writing.
   */
  FaultFreeRun withBrokenVoter(int ordinal) {
    broken = MemberBitSet.only(ordinal);
    return this;
  }

  /**
   * Never ends the partition. The run then treats a member that cannot rejoin as a broken voter.
   */
  FaultFreeRun withLastingPartition() {
    isPartitionLasting = true;
    return this;
  }

  /** Returns empty if the invariants hold and the ensemble converges to its spec. */
  Optional<Counterexample> run(SimState first) {
    List<String> trace = new ArrayList<>(List.of("calm"));
    List<SimState> visited = new ArrayList<>();
    SimState simState =
        first.desiredVoters() == 0 ? first.withDesiredVoters(RECREATED_REPLICAS) : first;
    for (int n = 0; n < MAX_TRANSITIONS; n++) {
      if (converging.contains(simState)) {
        converging.addAll(visited);
        return Optional.empty();
      }
      visited.add(simState);
      var step = next(simState);
      if (step.isEmpty()) {
        return checkSteadyState(simState, visited, trace);
      }
      trace.add(step.get().transition().description());
      var violated =
          Invariant.findViolated(
              simState, step.get().simState(), step.get().transition().actor(), invariants);
      if (violated.isPresent()) {
        return Optional.of(new Counterexample(violated.get().name(), trace, step.get().simState()));
      }
      simState = step.get().simState();
    }
    return Optional.of(new Counterexample("does not come to rest", trace, simState));
  }

  /** Returns the state in which nothing changes any more. */
  SimState finalState(SimState first) {
    return path(first).getLast();
  }

  /** Returns all states up to the final one. */
  List<SimState> path(SimState first) {
    List<SimState> states = new ArrayList<>(List.of(first));
    for (var step = next(first); step.isPresent(); step = next(states.getLast())) {
      states.add(step.get().simState());
    }
    return states;
  }

  private record Step(Transition transition, SimState simState) {}

  /** Takes the last possible spontaneous transition or, if there is none, a reconciliation. */
  private Optional<Step> next(SimState simState) {
    List<Transition> possible = new ArrayList<>(transitions.spontaneous(simState).reversed());
    possible.add(transitions.reconcile(simState, true));
    order.ifPresent(random -> Collections.shuffle(possible, random));
    if (!simState.partition().isEmpty() && !isPartitionLasting) {
      // A partition ends only after everything has happened that is possible during it.
      possible.addAll(Transitions.partitions(simState));
    }
    return firstThatChanges(simState, possible)
        .or(() -> simState.clock().isRunning() ? waitOrFollowAdvice(simState) : Optional.empty());
  }

  private Optional<Step> waitOrFollowAdvice(SimState simState) {
    var later = simState.withClock(simState.clock().advance(LONGEST_WAIT_SECONDS));
    var result = simOperator.reconcile(later);
    if (!result.simState().equals(later)) {
      return Optional.of(
          new Step(new Transition("time passes", Invariant.Actor.PLATFORM, () -> later), later));
    }
    return firstThatChanges(
        simState, SimAdministrator.followAdvice(simState, result.plan()).stream().toList());
  }

  private Optional<Step> firstThatChanges(SimState simState, List<Transition> possible) {
    for (Transition transition : possible) {
      SimState next = transition.next().get().afterTransition();
      if (!next.equals(simState) && broken.isSubsetOf(next.inMode(Member.Mode.DOWN))) {
        return Optional.of(new Step(transition, next));
      }
    }
    return Optional.empty();
  }

  private Optional<Counterexample> checkSteadyState(
      SimState simState, List<SimState> visited, List<String> trace) {
    if (!matchesSpec(simState) && !servesAndExplains(simState)) {
      var stage = simOperator.reconcile(simState).plan().stage();
      trace.add(stage.reason() + ": " + stage.message());
      return Optional.of(new Counterexample("is stuck", trace, simState));
    }
    for (String marker : simState.lineage().knownMarkers()) {
      var applied = SimAdministrator.applyAgain(simState, marker);
      if (!simOperator.isIdle(applied)) {
        trace.add("Git applies the old request " + marker);
        return Optional.of(new Counterexample("acts on an old request", trace, applied));
      }
    }
    converging.addAll(visited);
    return Optional.empty();
  }

  private boolean servesAndExplains(SimState simState) {
    var result = simOperator.reconcile(simState);
    var explanation = result.plan().stage().message() + result.plan().blockers();
    var missing = broken.or(simState.partition().minus(simState.synced()));
    return !missing.isEmpty()
        && simState.leader().isPresent()
        && result.writes() == 0
        && missing.ids().stream().map(SimOperator.NAMES::pod).allMatch(explanation::contains);
  }

  private static boolean hasDesiredMembers(SimState simState) {
    MemberBitSet desired = MemberBitSet.first(simState.desiredVoters());
    boolean hasObserver = simState.has(SimState.Option.OBSERVER);
    var observers = hasObserver ? MemberBitSet.only(SimObserver.BIT) : MemberBitSet.NONE;
    return simState.committed().hasObserver() == hasObserver
        && SimObserver.isServing(simState) == hasObserver
        && simState.committed().voters().equals(desired)
        && desired.isSubsetOf(simState.synced())
        && simState
            .membership()
            .filter(list ->
                list.formed()
                    && list.voters().equals(desired)
                    && list.observers().equals(observers))
            .isPresent();
  }

  private boolean matchesSpec(SimState simState) {
    return hasDesiredMembers(simState)
        && simState.replicas().equals(Optional.of(simState.desiredVoters()))
        && simState.outdated().isEmpty()
        && simState.rejectingPassword().isEmpty()
        && simState.clientsAdmitted()
        && simOperator.isIdle(simState);
  }
}
