package dev.quorate.ensemble.status;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.state.CaRotation;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.spec.NewHistoryRequest;
import java.util.List;
import java.util.Optional;

/**
 * What one reconciliation of a {@code ZookeeperCluster} observed and did. It is the input of {@link
 * StatusComputer}.
 */
public sealed interface ReconcileSummary {

  ResourceNames resourceNames();

  ObservedState state();

  /** Returns a copy whose plan, if there is one, also reports the problem. */
  ReconcileSummary withProblem(Blocker problem);

  /**
   * Returns the result for the spec that is in effect, which monitoring and other controllers use.
   */
  default ReconcileSummary effective() {
    return this;
  }

  /** Returns the rotation of the operator's CAs that is announced or in progress. */
  default Optional<CaRotation> caRotation() {
    return effective() instanceof Planned planned
        ? CaRotation.find(state(), planned.validated().ensemble())
        : CaRotation.find(state());
  }

  /**
   * Validation rejected the spec, so no member was changed.
   *
   * @param upkeep what was done for the last accepted spec; empty if there is none
   */
  record InvalidSpec(
      ResourceNames resourceNames,
      ValidationResult.Invalid validated,
      ObservedState state,
      Optional<Planned> upkeep)
      implements ReconcileSummary {

    /** Returns one blocker for each violation. */
    public static List<Blocker> blockersOf(ValidationResult.Invalid invalid) {
      return invalid.violations().stream()
          .map(each -> Blocker.of(Reason.INVALID_SPEC, each.message()).about(each.field()))
          .toList();
    }

    @Override
    public InvalidSpec withProblem(Blocker problem) {
      return new InvalidSpec(
          resourceNames, validated, state, upkeep.map(planned -> planned.withProblem(problem)));
    }

    @Override
    public ReconcileSummary effective() {
      return upkeep.isPresent() ? upkeep.get() : this;
    }
  }

  /**
   * A plan was computed and executed: for the current spec or, if that is rejected or fails a
   * precondition, for the last accepted one.
   */
  record Planned(
      ValidationResult.Valid validated,
      ObservedState state,
      Plan plan,
      ExecutionResult executionResult)
      implements ReconcileSummary {
    @Override
    public ResourceNames resourceNames() {
      return validated.ensemble().names();
    }

    @Override
    public Planned withProblem(Blocker problem) {
      return new Planned(validated, state, plan.withProblems(List.of(problem)), executionResult);
    }

    /** Whether the user has requested the restore of a backup. */
    public boolean requestsRestore() {
      var newHistory = validated.ensemble().requests().newHistory();
      return newHistory.flatMap(NewHistoryRequest::backup).isPresent();
    }
  }
}
