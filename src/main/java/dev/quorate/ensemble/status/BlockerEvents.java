package dev.quorate.ensemble.status;

import dev.quorate.api.BlockedStatus;
import dev.quorate.api.Condition;
import dev.quorate.api.MemberStatus;
import dev.quorate.model.ClusterEvent;
import dev.quorate.model.ConditionType;
import dev.quorate.model.Reason;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Creates Kubernetes events for new entries in {@code status.blocked} that may last long or need
 * manual action. Each pair of reason and member is reported once, even if its message changes
 * later. Blockers that clear within seconds are not reported.
 */
final class BlockerEvents {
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
          Reason.POD_REFUSED,
          Reason.RECONFIG_REFUSED,
          Reason.REPAIR_FAILED,
          Reason.RESTORE_REFUSED,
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
          Reason.TIMEOUT_TOO_SHORT,
          Reason.WAITING_FOR_WINDOW);

  /** Reasons of the UpToDate condition that mean that no volume is still being expanded. */
  private static final Set<Reason> REASONS_AFTER_EXPANSION =
      Set.of(Reason.UP_TO_DATE, Reason.REPLACING_STATEFULSET);

  private BlockerEvents() {}

  static Stream<ClusterEvent> of(StatusView before, StatusView after) {
    if (before.isMissing()) {
      // RestoreRefused already appears in the first status and stays, so there is no later
      // transition.
      return after.blocked().stream()
          .filter(current -> Reason.RESTORE_REFUSED.text().equals(current.reason()))
          .flatMap(current -> toEvent(after, current).stream());
    }
    return Stream.of(
            after.blocked().stream()
                .filter(current ->
                    before.blocked().stream()
                        .noneMatch(previous -> isSameBlocker(previous, current)))
                .flatMap(current -> toEvent(after, current).stream()),
            deadlineExceededEvent(before, after).stream(),
            volumesExpandedEvent(before, after).stream())
        .flatMap(s -> s);
  }

  private static boolean isSameBlocker(BlockedStatus previous, BlockedStatus current) {
    return Objects.equals(previous.reason(), current.reason())
        && Objects.equals(previous.member(), current.member());
  }

  /**
   * The event names a pod only for members in the status, because an unmanaged server has no pod.
   */
  private static Optional<ClusterEvent> toEvent(StatusView after, BlockedStatus current) {
    var member =
        Optional.ofNullable(current.member()).flatMap(after::member).map(MemberStatus::name);
    return findReportedReason(current.reason())
        .filter(reason -> reason != Reason.POD_REFUSED || isRunning(after, current))
        .map(reason -> new ClusterEvent(reason, member, current.message()));
  }

  /** {@link MemberEvents} reports a member whose pod is missing because it was rejected. */
  private static boolean isRunning(StatusView after, BlockedStatus current) {
    return Optional.ofNullable(current.member())
        .flatMap(after::member)
        .filter(member -> !MemberState.REFUSED.text().equals(member.state()))
        .isPresent();
  }

  private static Optional<Reason> findReportedReason(String text) {
    return REPORTED_REASONS.stream().filter(reason -> reason.text().equals(text)).findFirst();
  }

  private static Optional<ClusterEvent> deadlineExceededEvent(StatusView before, StatusView after) {
    return after
        .condition(ConditionType.STALLED)
        .filter(current -> hasReason(Optional.of(current), Reason.PROGRESS_DEADLINE_EXCEEDED))
        .filter(_ ->
            !hasReason(before.condition(ConditionType.STALLED), Reason.PROGRESS_DEADLINE_EXCEEDED))
        .map(current -> ClusterEvent.of(Reason.PROGRESS_DEADLINE_EXCEEDED, current.message()));
  }

  private static Optional<ClusterEvent> volumesExpandedEvent(StatusView before, StatusView after) {
    var type = ConditionType.UP_TO_DATE;
    return hasReason(before.condition(type), Reason.GROWING_VOLUMES)
            && REASONS_AFTER_EXPANSION.stream()
                .anyMatch(reason -> hasReason(after.condition(type), reason))
        ? Optional.of(
            ClusterEvent.of(
                Reason.VOLUMES_GROWN,
                "Volume expansion is complete: every PVC has the requested size"))
        : Optional.empty();
  }

  private static boolean hasReason(Optional<Condition> condition, Reason reason) {
    return condition.map(c -> reason.text().equals(c.reason())).orElse(false);
  }
}
