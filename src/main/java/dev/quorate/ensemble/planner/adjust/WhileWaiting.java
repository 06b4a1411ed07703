package dev.quorate.ensemble.planner.adjust;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.DecisionTrail;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.planner.membership.JoinQueueSteps;
import dev.quorate.ensemble.planner.volume.UrgentExpansion;
import java.util.ArrayList;
import java.util.List;

/** The adjustments that let other work continue while the deciding rule waits or is held back. */
public final class WhileWaiting {
  private WhileWaiting() {}

  public static Decision removeWaitingPods(Decision decision) {
    return decision
        .policyHold()
        .flatMap(held -> JoinQueueSteps.removeWaitingPods(decision.input(), held))
        .map(decision::with)
        .orElse(decision);
  }

  /** Lets the held rule and the later ones heal a failed member or finish an operation. */
  public static Decision evaluateLaterRules(Decision decision) {
    return decision
        .policyHold()
        .flatMap(held ->
            decision.origin().remainingRules().stream()
                .map(rule -> evaluateWithoutDisruption(rule, decision.input()))
                .filter(result -> !(result instanceof RuleResult.NotApplicable))
                .findFirst()
                .map(result -> combine(held, result)))
        .map(decision::with)
        .orElse(decision);
  }

  /**
   * Holds every later disruption too, even one that the policy would allow, to keep the order of
   * the rules.
   */
  private static RuleResult evaluateWithoutDisruption(PlanningRule rule, PlanInput input) {
    RuleResult result = rule.evaluate(input);
    return result instanceof RuleResult.Disrupt ? rule.evaluateWhileHeld(input) : result;
  }

  /** Expands a volume that may be about to fill up, if the policy allows that. */
  public static Decision expandVolume(Decision decision) {
    var result = decision.result();
    boolean laterRuleHasDecided = decision.wasHeldByPolicy() && decision.policyHold().isEmpty();
    var expansion = UrgentExpansion.expandWhileWaiting(decision.input(), result);
    if (laterRuleHasDecided || expansion.isEmpty()) {
      return decision;
    }
    var hold = decision.origin().policy().findBlocker(decision.input(), expansion.get());
    if (hold.isEmpty()) {
      return decision.with(expansion.get());
    }
    return result instanceof RuleResult.Wait
        ? decision.with(combine(hold.get(), result))
        : decision;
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
