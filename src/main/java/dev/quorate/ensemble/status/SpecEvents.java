package dev.quorate.ensemble.status;

import dev.quorate.api.Condition;
import dev.quorate.api.RolloutStatus;
import dev.quorate.model.ClusterEvent;
import dev.quorate.model.ConditionType;
import dev.quorate.model.ConditionValue;
import dev.quorate.model.Reason;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Creates Kubernetes events about the spec: the ensemble is being created, the spec is invalid or
 * cannot be applied, reconciliation is paused or resumed, or a rollout starts or completes.
 */
final class SpecEvents {
  /**
   * The reasons of Stalled that concern the spec. The others concern a single member and are
   * reported with that member's events.
   */
  private static final Set<Reason> SPEC_STALL_REASONS =
      Set.of(
          Reason.INVALID_SPEC,
          Reason.NAME_CONFLICT,
          Reason.VERSION_MISMATCH,
          Reason.MEMBERSHIP_DRIFT,
          Reason.API_REFUSED);

  private SpecEvents() {}

  static Stream<ClusterEvent> of(StatusView before, StatusView after) {
    return Stream.of(
            creatingEvent(before, after),
            conditionChangedEvent(before, after, ConditionType.STALLED)
                .filter(a -> SPEC_STALL_REASONS.contains(a.reason())),
            conditionChangedEvent(before, after, ConditionType.SPEC_WARNINGS),
            pauseEvent(before, after),
            rolloutEvent(before, after))
        .flatMap(Optional::stream);
  }

  private static Optional<ClusterEvent> creatingEvent(StatusView before, StatusView after) {
    return before.isMissing() && after.formed().isEmpty() && after.isTrue(ConditionType.RECONCILING)
        ? Optional.of(
            ClusterEvent.of(
                Reason.CREATING_ENSEMBLE,
                "Creating an ensemble of %d members".formatted(after.members().size())))
        : Optional.empty();
  }

  /**
   * Returns an event if the condition became True, or is True with a different reason or message.
   */
  private static Optional<ClusterEvent> conditionChangedEvent(
      StatusView before, StatusView after, ConditionType type) {
    return after
        .condition(type)
        .filter(_ -> after.isTrue(type))
        .filter(current ->
            before.condition(type).map(previous -> differs(previous, current)).orElse(true))
        .flatMap(current ->
            parseReason(current.reason()).map(r -> ClusterEvent.of(r, current.message())));
  }

  private static boolean differs(Condition previous, Condition current) {
    return !Objects.equals(previous.status(), current.status())
        || !Objects.equals(previous.reason(), current.reason())
        || !Objects.equals(previous.message(), current.message());
  }

  private static Optional<Reason> parseReason(String text) {
    return Arrays.stream(Reason.values()).filter(r -> r.text().equals(text)).findFirst();
  }

  private static Optional<ClusterEvent> pauseEvent(StatusView before, StatusView after) {
    if (PlannedOutage.isActive(before) || PlannedOutage.isActive(after)) {
      return before.isTrue(ConditionType.PAUSED) && after.isTrue(ConditionType.RECONCILING)
          ? Optional.of(
              ClusterEvent.of(Reason.WAKING, "spec.stopped is false again; starting the members"))
          : Optional.empty();
    }
    boolean wasPaused = before.isTrue(ConditionType.PAUSED);
    boolean isPaused = after.isTrue(ConditionType.PAUSED);
    if (!wasPaused && isPaused) {
      return Optional.of(
          ClusterEvent.of(Reason.PAUSED, "spec.paused is true, so the operator changes nothing"));
    }
    return wasPaused && after.hasStatus(ConditionType.PAUSED, ConditionValue.ConditionStatus.FALSE)
        ? Optional.of(
            ClusterEvent.of(Reason.RESUMED, "spec.paused is false again; reconciliation resumes"))
        : Optional.empty();
  }

  private static Optional<ClusterEvent> rolloutEvent(StatusView before, StatusView after) {
    return after
        .rollout()
        .filter(_ -> !before.isMissing())
        .flatMap(current ->
            current.startedAt() == null
                ? rolloutCompletedEvent(before, current)
                : rolloutStartedEvent(before, after, current));
  }

  private static Optional<ClusterEvent> rolloutStartedEvent(
      StatusView before, StatusView after, RolloutStatus current) {
    if (before.rolloutSince(current.revision()).isPresent()) {
      return Optional.empty();
    }
    var reason = parseReason(current.reason()).orElse(Reason.CONFIGURATION_CHANGED);
    return Optional.of(
        reason == Reason.RESTARTING_MEMBERS
            ? ClusterEvent.of(
                reason,
                "%d of %d members use the current superuser password; the others restart one at a time"
                    .formatted(current.updated(), current.total()))
            : ClusterEvent.of(
                reason,
                "%d of %d members run the new revision %s%s"
                    .formatted(
                        current.updated(),
                        current.total(),
                        current.revision(),
                        formatChangedKeys(before, after, current))));
  }

  /**
   * Lists the changed settings if this reconciliation added the revision to the configuration
   * history.
   */
  private static String formatChangedKeys(
      StatusView before, StatusView after, RolloutStatus current) {
    return ConfigurationHistory.findNewEntry(before, after)
        .filter(entry -> current.revision().equals(entry.revision()) && entry.changed() != null)
        .map(entry ->
            "; changed: "
                + String.join(", ", entry.changed())
                + (entry.more() == null ? "" : ", and %d more".formatted(entry.more())))
        .orElse("");
  }

  private static Optional<ClusterEvent> rolloutCompletedEvent(
      StatusView before, RolloutStatus current) {
    return before
        .rolloutSince(current.revision())
        .map(_ ->
            ClusterEvent.of(
                Reason.ROLLOUT_COMPLETED,
                "%d of %d members run revision %s"
                    .formatted(current.updated(), current.total(), current.revision())));
  }
}
