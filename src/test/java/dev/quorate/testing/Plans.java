package dev.quorate.testing;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.model.Reason;
import dev.quorate.model.spec.Ensemble;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Creates plans for tests without running the planner. */
public final class Plans {
  private Plans() {}

  /** Returns a plan without actions. */
  public static Plan of(Reason stage, Blocker... blockers) {
    return of(stage, Duration.ofSeconds(10), List.of(), blockers);
  }

  public static Plan of(
      Reason stage, Duration requeueDelay, List<Action> actions, Blocker... blockers) {
    return new Plan(
        Plan.Outcome.RULES_EVALUATED,
        new Stage(stage, "…"),
        actions,
        List.of(blockers),
        new TreeMap<>(),
        ObservedStates.REVISIONS,
        Optional.empty(),
        Probed.known(Optional.empty()),
        requeueDelay,
        Plan.RejectionPolicy.STOP);
  }

  /** Returns the result of a reconciliation of an ensemble with a valid spec. */
  public static ReconcileSummary.Planned reconciliation(
      Ensemble ensemble, ObservedStates observed, Plan plan, ExecutionResult executionResult) {
    return new ReconcileSummary.Planned(
        new ValidationResult.Valid(ensemble, List.of(), List.of()),
        observed.build(),
        plan,
        executionResult);
  }

  /**
   * Returns the result of a reconciliation that observed the given state and performed no action.
   */
  public static ReconcileSummary.Planned reconciliation(
      Ensemble ensemble, ObservedStates observed, Reason stage) {
    return reconciliation(ensemble, observed, of(stage), ExecutionResult.none());
  }
}
