package dev.quorate.ensemble.diagnosis.sample;

import dev.quorate.zookeeper.fourletter.MntrReport;
import java.util.Arrays;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * The value of each {@link DiagnosticMetric} for one member at one point in time. A metric that the
 * member does not report is unknown, which is different from 0.
 */
public final class MetricValues {
  /** All values are unknown. */
  public static final MetricValues NONE = of(Map.of());

  private final double[] values;

  private MetricValues(double[] values) {
    this.values = values;
  }

  /** Reads the values from a member's {@code mntr} response. */
  public static MetricValues of(MntrReport mntr) {
    var values = new double[DiagnosticMetric.values().length];
    for (DiagnosticMetric metric : DiagnosticMetric.values()) {
      values[indexOf(metric)] = metric.readFrom(mntr).orElse(Double.NaN);
    }
    return new MetricValues(values);
  }

  /** Metrics that are not in the map are unknown. */
  public static MetricValues of(Map<DiagnosticMetric, Double> known) {
    var values = new double[DiagnosticMetric.values().length];
    Arrays.fill(values, Double.NaN);
    known.forEach((metric, value) -> values[indexOf(metric)] = value);
    return new MetricValues(values);
  }

  /**
   * The values are in an array to save memory, because many samples of many clusters are kept. The
   * ordinal is never persisted.
   */
  @SuppressWarnings("EnumOrdinal")
  private static int indexOf(DiagnosticMetric metric) {
    return metric.ordinal();
  }

  /** Returns empty if the value is unknown. */
  public OptionalDouble get(DiagnosticMetric metric) {
    return toOptional(values[indexOf(metric)]);
  }

  /**
   * Returns how much a counter has increased, or empty if either value is unknown or the counter
   * was reset.
   */
  public OptionalDouble increaseOf(DiagnosticMetric metric, MetricValues before) {
    double increase = values[indexOf(metric)] - before.values[indexOf(metric)];
    return increase < 0 ? OptionalDouble.empty() : toOptional(increase);
  }

  private static OptionalDouble toOptional(double value) {
    return Double.isNaN(value) ? OptionalDouble.empty() : OptionalDouble.of(value);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof MetricValues f && Arrays.equals(values, f.values);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(values);
  }
}
