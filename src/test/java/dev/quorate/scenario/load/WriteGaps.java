package dev.quorate.scenario.load;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** The times between acknowledged writes. */
public final class WriteGaps {
  private final Queue<Instant> times = new ConcurrentLinkedQueue<>();

  /** A write was, just now. */
  public void acknowledged() {
    times.add(Instant.now());
  }

  /** The longest time without one, from a moment until the last. */
  public Duration longest(Instant since) {
    return longest(since, times.stream());
  }

  /** The same with the time since the last one, in which a client may still be waiting. */
  public Duration longestUntilNow(Instant since) {
    return longest(since, Stream.concat(times.stream(), Stream.of(Instant.now())));
  }

  private static Duration longest(Instant since, Stream<Instant> ends) {
    return Stream.concat(Stream.of(since), ends.filter(since::isBefore))
        .sorted()
        .gather(Gatherers.windowSliding(2))
        .map(two -> Duration.between(two.getFirst(), two.getLast()))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }
}
