package dev.quorate.pravega;

import dev.quorate.model.Reason;
import dev.quorate.runtime.resource.ConditionValue;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out whether pravega's operator still reconciles a resource, without permission to read
 * Deployments. That operator rewrites the condition {@code PodsReady} when a resource is created,
 * and then every 30 seconds. The check puts a marker into that condition, and waits to see whether
 * it stays.
 */
final class PravegaOperatorCheck {
  /** A running operator creates the StatefulSet of a new resource at once. */
  private static final Duration QUIET_PERIOD_WITHOUT_STATEFUL_SET = Duration.ofSeconds(10);

  static final Duration QUIET_PERIOD = Duration.ofSeconds(45);

  /** Two controllers that answer each other's writes at once would flood the API server. */
  private static final Duration PAUSE_BEFORE_NEXT_MARKER = Duration.ofSeconds(10);

  private static final ConditionValue RUNNING =
      ConditionValue.ofFalse(
          Reason.PRAVEGA_OPERATOR_RUNNING,
          "pravega's or adobe's operator still reconciles this resource, so Quorate has changed nothing; scale the Deployment of that operator to 0, and keep its CRD");
  private static final ConditionValue CHECKING =
      ConditionValue.ofFalse(
          Reason.CHECKING_PRAVEGA_OPERATOR,
          "waiting up to %d s to see whether pravega's operator still reconciles this resource"
              .formatted(QUIET_PERIOD.toSeconds()));
  private static final ConditionValue UPGRADING =
      ConditionValue.ofFalse(
          Reason.ADOPTION_HELD,
          "pravega's operator reports an unfinished or failed upgrade, during which Quorate cannot see whether it runs; let that operator finish or revert the upgrade first");

  private PravegaOperatorCheck() {}

  /** Advances the check in the status. Returns empty if pravega's operator has stopped. */
  static Optional<ConditionValue> findBlocker(PravegaStatus status, boolean hasStatefulSet) {
    var blocker = evaluate(status, hasStatefulSet);
    status.set(
        PravegaStatus.OPERATOR_STOPPED,
        blocker.isEmpty(),
        blocker.map(ConditionValue::reason).orElse(Reason.AS_EXPECTED).text(),
        "");
    return blocker;
  }

  private static Optional<ConditionValue> evaluate(PravegaStatus status, boolean hasStatefulSet) {
    if (Stream.of("Upgrading", "Error")
        .anyMatch(type -> status.find(type).filter(PravegaStatus.Condition::isTrue).isPresent())) {
      return Optional.of(UPGRADING);
    }
    var result =
        status
            .find(PravegaStatus.OPERATOR_STOPPED)
            .filter(condition -> !UPGRADING.reason().text().equals(condition.reason()));
    var podsReady = status.find(PravegaStatus.PODS_READY);
    var marker = podsReady.filter(condition -> PravegaStatus.MARKER.equals(condition.reason()));
    if (marker.isPresent() && result.isPresent()) {
      boolean wasRunning = RUNNING.reason().text().equals(result.get().reason());
      boolean isQuiet =
          result.get().isTrue()
              || status.isOlderThan(
                  marker.get(), hasStatefulSet ? QUIET_PERIOD : QUIET_PERIOD_WITHOUT_STATEFUL_SET);
      return Optional.of(wasRunning ? RUNNING : CHECKING).filter(_ -> !isQuiet);
    }
    if (result.isEmpty()
        || podsReady
            .filter(condition -> !status.isOlderThan(condition, PAUSE_BEFORE_NEXT_MARKER))
            .isEmpty()) {
      status.set(
          PravegaStatus.PODS_READY,
          podsReady.filter(PravegaStatus.Condition::isTrue).isPresent(),
          PravegaStatus.MARKER,
          "");
    }
    return Optional.of(result.isEmpty() ? CHECKING : RUNNING);
  }
}
