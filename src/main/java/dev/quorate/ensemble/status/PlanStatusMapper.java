package dev.quorate.ensemble.status;

import dev.quorate.api.PlanStatus;
import dev.quorate.api.StepStatus;
import dev.quorate.ensemble.plan.PendingStep;
import dev.quorate.ensemble.plan.PendingSteps;
import dev.quorate.model.Ensemble;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Computes {@code status.plan}: the pending steps that a user reviews before approving them. While
 * the steps are unknown, the previous value is kept, because no disruption starts during an
 * election and an approved plan continues after it.
 */
final class PlanStatusMapper {
  /** Limits the list to a readable length. The outline covers the remaining steps. */
  private static final int MAX_STEPS = 20;

  private PlanStatusMapper() {}

  static Optional<PlanStatus> of(ConditionInput input, StatusView before) {
    boolean approvalRequired =
        input.ensemble().map(Ensemble::approval).filter(a -> a.required()).isPresent();
    if (!approvalRequired) {
      return Optional.empty();
    }
    var pending = input.planned().orElseThrow().plan().pendingSteps().ifKnown();
    return pending.isPresent() ? pending.get().map(PlanStatusMapper::toStatus) : before.plan();
  }

  private static PlanStatus toStatus(PendingSteps pendingSteps) {
    List<PendingStep> steps = pendingSteps.steps();
    int shown = Math.min(MAX_STEPS, steps.size());
    return new PlanStatus(
        pendingSteps.hash(),
        pendingSteps.approval().text(),
        pendingSteps.completedSteps(),
        IntStream.range(0, shown)
            .mapToObj(i -> toStepStatus(pendingSteps.completedSteps() + i + 1, steps.get(i)))
            .toList(),
        steps.size() - shown,
        pendingSteps.outline().lines());
  }

  private static StepStatus toStepStatus(int number, PendingStep pendingStep) {
    return new StepStatus(
        number,
        pendingStep.kind().text(),
        pendingStep.subject(),
        BoundedText.truncate(pendingStep.description()),
        pendingStep.quorumImpact().describe());
  }
}
