package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.state.health.MembershipDrift;
import dev.quorate.model.Reason;

/**
 * Reports servers in the dynamic configuration that the operator did not add. Only the user can
 * decide whether they belong there, so this rule is evaluated late and does not block other work.
 */
public final class UnmanagedServerRule implements PlanningRule {
  @Override
  public RuleResult evaluate(PlanInput input) {
    var resourceNames = input.names();
    return RuleResult.waitIfBlocked(
        input.membershipDrift().unmanaged().stream()
            .map(server ->
                Blocker.of(
                    Reason.FOREIGN_MEMBER, MembershipDrift.removalAdvice(server, resourceNames)))
            .toList());
  }
}
