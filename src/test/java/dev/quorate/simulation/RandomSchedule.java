package dev.quorate.simulation;

import dev.quorate.model.quorum.AuthStage;
import dev.quorate.simulation.Invariant.Actor;
import dev.quorate.simulation.ReconcileFault.Kind;
import dev.quorate.simulation.SimState.MembershipRecord;
import dev.quorate.simulation.SimState.Option;
import dev.quorate.simulation.Transitions.Fault;
import dev.quorate.simulation.Transitions.Transition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * One random run of the simulation: edits, faults and crashes in random order, followed by a {@link
 * FaultFreeRun}.
 */
final class RandomSchedule {
  /** The seed of each test's first schedule. Together with one schedule, it replays a failure. */
  static final long FIRST_SEED = Long.getLong("quorate.seed", 0);

  private static final int STEPS = 35;

  /** Seven voters take long to join, so only one in this many schedules uses them. */
  private static final int SEVEN_VOTERS_EVERY = 8;

  private static final int MAX_STALENESS = 6;

  /** Slightly more writes than any reconciliation makes. */
  private static final int MAX_WRITES = 8;

  private static final List<Integer> SIZES = List.of(1, 3, 5, 7);

  private static final int MAX_STEPS = 120;
  private static final List<Integer> CLOCK_SKEWS = List.of(0, 0, -45, 45);
  private static final List<Integer> TIME_STEPS = List.of(1, 5, 5, 10, 31, 31, 120, 4000);

  /** The kinds of event in a schedule with all features. */
  private enum Event {
    PLATFORM(6),
    OPERATOR(3),
    ANY(3),
    USER(1),
    TIME(0),
    PARTITION(0),
    DISASTER(0);

    private final int minWeight;

    Event(int minWeight) {
      this.minWeight = minWeight;
    }
  }

  private static final class InvariantViolatedException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final transient Counterexample counterexample;

    InvariantViolatedException(Counterexample counterexample) {
      super(counterexample.violation(), null, false, false);
      this.counterexample = counterexample;
    }
  }

  private final long seed;
  private final Random random;
  private final SimOperator simOperator;
  private List<Integer> sizes;
  private final Transitions transitions;
  private final List<String> trace = new ArrayList<>();
  private final List<SimState> past = new ArrayList<>();
  private int length;
  private int steps;
  private int replacements;
  private boolean isNew;

  /** The number of past states from before the end of the last reconciliation. */
  private int lastReconcileEnd;

  RandomSchedule(long seed, SimOperator simOperator) {
    this(seed, simOperator, 0);
  }

  /**
   * Creates a schedule.
   *
   * @param replacements how often the superuser Secret may be replaced
   */
  RandomSchedule(long seed, SimOperator simOperator, int replacements) {
    this.seed = seed;
    this.random = new Random(seed);
    this.replacements = replacements;
    this.simOperator = simOperator;
    this.sizes = seed % SEVEN_VOTERS_EVERY == 0 ? SIZES : SIZES.subList(0, 3);
    this.transitions = new Transitions(simOperator, random.nextBoolean());
    trace.add("seed " + seed);
  }

  int steps() {
    return steps;
  }

  /** Runs from a serving ensemble. */
  Optional<Counterexample> run() {
    return run(SimState.serving(pick(SIZES.subList(0, 3)), sizes.getLast()));
  }

  /** Runs from a newly created resource. Records of the ensemble may be lost as well. */
  Optional<Counterexample> runNew() {
    isNew = true;
    return run(SimState.newlyCreated(pick(SIZES.subList(0, 3)), sizes.getLast()));
  }

  /**
   * Runs with all features and with a clock. Each seed has its own length and its own weights of
   * events. A schedule that fails is shrunk by leaving out steps.
   */
  static Optional<Counterexample> runAllFeatures(long seed, SimOperator simOperator) {
    var skipped = new HashSet<Integer>();
    var schedule = new RandomSchedule(seed, simOperator);
    var shortest = schedule.runAllFeatures(skipped);
    for (int step = 0; step < schedule.length && shortest.isPresent(); step++) {
      skipped.add(step);
      var violation = shortest.get().violation();
      var shorter =
          new RandomSchedule(seed, simOperator)
              .runAllFeatures(skipped)
              .filter(other -> other.violation().equals(violation));
      if (shorter.isPresent()) {
        shortest = shorter;
      } else {
        skipped.remove(step);
      }
    }
    return shortest;
  }

  private Optional<Counterexample> runAllFeatures(Set<Integer> skipped) {
    var choices = new SplittableRandom(seed);
    boolean isEphemeral = choices.nextInt(3) == 0;
    // An edit that needs a restart waits indefinitely for the only copy of ephemeral data.
    sizes = isEphemeral ? List.of(3, 5) : SIZES.subList(0, 3);
    var events =
        Stream.of(Event.values())
            .flatMap(
                event -> Collections.nCopies(event.minWeight + choices.nextInt(3), event).stream())
            .toList();
    length = choices.nextInt(MAX_STEPS);
    random.setSeed(choices.nextLong());
    try {
      SimState simState = serving(isEphemeral, pick(CLOCK_SKEWS));
      for (int step = 0; step < length; step++) {
        random.setSeed(choices.nextLong());
        if (!skipped.contains(step)) {
          past.add(simState);
          SimState now = simState;
          simState = next(now, pick(events)).map(m -> apply(now, m)).orElse(now);
        }
      }
      random.setSeed(seed);
      return new FaultFreeRun(simOperator, transitions)
          .inRandomOrder(random)
          .run(simState.with(Option.STOPPED, false))
          .map(this::withFullTrace);
    } catch (InvariantViolatedException violation) {
      return Optional.of(violation.counterexample);
    }
  }

  private SimState serving(boolean isEphemeral, int skew) {
    var serving = SimState.servingWithClock(pick(sizes), sizes.getLast(), isEphemeral, skew);
    trace.add(
        "%d voters, ephemeral %s, skew %d".formatted(serving.desiredVoters(), isEphemeral, skew));
    return serving;
  }

  /**
   * Changes the template while something holds the change back, and deletes pods at any moment. The
   * hold ends before the ensemble has to reach its spec.
   */
  Optional<Counterexample> runWithHeldChange(Option hold) {
    random.setSeed(new SplittableRandom(seed).nextLong());
    sizes = List.of(1, 2, 3, 5);
    var calm = new FaultFreeRun(simOperator, transitions);
    var simState = calm.finalState(serving(false, 0).with(Option.OBSERVER, random.nextBoolean()));
    sizes = SIZES.subList(0, 3);
    int template =
        pick(List.of(1, SimTemplate.ENCRYPTED, SimTemplate.withSasl(0, AuthStage.Sasl.REQUIRED)));
    simState = simState.with(hold, true).withTemplate(template).withDesiredVoters(pick(sizes));
    trace.add(
        "%s holds template %d for %d voters".formatted(hold, template, simState.desiredVoters()));
    try {
      for (int step = 0; step < MAX_STEPS; step++) {
        past.add(simState);
        SimState now = simState;
        simState = nextWhileHeld(now).map(m -> apply(now, m)).orElse(now);
      }
    } catch (InvariantViolatedException violation) {
      return Optional.of(violation.counterexample);
    }
    return calm.inRandomOrder(random).run(simState.with(hold, false)).map(this::withFullTrace);
  }

  private Optional<Transition> nextWhileHeld(SimState simState) {
    return switch (random.nextInt(20)) {
      case 0 -> pickIfAny(Transitions.podDeletions(simState));
      case 1 ->
          Optional.of(
              transitions.crash(
                  simState,
                  random.nextInt(MAX_WRITES),
                  pick(List.of(Kind.NOT_DONE, Kind.ANSWER_LOST))));
      case 2 ->
          Optional.of(transitions.staleReconcile(staleCacheState(simState), simState, simState));
      case 3 -> next(simState, Event.TIME);
      case 4, 5, 6, 7, 8 -> next(simState, Event.OPERATOR);
      default -> next(simState, Event.PLATFORM);
    };
  }

  /** Breaks one voter for good, and then edits the spec. */
  Optional<Counterexample> runWithBrokenVoter() {
    random.setSeed(new SplittableRandom(seed).nextLong());
    sizes = List.of(3, 5);
    var serving = serving(random.nextBoolean(), 0);
    int ordinal = random.nextInt(serving.desiredVoters());
    var broken =
        ZabModel.stepDownWithoutQuorum(serving.change(ordinal, m -> m.withMode(Member.Mode.DOWN)))
            .afterTransition();
    var edited = apply(broken, edit(broken));
    return new FaultFreeRun(simOperator, transitions)
        .inRandomOrder(random)
        .withBrokenVoter(ordinal)
        .run(edited)
        .map(this::withFullTrace);
  }

  /** Separates two followers permanently, and then edits the spec. */
  Optional<Counterexample> runWithPartition() {
    random.setSeed(new SplittableRandom(seed).nextLong());
    sizes = List.of(3, 5);
    var serving = serving(random.nextBoolean(), 0);
    var partitioned = apply(serving, pick(Transitions.partitions(serving)));
    return new FaultFreeRun(simOperator, transitions)
        .inRandomOrder(random)
        .withLastingPartition()
        .run(apply(partitioned, edit(partitioned)))
        .map(this::withFullTrace);
  }

  private Optional<Transition> next(SimState simState, Event event) {
    return switch (simState.desiredVoters() == 0 ? Event.ANY : event) {
      case PLATFORM -> pickIfAny(transitions.spontaneous(simState));
      case OPERATOR -> Optional.of(transitions.reconcile(simState, random.nextBoolean()));
      case ANY -> next(simState);
      case USER -> pickIfAny(SimAdministrator.choices(simState));
      case TIME -> {
        int seconds = pick(TIME_STEPS);
        yield Optional.of(
            new Transition(
                seconds + " s pass",
                Actor.PLATFORM,
                () -> simState.withClock(simState.clock().advance(seconds))));
      }
      case PARTITION ->
          random.nextInt(4) == 0 ? pickIfAny(Transitions.partitions(simState)) : Optional.empty();
      case DISASTER ->
          random.nextInt(4) == 0 ? pickIfAny(Transitions.disasters(simState)) : Optional.empty();
    };
  }

  private Optional<Counterexample> run(SimState first) {
    try {
      SimState simState = first;
      for (int step = 0; step < STEPS; step++) {
        past.add(simState);
        SimState now = simState;
        simState = next(now).map(m -> apply(now, m)).orElse(now);
      }
      var calm = new FaultFreeRun(simOperator, transitions);
      // In half of the schedules, the operator is slower than everything else.
      return (seed % 4 < 2 ? calm.inRandomOrder(random) : calm)
          .run(simState)
          .map(this::withFullTrace);
    } catch (InvariantViolatedException violation) {
      return Optional.of(violation.counterexample);
    }
  }

  private Counterexample withFullTrace(Counterexample counterexample) {
    trace.addAll(counterexample.trace());
    return new Counterexample(counterexample.violation(), trace, counterexample.simState());
  }

  private SimState apply(SimState simState, Transition transition) {
    SimState next = transition.next().get().afterTransition();
    lastReconcileEnd =
        transition.description().contains("operator") ? past.size() : lastReconcileEnd;
    if (!next.equals(simState)) {
      steps++;
      trace.add(transition.description());
    }
    var violated = Invariant.findViolated(simState, next, transition.actor());
    if (violated.isPresent()) {
      throw new InvariantViolatedException(new Counterexample(violated.get().name(), trace, next));
    }
    return next;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private Optional<Transition> pickIfAny(List<Transition> choices) {
    return choices.isEmpty() ? Optional.empty() : Optional.of(pick(choices));
  }

  private Optional<Transition> next(SimState simState) {
    if (simState.desiredVoters() == 0) {
      return Optional.of(edit(simState));
    }
    if (replacements > 0 && random.nextInt(STEPS / 3) == 0) {
      replacements--;
      return Optional.of(Transitions.passwordChange(simState));
    }
    if (isNew && random.nextInt(STEPS / 3) == 0) {
      return pickIfAny(transitions.recordLosses(simState));
    }
    return switch (random.nextInt(21)) {
      case 0, 1, 2, 3, 4, 5, 6, 7 -> pickIfAny(transitions.spontaneous(simState));
      case 8, 9, 10, 11 -> Optional.of(transitions.reconcile(simState, random.nextBoolean()));
      case 12 -> pickIfAny(transitions.clientWrites(simState));
      case 13 -> Optional.of(edit(simState));
      case 14 ->
          Optional.of(
              transitions.crash(simState, random.nextInt(MAX_WRITES), pick(Transitions.CRASHES)));
      case 15 ->
          Optional.of(transitions.staleReconcile(staleCacheState(simState), simState, simState));
      case 16 -> staleReconcile(simState);
      case 17 -> interruption(simState);
      case 18 ->
          Optional.of(transitions.reconcileWithSilentMembers(simState, randomMembers(simState)));
      case 19 -> fault(simState).map(f -> f.transition(simState));
      default -> rareEvent(simState);
    };
  }

  private MemberBitSet randomMembers(SimState simState) {
    return new MemberBitSet(random.nextInt(1 << simState.members().size()) & random.nextInt());
  }

  private Optional<Fault> fault(SimState simState) {
    var faults = transitions.faults(simState);
    return faults.isEmpty() ? Optional.empty() : Optional.of(pick(faults));
  }

  private SimState earlierState(SimState simState) {
    SimState then =
        past.get(
            Math.max(0, past.size() - 1 - random.nextInt(Math.min(MAX_STALENESS, past.size()))));
    return then.desiredVoters() == 0 ? simState : then;
  }

  /** Each kind of object has a separate cache, so they can be stale independently. */
  private SimState staleCacheState(SimState simState) {
    SimState then = earlierState(simState);
    return random.nextBoolean()
        ? then
        : simState.withStaleObjects(
            then, random.nextBoolean(), random.nextBoolean(), random.nextBoolean());
  }

  /** There is only one operator, so a reconciliation starts after the previous one has ended. */
  private Optional<Transition> staleReconcile(SimState simState) {
    int first = Math.max(lastReconcileEnd, past.size() - MAX_STALENESS);
    SimState then = past.get(Math.min(past.size() - 1, first + random.nextInt(MAX_STALENESS)));
    return then.desiredVoters() == 0
        ? Optional.empty()
        : Optional.of(transitions.staleReconcile(then, then, simState));
  }

  private Optional<Transition> interruption(SimState simState) {
    int at = random.nextInt(MAX_WRITES);
    if (random.nextInt(3) == 0) {
      int other = pick(sizes);
      return Optional.of(
          transitions.interruptedReconcile(
              simState,
              at,
              "spec.replicas " + other,
              Actor.PLATFORM,
              w -> w.withDesiredVoters(other)));
    }
    return fault(simState)
        .map(f ->
            transitions.interruptedReconcile(
                simState, at, f.description(), Actor.ADVERSARY, f.effect()));
  }

  private Transition edit(SimState simState) {
    if (simState.desiredVoters() > 0 && random.nextInt(3) == 0) {
      return Transitions.templateChange(simState);
    }
    int desired = pick(sizes);
    return new Transition(
        "spec.replicas " + desired, Actor.PLATFORM, () -> simState.withDesiredVoters(desired));
  }

  /** Deletes the cluster, or restarts a container with an outdated membership ConfigMap mounted. */
  private Optional<Transition> rareEvent(SimState simState) {
    if (random.nextInt(4) == 0
        && !simState.has(Option.EPHEMERAL)
        && simState.spec().request().isEmpty()) {
      past.clear();
      past.add(simState);
      return Optional.of(
          new Transition(
              "cluster is deleted", Actor.ADVERSARY, () -> PodLifecycle.deleteCluster(simState)));
    }
    return Transitions.startable(simState)
        .ordinals()
        .boxed()
        .findFirst()
        .map(i -> {
          // A pod never sees a list from before the one with which it was created.
          var earlier = earlierState(simState).membership();
          var current = simState.membership();
          boolean isSameHistory =
              earlier.map(MembershipRecord::history).equals(current.map(MembershipRecord::history));
          var mounted = isSameHistory || !simState.clock().isRunning() ? earlier : current;
          return new Transition(
              "start %d with an older list".formatted(i),
              Actor.PLATFORM,
              () -> PodLifecycle.runStartScript(simState, i, mounted, simOperator.disabled()));
        });
  }
}
