package dev.quorate.ensemble.validation.rule;

import dev.quorate.api.MaintenanceWindowSpec;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.spec.CronSchedule;
import dev.quorate.model.spec.MaintenanceWindow;
import dev.quorate.model.spec.MaintenanceWindows;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Validates the schedule, duration and time zone of each entry of {@code spec.rollout.windows}, and
 * converts the entries to {@link MaintenanceWindows}.
 */
public final class MaintenanceWindowRules {
  private static final String EXAMPLE_REMEDY =
      "use a value such as \"0 2 * * 6\" (Saturdays at 02:00)";
  private static final int MAX_WINDOWS = 10;
  private static final Pattern DURATION = Pattern.compile("(?:(\\d{1,4})h)?(?:(\\d{1,5})m)?");
  private static final Duration MIN_DURATION = Duration.ofMinutes(1);

  /** A longer window would be open almost all the time, which is probably a mistake. */
  private static final Duration MAX_DURATION = Duration.ofDays(7);

  private MaintenanceWindowRules() {}

  public static void check(ValidationInput input, ValidationReport report) {
    List<MaintenanceWindowSpec> windows = input.spec().rollout().windows();
    if (windows.size() > MAX_WINDOWS) {
      report.reject(
          "spec.rollout.windows",
          "has %d windows".formatted(windows.size()),
          "use at most " + MAX_WINDOWS);
    }
    for (int i = 0; i < Math.min(windows.size(), MAX_WINDOWS); i++) {
      checkWindow("spec.rollout.windows[%d].".formatted(i), windows.get(i), report);
    }
  }

  private static void checkWindow(
      String field, MaintenanceWindowSpec window, ValidationReport report) {
    var duration = parseDuration(window.duration());
    if (duration.isEmpty()) {
      report.reject(
          field + "duration",
          MessageValues.quote(window.duration()) + " is not a duration from 1m to 168h",
          "use a value such as 4h or 1h30m");
    }
    if (CronSchedule.findZone(window.timeZone()).isEmpty()) {
      report.reject(
          field + "timeZone",
          "unknown time zone " + MessageValues.quote(window.timeZone()),
          "use an IANA name such as UTC or Europe/Berlin");
    }
    if (!CronSchedule.isValid(window.schedule())) {
      report.reject(
          field + "schedule",
          MessageValues.quote(window.schedule()) + " is not a valid cron expression",
          EXAMPLE_REMEDY);
    } else if (neverOpens(window.schedule())) {
      report.reject(
          field + "schedule",
          MessageValues.quote(window.schedule())
              + " never matches, because that date does not exist",
          EXAMPLE_REMEDY);
    }
  }

  /** The calendar repeats, so the start of the search does not matter. */
  private static boolean neverOpens(String schedule) {
    return CronSchedule.of(schedule, ZoneOffset.UTC).nextExecution(Instant.EPOCH).isEmpty();
  }

  private static Optional<Duration> parseDuration(String text) {
    var parts = DURATION.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    var duration = Duration.ofHours(number(parts.group(1))).plusMinutes(number(parts.group(2)));
    return duration.compareTo(MIN_DURATION) < 0 || duration.compareTo(MAX_DURATION) > 0
        ? Optional.empty()
        : Optional.of(duration);
  }

  private static int number(String digits) {
    return digits == null ? 0 : Integer.parseInt(digits);
  }

  /** Converts windows that have passed these rules. */
  public static MaintenanceWindows toMaintenanceWindows(List<MaintenanceWindowSpec> windows) {
    return new MaintenanceWindows(
        windows.stream()
            .map(w ->
                new MaintenanceWindow(
                    w.schedule(),
                    parseDuration(w.duration()).orElseThrow(),
                    CronSchedule.findZone(w.timeZone()).orElseThrow()))
            .toList());
  }
}
