package dev.quorate.cli;

import dev.quorate.cli.cluster.PacingClock;

/** A clock that advances only while the caller waits, or when a test sets it. */
final class FakePacingClock implements PacingClock {
  long nanos;
  long stopAt = Long.MAX_VALUE;

  @Override
  public long nanos() {
    return nanos;
  }

  @Override
  public boolean waitUntil(long target) {
    nanos = Math.max(nanos, target);
    return nanos < stopAt;
  }
}
