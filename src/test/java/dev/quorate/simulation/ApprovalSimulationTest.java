package dev.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.PendingSteps;
import dev.quorate.simulation.SimUser.Approver;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that exactly the published steps are executed, and none before the approval. */
class ApprovalSimulationTest {
  private final Approver approver = new Approver();
  private final SimOperator simOperator = new SimOperator(Set.of(), approver);
  private final FaultFreeRun faultFreeRun =
      new FaultFreeRun(simOperator, new Transitions(simOperator, true));

  private static List<String> describeSteps(PendingSteps pendingSteps) {
    return pendingSteps.steps().stream().map(s -> s.kind().text() + " " + s.subject()).toList();
  }

  private static SimState edited(int voters, int desired, boolean withRestart) {
    var simState = SimState.serving(voters, Math.max(voters, desired));
    var scaled = desired == voters ? simState : simState.withDesiredVoters(desired);
    return withRestart ? scaled.withOtherTemplate() : scaled;
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, true",
    "3, 3, true",
    "5, 5, true",
    "7, 7, true",
    "1, 3, false",
    "3, 5, false",
    "3, 7, false",
    "5, 3, false",
    "7, 3, false",
    "3, 1, false",
    "1, 3, true",
    "3, 5, true",
    "5, 3, true",
    "7, 5, true",
    "3, 1, true"
  })
  void publishedStepsAreExecutedAfterOneApproval(int voters, int desired, boolean withRestart) {
    var waiting = faultFreeRun.finalState(edited(voters, desired, withRestart));
    var published = approver.publishedSteps();
    assertThat(approver.startedSteps()).isEmpty();
    assertThat(published.approval()).isEqualTo(PendingSteps.Approval.WAITING);

    approver.approve();
    var end = faultFreeRun.finalState(waiting);

    assertThat(end.committed().voters()).isEqualTo(MemberBitSet.first(desired));
    assertThat(end.outdated().isEmpty()).isTrue();
    assertThat(simOperator.isIdle(end)).isTrue();
    int known = published.outline().lines().indexOf("Election");
    var ordered = known < 0 ? describeSteps(published) : describeSteps(published).subList(0, known);
    assertThat(approver.startedSteps()).startsWith(ordered.toArray(String[]::new));
    assertThat(approver.startedSteps())
        .containsExactlyInAnyOrderElementsOf(describeSteps(published));
  }

  @Test
  void specEditDuringTheChangeRequiresANewApproval() {
    var waiting = faultFreeRun.finalState(edited(3, 3, true));
    approver.approve();
    var released = simOperator.reconcile(waiting).simState();
    var first = simOperator.reconcile(released).simState();
    assertThat(approver.startedSteps()).hasSize(1);

    faultFreeRun.finalState(first.withOtherTemplate());

    assertThat(approver.startedSteps()).hasSize(1);
    assertThat(approver.publishedSteps().approval()).isEqualTo(PendingSteps.Approval.OUTDATED);
  }
}
