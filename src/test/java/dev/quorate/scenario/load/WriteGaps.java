package dev.quorate.scenario.load;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Measures the gaps between acknowledged writes. */
public final class WriteGaps {
  private final Queue<Instant> times = new ConcurrentLinkedQueue<>();

  /** Records that a write was just acknowledged. */
  public void recordWrite() {
    times.add(Instant.now());
  }

  /** Returns the longest gap between the given time and the last write. */
  public Duration longest(Instant since) {
    return longest(since, times.stream());
  }

  /**
   * Like {@link #longest}, but includes the time since the last write, during which a client may
   * still be waiting.
   */
  public Duration longestUntilNow(Instant since) {
    return longest(since, Stream.concat(times.stream(), Stream.of(Instant.now())));
  }

  /** Returns the sum of the gaps since the given time that are longer than the minimum. */
  public Duration total(Instant since, Duration minimum) {
    return gaps(since, times.stream())
        .filter(gap -> gap.compareTo(minimum) > 0)
        .reduce(Duration.ZERO, Duration::plus);
  }

  List<WritePause> pausesUntilNow(Instant since) {
    return pauses(since, Stream.concat(times.stream(), Stream.of(Instant.now()))).toList();
  }

  public boolean hasWriteAfter(Instant time) {
    return times.stream().anyMatch(time::isBefore);
  }

  private static Duration longest(Instant since, Stream<Instant> ends) {
    return gaps(since, ends).max(Comparator.naturalOrder()).orElseThrow();
  }

  private static Stream<Duration> gaps(Instant since, Stream<Instant> ends) {
    return pauses(since, ends).map(WritePause::duration);
  }

  private static Stream<WritePause> pauses(Instant since, Stream<Instant> ends) {
    return Stream.concat(Stream.of(since), ends.filter(since::isBefore))
        .sorted()
        .gather(Gatherers.windowSliding(2))
        .map(pair -> new WritePause(pair.getFirst(), pair.getLast()));
  }
}
