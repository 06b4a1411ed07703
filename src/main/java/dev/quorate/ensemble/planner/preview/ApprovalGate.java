package dev.quorate.ensemble.planner.preview;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.DisruptionBlocker;
import dev.quorate.ensemble.plan.PendingSteps;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.Labels;
import java.time.Instant;
import java.util.Optional;

/**
 * Blocks a disruption until the user has approved the pending steps, if the spec requires manual
 * approval.
 */
public record ApprovalGate(PlanPreview planPreview) {

  public Optional<DisruptionBlocker> findBlocker(PlanInput input, RuleResult.Disrupt disruption) {
    if (!input.ensemble().approval().required()) {
      return Optional.empty();
    }
    var preview = planPreview.pendingSteps(input);
    if (preview instanceof Probed.Unknown<?>(String message)) {
      return findBlocker(message);
    }
    var plan = preview.ifKnown().orElseThrow();
    // The disruption must be the next step of exactly the plan that was shown to the user.
    if (plan.isEmpty() || !plan.get().steps().getFirst().isStartedBy(input, disruption)) {
      return findBlocker(
          "the operator cannot compute a plan for approval yet; " + disruption.stage().message());
    }
    return plan.get().approval() == PendingSteps.Approval.APPROVED
        ? Optional.empty()
        : findBlocker(message(input, plan.get()));
  }

  private static Optional<DisruptionBlocker> findBlocker(String message) {
    return Optional.of(
        new DisruptionBlocker(Blocker.of(Reason.WAITING_FOR_APPROVAL, message), Instant.MAX));
  }

  private static String message(PlanInput input, PendingSteps pendingSteps) {
    var resourceNames = input.names();
    return "the plan in status.plan (steps: %d) needs your approval: %s"
        .formatted(
            pendingSteps.steps().size(),
            ShellLine.format(
                "kubectl -n %s annotate zkc/%s %s=%s --overwrite %s",
                resourceNames.namespace(),
                resourceNames.cluster(),
                Labels.APPROVE,
                pendingSteps.hash(),
                Labels.FLUX_FIELD_MANAGER_OPTION));
  }
}
