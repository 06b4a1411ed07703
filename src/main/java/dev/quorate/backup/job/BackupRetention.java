package dev.quorate.backup.job;

import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.model.job.BackupTask;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;

/**
 * Decides which backups of a schedule have expired. A backup is kept if it is among the newest
 * {@code keepLast} backups or is younger than {@code keepDays} days.
 *
 * @param requestedAt when the operator requested the newest backup; a Kubernetes node's clock that
 *     is ahead of this time does not make backups expire earlier
 */
public record BackupRetention(int keepLast, int keepDays, Instant requestedAt) {
  /** An ensemble without a backup for this many days is considered a deleted predecessor. */
  private static final int INACTIVE_DAYS = 7;

  static BackupRetention of(BackupTask task) {
    return new BackupRetention(task.keep().last(), task.keep().days(), task.ordered());
  }

  /**
   * Returns the expired backups, oldest first.
   *
   * @param all all backups in the storage, of any ensemble
   * @param newest the backup that was just taken; it is always kept, and only backups of its
   *     schedule can expire
   */
  List<StoredBackup> findExpired(List<StoredBackup> all, StoredBackup newest) {
    var cutoff = referenceTime(newest).minus(Duration.ofDays(keepDays));
    return all.stream()
        .filter(backup -> !backup.isLogBase())
        .filter(backup -> appliesTo(all, backup, newest))
        .sorted(
            Comparator.comparing((StoredBackup backup) -> effectiveTime(all, backup, newest))
                .reversed())
        .skip(Math.max(keepLast, 1))
        .filter(backup -> effectiveTime(all, backup, newest).isBefore(cutoff))
        .toList()
        .reversed();
  }

  private Instant referenceTime(StoredBackup newest) {
    return newest.takenAt().isBefore(requestedAt) ? newest.takenAt() : requestedAt;
  }

  /**
   * A backup with a timestamp in the future is treated as being as old as the next backup with a
   * higher zxid.
   */
  private static Instant effectiveTime(
      List<StoredBackup> all, StoredBackup candidate, StoredBackup newest) {
    return candidate.takenAt().isAfter(newest.takenAt())
        ? all.stream()
            .filter(other ->
                isSameEnsemble(other, candidate)
                    && Long.compareUnsigned(other.zxid(), candidate.zxid()) > 0)
            .map(StoredBackup::takenAt)
            .reduce(newest.takenAt(), BinaryOperator.minBy(Comparator.naturalOrder()))
        : candidate.takenAt();
  }

  /**
   * Returns whether a backup belongs to the schedule of the newest backup, or to a deleted
   * predecessor with the same names.
   */
  boolean appliesTo(List<StoredBackup> all, StoredBackup candidate, StoredBackup newest) {
    return isSameSchedule(candidate, newest)
        && (isSameEnsemble(candidate, newest) || isFromInactiveEnsemble(all, candidate, newest));
  }

  /**
   * Returns whether a base backup of the log archive has expired. It stays as long as an older
   * scheduled backup, because it starts the restorable times after a gap.
   *
   * @param retained the backups of the schedule, without those from {@link #findExpired}
   */
  boolean isExpiredLogBase(StoredBackup backup, List<StoredBackup> retained, StoredBackup newest) {
    var cutoff = referenceTime(newest).minus(Duration.ofDays(Math.max(keepDays, 1)));
    return backup.isLogBase()
        && backup.takenAt().isBefore(cutoff)
        && retained.stream()
            .filter(other -> !other.isLogBase() && isSameEnsemble(other, backup))
            .noneMatch(other -> other.takenAt().isBefore(backup.takenAt()));
  }

  private static boolean isSameSchedule(StoredBackup candidate, StoredBackup newest) {
    return newest.backupManifest().schedule() != null
        && newest.backupManifest().schedule().equals(candidate.backupManifest().schedule())
        && newest.backupManifest().cluster().equals(candidate.backupManifest().cluster());
  }

  private static boolean isSameEnsemble(StoredBackup candidate, StoredBackup newest) {
    return newest.uid().equals(candidate.uid());
  }

  /**
   * Returns whether the backup belongs to a deleted ensemble with the same name. An ensemble with
   * the same names in another Kubernetes cluster may write to the same storage, and still needs its
   * backups.
   */
  private boolean isFromInactiveEnsemble(
      List<StoredBackup> all, StoredBackup candidate, StoredBackup newest) {
    Instant inactiveSince = inactiveSince(newest);
    return all.stream()
        .filter(backup -> isSameEnsemble(backup, candidate))
        .allMatch(backup -> backup.takenAt().isBefore(inactiveSince));
  }

  /** Returns the time after which a deleted predecessor has stored nothing. */
  Instant inactiveSince(StoredBackup newest) {
    return referenceTime(newest).minus(Duration.ofDays(Math.max(keepDays, INACTIVE_DAYS)));
  }
}
