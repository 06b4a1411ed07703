package dev.quorate.ensemble.status;

import dev.quorate.api.PlanStatus;
import dev.quorate.api.StepStatus;
import dev.quorate.ensemble.plan.PendingSteps.Approval;
import dev.quorate.model.Reason;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Creates Kubernetes events about a plan that needs manual approval: once when a new plan waits for
 * approval, once when it is approved, and once when the given approval is for a different plan.
 */
record PlanEvents(StatusView before, StatusView after, EventCollector events) {

  void collect() {
    after.plan().filter(plan -> plan.hash() != null).ifPresent(this::report);
  }

  private void report(PlanStatus plan) {
    String hash = plan.hash();
    var previous = before.plan().filter(old -> hash.equals(old.hash()));
    boolean isApproved = Approval.APPROVED.text().equals(plan.approval());
    if (previous.isEmpty() && !isApproved) {
      events.add(
          Reason.PLAN_PUBLISHED, "Plan %s needs approval: %s".formatted(hash, formatSteps(plan)));
    }
    boolean isUnchanged = previous.isPresent() && plan.approval().equals(previous.get().approval());
    if (isUnchanged || Approval.WAITING.text().equals(plan.approval())) {
      return;
    }
    if (isApproved) {
      events.add(
          Reason.PLAN_APPROVED, "Plan %s is approved: %s".formatted(hash, formatSteps(plan)));
    } else {
      events.add(
          Reason.APPROVAL_OUTDATED,
          "The approval does not match the current plan %s; review status.plan and approve it again"
              .formatted(hash));
    }
  }

  private static String formatSteps(PlanStatus plan) {
    List<StepStatus> steps = plan.steps() == null ? List.of() : plan.steps();
    String shown =
        steps.stream()
            .map(step -> "%d. %s %s".formatted(step.number(), step.action(), step.subject()))
            .collect(Collectors.joining(", "));
    return plan.more() == null || plan.more() == 0
        ? shown
        : "%s, and %d more".formatted(shown, plan.more());
  }
}
