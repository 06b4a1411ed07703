package dev.quorate.ensemble.planner;

import dev.quorate.ensemble.plan.DecisionTrail;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import java.util.List;
import java.util.function.Predicate;

/** A rule whose results pass through the adjustments that apply to each rule. */
record AdjustedRule(PlanningRule rule, List<Adjustment.OfEachRule> adjustments)
    implements PlanningRule {

  /** Gives each rule those of {@link DecisionOrder#ADJUSTMENTS} that the filter accepts. */
  static List<PlanningRule> of(List<PlanningRule> rules, Predicate<Adjustment.OfEachRule> filter) {
    var adjustments =
        DecisionOrder.ADJUSTMENTS.stream()
            .filter(Adjustment.OfEachRule.class::isInstance)
            .map(Adjustment.OfEachRule.class::cast)
            .filter(filter)
            .toList();
    return rules.stream().<PlanningRule>map(rule -> new AdjustedRule(rule, adjustments)).toList();
  }

  @Override
  public RuleResult evaluate(PlanInput input) {
    return adjust(input, rule.evaluate(input));
  }

  @Override
  public RuleResult evaluateWhileHeld(PlanInput input) {
    return adjust(input, rule.evaluateWhileHeld(input));
  }

  private RuleResult adjust(PlanInput input, RuleResult ruleResult) {
    var result = ruleResult;
    for (var adjustment : adjustments) {
      result =
          DecisionTrail.revise(
              result, adjustment.name(), adjustment.function().apply(input, result));
    }
    return result;
  }
}
