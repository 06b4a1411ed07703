package dev.quorate.ensemble.status;

import dev.quorate.api.BlockedStatus;
import dev.quorate.api.MemberStatus;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionType;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Creates Kubernetes events for new entries in {@code status.blocked} that may last long or need
 * manual action. Each pair of reason and member is reported once, even if its message changes
 * later. Blockers that clear within seconds are not reported.
 */
record BlockerEvents(StatusView before, StatusView after, EventCollector events) {
  static final Set<Reason> REPORTED_REASONS =
      Set.of(
          Reason.ADOPTION_HELD,
          Reason.BACKUP_TOO_LARGE,
          Reason.BACKUP_UNREADABLE,
          Reason.CERTIFICATES_LOST,
          Reason.CERTIFICATE_EXPIRING,
          Reason.CERTIFICATE_INVALID,
          Reason.CERTIFICATE_NOT_TAKEN,
          Reason.CERTIFICATE_PENDING,
          Reason.CHANGING_AUTHORITIES,
          Reason.CLIENTS_IN_PLAINTEXT,
          Reason.CLIENTS_WITHOUT_LOGIN,
          Reason.CLIENTS_WITH_LOGIN,
          Reason.CREDENTIALS_INVALID,
          Reason.FOREIGN_MEMBER,
          Reason.MOVE_HELD,
          Reason.JOINING_TAKES_LONG,
          Reason.POD_LABEL_MISSING,
          Reason.OBJECT_MISSING,
          Reason.POD_REFUSED,
          Reason.RECONFIG_REFUSED,
          Reason.REPAIR_FAILED,
          Reason.RESTORE_REFUSED,
          Reason.RETAINED_DATA_MISMATCH,
          Reason.ROLLOUT_PAUSED,
          Reason.ROOT_MISSING,
          Reason.SPEC_WARNING,
          Reason.SUPERUSER_REFUSED,
          Reason.VOLUME_CANNOT_GROW,
          Reason.VOLUME_CHANGE_REFUSED,
          Reason.VOLUME_CLASS_DIFFERS,
          Reason.RESTART_WOULD_LOSE_DATA,
          Reason.VOLUME_NEEDS_RESTART,
          Reason.VOLUME_RESIZE_ERROR,
          Reason.VOLUME_TERMINATING,
          Reason.TIMEOUT_TOO_SHORT,
          Reason.WAITING_FOR_WINDOW);

  /** These already appear in the first status and stay, so there is no later transition. */
  private static final Set<String> REFUSALS_AT_CREATION =
      Set.of(Reason.RESTORE_REFUSED.text(), Reason.RETAINED_DATA_MISMATCH.text());

  /** Reasons of the UpToDate condition that mean that no volume is still being expanded. */
  private static final Set<Reason> REASONS_AFTER_EXPANSION =
      Set.of(Reason.UP_TO_DATE, Reason.REPLACING_STATEFULSET);

  void collect() {
    if (before.isMissing()) {
      after.blocked().stream()
          .filter(current -> REFUSALS_AT_CREATION.contains(current.reason()))
          .forEach(this::report);
      return;
    }
    for (var current : after.blocked()) {
      if (before.blocked().stream().noneMatch(previous -> isSameBlocker(previous, current))) {
        report(current);
      }
    }
    var overdue = Reason.PROGRESS_DEADLINE_EXCEEDED;
    if (after.hasReason(ConditionType.STALLED, overdue)
        && !before.hasReason(ConditionType.STALLED, overdue)) {
      events.add(overdue, after.condition(ConditionType.STALLED).orElseThrow().message());
    }
    if (before.hasReason(ConditionType.UP_TO_DATE, Reason.GROWING_VOLUMES)
        && after.hasAnyReason(ConditionType.UP_TO_DATE, REASONS_AFTER_EXPANSION)) {
      events.add(
          Reason.VOLUMES_GROWN, "Volume expansion is complete: every PVC has the requested size");
    }
  }

  private static boolean isSameBlocker(BlockedStatus previous, BlockedStatus current) {
    return Objects.equals(previous.reason(), current.reason())
        && Objects.equals(previous.member(), current.member());
  }

  /**
   * The event names a pod only for members in the status, because an unmanaged server has no pod.
   */
  private void report(BlockedStatus blocker) {
    var member = Optional.ofNullable(blocker.member()).flatMap(after::member);
    // MemberEvents reports a member whose pod is missing because it was rejected.
    boolean isRunning =
        member.filter(m -> !MemberState.REFUSED.text().equals(m.state())).isPresent();
    for (Reason reason : REPORTED_REASONS) {
      if (reason.text().equals(blocker.reason()) && (reason != Reason.POD_REFUSED || isRunning)) {
        events.add(reason, member.map(MemberStatus::name).orElse(null), blocker.message());
      }
    }
  }
}
