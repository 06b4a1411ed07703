package dev.quorate.ensemble.status;

import dev.quorate.model.Reason;
import java.util.EnumSet;
import java.util.Set;

/** The reasons that occur in Kubernetes events. The status reference marks them in its table. */
final class EventReasons {
  private static final Set<Reason> ALL =
      EnumSet.of(
          Reason.CREATING_ENSEMBLE,
          Reason.ENSEMBLE_FORMED,
          Reason.LEADER_ELECTED,
          Reason.LEADER_CHANGED,
          Reason.NO_LEADER,
          Reason.QUORUM_LOST,
          Reason.QUORUM_UNKNOWN,
          Reason.QUORUM_RESTORED,
          Reason.MEMBER_UNREACHABLE,
          Reason.VOTER_NOT_SYNCED,
          Reason.MEMBER_WITHOUT_VOTE,
          Reason.MEMBER_RECOVERED,
          Reason.POD_MISSING,
          Reason.POD_REFUSED,
          Reason.POD_PENDING,
          Reason.POD_TERMINATING,
          Reason.POD_FAILED,
          Reason.IMAGE_UNAVAILABLE,
          Reason.VOLUME_UNAVAILABLE,
          Reason.CRASH_LOOP,
          Reason.DISK_WIPED,
          Reason.HEALING,
          Reason.REPAIRING_MEMBER,
          Reason.REPAIR_FAILED,
          Reason.REPLACING_MEMBER,
          Reason.ADDING_MEMBER,
          Reason.MEMBER_ADDED,
          Reason.JOINING_TAKES_LONG,
          Reason.REMOVING_MEMBER,
          Reason.MEMBER_REMOVED,
          Reason.MEMBERSHIP_DRIFT,
          Reason.MEMBERSHIP_REPAIRED,
          Reason.FOREIGN_MEMBER,
          Reason.RECONFIG_REFUSED,
          Reason.SUPERUSER_REFUSED,
          Reason.INVALID_SPEC,
          Reason.NAME_CONFLICT,
          Reason.VERSION_MISMATCH,
          Reason.SPEC_WARNING,
          Reason.UNKNOWN_CONFIG,
          Reason.EPHEMERAL_STORAGE,
          Reason.API_REFUSED,
          Reason.OBJECT_REPAIRED,
          Reason.PAUSED,
          Reason.RESUMED,
          Reason.STOPPED,
          Reason.WAKING,
          Reason.CONFIGURATION_CHANGED,
          Reason.VERSION_CHANGED,
          Reason.RESTART_REQUESTED,
          Reason.RESTARTING_MEMBERS,
          Reason.OUTAGE_AHEAD,
          Reason.ROLLOUT_PAUSED,
          Reason.TIMEOUT_TOO_SHORT,
          Reason.WAITING_FOR_WINDOW,
          Reason.PLAN_PUBLISHED,
          Reason.PLAN_APPROVED,
          Reason.APPROVAL_OUTDATED,
          Reason.CANARY_SOAKING,
          Reason.CANARY_PASSED,
          Reason.CANARY_REGRESSED,
          Reason.PROGRESS_DEADLINE_EXCEEDED,
          Reason.ROLLOUT_COMPLETED,
          Reason.GROWING_VOLUMES,
          Reason.VOLUMES_GROWN,
          Reason.VOLUME_RESIZE_ERROR,
          Reason.VOLUME_CANNOT_GROW,
          Reason.VOLUME_NEEDS_RESTART,
          Reason.VOLUME_CLASS_DIFFERS,
          Reason.VOLUME_CHANGE_REFUSED,
          Reason.REPLACING_STATEFULSET,
          Reason.PROBLEM_DETECTED,
          Reason.PROBLEM_CLEARED,
          Reason.OTHER_OPERATOR,
          Reason.USER_READY,
          Reason.ZNODE_READY,
          Reason.RECOVERING,
          Reason.BACKUP_TOO_LARGE,
          Reason.BACKUP_UNREADABLE,
          Reason.BACKUP_COMPLETED,
          Reason.BACKUP_FAILED,
          Reason.BACKUP_OVERDUE,
          Reason.BACKUPS_AS_SCHEDULED,
          Reason.BACKUPS_SUSPENDED,
          Reason.LOG_NOT_STORED,
          Reason.CLUSTER_MISSING,
          Reason.WAITING_FOR_CLUSTER,
          Reason.NAMESPACE_NOT_ADMITTED,
          Reason.USER_MISSING,
          Reason.PATH_TAKEN,
          Reason.CHANGING_PASSWORD,
          Reason.WAITING_FOR_PATH,
          Reason.DELETION_WAITS);

  static {
    ALL.addAll(BlockerEvents.REPORTED_REASONS);
  }

  private EventReasons() {}

  static Set<Reason> all() {
    return ALL;
  }
}
