package dev.quorate.ensemble.diagnosis.sample;

import dev.quorate.model.PerformanceProbeResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalDouble;

/**
 * An immutable summary of the latest rounds of the performance probe on one member, from which the
 * diagnosis finds members that fail or are slow for clients. In each round, the probe creates,
 * reads and deletes a znode and waits for a watch event.
 *
 * @param failures the number of consecutive failed rounds, up to the latest
 * @param lastError the error of the latest round, or an empty string if it passed
 * @param slowest the duration of the slowest request in each of the latest successful rounds
 */
public record PerformanceProbeSummary(int failures, String lastError, List<Duration> slowest) {
  /** No round has run, or the probe is disabled. */
  public static final PerformanceProbeSummary NONE = new PerformanceProbeSummary(0, "", List.of());

  private static final int MAX_ROUNDS = 10;

  /** The number of rounds that a meaningful median needs. */
  private static final int MIN_ROUNDS = 5;

  private static final double NANOS_PER_MILLI = 1e6;

  public PerformanceProbeSummary {
    slowest = List.copyOf(slowest);
  }

  /** Returns the summary after one more round. */
  public PerformanceProbeSummary next(PerformanceProbeResult round) {
    return switch (round) {
      case PerformanceProbeResult.Passed(var create, var read, var delete, var watch) ->
          new PerformanceProbeSummary(
              0, "", appendLatency(Collections.max(List.of(create, read, delete, watch))));
      case PerformanceProbeResult.Failed(String reason) ->
          new PerformanceProbeSummary(failures + 1, reason, slowest);
      case PerformanceProbeResult.Abandoned _ -> this;
    };
  }

  private List<Duration> appendLatency(Duration newest) {
    List<Duration> all = new ArrayList<>(slowest);
    all.add(newest);
    return all.subList(Math.max(0, all.size() - MAX_ROUNDS), all.size());
  }

  public boolean isFailing() {
    return failures > 0;
  }

  /**
   * Returns the median duration of the rounds' slowest requests, or empty if there are too few
   * rounds. With ten rounds, a higher quantile would reflect a single outlier.
   */
  public OptionalDouble medianMillis() {
    if (slowest.size() < MIN_ROUNDS) {
      return OptionalDouble.empty();
    }
    var sorted = slowest.stream().sorted().toList();
    return OptionalDouble.of(sorted.get(sorted.size() / 2).toNanos() / NANOS_PER_MILLI);
  }
}
