package dev.quorate.migration.pravega;

import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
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

  /** The result so far, which the condition {@code PravegaOperatorStopped} stores as its reason. */
  private enum State {
    CHECKING(
        Reason.CHECKING_PRAVEGA_OPERATOR,
        "waiting up to %d s to see whether pravega's operator still reconciles this resource"
            .formatted(QUIET_PERIOD.toSeconds())),
    RUNNING(
        Reason.PRAVEGA_OPERATOR_RUNNING,
        "pravega's or adobe's operator still reconciles this resource, so Quorate has changed nothing; scale the Deployment of that operator to 0, and keep its CRD"),
    UPGRADING(
        Reason.ADOPTION_HELD,
        "pravega's operator reports an unfinished or failed upgrade, during which Quorate cannot see whether it runs; let that operator finish or revert the upgrade first"),
    STOPPED(Reason.AS_EXPECTED, "");

    private final Reason reason;
    private final String message;

    State(Reason reason, String message) {
      this.reason = reason;
      this.message = message;
    }

    static Optional<State> readFrom(PravegaStatus status) {
      var reason = status.find(PravegaStatus.OPERATOR_STOPPED).map(PravegaStatus.Condition::reason);
      return Stream.of(values())
          .filter(state -> reason.equals(Optional.of(state.reason.text())))
          .findFirst();
    }
  }

  private PravegaOperatorCheck() {}

  /** Advances the check in the status. Returns empty if pravega's operator has stopped. */
  static Optional<ConditionValue> findBlocker(PravegaStatus status, boolean hasStatefulSet) {
    var state = advance(status, hasStatefulSet ? QUIET_PERIOD : QUIET_PERIOD_WITHOUT_STATEFUL_SET);
    status.set(PravegaStatus.OPERATOR_STOPPED, state == State.STOPPED, state.reason.text(), "");
    return state == State.STOPPED
        ? Optional.empty()
        : Optional.of(ConditionValue.ofFalse(state.reason, state.message));
  }

  private static State advance(PravegaStatus status, Duration quietPeriod) {
    if (status.isTrue("Upgrading") || status.isTrue("Error")) {
      return State.UPGRADING;
    }
    var previous = State.readFrom(status).filter(state -> state != State.UPGRADING);
    var podsReady = status.find(PravegaStatus.PODS_READY);
    if (previous.isEmpty() || podsReady.isEmpty()) {
      status.placeMarker();
      return previous.isEmpty() ? State.CHECKING : State.RUNNING;
    }
    if (PravegaStatus.MARKER.equals(podsReady.get().reason())) {
      return status.isOlderThan(podsReady.get(), quietPeriod) ? State.STOPPED : previous.get();
    }
    if (status.isOlderThan(podsReady.get(), PAUSE_BEFORE_NEXT_MARKER)) {
      status.placeMarker();
    }
    return State.RUNNING;
  }
}
