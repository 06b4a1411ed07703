package dev.quorate.ensemble.diagnosis.rule;

import dev.quorate.ensemble.diagnosis.sample.CommitLog;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.MemberSample;
import dev.quorate.ensemble.diagnosis.sample.RecentSamples;
import dev.quorate.model.DataSize;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Predicts the heap that a member's znodes, watches and recent transactions will need in 30
 * minutes. Unlike the JVM's own heap usage, the result does not include garbage, so it can warn
 * much earlier.
 */
public final class HeapForecast {
  private static final Pattern RECOMMENDATION = Pattern.compile("recommended memory: (\\d{1,6})Gi");
  private static final Duration GROWTH_WINDOW = Duration.ofMinutes(10);

  /**
   * The growth in the window is assumed to repeat this often. A short burst therefore counts for
   * less than steady growth at the same rate.
   */
  private static final int WINDOWS_AHEAD = 3;

  private HeapForecast() {}

  /** Returns empty if the member does not report its heap size or its data size. */
  static OptionalDouble percentOfHeap(RecentSamples samples, MemberSample member) {
    double heap = member.metric(DiagnosticMetric.OLD_HEAP_LARGEST).orElse(0);
    if (heap <= 0 || member.metric(DiagnosticMetric.ZNODES).isEmpty()) {
      return OptionalDouble.empty();
    }
    var forecast =
        dataSize(metric -> member.metric(metric).orElse(0) + growth(samples, member, metric));
    return OptionalDouble.of(100 * (forecast.heapBytes() + commitLog(samples).heapBytes()) / heap);
  }

  /** Also looks at the last minute alone, because earlier small writes lower the average size. */
  private static CommitLog commitLog(RecentSamples samples) {
    return Stream.of(GROWTH_WINDOW, Duration.ofMinutes(1))
        .map(window -> commitLog(samples, window))
        .max(Comparator.comparingLong(CommitLog::heapBytes))
        .orElseThrow();
  }

  private static CommitLog commitLog(RecentSamples samples, Duration window) {
    var members = samples.latest().members().values();
    return CommitLog.estimate(
            metric ->
                members.stream().mapToDouble(m -> samples.increase(m, metric, window).orElse(0)),
            members.stream()
                .mapToDouble(m -> m.metric(DiagnosticMetric.LARGEST_PROPOSAL).orElse(0))
                .max()
                .orElse(0))
        .retained(1 + WINDOWS_AHEAD, CommitLog.capacity(samples.latest().context().config()));
  }

  /** Watches move between members when clients reconnect, so their growth is no trend. */
  private static double growth(
      RecentSamples samples, MemberSample member, DiagnosticMetric metric) {
    return metric == DiagnosticMetric.WATCHES
        ? 0
        : WINDOWS_AHEAD * samples.increase(member, metric, GROWTH_WINDOW).orElse(0);
  }

  /** Recommends at least twice the current heap, because the data may be growing fast. */
  static Optional<String> recommendMemory(RecentSamples samples, MemberSample member) {
    var data = dataSize(metric -> member.metric(metric).orElse(0));
    var log = commitLog(samples);
    String cause = "";
    if (log.heapBytes() > data.heapBytes()) {
      log =
          new CommitLog(
              CommitLog.capacity(samples.latest().context().config()), log.averageBytes());
      cause =
          "ZooKeeper keeps its last %d transactions in the heap, and recent ones average %d KiB; "
              .formatted(log.transactions(), Math.ceilDiv(log.averageBytes(), 1024));
    }
    double heap =
        Math.max(
            (double) (data.recommendedHeapBytes() + log.recommendedHeapBytes()),
            2 * member.metric(DiagnosticMetric.OLD_HEAP_LARGEST).orElse(0));
    return Optional.of(
        "%srecommended memory: %dGi".formatted(cause, DataSize.memoryGibibytesForHeap(heap)));
  }

  /** Returns the default heap of the memory that a problem's message recommends, or 0. */
  public static long recommendedHeapMebibytes(String message) {
    var memory = RECOMMENDATION.matcher(message);
    return memory.find()
        ? (long) (Long.parseLong(memory.group(1)) * 1024 * DataSize.DEFAULT_HEAP_SHARE)
        : 0;
  }

  private static DataSize dataSize(ToDoubleFunction<DiagnosticMetric> value) {
    return new DataSize(
        (long) value.applyAsDouble(DiagnosticMetric.ZNODES),
        (long) value.applyAsDouble(DiagnosticMetric.DATA_BYTES),
        (long) value.applyAsDouble(DiagnosticMetric.WATCHES));
  }
}
