package dev.quorate.cli.cluster;

import dev.quorate.model.Sleeper;
import java.time.Duration;

/** A monotonic clock for code that paces requests. Tests replace it to avoid real waiting. */
public interface PacingClock {
  long nanos();

  /**
   * Waits until the given time, unless it has already passed.
   *
   * @return whether the caller should continue
   */
  boolean waitUntil(long nanos) throws InterruptedException;

  /** Returns a clock whose waits cannot end early. */
  static PacingClock of(Sleeper sleeper) {
    return new PacingClock() {
      @Override
      public long nanos() {
        return System.nanoTime();
      }

      @Override
      public boolean waitUntil(long nanos) throws InterruptedException {
        sleeper.sleep(Duration.ofNanos(Math.max(0, nanos - nanos())));
        return true;
      }
    };
  }
}
