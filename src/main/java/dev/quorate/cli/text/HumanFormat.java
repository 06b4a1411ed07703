package dev.quorate.cli.text;

import dev.quorate.model.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/** Formats durations, sizes and numbers in a short, human-readable form like that of kubectl. */
public final class HumanFormat {
  private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB"};
  private static final double BYTES_PER_KIB = 1024;

  private HumanFormat() {}

  /**
   * Formats the time since an API timestamp. A timestamp that cannot be parsed is returned
   * unchanged.
   */
  public static String age(String time, Instant now) {
    if (time == null) {
      return "?";
    }
    return Timestamps.parse(time).map(then -> duration(Duration.between(then, now))).orElse(time);
  }

  /**
   * Formats a duration in a single unit. A larger unit is used once there are at least two of it.
   */
  public static String duration(Duration duration) {
    long seconds = Math.max(0, duration.toSeconds());
    if (seconds < 120) {
      return seconds + "s";
    }
    long minutes = seconds / 60;
    if (minutes < 120) {
      return minutes + "m";
    }
    long hours = minutes / 60;
    return hours < 48 ? hours + "h" : hours / 24 + "d";
  }

  /** Formats a size, for example {@code 1.5 GiB}. */
  public static String bytes(double bytes) {
    double amount = bytes;
    int unit = 0;
    while (amount >= BYTES_PER_KIB && unit < UNITS.length - 1) {
      amount /= BYTES_PER_KIB;
      unit++;
    }
    return number(amount) + " " + UNITS[unit];
  }

  /** Formats a number, with one decimal if it is below 10 and not an integer. */
  public static String number(double number) {
    return number >= 10 || number == Math.rint(number)
        ? Long.toString(Math.round(number))
        : String.format(Locale.ROOT, "%.1f", number);
  }
}
