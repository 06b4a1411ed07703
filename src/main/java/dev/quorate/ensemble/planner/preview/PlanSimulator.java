package dev.quorate.ensemble.planner.preview;

import dev.quorate.ensemble.plan.PendingStep;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.QuorumImpact;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.planner.restart.CanaryCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Predicts the steps that the operator will take if nothing fails. It evaluates the real planning
 * rules repeatedly, each time on the simulated result of the previous action, so that the preview
 * and the later execution use the same logic.
 *
 * @param rules the rules in evaluation order
 */
record PlanSimulator(List<PlanningRule> rules) {
  /** More than the largest ensemble needs. Guards against rules that never finish. */
  private static final int MAX_ITERATIONS = 1000;

  /**
   * Returns the operations that will start, in order. An operation that is already in progress is
   * not included.
   *
   * @param input the input of an ensemble with a reachable leader
   */
  List<PendingStep> simulate(PlanInput input) {
    List<PendingStep> steps = new ArrayList<>();
    var simulated = SimulatedState.settledFrom(input);
    var immediate = findImmediateDisruption(input);
    for (int i = 0; i < MAX_ITERATIONS; i++) {
      var simulatedInput = simulated.toPlanInput();
      var result =
          i == 0 && immediate.isPresent() ? immediate.get() : evaluateRules(simulatedInput);
      var action = result.findAction();
      var after =
          action
              .map(simulated::afterAction)
              .filter(then -> !then.state().equals(simulatedInput.state()));
      if (after.isEmpty()) {
        break;
      }
      var impact = QuorumImpact.of(simulatedInput, action.get(), after.get().toPlanInput());
      if (result instanceof RuleResult.Disrupt disruption) {
        var step = PendingStep.of(simulatedInput, disruption, impact);
        boolean hasCanary = steps.stream().anyMatch(earlier -> earlier.canary().isPresent());
        steps.add(hasCanary ? step : withCanary(step, disruption, input, simulatedInput));
      } else if (!steps.isEmpty()) {
        steps.add(steps.removeLast().followedBy(impact));
      }
      simulated = after.get();
    }
    return List.copyOf(steps);
  }

  /** The simulation skips all delays, so it predicts the canary separately. */
  private static PendingStep withCanary(
      PendingStep step, RuleResult.Disrupt disruption, PlanInput input, PlanInput simulated) {
    boolean getsNewPod =
        step.kind() == PendingStep.Kind.RESTART || step.kind() == PendingStep.Kind.REPLACE;
    return disruption
        .action()
        .onlyMember()
        .filter(_ -> getsNewPod)
        .flatMap(member -> CanaryCheck.predict(input, simulated, member))
        .map(step::waitingFor)
        .orElse(step);
  }

  /**
   * Uses the actual state, because a member that has never been ready restarts first, and the
   * simulated healthy state no longer shows which member that is.
   */
  private Optional<RuleResult> findImmediateDisruption(PlanInput input) {
    return Optional.of(evaluateRules(new SimulatedState(input, input.state()).toPlanInput()))
        .filter(RuleResult.Disrupt.class::isInstance);
  }

  private RuleResult evaluateRules(PlanInput input) {
    return rules.stream()
        .map(rule -> rule.evaluate(input))
        .filter(result -> !(result instanceof RuleResult.NotApplicable))
        .findFirst()
        .orElse(RuleResult.notApplicable());
  }
}
