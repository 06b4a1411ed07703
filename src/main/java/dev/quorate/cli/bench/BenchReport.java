package dev.quorate.cli.bench;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;

/**
 * The result of a benchmark run, also printed as JSON or YAML. Latencies are in milliseconds.
 *
 * @param clients the number of clients of each member, by pod name
 * @param lasted the measured duration in seconds, without the warm-up
 * @param planned the number of requests that were due in that time
 * @param stopped why the run stopped early; empty if it did not
 * @param left what could not be removed, with the reason
 */
public record BenchReport(
    String namespace,
    String name,
    Workload workload,
    Map<String, Integer> clients,
    double lasted,
    long planned,
    RequestStats reads,
    RequestStats writes,
    List<LatencyBucket> shares,
    List<TimeSlice> course,
    List<String> stopped,
    List<String> left) {
  private static final double TOLERATED_UNSENT_RATIO = 0.01;

  /**
   * Statistics for the reads or for the writes.
   *
   * @param fromDue latencies from the scheduled time of each request to its response; null if none
   *     was answered
   * @param fromSending latencies from the time when a client actually sent the request
   */
  public record RequestStats(
      long done, long failed, double perSecond, Latencies fromDue, Latencies fromSending) {}

  /** The latency distribution of answered requests. */
  public record Latencies(double min, double median, double p95, double p99, double max) {}

  /**
   * One bucket of the latency histogram.
   *
   * @param upTo the upper bound; the lower bound is that of the previous bucket
   */
  public record LatencyBucket(double upTo, long reads, long writes) {}

  /** The throughput and the highest latency between two seconds of the run. */
  public record TimeSlice(int from, int to, double perSecond, double slowest) {}

  /**
   * Always true, because requests are tunneled through the Kubernetes API. Included for programs
   * that read the report.
   */
  @JsonProperty
  boolean forwarded() {
    return true;
  }

  /** Returns whether the run finished, measured a request and removed all its znodes. */
  public boolean isWhole() {
    return stopped.isEmpty() && reads.done + writes.done > 0 && left.isEmpty();
  }

  /** Returns the number of requests for which no client was free before the end. */
  long countUnsent() {
    return Math.max(0, planned - reads.done - reads.failed - writes.done - writes.failed);
  }

  /**
   * Returns whether there were too few clients for the requested rate. A small remainder is
   * tolerated, because requests due at the very end may be missed anyway.
   */
  boolean hasBacklog() {
    return stopped.isEmpty() && countUnsent() > planned * TOLERATED_UNSENT_RATIO;
  }
}
