package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.Role;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Stops all members when {@code spec.stopped} is true. The voters stop simultaneously, because
 * stopping them one by one would only cause needless elections. Every acknowledged write is on a
 * majority of the volumes and the membership is kept, so recreating the pods is enough to resume.
 */
public final class StopEnsembleRule implements PlanningRule {
  @Override
  public RuleResult evaluate(PlanInput input) {
    if (!input.ensemble().requests().stopped()) {
      return RuleResult.notApplicable();
    }
    for (Role role : List.of(Role.OBSERVER, Role.VOTER)) {
      if (input.state().replicas(role) > 0) {
        var stage = stage("stopping all %ss; their PVCs are kept".formatted(role.label()));
        return new RuleResult.Act(
            stage,
            new Action.StopMembers(
                StatefulSetScaling.withZeroReplicas(role, input), stage.reason(), stage.message()));
      }
    }
    var pods = input.state().pods().map(PodFacts::name).collect(Collectors.joining(", "));
    return pods.isEmpty()
        ? new RuleResult.Report(
            stage("all members are stopped, and their PVCs are kept"), List.of())
        : new RuleResult.Wait(stage("waiting for these pods to terminate: " + pods), List.of());
  }

  private static Stage stage(String message) {
    return new Stage(Reason.STOPPED, "spec.stopped is true: " + message);
  }
}
