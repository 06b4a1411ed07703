package dev.quorate.backup.job;

import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.task.BackupTask;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;

/**
 * Decides which backups of a schedule have expired. A backup is kept if it is among the newest
 * {@code keepLast} backups or is younger than {@code keepDays} days.
 *
 * @param requestedAt when the operator requested the newest backup; a Kubernetes node's clock that
 *     is ahead of this time does not make backups expire earlier
 * @param continuousSchedules the ensemble's schedules that may need the log archive; null if
 *     unknown
 */
public record BackupRetention(
    int keepLast, int keepDays, Instant requestedAt, List<String> continuousSchedules) {
  /** An ensemble without a backup for this many days is considered a deleted predecessor. */
  private static final int INACTIVE_DAYS = 7;

  /** The date and time in the names of scheduled backups and base backups. */
  private static final Pattern SCHEDULED_NAME = Pattern.compile("-\\d{8}-?\\d{4}");

  static BackupRetention of(BackupTask task) {
    var keep = task.keep();
    return new BackupRetention(
        keep.last(), keep.days(), task.ordered(), keep.continuousSchedules());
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
        .filter(backup -> !isLastOfOtherEnsemble(all, backup, newest))
        .toList()
        .reversed();
  }

  /**
   * An inactive ensemble may only be stopped, in another Kubernetes cluster. Where the times and
   * the zxids disagree about its newest backup, both backups count.
   */
  private static boolean isLastOfOtherEnsemble(
      List<StoredBackup> all, StoredBackup candidate, StoredBackup newest) {
    return !isSameEnsemble(candidate, newest)
        && all.stream()
            .filter(other -> isSameEnsemble(other, candidate) && isSameSchedule(other, candidate))
            .filter(other -> candidate.isLogBase() || !other.isLogBase())
            .noneMatch(other ->
                other.takenAt().isAfter(candidate.takenAt())
                    && Long.compareUnsigned(other.zxid(), candidate.zxid()) >= 0);
  }

  /**
   * Returns whether the log archive must reach back to a backup. Manual backups may stay for years,
   * and so may those of a deleted schedule. The schedules of another ensemble are unknown.
   */
  boolean retainsLog(StoredBackup backup, StoredBackup newest) {
    var schedule = backup.backupManifest().schedule();
    if (schedule == null) {
      return false;
    }
    return continuousSchedules == null
        || continuousSchedules.contains(schedule)
        || !isSameEnsemble(backup, newest)
        || !backup.takenAt().isBefore(logCutoff(newest));
  }

  /** Like {@link #retainsLog}, for a backup of which only the name of a file is known. */
  boolean mayRetainLog(String file, String uid, StoredBackup newest) {
    return SCHEDULED_NAME.matcher(file).find()
        && (continuousSchedules == null
            || continuousSchedules.stream().anyMatch(schedule -> file.startsWith(schedule + "-"))
            || !uid.equals(newest.uid()));
  }

  private Instant logCutoff(StoredBackup newest) {
    return referenceTime(newest).minus(Duration.ofDays(Math.max(keepDays, 1)));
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
    return backup.isLogBase()
        && backup.takenAt().isBefore(logCutoff(newest))
        && !isLastOfOtherEnsemble(retained, backup, newest)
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
