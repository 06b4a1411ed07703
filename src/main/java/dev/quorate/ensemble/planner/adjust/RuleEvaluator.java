package dev.quorate.ensemble.planner.adjust;

import dev.quorate.ensemble.plan.DecisionTrail;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.planner.policy.DisruptionPolicy;
import java.util.List;
import java.util.Optional;

/**
 * Evaluates the rules in order until one acts, waits or reports, and passes its result through
 * {@code DecisionOrder.ADJUSTMENTS}.
 */
public final class RuleEvaluator {
  private final List<PlanningRule> rules;
  private final List<Adjustment> adjustments;
  private final DisruptionPolicy policy;

  public RuleEvaluator(
      List<PlanningRule> rules, List<Adjustment> adjustments, DisruptionPolicy policy) {
    this.rules = AdjustedRule.of(rules, adjustments, _ -> true);
    this.adjustments = List.copyOf(adjustments);
    this.policy = policy;
  }

  public Decision evaluate(PlanInput input) {
    return adjust(evaluateRules(input, Optional.empty()));
  }

  /** Evaluates the rules after a failed precondition that still allows repairs. */
  public Decision evaluate(RepairsOnly repairs) {
    return adjust(evaluateRules(repairs.input(), Optional.of(repairs)));
  }

  private Decision adjust(Decision ofRule) {
    var decision = ofRule;
    for (var entry : adjustments) {
      if (entry instanceof Adjustment.OfDecision(var name, var function)) {
        var adjusted = function.apply(decision);
        decision = adjusted.with(DecisionTrail.revise(decision.result(), name, adjusted.result()));
      }
    }
    return decision;
  }

  private Decision evaluateRules(PlanInput input, Optional<RepairsOnly> repairsOnly) {
    for (int i = 0; i < rules.size(); i++) {
      var result = rules.get(i).evaluate(input);
      if (!(result instanceof RuleResult.NotApplicable)) {
        var remaining = rules.subList(i, rules.size());
        return Decision.of(new Decision.Origin(input, remaining, policy, repairsOnly), result);
      }
    }
    return Decision.of(
        new Decision.Origin(input, List.of(), policy, repairsOnly), RuleResult.notApplicable());
  }
}
