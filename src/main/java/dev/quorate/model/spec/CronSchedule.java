package dev.quorate.model.spec;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A cron schedule in a time zone, used for maintenance windows and backup schedules. It accepts the
 * five Unix fields (minute, hour, day of month, month, day of week) and, like Kubernetes, {@code ?}
 * and macros such as {@code @daily}. A time that a daylight saving change skips is executed when it
 * would have occurred without the change; a time that occurs twice is executed twice.
 */
public final class CronSchedule {
  private static final Map<String, String> MACROS =
      Map.of(
          "@yearly", "0 0 1 1 *",
          "@annually", "0 0 1 1 *",
          "@monthly", "0 0 1 * *",
          "@weekly", "0 0 * * 0",
          "@daily", "0 0 * * *",
          "@midnight", "0 0 * * *",
          "@hourly", "0 * * * *");

  private final ExecutionTime executionTime;
  private final ZoneId zone;
  private final boolean includesRepeatedTimes;

  private CronSchedule(ExecutionTime executionTime, ZoneId zone, boolean includesRepeatedTimes) {
    this.executionTime = executionTime;
    this.zone = zone;
    this.includesRepeatedTimes = includesRepeatedTimes;
  }

  /**
   * Parses a cron expression.
   *
   * @param zone the time zone in which the expression is evaluated
   * @throws IllegalArgumentException if the expression is invalid
   */
  public static CronSchedule of(String text, ZoneId zone) {
    var unix = CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX);
    return new CronSchedule(
        ExecutionTime.forCron(new CronParser(unix).parse(expandMacros(text))), zone, true);
  }

  /**
   * Returns a schedule that omits the second occurrence of a time that a daylight saving change
   * repeats, unless the schedule runs every hour anyway.
   */
  public CronSchedule withoutRepeatedTimes() {
    return new CronSchedule(executionTime, zone, false);
  }

  private static String expandMacros(String text) {
    // The library reads SUN as 7, with which no range can start.
    var fields = text.strip().replaceAll("(?i)\\bSUN-", "0-");
    return MACROS.getOrDefault(fields.toLowerCase(Locale.ROOT), fields.replace('?', '*'));
  }

  /** Returns whether the text is a valid cron expression. */
  public static boolean isValid(String text) {
    try {
      return of(text, ZoneOffset.UTC).executionTime != null;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /** Finds a time zone by name, ignoring case. */
  public static Optional<ZoneId> findZone(String name) {
    try {
      return Optional.of(ZoneId.of(name.strip()));
    } catch (DateTimeException _) {
      return ZoneId.getAvailableZoneIds().stream()
          .filter(name.strip()::equalsIgnoreCase)
          .findFirst()
          .map(ZoneId::of);
    }
  }

  /** Returns the latest execution time at or before {@code now}. */
  public Optional<Instant> lastExecution(Instant now) {
    // Add one millisecond so that an execution exactly at "now" is included.
    var moment = now.plusMillis(1);
    var last =
        candidateTimes(moment, executionTime::lastExecution)
            .filter(time -> time.isBefore(moment))
            .max(Comparator.naturalOrder());
    return last.filter(this::isExcludedRepetition).isPresent()
        ? lastExecution(previousTransition(last.get()).getInstant().minusMillis(1))
        : last;
  }

  /**
   * Returns the first execution time after {@code now}, or empty if the schedule names a day that
   * never occurs.
   */
  public Optional<Instant> nextExecution(Instant now) {
    var next =
        candidateTimes(now, executionTime::nextExecution)
            .filter(time -> time.isAfter(now))
            .min(Comparator.naturalOrder());
    return next.filter(this::isExcludedRepetition).isPresent() ? nextExecution(next.get()) : next;
  }

  /** Returns whether the time is a repetition that {@link #withoutRepeatedTimes} omits. */
  private boolean isExcludedRepetition(Instant time) {
    var zonedTime = time.atZone(zone);
    var first = zonedTime.withEarlierOffsetAtOverlap().toInstant();
    return !includesRepeatedTimes
        && first.isBefore(time)
        && !executionTime.isMatch(
            zonedTime
                .toLocalDateTime()
                .minus(Duration.between(first, time))
                .atZone(ZoneOffset.UTC));
  }

  /** Returns the last offset transition of the time zone at or before the given time. */
  private ZoneOffsetTransition previousTransition(Instant time) {
    return zone.getRules().previousTransition(time.plusNanos(1));
  }

  /**
   * Searches twice: in the time zone, where the cron library omits skipped times, and in a local
   * time without gaps.
   */
  private Stream<Instant> candidateTimes(
      Instant now, Function<ZonedDateTime, Optional<ZonedDateTime>> search) {
    var ignoringGap =
        search
            .apply(localTimeIgnoringGap(now).atZone(ZoneOffset.UTC))
            .map(time -> time.toLocalDateTime().atZone(zone));
    return Stream.concat(search.apply(now.atZone(zone)).stream(), ignoringGap.stream())
        .map(ZonedDateTime::toInstant);
  }

  /**
   * Returns the local time. After the clocks jump forward, it keeps the previous offset for the
   * length of the gap.
   */
  private LocalDateTime localTimeIgnoringGap(Instant now) {
    var transition = previousTransition(now);
    boolean isInGap =
        transition != null
            && transition.isGap()
            && now.isBefore(transition.getInstant().plus(transition.getDuration()));
    return LocalDateTime.ofInstant(now, isInGap ? transition.getOffsetBefore() : zone);
  }
}
