package dev.quorate.ensemble.status;

import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.model.Reason;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.ConditionValue;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Recognizes an outage that the user requested: the time from setting {@code spec.stopped} until
 * the members serve again. A missing quorum is not reported as a failure during that time.
 */
public final class PlannedOutage {
  /** After this time, restarted members that have not formed a quorum are reported as usual. */
  private static final Duration STARTUP_GRACE_PERIOD = Duration.ofMinutes(5);

  private static final Set<Reason> REASONS = Set.of(Reason.STOPPED, Reason.WAKING);

  private PlannedOutage() {}

  /** Whether the status reports a planned outage. */
  public static boolean isActive(ZookeeperClusterStatus status) {
    return isActive(StatusView.of(status));
  }

  static boolean isActive(StatusView status) {
    return status.hasAnyReason(ConditionType.QUORUM_AVAILABLE, REASONS);
  }

  /**
   * Returns the result that replaces the QuorumAvailable condition, or empty if there is no planned
   * outage.
   */
  static Optional<ConditionValue> evaluate(ConditionInput input, StatusView before) {
    if (input.isStopped()) {
      return Optional.of(ConditionValue.ofFalse(Reason.STOPPED, "spec.stopped is true"));
    }
    if (input.isPaused()
        && input.state().pods().findAny().isEmpty()
        && before.hasAnyReason(ConditionType.QUORUM_AVAILABLE, Set.of(Reason.STOPPED))) {
      return Optional.of(
          ConditionValue.ofFalse(
              Reason.STOPPED, "the members stay stopped while spec.paused is true"));
    }
    var restartedAt =
        before
            .condition(ConditionType.PAUSED)
            .filter(_ -> !before.isTrue(ConditionType.PAUSED))
            .flatMap(paused -> Timestamps.parse(paused.lastTransitionTime()));
    boolean isOverdue =
        restartedAt
            .filter(time -> time.plus(STARTUP_GRACE_PERIOD).isBefore(input.state().now()))
            .isPresent();
    return isActive(before)
            && before.formed().isPresent()
            && !isOverdue
            && !input.quorum().canCommitWrites()
        ? Optional.of(
            ConditionValue.ofFalse(
                Reason.WAKING, "the members are starting again with their existing data"))
        : Optional.empty();
  }
}
