package dev.quorate.ensemble.reconcile;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.state.health.MemberHealth;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.model.Reason;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Conditions;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether an ensemble keeps its {@link ChangeSlots change slot} after a reconciliation. A
 * slot is the permission to be one of the few ensembles that are restarted, scaled or otherwise
 * changed at the same time. The ensemble keeps the slot while its change makes progress, and
 * releases it when it waits for the user or is stalled with all members synced. If a member does
 * not come back, the ensemble keeps the slot for {@code spec.rollout.progressDeadlineSeconds}.
 * Releasing it immediately would let a harmful change break every ensemble, and never releasing it
 * would let one broken ensemble block the others.
 */
final class ChangeSlotPolicy {
  private static final Set<Reason> USER_WAIT_REASONS =
      Set.of(
          Reason.PAUSED,
          Reason.STOPPED,
          Reason.ROLLOUT_PAUSED,
          Reason.WAITING_FOR_WINDOW,
          Reason.WAITING_FOR_APPROVAL);

  private ChangeSlotPolicy() {}

  static boolean keepsSlot(ReconcileSummary reconcileSummary, ZookeeperClusterStatus status) {
    return reconcileSummary instanceof ReconcileSummary.Planned planned
        && !planned.plan().isSteadyState()
        && !waitsForUser(planned.plan())
        && findStalledCondition(status)
            .map(stalled -> !shouldReleaseStalled(planned, stalled))
            .orElse(true);
  }

  private static boolean waitsForUser(Plan plan) {
    return USER_WAIT_REASONS.contains(plan.stage().reason())
        || plan.blockers().stream().anyMatch(b -> USER_WAIT_REASONS.contains(b.reason()));
  }

  private static Optional<Condition> findStalledCondition(ZookeeperClusterStatus status) {
    return Conditions.find(status.conditions(), ConditionType.STALLED).filter(Conditions::isTrue);
  }

  private static boolean shouldReleaseStalled(ReconcileSummary.Planned planned, Condition stalled) {
    boolean allSynced = planned.plan().health().values().stream().allMatch(MemberHealth::isSynced);
    int deadline = planned.validated().ensemble().rollout().progressDeadlineSeconds();
    return allSynced
        || Reason.PROGRESS_DEADLINE_EXCEEDED.text().equals(stalled.reason())
        || Timestamps.parse(stalled.lastTransitionTime())
            .orElse(Instant.EPOCH)
            .plusSeconds(deadline)
            .isBefore(planned.state().now());
  }
}
