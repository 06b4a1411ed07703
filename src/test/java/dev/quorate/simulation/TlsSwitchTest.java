package dev.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.simulation.Invariant.Actor;
import dev.quorate.simulation.Transitions.Transition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Enables and disables TLS for members and for clients while evicted pods are slow: they stay
 * terminated, then absent, then pending, each for a random number of reconciliations. Without an
 * edit, no earlier template may return and no member may restart twice for the same template (I13).
 */
@Tag("slow")
class TlsSwitchTest {
  private static final int SCHEDULES = Integer.getInteger("quorate.schedules", 250) / 5;
  private static final int VOTERS = 3;
  private static final int MAX_TRANSITIONS = 2000;
  private static final int STALE_CACHE_EVERY = 5;

  private final SimOperator simOperator = new SimOperator(Set.of());
  private final Transitions transitions = new Transitions(simOperator, false);

  private static final class Run {
    private final Random random;
    private final List<String> trace = new ArrayList<>();

    /** The templates that the StatefulSet has had since the last edit. */
    private final Set<Integer> previousTemplates = new HashSet<>();

    private int edits;
    private SimState simState = SimState.serving(VOTERS, VOTERS);
    private SimState before = simState;

    Run(long seed) {
      random = new Random(seed);
      edits = random.nextInt(3);
      trace.add("seed " + seed);
    }

    void advance(String description, SimState next) {
      if (!next.equals(simState)) {
        trace.add(description);
        before = simState;
      }
      simState = next;
    }

    void edit() {
      var others =
          Stream.of(0, SimTemplate.MEMBERS_ENCRYPTED, SimTemplate.ENCRYPTED)
              .filter(other -> other != simState.spec().template())
              .toList();
      int template = others.get(random.nextInt(others.size()));
      advance("TLS for " + template, simState.withTemplate(template));
      previousTemplates.clear();
    }

    /** Each kind of object has a separate cache, which is sometimes stale. */
    SimState cached() {
      return random.nextInt(STALE_CACHE_EVERY) > 0
          ? simState
          : simState.withStaleObjects(before, false, random.nextBoolean(), random.nextBoolean());
    }

    int template() {
      return simState.statefulSet().orElseThrow().template();
    }
  }

  private List<Transition> possible(SimState simState) {
    var possible = new ArrayList<>(transitions.spontaneous(simState));
    PodLifecycle.terminating(simState)
        .minus(simState.inMode(Member.Mode.DOWN))
        .ordinals()
        .forEach(i ->
            possible.add(
                new Transition(
                    "process ends " + i,
                    Actor.PLATFORM,
                    () -> PodLifecycle.stopProcess(simState, i))));
    return possible;
  }

  /** The operator reconciles more often than any other event occurs. */
  private void step(Run run) {
    if (run.edits > 0 && run.random.nextInt(60) == 0) {
      run.edits--;
      run.edit();
    } else if (run.random.nextBoolean()) {
      reconcile(run);
    } else {
      var possible = possible(run.simState);
      var transition = possible.get(run.random.nextInt(possible.size()));
      var next = transition.next().get();
      assertThat(Invariant.findViolated(run.simState, next, transition.actor()))
          .as("%s", run.trace)
          .isEmpty();
      run.advance(transition.description(), next);
    }
  }

  private void reconcile(Run run) {
    var before = run.simState;
    int template = run.template();
    var next =
        simOperator.reconcile(run.cached(), before, before, ReconcileFault.NONE, true).simState();
    assertThat(Invariant.findViolated(before, next, Actor.OPERATOR)).as("%s", run.trace).isEmpty();
    run.advance("operator", next);
    if (run.template() != template) {
      assertThat(run.previousTemplates.add(template)).as("%s", run.trace).isTrue();
      assertThat(run.previousTemplates).as("%s", run.trace).doesNotContain(run.template());
    }
    var evicted = PodLifecycle.terminating(next).minus(PodLifecycle.terminating(before));
    assertThat(evicted.ordinals().map(i -> next.member(i).pod().orElseThrow().template()))
        .as("restarted without need: %s", run.trace)
        .doesNotContain(run.template());
  }

  private boolean isDone(Run run) {
    return run.edits == 0
        && run.simState.outdated().isEmpty()
        && possible(run.simState).stream().allMatch(m -> m.next().get().equals(run.simState))
        && simOperator.isIdle(run.simState);
  }

  @Test
  void noTemplateReturnsAndNoMemberRestartsTwiceForOne() {
    for (int i = 0; i < SCHEDULES; i++) {
      var run = new Run(RandomSchedule.FIRST_SEED + i);
      run.edit();
      for (int move = 0; move < MAX_TRANSITIONS && !isDone(run); move++) {
        step(run);
      }
      assertThat(isDone(run)).as("%s", run.trace).isTrue();
    }
  }
}
