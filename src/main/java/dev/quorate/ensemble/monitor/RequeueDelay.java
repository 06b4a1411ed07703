package dev.quorate.ensemble.monitor;

import dev.quorate.api.BlockedStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.model.Durations;
import dev.quorate.model.Reason;
import dev.quorate.model.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleSupplier;

/**
 * Computes when an ensemble is reconciled again if no event triggers it earlier.
 *
 * <p>An idle ensemble uses the delay in its plan. With many ensembles, the delay increases up to
 * {@link #MAX_IDLE_DELAY} to limit the reconciliations per second. A random jitter shortens it, so
 * that ensembles that were reconciled together spread out. The same applies to ensembles that have
 * had the same blockers for {@link #LONG_BLOCK_THRESHOLD}, because many of them would take the
 * workers away from ensembles that make progress.
 *
 * <p>If the API server rejects a write, the retry delay equals the time since the first rejection.
 * A single failure thus costs a second, while an exhausted quota causes few requests. The status
 * records when the rejections started, so no state is kept here. Other actions that are repeated
 * without effect back off in the same way ({@code RepeatedActionTracker}). A corrected spec
 * triggers an event and does not wait.
 *
 * @param maxRetryDelay the maximum delay for problems that need manual action, such as an invalid
 *     spec or a rejected write
 * @param random supplies random numbers from 0 to 1
 */
public record RequeueDelay(Duration maxRetryDelay, DoubleSupplier random) {
  static final Duration DELAY_PER_CLUSTER = Duration.ofMillis(30);
  static final Duration MAX_IDLE_DELAY = Duration.ofSeconds(30);
  static final Duration LONG_BLOCK_THRESHOLD = Duration.ofMinutes(1);
  private static final double MAX_JITTER = 0.1;
  private static final Set<String> FAILURE_REASONS =
      Set.of(Reason.API_REFUSED.text(), Reason.UNEXPECTED_ERROR.text());

  /**
   * @param status the status that the reconciliation computed
   * @param repeatedFor for how long the same action has been repeated
   * @param clusterCount the number of clusters that share the reconciliation rate
   */
  public Duration compute(
      ReconcileSummary reconcileSummary,
      ZookeeperClusterStatus status,
      Duration repeatedFor,
      int clusterCount) {
    return switch (reconcileSummary) {
      case ReconcileSummary.InvalidSpec _ -> scaleWithClusterCount(maxRetryDelay, clusterCount);
      case ReconcileSummary.Planned planned
          when planned.executionResult().isEmpty() && isIdle(planned.plan()) ->
          idleDelay(planned.plan().requeueDelay(), clusterCount);
      case ReconcileSummary.Planned planned
          when planned.executionResult().isEmpty() && isBlockedForLong(planned, status) ->
          Durations.max(planned.plan().requeueDelay(), idleDelay(Duration.ZERO, clusterCount));
      case ReconcileSummary.Planned planned -> activeDelay(planned, status, repeatedFor);
    };
  }

  private static boolean isIdle(Plan plan) {
    return plan.isSteadyState() || plan.stage().reason() == Reason.PAUSED;
  }

  private static boolean isBlockedForLong(
      ReconcileSummary.Planned planned, ZookeeperClusterStatus status) {
    var threshold = planned.state().now().minus(LONG_BLOCK_THRESHOLD);
    return !status.blocked().isEmpty()
        && status.blocked().stream()
            .map(blocked -> Timestamps.parse(blocked.since()))
            .allMatch(since -> since.filter(threshold::isAfter).isPresent());
  }

  private Duration idleDelay(Duration baseDelay, int clusterCount) {
    double jitter = MAX_JITTER * random.getAsDouble();
    return Duration.ofMillis(
        Math.round(scaleWithClusterCount(baseDelay, clusterCount).toMillis() * (1 - jitter)));
  }

  /** Increases a delay according to the number of clusters. */
  static Duration scaleWithClusterCount(Duration baseDelay, int clusterCount) {
    return Durations.max(
        baseDelay, Durations.min(DELAY_PER_CLUSTER.multipliedBy(clusterCount), MAX_IDLE_DELAY));
  }

  private Duration activeDelay(
      ReconcileSummary.Planned planned, ZookeeperClusterStatus status, Duration repeatedFor) {
    Duration failingFor =
        rejectedSince(status)
            .filter(_ -> !continuesDespiteRejections(planned))
            .map(since -> Duration.between(since, planned.state().now()))
            .map(rejectedFor -> Durations.max(rejectedFor, repeatedFor))
            .orElse(repeatedFor);
    return Durations.max(planned.plan().requeueDelay(), Durations.min(failingFor, maxRetryDelay));
  }

  /** A rejected write that blocks nothing else must not slow down a change in progress. */
  private static boolean continuesDespiteRejections(ReconcileSummary.Planned planned) {
    var executionResult = planned.executionResult();
    return executionResult.failure().isEmpty()
        && !executionResult.otherFailures().isEmpty()
        && !planned.plan().stage().isReady();
  }

  private static Optional<Instant> rejectedSince(ZookeeperClusterStatus status) {
    return status.blocked().stream()
        .filter(blocked -> FAILURE_REASONS.contains(blocked.reason()))
        .map(BlockedStatus::since)
        .flatMap(since -> Timestamps.parse(since).stream())
        .findFirst();
  }
}
