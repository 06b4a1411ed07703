package dev.quorate.cli.cluster;

import java.time.Duration;

/** Parses the value of an option that is a duration. */
public final class DurationArgument {
  private DurationArgument() {}

  /** Accepts the same format as kubectl, such as 500ms, 90s, 10m or 1h30m. */
  public static Duration parse(String option, String value) {
    var text = value.strip();
    if (text.matches("\\d{1,9}ms")) {
      return Duration.ofMillis(Long.parseLong(text.replace("ms", "")));
    }
    if (text.isEmpty() || !text.matches("(?i)(\\d{1,5}h)?(\\d{1,5}m)?(\\d{1,6}s)?")) {
      throw new CommandException(
          "%s: \"%s\" is not a duration. Use a value such as 90s, 10m or 1h30m."
              .formatted(option, value));
    }
    return Duration.parse("PT" + text);
  }
}
