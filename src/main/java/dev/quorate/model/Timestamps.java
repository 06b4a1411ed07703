package dev.quorate.model;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Formats and parses the RFC 3339 timestamps in specs, annotations and statuses. */
public final class Timestamps {
  private Timestamps() {}

  /** Formats a time as Kubernetes does: in UTC, and in whole seconds. */
  public static String format(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /** Parses a time with any zone offset. Returns empty for null or any other text. */
  public static Optional<Instant> parse(String text) {
    try {
      return Optional.ofNullable(text)
          .map(time -> OffsetDateTime.parse(time.strip().replace(' ', 'T')).toInstant());
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }
}
