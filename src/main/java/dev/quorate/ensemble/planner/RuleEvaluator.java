package dev.quorate.ensemble.planner;

import dev.quorate.ensemble.plan.DecisionTrail;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import java.util.List;
import java.util.Optional;

/**
 * Evaluates the rules in order until one acts, waits or reports, and passes its result through
 * {@link DecisionOrder#ADJUSTMENTS}.
 */
final class RuleEvaluator {
  private final List<PlanningRule> rules;
  private final DisruptionPolicy policy;

  RuleEvaluator(List<PlanningRule> rules, DisruptionPolicy policy) {
    this.rules = AdjustedRule.of(rules, _ -> true);
    this.policy = policy;
  }

  /**
   * @param repairsOnly present if a failed precondition allows only repairs
   */
  Decision evaluate(PlanInput input, Optional<RepairsOnly> repairsOnly) {
    var decision = evaluateRules(input, repairsOnly);
    for (var entry : DecisionOrder.ADJUSTMENTS) {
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
