package dev.quorate.backup.controller;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.spec.CronSchedule;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The backups of one schedule. Determines whether a backup is due or overdue. Missed and failed
 * backups are caught up with a single backup, however many were missed.
 *
 * @param createdAt the creation time of the schedule
 * @param backups all backups of this schedule
 */
record ScheduledBackups(
    String name, CronSchedule cron, Instant createdAt, List<ZookeeperBackup> backups) {
  private static final int MAX_BACKUP_NAME_LENGTH = 63;
  private static final Duration RETRY_DELAY = Duration.ofMinutes(10);
  private static final DateTimeFormatter NAME_TIME_FORMAT =
      DateTimeFormatter.ofPattern("uuuuMMdd-HHmm", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Requires a schedule with a valid cron expression. */
  static ScheduledBackups of(ZookeeperBackupSchedule schedule, List<ZookeeperBackup> backups) {
    return new ScheduledBackups(
        OwnedPods.name(schedule),
        CronSpecParser.parse(schedule.getSpec()),
        OwnedPods.creationTime(schedule),
        backups);
  }

  private Stream<ZookeeperBackup> successful() {
    return backups.stream().filter(backup -> BackupPhase.of(backup) == BackupPhase.COMPLETED);
  }

  Optional<ZookeeperBackup> latestSuccessful() {
    return successful().max(Comparator.comparing(ScheduledBackups::takenAt));
  }

  /**
   * Returns when a successful backup was taken, at the latest when it completed. Earlier releases
   * also accepted a node clock that was ahead.
   */
  static Instant takenAt(ZookeeperBackup backup) {
    var reported = Instant.parse(backup.getStatus().taken());
    var finishedAt = finishedAt(backup);
    return reported.isAfter(finishedAt) ? finishedAt : reported;
  }

  /** Returns when the operator reported the result of the backup. */
  private static Instant finishedAt(ZookeeperBackup backup) {
    return BackupConditions.findReady(backup)
        .map(Condition::lastTransitionTime)
        .map(Instant::parse)
        .orElseGet(() -> OwnedPods.creationTime(backup));
  }

  /**
   * Returns the time of the latest successful backup, or the creation time of the schedule if there
   * is none.
   */
  Instant lastSuccessTime() {
    return latestSuccessful().map(ScheduledBackups::takenAt).orElse(createdAt);
  }

  /** Like {@link #lastSuccessTime()}, for a schedule whose cron expression may be invalid. */
  static Instant lastSuccessTime(ZookeeperBackupSchedule schedule, List<ZookeeperBackup> backups) {
    return backups.stream()
        .filter(backup -> BackupPhase.of(backup) == BackupPhase.COMPLETED)
        .map(ScheduledBackups::takenAt)
        .max(Comparator.naturalOrder())
        .orElseGet(() -> OwnedPods.creationTime(schedule));
  }

  /** Returns whether two scheduled times have passed since the last success. */
  boolean isOverdue(Instant now) {
    return cron.nextExecution(lastSuccessTime())
        .flatMap(cron::nextExecution)
        .filter(second -> !second.isAfter(now))
        .isPresent();
  }

  private Optional<ZookeeperBackup> latestAttempt() {
    return attempts().max(Comparator.comparing(OwnedPods::creationTime));
  }

  /** Leaves out the resources that Velero has restored, which are newer than their data. */
  private Stream<ZookeeperBackup> attempts() {
    return backups.stream().filter(BackupOrigin::takesBackup);
  }

  /**
   * Returns whether a new schedule still lacks its first backup. Only a schedule without a status
   * is new, so an upgrade of the operator starts no backup.
   */
  static boolean isFirstPending(ZookeeperBackupSchedule schedule, List<ZookeeperBackup> backups) {
    var status = schedule.getStatus();
    if (status != null && !Boolean.TRUE.equals(status.firstBackupPending())) {
      return false;
    }
    return backups.stream()
        .filter(BackupOrigin::takesBackup)
        .filter(backup -> BackupPhase.of(backup) == BackupPhase.COMPLETED)
        .allMatch(backup -> finishedAt(backup).isBefore(OwnedPods.creationTime(schedule)));
  }

  /**
   * Returns whether the last scheduled time has no successful backup yet. Does not depend on node
   * clocks.
   */
  boolean isDue(Instant now) {
    var last =
        successful()
            .map(backup -> BackupOrigin.takesBackup(backup) ? finishedAt(backup) : takenAt(backup))
            .max(Comparator.naturalOrder())
            .orElse(createdAt);
    return cron.lastExecution(now).filter(last::isBefore).isPresent();
  }

  /** Returns the name of the backup to create; empty if none should be created yet. */
  Optional<String> nextBackupName(Instant now) {
    if (!isDue(now)) {
      return Optional.empty();
    }
    // A resource that is newer than the scheduled time may already have that name.
    var newest = backups.stream().map(OwnedPods::creationTime).max(Comparator.naturalOrder());
    var time = cron.lastExecution(now).filter(newest.orElse(Instant.MIN)::isBefore).orElse(now);
    return nameUnlessWaiting(time, now);
  }

  /** Like {@link #nextBackupName}, for a backup that does not wait for a scheduled time. */
  Optional<String> immediateBackupName(Instant now) {
    return nameUnlessWaiting(now, now);
  }

  private Optional<String> nameUnlessWaiting(Instant time, Instant now) {
    boolean awaitsRetry = hasLatestFailed() && lastAttemptTime().plus(RETRY_DELAY).isAfter(now);
    if (isLatest(BackupPhase.UNFINISHED) || awaitsRetry) {
      return Optional.empty();
    }
    var suffix = NAME_TIME_FORMAT.format(time);
    boolean fits = name.length() + 1 + suffix.length() <= MAX_BACKUP_NAME_LENGTH;
    return Optional.of(name + "-" + (fits ? suffix : suffix.replace("-", "")));
  }

  private Instant lastAttemptTime() {
    return latestAttempt().map(OwnedPods::creationTime).orElse(Instant.MIN);
  }

  private boolean isLatest(BackupPhase phase) {
    return latestAttempt().filter(latest -> BackupPhase.of(latest) == phase).isPresent();
  }

  Optional<ZookeeperBackup> findUnfinished() {
    return latestAttempt().filter(latest -> !BackupPhase.of(latest).isFinished());
  }

  boolean hasLatestFailed() {
    return isLatest(BackupPhase.FAILED);
  }

  /** Returns why the latest attempt has not succeeded so far. */
  Optional<String> latestFailureMessage() {
    return latestAttempt()
        .filter(latest -> BackupPhase.of(latest) != BackupPhase.COMPLETED)
        .flatMap(BackupConditions::findReady)
        .map(Condition::message);
  }

  /** Returns the condition of a schedule that is overdue, or whose latest backup has failed. */
  Optional<ConditionValue> findFailure(Instant now) {
    if (isOverdue(now)) {
      return Optional.of(
          ConditionValue.ofFalse(
              Reason.BACKUP_OVERDUE,
              "no backup has succeeded since %s%s"
                  .formatted(
                      lastSuccessTime(),
                      latestFailureMessage().map(cause -> ": " + cause).orElse(""))));
    }
    return hasLatestFailed()
        ? Optional.of(
            ConditionValue.ofFalse(
                Reason.BACKUP_FAILED,
                "the latest backup failed, and the operator will try again: "
                    + latestFailureMessage().orElse("no error message was reported")))
        : Optional.empty();
  }

  ConditionValue asScheduledCondition() {
    return ConditionValue.ofTrue(
        Reason.BACKUPS_AS_SCHEDULED,
        latestSuccessful()
            .map(backup ->
                "the latest backup is %s: %s"
                    .formatted(OwnedPods.name(backup), BackupConditions.readyMessage(backup)))
            .orElse("the storage works; no backup has completed yet"));
  }

  /** Returns whether a backup is running or due. */
  boolean isBusy(Instant now) {
    return isDue(now) || isLatest(BackupPhase.UNFINISHED);
  }
}
