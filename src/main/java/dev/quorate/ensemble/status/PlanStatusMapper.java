package dev.quorate.ensemble.status;

import dev.quorate.api.CanaryStatus;
import dev.quorate.api.PlanStatus;
import dev.quorate.api.StepStatus;
import dev.quorate.ensemble.plan.PendingStep;
import dev.quorate.ensemble.plan.PendingSteps;
import dev.quorate.ensemble.plan.PendingSteps.Approval;
import dev.quorate.model.Timestamps;
import dev.quorate.model.spec.Ensemble;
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
    return pending.isPresent()
        ? pending.get().map(steps -> toStatus(steps, approvalState(steps, input, before)))
        : before.plan();
  }

  /** The annotation stays after its plan has finished, so the status remembers that value. */
  static Optional<String> previousApproval(ConditionInput input, StatusView before) {
    boolean hasNoPlan =
        input
            .planned()
            .flatMap(planned -> planned.plan().pendingSteps().ifKnown())
            .filter(Optional::isEmpty)
            .isPresent();
    return hasNoPlan ? approvedHash(input) : before.previousApproval();
  }

  private static Approval approvalState(
      PendingSteps steps, ConditionInput input, StatusView before) {
    return steps.approval() == Approval.OUTDATED
            && approvedHash(input).equals(before.previousApproval())
        ? Approval.WAITING
        : steps.approval();
  }

  /** Users write the annotation, so its length is not limited. */
  private static Optional<String> approvedHash(ConditionInput input) {
    return input
        .ensemble()
        .flatMap(ensemble -> ensemble.approval().approvedHash())
        .map(BoundedText::truncate);
  }

  private static PlanStatus toStatus(PendingSteps pendingSteps, Approval approval) {
    List<PendingStep> steps = pendingSteps.steps();
    int shown = Math.min(MAX_STEPS, steps.size());
    return new PlanStatus(
        pendingSteps.hash(),
        approval.text(),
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
        pendingStep.quorumImpact().describe(),
        pendingStep.canary().map(PlanStatusMapper::toCanaryStatus).orElse(null));
  }

  private static CanaryStatus toCanaryStatus(PendingStep.Canary canary) {
    return new CanaryStatus(
        canary.pod(),
        canary.soakTime().toSeconds(),
        canary.end().map(Timestamps::format).orElse(null));
  }
}
