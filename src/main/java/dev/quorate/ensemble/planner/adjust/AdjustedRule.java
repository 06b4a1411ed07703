package dev.quorate.ensemble.planner.adjust;

import dev.quorate.ensemble.plan.DecisionTrail;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import java.util.List;
import java.util.function.Predicate;

/** A rule whose results pass through the adjustments that apply to each rule. */
public record AdjustedRule(PlanningRule rule, List<Adjustment.OfEachRule> adjustments)
    implements PlanningRule {

  /** Gives each rule the adjustments that also apply to the steps that are shown for approval. */
  public static List<PlanningRule> forPreview(List<PlanningRule> rules, List<Adjustment> all) {
    return of(rules, all, Adjustment.OfEachRule::isPreviewed);
  }

  static List<PlanningRule> of(
      List<PlanningRule> rules, List<Adjustment> all, Predicate<Adjustment.OfEachRule> filter) {
    var adjustments =
        all.stream()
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
