package dev.quorate.tenant.credential;

import dev.quorate.model.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The time for which a replaced login, password or owner stays valid. */
public final class GracePeriod {

  public static final Duration LENGTH = Duration.ofDays(1);

  private static final int MAX_PREVIOUS_LOGINS = 10;

  private GracePeriod() {}

  /**
   * Limits the previous logins or passwords of a user to those that expire last, because they take
   * space in objects that other tenants use too.
   */
  public static SortedMap<String, Instant> limit(SortedMap<String, Instant> expiries) {
    var newest = new TreeMap<String, Instant>();
    expiries.entrySet().stream()
        .sorted(Map.Entry.<String, Instant>comparingByValue().reversed())
        .limit(MAX_PREVIOUS_LOGINS)
        .forEach(entry -> newest.put(entry.getKey(), entry.getValue()));
    return newest;
  }

  /** Formats names and their expiry times as one line. */
  public static String format(SortedMap<String, Instant> expiries) {
    return expiries.entrySet().stream()
        .map(entry -> entry.getValue() + "/" + entry.getKey())
        .collect(Collectors.joining(" "));
  }

  /** Parses the output of {@link #format} and skips invalid entries. */
  public static SortedMap<String, Instant> parse(String text) {
    var expiries = new TreeMap<String, Instant>();
    for (var part : text.split(" ", -1)) {
      int separator = part.indexOf('/');
      if (separator > 0) {
        Timestamps.parse(part.substring(0, separator))
            .ifPresent(end -> expiries.put(part.substring(separator + 1), end));
      }
    }
    return expiries;
  }
}
