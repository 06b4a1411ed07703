package dev.quorate.backup.controller;

import dev.quorate.api.ZookeeperBackupScheduleSpec;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.spec.CronSchedule;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * Validates and parses {@code spec.schedule} and {@code spec.timeZone} of a
 * ZookeeperBackupSchedule.
 */
final class CronSpecParser {
  private static final Duration MIN_INTERVAL = Duration.ofMinutes(10);
  private static final Duration DAY = Duration.ofDays(1);

  private CronSpecParser() {}

  /** Returns an InvalidSpec condition if the cron expression or the time zone cannot be used. */
  static Optional<ConditionValue> validate(ZookeeperBackupScheduleSpec spec) {
    if (spec.timeZone() != null && CronSchedule.findZone(spec.timeZone()).isEmpty()) {
      return Optional.of(
          ConditionValue.invalidSpec(
              ("spec.timeZone: %s is not a known time zone; use an IANA name such as UTC or"
                      + " Europe/Berlin")
                  .formatted(spec.timeZone())));
    }
    if (spec.schedule() == null || !CronSchedule.isValid(spec.schedule())) {
      return Optional.of(
          ConditionValue.invalidSpec(
              ("spec.schedule: %s is not a valid cron expression; for example, use 0 1 * * * for"
                      + " every day at 01:00")
                  .formatted(spec.schedule())));
    }
    // The calendar repeats, so the start time of the search does not matter.
    var cron = CronSchedule.of(spec.schedule(), ZoneOffset.UTC);
    var first = cron.nextExecution(Instant.EPOCH);
    if (first.isEmpty()) {
      return Optional.of(
          ConditionValue.invalidSpec(
              ("spec.schedule: %s never runs, because that date does not exist; correct the day or"
                      + " the month")
                  .formatted(spec.schedule())));
    }
    return isTooFrequent(cron, first.get())
        ? Optional.of(
            ConditionValue.invalidSpec(
                ("spec.schedule: %s runs too often, the minimum interval is 10 minutes; for example,"
                        + " use 0 * * * * for every hour")
                    .formatted(spec.schedule())))
        : Optional.empty();
  }

  /**
   * Checks the intervals during one day on which the schedule fires, and the interval after that
   * day.
   */
  private static boolean isTooFrequent(CronSchedule cron, Instant first) {
    var time = first;
    while (!time.isAfter(first.plus(DAY))) {
      var next = cron.nextExecution(time).orElse(Instant.MAX);
      if (next.isBefore(time.plus(MIN_INTERVAL))) {
        return true;
      }
      time = next;
    }
    return false;
  }

  /** Requires a spec that has passed {@link #validate}. */
  static CronSchedule parse(ZookeeperBackupScheduleSpec spec) {
    var zone = Optional.ofNullable(spec.timeZone()).flatMap(CronSchedule::findZone);
    return CronSchedule.of(spec.schedule(), zone.orElse(ZoneOffset.UTC)).withoutRepeatedTimes();
  }
}
