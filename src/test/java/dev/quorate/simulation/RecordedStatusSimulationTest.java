package dev.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.observe.RecordedPodFacts;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.testing.RecordedPodStatuses;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Takes the simulation through each recorded fault, and expects the facts that the operator reads
 * from the statuses of a real kubelet. Times, addresses and messages are not compared.
 */
class RecordedStatusSimulationTest {
  private static final int ORDINAL = 2;
  private static final String API_EVICTION = "eviction";
  private static final String FIRST_START =
      "status of, start, status of, start, start, status of, follows";

  private final SimOperator simOperator = new SimOperator(Set.of());
  private final Transitions transitions = new Transitions(simOperator, false);

  /** Returns the descriptions of the transitions that the recording consists of. */
  private static String steps(RecordedPodStatuses recording) {
    return switch (recording) {
      case FIRST_START -> FIRST_START;
      case CRASH -> "kill, status of, start, status of, follows";
      case OOM_KILL -> "out of memory, status of, start, status of, follows";
      case CRASH_LOOP -> "server fails, status of, start, ".repeat(2) + "server fails, status of";
      case API_EVICTION -> API_EVICTION + ", status of, pod ends";
      case KUBELET_EVICTION -> "kubelet evicts, failed pod is deleted, pod ends";
      case NODE_REBOOT ->
          "node loses power, status of, node returns, status of, start, start, status of, follows";
      case DEAD_NODE ->
          "node loses power, status of, toleration expires, node returns, status of, status of,"
              + " pod ends";
    };
  }

  @ParameterizedTest
  @EnumSource
  void simulationProducesTheFactsOfTheRecording(RecordedPodStatuses recording) {
    var start =
        recording == RecordedPodStatuses.FIRST_START
            ? withNewPod()
            : path(withNewPod(), FIRST_START).getLast();

    var facts = path(start, steps(recording)).stream().map(this::facts).toList();

    assertThat(changes(facts.stream().flatMap(Optional::stream)))
        .isEqualTo(changes(RecordedPodFacts.of(recording).stream()));
    assertThat(facts.getLast().isEmpty()).isEqualTo(recording.endsWithDeletion());
  }

  /** Like the recorded pod, the new pod has the init container that reports its volumes. */
  private static SimState withNewPod() {
    var set = new SimState.SimStatefulSet(3, 0, true, false, 0);
    return SimState.servingWithClock(3, 3, true, 0)
        .change(ORDINAL, m -> m.withNewPod(set, true, SimPodStatus.NEW))
        .afterTransition();
  }

  private List<SimState> path(SimState start, String steps) {
    List<SimState> states = new ArrayList<>(List.of(start));
    for (var step : steps.split(", ", -1)) {
      states.add(take(states.getLast(), step).afterTransition());
    }
    return states;
  }

  private SimState take(SimState state, String step) {
    if (step.equals(API_EVICTION)) {
      return state.change(ORDINAL, Member::evicted);
    }
    return Stream.concat(
            transitions.spontaneous(state).stream(),
            transitions.faults(state).stream().map(fault -> fault.transition(state)))
        .filter(transition -> transition.description().equals(step + " " + ORDINAL))
        .findFirst()
        .orElseThrow(() -> new AssertionError("the simulation has no transition '" + step + "'"))
        .next()
        .get();
  }

  private Optional<PodFacts> facts(SimState state) {
    return simOperator
        .observe(state)
        .member(ServerIdMapping.DEFAULT.idOf(Role.VOTER, ORDINAL))
        .pod();
  }

  private static String changes(Stream<PodFacts> versions) {
    List<String> lines = new ArrayList<>();
    for (var line : versions.map(RecordedStatusSimulationTest::describe).toList()) {
      if (lines.isEmpty() || !lines.getLast().equals(line)) {
        lines.add(line);
      }
    }
    return String.join("\n", lines);
  }

  private static String describe(PodFacts pod) {
    var process = pod.process();
    return List.of(
            pod.phase(),
            "terminating=" + pod.terminating(),
            "problem=" + pod.startDelay().problem().map(text -> text.split(":", -1)[0]).orElse(""),
            "volumes=" + pod.bootstrap().volumeContent().map(Enum::name).orElse(""),
            pod.container() instanceof ContainerState.Terminated(PodFacts.Exit exit)
                ? describe(exit)
                : pod.container(),
            "last=" + process.lastExit().map(RecordedStatusSimulationTest::describe).orElse(""),
            "restarts=" + process.restarts(),
            "ready=" + pod.ready(),
            "podReady=" + pod.readiness().readySince().isPresent(),
            "wasReady=" + process.wasReadySinceStart(),
            pod.readiness().readinessIssue().map(i -> i.getClass().getSimpleName()).orElse(""))
        .toString();
  }

  private static String describe(PodFacts.Exit exit) {
    return "exit " + exit.code() + " " + exit.reason();
  }
}
