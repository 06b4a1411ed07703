package dev.quorate.resource.backup;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.model.CronSchedule;
import dev.quorate.resource.StatusConditions;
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
 * How things are with the backups of a schedule. One that was missed or failed is made up for, and
 * however many were missed, once.
 *
 * @param begun since when the schedule exists
 * @param backups all of this schedule
 */
record ScheduleState(
    String name, CronSchedule times, Instant begun, List<ZookeeperBackup> backups) {
  private static final Duration BETWEEN_ATTEMPTS = Duration.ofMinutes(10);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd-HHmm", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Of a schedule whose times can be read. */
  static ScheduleState of(ZookeeperBackupSchedule schedule, List<ZookeeperBackup> backups) {
    return new ScheduleState(
        schedule.getMetadata().getName(),
        Timetable.of(schedule.getSpec()),
        Instant.parse(schedule.getMetadata().getCreationTimestamp()),
        backups);
  }

  private Stream<ZookeeperBackup> goodOnes() {
    return backups.stream().filter(backup -> BackupState.of(backup) == BackupState.COMPLETED);
  }

  /** The newest good one. */
  Optional<ZookeeperBackup> good() {
    return goodOnes().max(Comparator.comparing(ScheduleState::taken));
  }

  /** When a good one was taken; earlier releases believed every clock, also one that was ahead. */
  static Instant taken(ZookeeperBackup backup) {
    var said = Instant.parse(backup.getStatus().taken());
    var told = told(backup);
    return said.isAfter(told) ? told : said;
  }

  /** When the operator has told what became of one. */
  private static Instant told(ZookeeperBackup backup) {
    return ready(backup)
        .map(Condition::lastTransitionTime)
        .map(Instant::parse)
        .orElseGet(() -> OwnPods.created(backup));
  }

  private static Optional<Condition> ready(ZookeeperBackup backup) {
    return Stream.ofNullable(backup.getStatus())
        .flatMap(status -> BackupConditions.find(status.conditions(), StatusConditions.READY))
        .findFirst();
  }

  static String message(ZookeeperBackup backup) {
    return ready(backup).map(Condition::message).orElse("");
  }

  /** Since when there has been a good one, or the schedule at all. */
  Instant since() {
    return good().map(ScheduleState::taken).orElse(begun);
  }

  /** The same for a schedule whose times may be invalid. */
  static Instant since(ZookeeperBackupSchedule schedule, List<ZookeeperBackup> backups) {
    return backups.stream()
        .filter(backup -> BackupState.of(backup) == BackupState.COMPLETED)
        .map(ScheduleState::taken)
        .max(Comparator.naturalOrder())
        .orElseGet(() -> OwnPods.created(schedule));
  }

  /** Whether two times have come since. */
  boolean isOverdue(Instant now) {
    return times
        .next(since())
        .flatMap(times::next)
        .filter(second -> !second.isAfter(now))
        .isPresent();
  }

  private Optional<ZookeeperBackup> newest() {
    return backups.stream().max(Comparator.comparing(OwnPods::created));
  }

  /** Whether a time has come whose backup is not there yet, whatever the clocks of nodes say. */
  boolean isDue(Instant now) {
    var last = goodOnes().map(ScheduleState::told).max(Comparator.naturalOrder()).orElse(begun);
    return times.last(now).filter(last::isBefore).isPresent();
  }

  /** The name of the backup that is to be made now. */
  Optional<String> missing(Instant now) {
    boolean waits =
        newest()
            .filter(newest ->
                !BackupState.of(newest).isOver()
                    || OwnPods.created(newest).plus(BETWEEN_ATTEMPTS).isAfter(now))
            .isPresent();
    if (waits || !isDue(now)) {
      return Optional.empty();
    }
    return times
        .last(now)
        .filter(
            time -> newest().filter(newest -> !OwnPods.created(newest).isBefore(time)).isEmpty())
        .or(() -> Optional.of(now))
        .map(time -> name + "-" + TIME.format(time));
  }

  /** Whether the newest attempt has. */
  boolean hasFailed() {
    return newest().filter(newest -> BackupState.of(newest) == BackupState.FAILED).isPresent();
  }

  /** Why the newest attempt has come to nothing yet. */
  Optional<String> failure() {
    return newest()
        .filter(newest -> BackupState.of(newest) != BackupState.COMPLETED)
        .flatMap(ScheduleState::ready)
        .map(Condition::message);
  }

  /** Whether one is being made, or an attempt is to come. */
  boolean isBusy(Instant now) {
    return isDue(now) || newest().filter(newest -> !BackupState.of(newest).isOver()).isPresent();
  }
}
