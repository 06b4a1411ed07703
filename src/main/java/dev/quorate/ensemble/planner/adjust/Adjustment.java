package dev.quorate.ensemble.planner.adjust;

import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * An entry of {@code DecisionOrder.ADJUSTMENTS}: something that can change what a rule has decided.
 * It returns its argument if it does not apply.
 */
public sealed interface Adjustment {
  /** The class or method to read. The debug log shows it if the entry has changed the result. */
  String name();

  /**
   * Sees the result of every rule that is evaluated. If it returns {@link
   * RuleResult.NotApplicable}, the next rule is evaluated.
   *
   * @param isPreviewed whether it also applies to the steps that are shown for approval
   */
  record OfEachRule(
      String name, boolean isPreviewed, BiFunction<PlanInput, RuleResult, RuleResult> function)
      implements Adjustment {}

  /** Runs once, on the result of the first rule that applies, or after no rule has applied. */
  record OfDecision(String name, UnaryOperator<Decision> function) implements Adjustment {}

  static Adjustment ofEachRule(
      String name, BiFunction<PlanInput, RuleResult, RuleResult> function) {
    return new OfEachRule(name, false, function);
  }

  static Adjustment ofEachRuleAndPreview(
      String name, BiFunction<PlanInput, RuleResult, RuleResult> function) {
    return new OfEachRule(name, true, function);
  }

  static Adjustment ofDecision(String name, UnaryOperator<Decision> function) {
    return new OfDecision(name, function);
  }

  /** For an adjustment of the decision that needs only the input and the result. */
  static Adjustment ofResult(String name, BiFunction<PlanInput, RuleResult, RuleResult> function) {
    return new OfDecision(
        name, decision -> decision.with(function.apply(decision.input(), decision.result())));
  }
}
