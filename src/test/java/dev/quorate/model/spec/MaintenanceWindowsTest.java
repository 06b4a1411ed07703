package dev.quorate.model.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests when maintenance windows are open, including daylight saving changes. */
class MaintenanceWindowsTest {
  private static final int HOUR = 3600;
  private static final String BERLIN = "Europe/Berlin";

  private static MaintenanceWindows windows(String schedule, int seconds, String zone) {
    return new MaintenanceWindows(List.of(window(schedule, seconds, zone)));
  }

  private static MaintenanceWindow window(String schedule, int seconds, String zone) {
    return new MaintenanceWindow(schedule, Duration.ofSeconds(seconds), ZoneId.of(zone));
  }

  private static Optional<Instant> next(MaintenanceWindows windows, String time) {
    return windows.nextOpening(Instant.parse(time)).map(ZonedDateTime::toInstant);
  }

  private static boolean isOpen(MaintenanceWindows windows, String time) {
    return windows.isOpen(Instant.parse(time));
  }

  @Test
  void emptyWindowListIsAlwaysOpen() {
    var none = new MaintenanceWindows(List.of());
    assertThat(isOpen(none, "2026-07-01T12:00:00Z")).isTrue();
    assertThat(next(none, "2026-07-01T12:00:00Z")).isEmpty();
  }

  @Test
  void windowOpensOnTimeAndClosesAfterItsDuration() {
    var saturday = windows("0 2 * * 6", 2 * HOUR, "UTC");

    assertThat(isOpen(saturday, "2026-07-04T01:59:59.999Z")).isFalse();
    assertThat(isOpen(saturday, "2026-07-04T02:00:00Z")).isTrue();
    assertThat(isOpen(saturday, "2026-07-04T03:59:59.999Z")).isTrue();
    assertThat(isOpen(saturday, "2026-07-04T04:00:00Z")).isFalse();
    assertThat(isOpen(saturday, "2026-07-05T02:30:00Z")).isFalse();
    assertThat(next(saturday, "2026-07-01T12:00:00Z"))
        .contains(Instant.parse("2026-07-04T02:00:00Z"));
    assertThat(next(saturday, "2026-07-04T02:30:00Z"))
        .contains(Instant.parse("2026-07-11T02:00:00Z"));
  }

  @Test
  void windowExtendsPastMidnightAndTheEndOfTheWeek() {
    var sunday = windows("30 23 * * 0", 2 * HOUR, "UTC");
    assertThat(isOpen(sunday, "2026-07-06T01:29:59Z")).isTrue();
    assertThat(isOpen(sunday, "2026-07-06T01:30:00Z")).isFalse();
  }

  @Test
  void scheduleIsEvaluatedInItsTimeZone() {
    var night = windows("0 2 * * *", HOUR, BERLIN);
    assertThat(isOpen(night, "2026-07-01T00:30:00Z")).isTrue();
    assertThat(isOpen(night, "2026-01-01T00:30:00Z")).isFalse();
    assertThat(isOpen(night, "2026-01-01T01:30:00Z")).isTrue();
  }

  /** On 2026-03-29, 02:30 does not exist in Berlin: the clock jumps from 02:00 to 03:00. */
  @Test
  void windowOpensAnHourLaterWhenDaylightSavingSkipsItsTime() {
    var night = windows("30 2 * * *", HOUR, BERLIN);
    var opening = Instant.parse("2026-03-29T01:30:00Z");

    assertThat(next(night, "2026-03-28T12:00:00Z")).contains(opening);
    assertThat(next(night, "2026-03-29T01:10:00Z")).contains(opening);
    assertThat(isOpen(night, "2026-03-29T01:29:59Z")).isFalse();
    assertThat(isOpen(night, "2026-03-29T01:30:00Z")).isTrue();
    assertThat(isOpen(night, "2026-03-29T02:29:59Z")).isTrue();
    assertThat(isOpen(night, "2026-03-29T02:30:00Z")).isFalse();
    assertThat(next(night, "2026-03-29T01:30:00Z")).contains(Instant.parse("2026-03-30T00:30:00Z"));
  }

  /**
   * Sunday at 02:00 is a common maintenance time, and also when most of Europe sets its clocks
   * forward.
   */
  @Test
  void weeklyWindowOpensOnTheSundayOfTheDaylightSavingChange() {
    var sunday = windows("0 2 * * 0", 2 * HOUR, BERLIN);

    assertThat(next(sunday, "2026-03-28T12:00:00Z"))
        .contains(Instant.parse("2026-03-29T01:00:00Z"));
    assertThat(isOpen(sunday, "2026-03-29T00:59:59Z")).isFalse();
    assertThat(isOpen(sunday, "2026-03-29T01:00:00Z")).isTrue();
    assertThat(isOpen(sunday, "2026-03-29T02:59:59Z")).isTrue();
    assertThat(isOpen(sunday, "2026-03-29T03:00:00Z")).isFalse();
  }

  /** On 2026-10-25, 02:30 occurs twice in Berlin, one hour apart. */
  @Test
  void windowOpensTwiceWhenDaylightSavingRepeatsItsTime() {
    var night = windows("30 2 * * *", HOUR / 2, BERLIN);

    assertThat(isOpen(night, "2026-10-25T00:45:00Z")).isTrue();
    assertThat(isOpen(night, "2026-10-25T01:15:00Z")).isFalse();
    assertThat(isOpen(night, "2026-10-25T01:45:00Z")).isTrue();
    assertThat(next(night, "2026-10-25T00:31:00Z")).contains(Instant.parse("2026-10-25T01:30:00Z"));
  }

  @Test
  void windowKeepsItsDurationWhenTheClockIsSetBack() {
    var night = windows("0 1 * * *", 2 * HOUR, BERLIN);
    assertThat(isOpen(night, "2026-10-24T23:00:00Z")).isTrue();
    assertThat(isOpen(night, "2026-10-25T00:59:59Z")).isTrue();
    assertThat(isOpen(night, "2026-10-25T01:00:00Z")).isFalse();
  }

  @Test
  void windowListIsOpenWhenAnyWindowIsOpen() {
    var both =
        new MaintenanceWindows(
            List.of(window("0 2 * * 6", HOUR, "UTC"), window("0 12 * * 3", HOUR, "UTC")));
    assertThat(isOpen(both, "2026-07-01T12:30:00Z")).isTrue();
    assertThat(isOpen(both, "2026-07-04T02:30:00Z")).isTrue();
    assertThat(isOpen(both, "2026-07-04T12:30:00Z")).isFalse();
    assertThat(next(both, "2026-07-02T00:00:00Z")).contains(Instant.parse("2026-07-04T02:00:00Z"));
  }

  @Test
  void windowOnANonexistentDateNeverOpens() {
    var never = windows("0 2 30 2 *", HOUR, "UTC");
    assertThat(isOpen(never, "2026-03-01T02:30:00Z")).isFalse();
    assertThat(next(never, "2026-03-01T00:00:00Z")).isEmpty();
  }

  @Test
  void rangeOfWeekdayNamesCanStartOnSunday() {
    var workdays = windows("0 2 * * SUN-THU", HOUR, "UTC");

    assertThat(isOpen(workdays, "2026-07-04T02:00:00Z")).isFalse();
    assertThat(isOpen(workdays, "2026-07-05T02:00:00Z")).isTrue();
  }
}
