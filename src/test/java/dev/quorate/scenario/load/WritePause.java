package dev.quorate.scenario.load;

import java.time.Duration;
import java.time.Instant;

/** A period in which no client had a write acknowledged. */
public record WritePause(Instant start, Instant end) {
  public Duration duration() {
    return Duration.between(start, end);
  }
}
