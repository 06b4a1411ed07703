package dev.quorate.ensemble.status;

import dev.quorate.api.Condition;
import dev.quorate.api.RolloutStatus;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.ConditionValue;
import java.util.Objects;
import java.util.Set;

/**
 * Creates Kubernetes events about the spec: the ensemble is being created, the spec is invalid or
 * cannot be applied, reconciliation is paused or resumed, or a rollout starts or completes.
 */
record SpecEvents(StatusView before, StatusView after, EventCollector events) {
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

  void collect() {
    if (before.isMissing() && after.formed().isEmpty() && after.isTrue(ConditionType.RECONCILING)) {
      events.add(
          Reason.CREATING_ENSEMBLE,
          "Creating an ensemble of %d members".formatted(after.members().size()));
    }
    if (after.hasAnyReason(ConditionType.STALLED, SPEC_STALL_REASONS)) {
      reportIfChanged(ConditionType.STALLED);
    }
    reportIfChanged(ConditionType.SPEC_WARNINGS);
    reportPause();
    if (!before.isMissing()) {
      after.rollout().ifPresent(this::reportRollout);
    }
  }

  /** Reports a condition that became True, or is True with a different reason or message. */
  private void reportIfChanged(ConditionType type) {
    if (!after.isTrue(type)) {
      return;
    }
    var current = after.condition(type).orElseThrow();
    if (before.condition(type).map(previous -> differs(previous, current)).orElse(true)) {
      Reason.parse(current.reason()).ifPresent(reason -> events.add(reason, current.message()));
    }
  }

  private static boolean differs(Condition previous, Condition current) {
    return !Objects.equals(previous.status(), current.status())
        || !Objects.equals(previous.reason(), current.reason())
        || !Objects.equals(previous.message(), current.message());
  }

  private void reportPause() {
    boolean wasPaused = before.isTrue(ConditionType.PAUSED);
    if (PlannedOutage.isActive(before) || PlannedOutage.isActive(after)) {
      if (wasPaused && after.isTrue(ConditionType.RECONCILING)) {
        events.add(Reason.WAKING, "spec.stopped is false again; starting the members");
      }
    } else if (!wasPaused && after.isTrue(ConditionType.PAUSED)) {
      events.add(
          Reason.PAUSED,
          "spec.paused is true, so the operator changes nothing, except to retain PVCs");
    } else if (wasPaused
        && after.hasStatus(ConditionType.PAUSED, ConditionValue.ConditionStatus.FALSE)) {
      events.add(Reason.RESUMED, "spec.paused is false again; reconciliation resumes");
    }
  }

  private void reportRollout(RolloutStatus rollout) {
    boolean wasRunning = before.rolloutSince(rollout.revision()).isPresent();
    boolean isRunning = rollout.startedAt() != null;
    String members = "%d of %d members".formatted(rollout.updated(), rollout.total());
    if (wasRunning && !isRunning) {
      events.add(Reason.ROLLOUT_COMPLETED, members + " run revision " + rollout.revision());
    } else if (isRunning && !wasRunning) {
      var reason = Reason.parse(rollout.reason()).orElse(Reason.CONFIGURATION_CHANGED);
      events.add(
          reason,
          reason == Reason.RESTARTING_MEMBERS
              ? members + " use the current superuser password; the others restart one at a time"
              : members
                  + " run the new revision "
                  + rollout.revision()
                  + formatChangedKeys(rollout));
    }
  }

  /**
   * Lists the changed settings if this reconciliation added the revision to the configuration
   * history.
   */
  private String formatChangedKeys(RolloutStatus current) {
    return ConfigurationHistory.findNewEntry(before, after)
        .filter(entry -> current.revision().equals(entry.revision()) && entry.changed() != null)
        .map(entry ->
            "; changed: "
                + String.join(", ", entry.changed())
                + (entry.more() == null ? "" : ", and %d more".formatted(entry.more())))
        .orElse("");
  }
}
