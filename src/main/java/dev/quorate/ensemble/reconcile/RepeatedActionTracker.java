package dev.quorate.ensemble.reconcile;

import dev.quorate.ensemble.execute.FreshnessCheck;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.model.Reason;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * Tracks for how long consecutive reconciliations have attempted the same action, so that retries
 * can back off. An action that took effect is not planned again. If it is, then the caches are
 * stale, the outcome was not observed, or the fact that caused the action has not changed. Fast
 * retries help in none of these cases.
 *
 * <p>A successful write, or one that was rejected because the object had changed, should be visible
 * in the caches within seconds. If it is not, the caches are reported as stale. The time counts
 * from the end of one reconciliation to the start of a later one, and only while no cached object
 * changes.
 */
final class RepeatedActionTracker {
  static final Duration STALE_CACHE_THRESHOLD = Duration.ofSeconds(4);

  private final LongSupplier nanoTime;
  private final Map<ResourceID, Long> startTimes;
  private final Runnable onStaleCache;
  private final Map<ResourceID, Map<Action, Attempts>> attemptsByCluster;

  /**
   * @param nanoTime monotonic clock
   * @param onStaleCache called when the caches appear to be stale
   */
  RepeatedActionTracker(PerClusterState memory, LongSupplier nanoTime, Runnable onStaleCache) {
    this.attemptsByCluster = memory.newMap();
    this.startTimes = memory.newMap();
    this.nanoTime = nanoTime;
    this.onStaleCache = onStaleCache;
  }

  /** Must be called before a reconciliation reads the caches. */
  void onReconcileStart(ResourceID id) {
    startTimes.put(id, nanoTime.getAsLong());
  }

  /**
   * Records the actions of a reconciliation, and returns for how long the oldest of them has been
   * repeated.
   */
  Duration track(ResourceID id, ReconcileSummary reconcileSummary) {
    var executionResult =
        reconcileSummary instanceof ReconcileSummary.Planned planned
            ? planned.executionResult()
            : ExecutionResult.none();
    if (executionResult.isEmpty()) {
      attemptsByCluster.remove(id);
      return Duration.ZERO;
    }
    long now = nanoTime.getAsLong();
    long startedAt = startTimes.getOrDefault(id, now);
    var cached = Set.copyOf(reconcileSummary.state().objects());
    var before = attemptsByCluster.getOrDefault(id, Map.of());
    Map<Action, Attempts> attempts = new HashMap<>();
    attemptedActions(executionResult, Duration.ofNanos(now - startedAt))
        .forEach((action, expectsCacheUpdate) ->
            attempts.put(
                action,
                before
                    .getOrDefault(action, new Attempts(now, false, now, cached))
                    .withAttempt(expectsCacheUpdate, now, cached)));
    attemptsByCluster.put(id, attempts);
    if (longestDuration(attempts, startedAt, Attempts::cacheUpdateExpectedSince)
            .compareTo(STALE_CACHE_THRESHOLD)
        >= 0) {
      onStaleCache.run();
    }
    return longestDuration(attempts, now, Attempts::since);
  }

  /** The attempted actions, each with whether its outcome should be visible in the caches. */
  private static Map<Action, Boolean> attemptedActions(
      ExecutionResult executionResult, Duration elapsed) {
    // A slow reconciliation skips its step although nothing has changed.
    boolean wasInTime = elapsed.compareTo(FreshnessCheck.OBSERVATION_VALIDITY) < 0;
    Map<Action, Boolean> attempted = new HashMap<>();
    executionResult.done().forEach(action -> attempted.put(action, true));
    executionResult
        .failure()
        .ifPresent(
            f -> attempted.put(f.action(), wasInTime && f.reason() == Reason.SITUATION_CHANGED));
    return attempted;
  }

  private static Duration longestDuration(
      Map<Action, Attempts> attempts, long now, ToLongFunction<Attempts> startTime) {
    return Duration.ofNanos(
        attempts.values().stream().mapToLong(t -> now - startTime.applyAsLong(t)).max().orElse(0));
  }

  /**
   * The attempts of one action in consecutive reconciliations.
   *
   * @param since time of the first attempt
   * @param expectsCacheUpdate whether the last attempt should be visible in the caches
   * @param cacheUpdateExpectedSince since when every attempt should have been visible; the time of
   *     the last attempt if that one should not
   * @param cached the objects that the last attempt has read
   */
  private record Attempts(
      long since,
      boolean expectsCacheUpdate,
      long cacheUpdateExpectedSince,
      Set<LiveObject> cached) {
    Attempts withAttempt(boolean expectsUpdate, long now, Set<LiveObject> cachedNow) {
      return new Attempts(
          since,
          expectsUpdate,
          expectsCacheUpdate && expectsUpdate && cached.equals(cachedNow)
              ? cacheUpdateExpectedSince
              : now,
          cachedNow);
    }
  }
}
