package dev.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.simulation.Transitions.Transition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Stops the last servers that have ephemeral data, after a rolling restart has left exit code 47 in
 * each pod's status. However long the kubelet stays at each status, the operator keeps the data.
 */
class EphemeralCrashSimulationTest {
  private static final int MAX_STEPS = 300;

  private final SimOperator simOperator = new SimOperator(Set.of());
  private final Transitions transitions = new Transitions(simOperator, false);
  private final List<String> trace = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({
    "kill, pod is lost",
    "kill, kill",
    "out of memory, kubelet evicts",
    "node loses power, pod is lost",
    "node loses power, node loses power"
  })
  void dataSurvivesEveryStatusOfItsPod(String faultOfFirst, String faultOfOthers) {
    var state =
        new FaultFreeRun(simOperator, transitions)
            .finalState(SimState.servingWithClock(3, 3, true, 0).withOtherTemplate());
    for (var fault : List.of(faultOfOthers + " 1", faultOfOthers + " 2", faultOfFirst + " 0")) {
      state = inject(state, fault);
    }

    for (int step = 0; state.member(0).mode() == Member.Mode.DOWN; step++) {
      assertThat(step).as("steps of %s", trace).isLessThan(MAX_STEPS);
      state = slowestStep(state);
      assertThat(state.member(0).disk().hasServed()).as("data after %s", trace).isTrue();
      assertThat(state.membership().orElseThrow().formed()).as("formed after %s", trace).isTrue();
    }

    assertThat(new FaultFreeRun(simOperator, transitions).run(state)).isEmpty();
  }

  private SimState inject(SimState state, String description) {
    return transitions.faults(state).stream()
        .filter(fault -> fault.description().equals(description))
        .findFirst()
        .orElseThrow()
        .effect()
        .apply(state)
        .afterTransition();
  }

  /** The operator acts first, then the pods without data, and those with data in small steps. */
  private SimState slowestStep(SimState state) {
    var withData = state.membersWhere(m -> m.disk().hasServed());
    List<Transition> possible = new ArrayList<>(List.of(transitions.reconcile(state, true)));
    transitions.spontaneous(state).stream()
        .filter(t -> withData.ordinals().noneMatch(i -> t.description().endsWith(" " + i)))
        .forEach(possible::add);
    possible.addAll(SimKubelet.spontaneous(state));
    possible.addAll(transitions.spontaneous(state));
    for (var transition : possible) {
      var next = transition.next().get().afterTransition();
      if (!next.equals(state)) {
        trace.add(transition.description());
        assertThat(Invariant.findViolated(state, next, transition.actor()))
            .as("violation after %s", trace)
            .isEqualTo(Optional.empty());
        return next;
      }
    }
    throw new AssertionError("the member does not start after " + trace);
  }
}
