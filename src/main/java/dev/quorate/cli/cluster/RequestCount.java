package dev.quorate.cli.cluster;

import dev.quorate.zookeeper.fourletter.MntrReport;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The requests that a member has answered since it started, according to {@code mntr}.
 *
 * @param requests the number of client requests, including pings
 * @param millis their total latency
 * @param nanos when the values were read, by {@link System#nanoTime}
 */
public record RequestCount(double requests, double millis, long nanos) {
  private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

  static RequestCount of(MntrReport mntr) {
    return new RequestCount(
        latencyMetrics().mapToDouble(metric -> mntr.count(metric).orElse(0)).sum(),
        latencyMetrics().mapToDouble(metric -> mntr.sum(metric).orElse(0)).sum(),
        System.nanoTime());
  }

  private static Stream<String> latencyMetrics() {
    return Stream.of("readlatency", "updatelatency");
  }

  /**
   * Returns the requests per second since an earlier sample; empty if the member has restarted
   * since.
   */
  public OptionalDouble perSecond(RequestCount earlier) {
    return requests < earlier.requests
        ? OptionalDouble.empty()
        : OptionalDouble.of(
            (requests - earlier.requests) / (nanos - earlier.nanos) * NANOS_PER_SECOND);
  }

  /**
   * Returns the average latency in milliseconds since an earlier sample; empty if there were no
   * requests.
   */
  public OptionalDouble averageLatency(RequestCount earlier) {
    return requests <= earlier.requests
        ? OptionalDouble.empty()
        : OptionalDouble.of((millis - earlier.millis) / (requests - earlier.requests));
  }
}
