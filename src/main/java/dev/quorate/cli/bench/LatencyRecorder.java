package dev.quorate.cli.bench;

import dev.quorate.cli.bench.BenchReport.Latencies;
import dev.quorate.cli.bench.BenchReport.LatencyBucket;
import dev.quorate.cli.bench.BenchReport.RequestStats;
import dev.quorate.cli.bench.BenchReport.TimeSlice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * Records the latency and outcome of every benchmark request that was due after the warm-up, and
 * computes the statistics for the {@link BenchReport}.
 */
public final class LatencyRecorder {
  private static final int SIGNIFICANT_DIGITS = 3;
  private static final double MEDIAN = 50;
  private static final double P95 = 95;
  private static final double P99 = 99;
  private static final double MICROS_PER_MILLI = 1000;

  /** The maximum number of rows in the timeline. */
  private static final int MAX_TIME_SLICES = 15;

  private final long measurementStart;
  private final Histograms reads = new Histograms();
  private final Histograms writes = new Histograms();
  private final long[] answeredPerSecond;
  private final long[] maxLatencyPerSecond;

  /**
   * One request. Times are nanoseconds of the {@code PacingClock}.
   *
   * @param due when it should have been sent
   * @param sent when a client was free to send it
   */
  public record Request(boolean write, long due, long sent, long end, boolean succeeded) {}

  /** The latency histograms of reads or of writes, in microseconds. */
  private static final class Histograms {
    private final Histogram fromDue = new Histogram(SIGNIFICANT_DIGITS);
    private final Histogram fromSending = new Histogram(SIGNIFICANT_DIGITS);
    private long failed;
  }

  /**
   * Creates an empty recorder.
   *
   * @param measurementStart the start of the measurement; requests that were due earlier are
   *     ignored
   */
  public LatencyRecorder(long measurementStart, int seconds) {
    this.measurementStart = measurementStart;
    this.answeredPerSecond = new long[seconds];
    this.maxLatencyPerSecond = new long[seconds];
  }

  public synchronized void add(Request request) {
    if (request.due() < measurementStart) {
      return;
    }
    var histograms = request.write() ? writes : reads;
    if (!request.succeeded()) {
      histograms.failed++;
      return;
    }
    long micros = micros(request.end() - request.due());
    histograms.fromDue.recordValue(micros);
    histograms.fromSending.recordValue(micros(request.end() - request.sent()));
    int second = secondIndex(request.end());
    answeredPerSecond[second]++;
    maxLatencyPerSecond[second] = Math.max(maxLatencyPerSecond[second], micros);
  }

  private static long micros(long nanos) {
    return Math.max(0, TimeUnit.NANOSECONDS.toMicros(nanos));
  }

  /** Clamps to the last second, because the last requests are answered shortly after the end. */
  private int secondIndex(long end) {
    return Math.clamp(
        TimeUnit.NANOSECONDS.toSeconds(end - measurementStart), 0, answeredPerSecond.length - 1);
  }

  public synchronized RequestStats readStats(double seconds) {
    return toStats(reads, seconds);
  }

  public synchronized RequestStats writeStats(double seconds) {
    return toStats(writes, seconds);
  }

  private static RequestStats toStats(Histograms histograms, double seconds) {
    long done = histograms.fromDue.getTotalCount();
    return new RequestStats(
        done,
        histograms.failed,
        seconds > 0 ? done / seconds : 0,
        done == 0 ? null : toLatencies(histograms.fromDue),
        done == 0 ? null : toLatencies(histograms.fromSending));
  }

  private static Latencies toLatencies(Histogram histogram) {
    return new Latencies(
        histogram.getMinValue() / MICROS_PER_MILLI,
        histogram.getValueAtPercentile(MEDIAN) / MICROS_PER_MILLI,
        histogram.getValueAtPercentile(P95) / MICROS_PER_MILLI,
        histogram.getValueAtPercentile(P99) / MICROS_PER_MILLI,
        histogram.getMaxValue() / MICROS_PER_MILLI);
  }

  /**
   * Returns the latency histogram in steps of 1, 2, 5, 10 and so on, from the first non-empty
   * bucket to the last.
   */
  public synchronized List<LatencyBucket> latencyBuckets() {
    List<LatencyBucket> buckets = new ArrayList<>();
    long lowerBound = -1;
    long remaining = reads.fromDue.getTotalCount() + writes.fromDue.getTotalCount();
    for (long to = 1; remaining > 0; to = nextBucketBound(to)) {
      var bucket =
          new LatencyBucket(
              to / MICROS_PER_MILLI,
              countBetween(reads.fromDue, lowerBound, to),
              countBetween(writes.fromDue, lowerBound, to));
      remaining -= bucket.reads() + bucket.writes();
      if (!buckets.isEmpty() || bucket.reads() + bucket.writes() > 0) {
        buckets.add(bucket);
      }
      lowerBound = to;
    }
    return List.copyOf(buckets);
  }

  private static long nextBucketBound(long step) {
    long digit = step;
    while (digit >= 10) {
      digit /= 10;
    }
    return digit == 2 ? step / 2 * 5 : step * 2;
  }

  private static long countBetween(Histogram histogram, long lowerBound, long to) {
    long count = 0;
    for (var value : histogram.recordedValues()) {
      if (value.getValueIteratedTo() > lowerBound && value.getValueIteratedTo() <= to) {
        count += value.getCountAtValueIteratedTo();
      }
    }
    return count;
  }

  /**
   * Returns the throughput and the highest latency over time, for the seconds that the run lasted.
   */
  public synchronized List<TimeSlice> timeline(double seconds) {
    int count = (int) Math.clamp(Math.ceil(seconds), 0, answeredPerSecond.length);
    int length = Math.max(1, Math.ceilDiv(count, MAX_TIME_SLICES));
    List<TimeSlice> slices = new ArrayList<>();
    for (int from = 0; from < count; from += length) {
      slices.add(timeSlice(from, Math.min(count, from + length), seconds));
    }
    return List.copyOf(slices);
  }

  private TimeSlice timeSlice(int from, int to, double seconds) {
    long sum = Arrays.stream(answeredPerSecond, from, to).sum();
    long maxLatency = Arrays.stream(maxLatencyPerSecond, from, to).max().orElse(0);
    return new TimeSlice(
        from, to, sum / (Math.min(to, seconds) - from), maxLatency / MICROS_PER_MILLI);
  }
}
