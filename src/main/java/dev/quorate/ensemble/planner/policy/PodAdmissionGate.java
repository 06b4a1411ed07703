package dev.quorate.ensemble.planner.policy;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.DisruptionBlocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PodReplacement;
import dev.quorate.ensemble.plan.RuleResult;
import java.time.Duration;
import java.util.Optional;

/**
 * Keeps a working member's pod while the API server would reject its successor. The reconciler asks
 * the API server when a plan contains a {@link PodReplacement}, and plans again with a rejection.
 */
public final class PodAdmissionGate {
  /** No watch reports a changed policy or quota. */
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

  private PodAdmissionGate() {}

  public static Optional<DisruptionBlocker> findBlocker(
      PlanInput input, RuleResult.Disrupt disruption) {
    return input
        .admission()
        .podRejection()
        .filter(_ ->
            PodReplacement.findMember(disruption.stage(), disruption.action(), input.state())
                .isPresent())
        .map(blocker -> new DisruptionBlocker(blocker, input.state().now().plus(RETRY_INTERVAL)));
  }

  /** Also holds an action that the rest of the disruption policy ignores, such as a restore. */
  public static RuleResult holdIfRejected(PlanInput input, RuleResult result) {
    if (!(result instanceof RuleResult.Act(var stage, Action.Disruptive action))) {
      return result;
    }
    var disruption = new RuleResult.Disrupt(stage, action);
    return findBlocker(input, disruption)
        .<RuleResult>map(blocker -> RuleResult.Held.of(disruption, "PodAdmissionGate", blocker))
        .orElse(result);
  }
}
