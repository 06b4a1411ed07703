package dev.quorate.ensemble.planner.adjust;

import dev.quorate.ensemble.plan.PendingTemplate;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.planner.policy.DisruptionPolicy;
import java.util.List;
import java.util.Optional;

/**
 * The result of the deciding rule on its way through {@code DecisionOrder.ADJUSTMENTS}.
 *
 * @param wasHeldByPolicy whether the policy has held the rule's disruption back, whatever has
 *     replaced that result since
 * @param heldTemplates the changes that stay out of their StatefulSets
 */
public record Decision(
    Origin origin,
    RuleResult result,
    boolean wasHeldByPolicy,
    List<PendingTemplate> heldTemplates) {

  /**
   * What no adjustment changes.
   *
   * @param remainingRules the deciding rule, and the rules after it
   * @param repairsOnly present if a failed precondition allows only repairs
   */
  public record Origin(
      PlanInput input,
      List<PlanningRule> remainingRules,
      DisruptionPolicy policy,
      Optional<RepairsOnly> repairsOnly) {}

  static Decision of(Origin origin, RuleResult result) {
    return new Decision(origin, result, false, List.of());
  }

  public PlanInput input() {
    return origin.input();
  }

  /** Returns the result if it is still the hold of the policy. A rule can also hold by itself. */
  Optional<RuleResult.Held> policyHold() {
    return wasHeldByPolicy && result instanceof RuleResult.Held held
        ? Optional.of(held)
        : Optional.empty();
  }

  public Decision with(RuleResult newResult) {
    return new Decision(origin, newResult, wasHeldByPolicy, heldTemplates);
  }

  /** Holds the disruption back, if a gate of the policy is closed. */
  public Decision applyPolicy() {
    return result instanceof RuleResult.Disrupt disruption
        ? origin
            .policy()
            .findBlocker(input(), disruption)
            .map(held -> new Decision(origin, held, true, heldTemplates))
            .orElse(this)
        : this;
  }

  Decision withHeldTemplates(List<PendingTemplate> held) {
    return new Decision(origin, result, wasHeldByPolicy, held);
  }
}
