package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.planner.adjust.RuleEvaluator;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A PVC that somebody has deleted keeps its data only as long as its pod exists. */
class TerminatingPvcTest {
  private static List<String> next(Ensembles spec, int voters) {
    var states =
        ObservedStates.healthy(voters).pvcObjects(voters).restartRequested(1).pvcTerminating(1);
    var steps = new PlannerFixture().nextSteps(spec.build(), states);
    assertThat(steps).endsWith("wait for VolumeTerminating zk-0");
    return steps.subList(0, steps.size() - 1);
  }

  @Test
  void onlyVoterIsNotRestarted() {
    assertThat(next(Ensembles.of(1), 1)).containsExactly("wait for RestartWouldLoseData zk-0");
  }

  @Test
  void scalingUpComesBeforeTheRestart() {
    assertThat(next(Ensembles.of(3), 1)).containsExactly("make 3 pods");
    assertThat(next(Ensembles.of(3), 3).getFirst()).startsWith("evict zk-0");
  }

  @Test
  void ensembleIsNotStopped() {
    assertThat(next(Ensembles.of(3).stopped(), 3))
        .containsExactly("wait for RestartWouldLoseData zk-0");
  }

  @Test
  void scaleDownKeepsAVoterWhosePvcIsNotTerminating() {
    var planner = new PlannerFixture();
    var toOne = planner.plan(Ensembles.of(1).build(), ObservedStates.healthy(3).pvcTerminating(1));
    var toThree = planner.plan(Ensembles.three(), ObservedStates.healthy(5).pvcTerminating(1));

    assertThat(toOne.actions()).noneMatch(Action::isDisruptive);
    assertThat(toOne.stage().message()).contains("only on terminating PVCs", "pod zk-0");
    assertThat(toThree.actions()).anyMatch(Action.Reconfigure.class::isInstance);
  }

  @Test
  void adviceForTheOnlyVoterKeepsItsData() {
    for (var spec : List.of(Ensembles.of(1), Ensembles.of(1).stopped())) {
      var states = ObservedStates.healthy(1).restartRequested(1).pvcTerminating(1);

      assertThat(new PlannerFixture().plan(spec.build(), states).blockers().getFirst().message())
          .contains("set spec.replicas to 3, and then replace the member")
          .doesNotContain("start empty");
    }
  }

  @Test
  void ruleThatIgnoresThePvcCannotRemoveItsPod() {
    assertThat(isDeletedByAnyRule(ObservedStates.healthy(1))).isFalse();
    assertThat(isDeletedByAnyRule(ObservedStates.healthy(3).electing())).isFalse();
    assertThat(isDeletedByAnyRule(ObservedStates.healthy(3)))
        .as("with a leader to copy from")
        .isTrue();
  }

  private static boolean isDeletedByAnyRule(ObservedStates states) {
    var id = new MemberId(1);
    PlanningRule rule =
        input ->
            new RuleResult.Act(
                new Stage(Reason.HEALING, ""),
                Action.DeletePod.of(id, input.pod(id).orElseThrow(), Reason.HEALING, ""));
    var planner =
        new PlannerFixture(
            new RuleEvaluator(
                List.of(rule), DecisionOrder.ADJUSTMENTS, DecisionOrder.DISRUPTION_POLICY));
    return planner.plan(Ensembles.three(), states.pvcTerminating(1)).actions().stream()
        .anyMatch(Action::isDisruptive);
  }
}
