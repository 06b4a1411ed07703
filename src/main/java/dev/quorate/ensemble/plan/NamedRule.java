package dev.quorate.ensemble.plan;

/** A rule that puts its name on its results. */
public record NamedRule(String name, PlanningRule rule) implements PlanningRule {
  @Override
  public RuleResult evaluate(PlanInput input) {
    return DecisionTrail.startWith(name, rule.evaluate(input));
  }

  @Override
  public RuleResult evaluateWhileHeld(PlanInput input) {
    return DecisionTrail.startWith(name, rule.evaluateWhileHeld(input));
  }
}
