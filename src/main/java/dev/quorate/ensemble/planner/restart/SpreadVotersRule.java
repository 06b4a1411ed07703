package dev.quorate.ensemble.planner.restart;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import java.util.List;

/**
 * Restarts the follower that {@link NextSpread} has chosen, so that the scheduler can move it to a
 * free node. The attempt is recorded first, so that no later operator process repeats it.
 */
public record SpreadVotersRule(RestartGate gate) implements PlanningRule {
  @Override
  public RuleResult evaluate(PlanInput input) {
    var state = input.state();
    var spread = state.memberRecords().spread();
    if (!spread.equals(input.topology().data().memberRecords().spread())
        || !NextSpread.mayRestart(input.ensemble(), state)) {
      return RuleResult.notApplicable();
    }
    for (var attempt : spread.attemptPodUid().entrySet()) {
      var pod = state.member(attempt.getKey()).pod();
      if (pod.isPresent() && pod.get().uid().equals(attempt.getValue())) {
        return restart(input, attempt.getKey(), pod.get());
      }
    }
    return RuleResult.notApplicable();
  }

  private RuleResult restart(PlanInput input, MemberId id, PodFacts pod) {
    String message =
        "restarting %s to spread the voters again: it shares node %s with another voter"
            .formatted(pod.name(), pod.placement().node().orElse("unknown"));
    var stage = new Stage(Reason.RESTARTING_MEMBERS, message);
    return gate.findBlocker(input, id)
        .<RuleResult>map(closed ->
            new RuleResult.Wait(
                stage.withDecidedBy(List.of(closed.name())), List.of(closed.value())))
        .orElseGet(
            () -> new RuleResult.Disrupt(stage, Action.EvictPod.of(id, pod, false, message)));
  }
}
