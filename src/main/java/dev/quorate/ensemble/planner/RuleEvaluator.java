package dev.quorate.ensemble.planner;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PendingStep;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.planner.membership.JoinQueueSteps;
import dev.quorate.ensemble.planner.volume.UrgentExpansion;
import dev.quorate.model.Reason;
import dev.quorate.model.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Evaluates the planning rules in order, and stops at the first rule that acts, waits or reports.
 * If the {@link DisruptionPolicy} holds back a rule's disruption, the later rules may still heal
 * (bring back) a failed member or finish an operation, but they may not start a disruption either.
 */
record RuleEvaluator(List<PlanningRule> rules, DisruptionPolicy policy) {
  private static final Set<Reason> SCALING = Set.of(Reason.ADDING_MEMBER, Reason.REMOVING_MEMBER);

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

  /**
   * Applies the guards that hold for every rule. Scaling away from two voters skips the disruption
   * policy, because two voters tolerate no failure.
   */
  private static RuleResult evaluateRule(PlanningRule rule, PlanInput input) {
    RuleResult result = guard(input, rule.evaluate(input));
    return result instanceof RuleResult.Disrupt disruption
            && scalesAwayFromTwoVoters(input, disruption)
        ? new RuleResult.Act(disruption.stage(), disruption.action())
        : result;
  }

  /** A StatefulSet is replaced only after a later rule has released its held template. */
  private static RuleResult guard(PlanInput input, RuleResult result) {
    return TemplateHold.wouldLoseTemplate(input, result)
        ? RuleResult.notApplicable()
        : TerminatingPvcGuard.check(input, result);
  }

  /**
   * An ensemble of two voters needs both, so it is less available than one voter. Scaling between
   * one and three voters therefore never stops at two.
   */
  private static boolean scalesAwayFromTwoVoters(PlanInput input, RuleResult.Disrupt disruption) {
    return input.quorum().hasTwoManagedVoters()
        && SCALING.contains(disruption.stage().reason())
        && PendingStep.targetMember(disruption.action())
            .filter(id -> id.role() == Role.VOTER)
            .isPresent();
  }

  /** A volume that is about to fill up is expanded even while a rule waits for something else. */
  private RuleResult withUrgentExpansion(PlanInput input, RuleResult result) {
    var expansion = UrgentExpansion.expandWhileWaiting(input, result);
    if (expansion.isEmpty()) {
      return result;
    }
    var policyHold = policy.findBlocker(input, expansion.get());
    if (policyHold.isEmpty()) {
      return expansion.get();
    }
    return result instanceof RuleResult.Wait ? combine(policyHold.get(), result) : result;
  }

  /**
   * @param remainingRules the rule that is held, and the rules after it
   */
  private static RuleResult evaluateWhileHeld(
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
  private static RuleResult evaluateWithoutDisruption(PlanningRule rule, PlanInput input) {
    RuleResult result = evaluateRule(rule, input);
    return result instanceof RuleResult.Disrupt
        ? guard(input, rule.evaluateWhileHeld(input))
        : result;
  }

  private static RuleResult combine(RuleResult.Held held, RuleResult result) {
    return switch (result) {
      case RuleResult.Act act -> act;
      case RuleResult.Wait(Stage stage, List<Blocker> blockers) -> {
        List<Blocker> all = new ArrayList<>(blockers);
        held.blockers().stream().filter(blocker -> !blockers.contains(blocker)).forEach(all::add);
        yield new RuleResult.Wait(stage, all);
      }
      case RuleResult.NotApplicable _,
          RuleResult.Report _,
          RuleResult.Disrupt _,
          RuleResult.Held _ ->
          held;
    };
  }
}
