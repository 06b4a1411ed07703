package dev.quorate.zookeeper.fourletter;

import java.time.Duration;

/** A point in time, on the monotonic clock, by which an operation must finish. */
public final class Deadline {
  private final long start = System.nanoTime();
  private final Duration timeout;

  private Deadline(Duration timeout) {
    this.timeout = timeout;
  }

  public static Deadline after(Duration timeout) {
    return new Deadline(timeout);
  }

  /**
   * Returns the remaining time, at least one millisecond, because a socket timeout of zero means no
   * timeout.
   */
  int millisLeft() {
    return Math.clamp(timeout.toMillis() - elapsedMillis(), 1, Integer.MAX_VALUE);
  }

  /** Returns the remaining time, capped at the given limit. */
  int millisLeft(Duration limit) {
    return Math.clamp(limit.toMillis(), 1, millisLeft());
  }

  public boolean hasPassed() {
    return elapsedMillis() >= timeout.toMillis();
  }

  long elapsedMillis() {
    return (System.nanoTime() - start) / 1_000_000;
  }
}
