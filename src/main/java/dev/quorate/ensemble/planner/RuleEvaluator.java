package dev.quorate.ensemble.planner;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.DecisionTrail;
import dev.quorate.ensemble.plan.Named;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.planner.membership.JoinQueueSteps;
import dev.quorate.ensemble.planner.volume.UrgentExpansion;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Evaluates the planning rules in order, and stops at the first rule that acts, waits or reports.
 * If the {@link DisruptionPolicy} holds back a rule's disruption, the later rules may still heal
 * (bring back) a failed member or finish an operation, but they may not start a disruption either.
 */
record RuleEvaluator(
    List<PlanningRule> rules,
    List<Named<BiFunction<PlanInput, RuleResult, RuleResult>>> guards,
    DisruptionPolicy policy) {

  RuleEvaluator {
    rules = List.copyOf(rules);
  }

  RuleResult evaluate(PlanInput input) {
    for (int i = 0; i < rules.size(); i++) {
      RuleResult result = evaluateRule(rules.get(i), input);
      if (result instanceof RuleResult.Disrupt disruption) {
        int heldIndex = i;
        return policy
            .findBlocker(input, disruption)
            .map(policyHold ->
                JoinQueueSteps.removeWaitingPods(input, policyHold)
                    .map(removal ->
                        DecisionTrail.revise(
                            policyHold, "JoinQueueSteps.removeWaitingPods", removal))
                    .orElseGet(() ->
                        evaluateWhileHeld(
                            input, policyHold, rules.subList(heldIndex, rules.size()))))
            .map(held -> held instanceof RuleResult.Held ? withUrgentExpansion(input, held) : held)
            .orElse(disruption);
      }
      if (!(result instanceof RuleResult.NotApplicable)) {
        return withUrgentExpansion(input, PodAdmissionGate.holdIfRejected(input, result));
      }
    }
    return RuleResult.notApplicable();
  }

  private RuleResult evaluateRule(PlanningRule rule, PlanInput input) {
    return guard(input, rule.evaluate(input));
  }

  private RuleResult guard(PlanInput input, RuleResult ruleResult) {
    var result = ruleResult;
    for (var guard : guards) {
      result = DecisionTrail.revise(result, guard.name(), guard.value().apply(input, result));
    }
    return result;
  }

  /** A volume that is about to fill up is expanded even while a rule waits for something else. */
  private RuleResult withUrgentExpansion(PlanInput input, RuleResult result) {
    var expansion = UrgentExpansion.expandWhileWaiting(input, result);
    if (expansion.isEmpty()) {
      return result;
    }
    var policyHold = policy.findBlocker(input, expansion.get());
    if (policyHold.isEmpty()) {
      return DecisionTrail.revise(result, "UrgentExpansion", expansion.get());
    }
    return result instanceof RuleResult.Wait ? combine(policyHold.get(), result) : result;
  }

  /**
   * @param remainingRules the rule that is held, and the rules after it
   */
  private RuleResult evaluateWhileHeld(
      PlanInput input, RuleResult.Held held, List<PlanningRule> remainingRules) {
    return remainingRules.stream()
        .map(rule -> evaluateWithoutDisruption(rule, input))
        .filter(result -> !(result instanceof RuleResult.NotApplicable))
        .findFirst()
        .map(result -> combine(held, result))
        .orElse(held);
  }

  /**
   * Holds every later disruption too, even one that the policy would allow, to keep the order of
   * the rules.
   */
  private RuleResult evaluateWithoutDisruption(PlanningRule rule, PlanInput input) {
    RuleResult result = evaluateRule(rule, input);
    return result instanceof RuleResult.Disrupt
        ? guard(input, rule.evaluateWhileHeld(input))
        : result;
  }

  private static RuleResult combine(RuleResult.Held held, RuleResult result) {
    return switch (result) {
      case RuleResult.Act act -> DecisionTrail.follow(held, act);
      case RuleResult.Wait(Stage stage, List<Blocker> blockers) -> {
        List<Blocker> all = new ArrayList<>(blockers);
        held.blockers().stream().filter(blocker -> !blockers.contains(blocker)).forEach(all::add);
        yield DecisionTrail.follow(held, new RuleResult.Wait(stage, all));
      }
      case RuleResult.NotApplicable _,
          RuleResult.Report _,
          RuleResult.Disrupt _,
          RuleResult.Held _ ->
          held;
    };
  }
}
