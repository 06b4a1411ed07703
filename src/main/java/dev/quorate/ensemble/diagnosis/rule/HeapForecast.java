package dev.quorate.ensemble.diagnosis.rule;

import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.MemberSample;
import dev.quorate.ensemble.diagnosis.sample.RecentSamples;
import dev.quorate.model.DataSize;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;

/**
 * Predicts the heap that a member's znodes and watches will need in 30 minutes. Unlike the JVM's
 * own heap usage, the result does not include garbage, so it can warn much earlier.
 */
final class HeapForecast {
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
    return OptionalDouble.of(100 * forecast.heapBytes() / heap);
  }

  /** Watches move between members when clients reconnect, so their growth is no trend. */
  private static double growth(
      RecentSamples samples, MemberSample member, DiagnosticMetric metric) {
    return metric == DiagnosticMetric.WATCHES
        ? 0
        : WINDOWS_AHEAD * samples.increase(member, metric, GROWTH_WINDOW).orElse(0);
  }

  /** Recommends at least twice the current heap, because the data may be growing fast. */
  static Optional<String> recommendMemory(MemberSample member) {
    double heap =
        Math.max(
            (double) dataSize(metric -> member.metric(metric).orElse(0)).recommendedHeapBytes(),
            2 * member.metric(DiagnosticMetric.OLD_HEAP_LARGEST).orElse(0));
    return Optional.of("recommended memory: %dGi".formatted(DataSize.memoryGibibytesForHeap(heap)));
  }

  private static DataSize dataSize(ToDoubleFunction<DiagnosticMetric> value) {
    return new DataSize(
        (long) value.applyAsDouble(DiagnosticMetric.ZNODES),
        (long) value.applyAsDouble(DiagnosticMetric.DATA_BYTES),
        (long) value.applyAsDouble(DiagnosticMetric.WATCHES));
  }
}
