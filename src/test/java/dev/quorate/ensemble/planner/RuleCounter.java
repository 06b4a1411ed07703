package dev.quorate.ensemble.planner;

import dev.quorate.ensemble.desired.DesiredResources;
import dev.quorate.ensemble.plan.NamedRule;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.planner.adjust.RuleEvaluator;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** Counts how often each rule of {@link DecisionOrder} acts, waits or reports. */
public final class RuleCounter {
  private final Map<String, Long> counts = new LinkedHashMap<>();
  private final List<PlanningRule> rules = new ArrayList<>();

  public RuleCounter() {
    for (var rule : DecisionOrder.RULES) {
      String name = ((NamedRule) rule).name();
      counts.put(name, 0L);
      rules.add(new CountedRule(name, rule, counts));
    }
  }

  /** Returns a real planner whose rules are counted. */
  public Planner planner(
      BiFunction<Ensemble, Topology, DesiredResources> render, ReconcileIntervals intervals) {
    return new Planner(
        render,
        intervals,
        new RuleEvaluator(rules, DecisionOrder.ADJUSTMENTS, DecisionOrder.DISRUPTION_POLICY));
  }

  /** Returns the count of each rule by its name, in the order of evaluation. */
  public Map<String, Long> counts() {
    return new LinkedHashMap<>(counts);
  }

  private record CountedRule(String name, PlanningRule rule, Map<String, Long> counts)
      implements PlanningRule {
    @Override
    public RuleResult evaluate(PlanInput input) {
      var result = rule.evaluate(input);
      if (!(result instanceof RuleResult.NotApplicable)) {
        counts.merge(name, 1L, Long::sum);
      }
      return result;
    }

    @Override
    public RuleResult evaluateWhileHeld(PlanInput input) {
      return rule.evaluateWhileHeld(input);
    }
  }
}
