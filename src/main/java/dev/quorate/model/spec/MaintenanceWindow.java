package dev.quorate.model.spec;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;

/**
 * A recurring period in which the operator may disrupt members.
 *
 * @param schedule the opening times, as a {@link CronSchedule} expression
 * @param duration how long the window stays open, in elapsed time that daylight saving changes do
 *     not affect
 * @param zone the time zone of the schedule
 */
public record MaintenanceWindow(String schedule, Duration duration, ZoneId zone) {

  boolean isOpen(Instant now) {
    return CronSchedule.of(schedule, zone)
        .lastExecution(now)
        .filter(opening -> now.isBefore(opening.plus(duration)))
        .isPresent();
  }

  /**
   * Returns the first opening after {@code now}, or empty if the schedule names a day that never
   * occurs.
   */
  public Optional<ZonedDateTime> nextOpening(Instant now) {
    return CronSchedule.of(schedule, zone).nextExecution(now).map(opening -> opening.atZone(zone));
  }
}
