package dev.quorate.ensemble.reconcile;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.health.MemberHealth;
import dev.quorate.ensemble.state.health.PodReadiness;
import dev.quorate.ensemble.state.health.VoterPlacement;
import dev.quorate.ensemble.status.DiagnosisResult;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.model.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * The cached result of a full reconciliation that changed nothing, not even the status, because
 * there was nothing to do or a change was only waiting for approval, a maintenance window or its
 * turn. {@link SteadyStateCache} reuses it as long as a quick check, which compares object versions
 * and the members' latest state, finds no change.
 *
 * @param resourceVersion the resource version of the {@code ZookeeperCluster}
 * @param summary the result, without actions and without the values that change while the ensemble
 *     is idle
 * @param diagnosisResult the diagnosis results that it reported
 * @param validUntil when the passage of time alone may change the plan
 * @param remainingQuickChecks how many more quick checks may reuse this result
 */
record SteadyStateResult(
    String resourceVersion,
    ReconcileSummary.Planned summary,
    DiagnosisResult diagnosisResult,
    Instant validUntil,
    int remainingQuickChecks) {
  static final int MAX_QUICK_CHECKS = 20;

  /**
   * The cached result expires this long before a maintenance window opens. The last probe can be
   * five minutes old, and the next reconciliation can be five minutes away.
   */
  static final Duration WINDOW_LEAD_TIME = Duration.ofMinutes(10);

  /** These waits can last for days, and all clusters may be in them at the same time. */
  private static final Set<Reason> LONG_WAIT_REASONS =
      Set.of(Reason.WAITING_FOR_APPROVAL, Reason.WAITING_FOR_WINDOW, Reason.WAITING_FOR_TURN);

  /** Returns empty if the reconciliation left something to do, to monitor or to retry. */
  static Optional<SteadyStateResult> from(
      ReconcileSummary summary, DiagnosisResult diagnosisResult, String resourceVersion) {
    return summary instanceof ReconcileSummary.Planned planned
            && (planned.plan().isSteadyState() || isOnlyWaitingToStart(planned.plan()))
            && planned.executionResult().isEmpty()
            && !planned.plan().blocksEvictions()
            && !dependsOnElapsedTime(planned.state())
        ? Optional.of(
            new SteadyStateResult(
                resourceVersion,
                toIdleResult(planned),
                diagnosisResult,
                validUntil(planned),
                MAX_QUICK_CHECKS))
        : Optional.empty();
  }

  private static boolean isOnlyWaitingToStart(Plan plan) {
    return LONG_WAIT_REASONS.contains(plan.stage().reason())
        && plan.blockers().stream().map(Blocker::reason).allMatch(LONG_WAIT_REASONS::contains)
        && plan.health().values().stream().allMatch(MemberHealth::isSynced);
  }

  private static Instant validUntil(ReconcileSummary.Planned summary) {
    if (summary.plan().stage().reason() != Reason.WAITING_FOR_WINDOW) {
      return Instant.MAX;
    }
    var windows = summary.validated().ensemble().rollout().windows();
    return windows
        .nextOpening(summary.state().now())
        .map(opening -> opening.toInstant().minus(WINDOW_LEAD_TIME))
        .orElse(Instant.MAX);
  }

  /**
   * No event signals that a restarted container has run for long enough, that moved voters have
   * settled, or that members have loaded their certificates.
   */
  private static boolean dependsOnElapsedTime(ObservedState state) {
    return (!state.tls().outdatedMembers().isEmpty() && !state.tls().isReloadOverdue(state.now()))
        || VoterPlacement.hasWorsened(state)
        || state.pods().anyMatch(pod -> PodReadiness.isUnreadyDespiteServer(pod, state.now()));
  }

  private static ReconcileSummary.Planned toIdleResult(ReconcileSummary.Planned summary) {
    return new ReconcileSummary.Planned(
        summary.validated(),
        summary.state().withoutVolatileFields(),
        summary.plan().withoutActions(),
        ExecutionResult.none());
  }

  SteadyStateResult withOneCheckUsed() {
    return new SteadyStateResult(
        resourceVersion, summary, diagnosisResult, validUntil, remainingQuickChecks - 1);
  }

  /**
   * Returns the result that a full reconciliation would have now; empty if one has to run to find
   * out.
   *
   * @param currentState the last observed state, updated with the latest probe results
   */
  Optional<ReconcileSummary.Planned> reuseIfUnchanged(ObservedState currentState) {
    return currentState.now().isBefore(validUntil)
            && summary.state().equals(currentState.withoutVolatileFields())
        ? Optional.of(
            new ReconcileSummary.Planned(
                summary.validated(), currentState, summary.plan(), summary.executionResult()))
        : Optional.empty();
  }
}
