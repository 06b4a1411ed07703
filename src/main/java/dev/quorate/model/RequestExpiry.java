package dev.quorate.model;

import java.time.Duration;
import java.time.Instant;

/** How long a request that discards data may wait for its start (invariant I14). */
public final class RequestExpiry {
  /** The limit, as it appears in messages. */
  public static final String TEXT = "one hour";

  private static final Duration LIMIT = Duration.ofHours(1);

  private RequestExpiry() {}

  /** Returns when a request expires that has been waiting since the given time. */
  public static Instant after(Instant waitingSince) {
    return waitingSince.plus(LIMIT);
  }
}
