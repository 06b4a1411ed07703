package dev.quorate.ensemble.diagnosis.rule;

import dev.quorate.ensemble.diagnosis.sample.MemberSample;
import dev.quorate.ensemble.diagnosis.sample.RecentSamples;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The check of a diagnostic rule that measures a value and matches if the value exceeds a
 * threshold. Users can override the threshold.
 *
 * @param description the name of the value in messages, for example {@code average snapshot time}
 * @param unit the unit in messages, for example {@code ms}
 * @param threshold the default warning threshold
 * @param critical the default critical threshold, which scales with an overridden warning threshold
 * @param maximum the highest possible value, or infinity if there is none
 * @param source how the value is computed
 * @param detail additional evidence about a member that matches
 */
public record ThresholdMeasure(
    String description,
    String unit,
    double threshold,
    OptionalDouble critical,
    double maximum,
    ValueSource source,
    BiFunction<RecentSamples, MemberSample, Optional<String>> detail)
    implements RuleCheck {
  private static final double PERCENT = 100;

  /** Computes the value from the samples. An empty result means that the value is unknown. */
  public sealed interface ValueSource {
    /** One value for the whole ensemble. */
    record OfEnsemble(Function<RecentSamples, OptionalDouble> measurement) implements ValueSource {}

    /** One value for each member. */
    record PerMember(BiFunction<RecentSamples, MemberSample, OptionalDouble> measurement)
        implements ValueSource {}
  }

  static ThresholdMeasure perMember(
      String description,
      String unit,
      BiFunction<RecentSamples, MemberSample, OptionalDouble> measurement) {
    return unbounded(description, unit, new ValueSource.PerMember(measurement));
  }

  static ThresholdMeasure ofEnsemble(
      String description, String unit, Function<RecentSamples, OptionalDouble> measurement) {
    return unbounded(description, unit, new ValueSource.OfEnsemble(measurement));
  }

  /**
   * Measures an ensemble-wide value on the leader, for values that are the same on all members. The
   * value is unknown without a leader.
   */
  static ThresholdMeasure ofLeader(
      String description,
      String unit,
      BiFunction<RecentSamples, MemberSample, OptionalDouble> measurement) {
    return ofEnsemble(
        description,
        unit,
        samples ->
            samples
                .latest()
                .leader()
                .map(leader -> measurement.apply(samples, leader))
                .orElse(OptionalDouble.empty()));
  }

  private static ThresholdMeasure unbounded(String description, String unit, ValueSource source) {
    return new ThresholdMeasure(
        description,
        unit,
        0,
        OptionalDouble.empty(),
        Double.POSITIVE_INFINITY,
        source,
        (_, _) -> Optional.empty());
  }

  ThresholdMeasure above(double limit) {
    return new ThresholdMeasure(description, unit, limit, critical, maximum, source, detail);
  }

  ThresholdMeasure criticalAbove(double limit) {
    return new ThresholdMeasure(
        description, unit, threshold, OptionalDouble.of(limit), maximum, source, detail);
  }

  /** Returns a copy whose value is a percentage, and so cannot exceed 100. */
  ThresholdMeasure asPercentage() {
    return new ThresholdMeasure(description, unit, threshold, critical, PERCENT, source, detail);
  }

  ThresholdMeasure withDetail(Function<MemberSample, Optional<String>> newDetail) {
    return withDetail((_, member) -> newDetail.apply(member));
  }

  ThresholdMeasure withDetail(BiFunction<RecentSamples, MemberSample, Optional<String>> newDetail) {
    return new ThresholdMeasure(
        this.description, unit, threshold, critical, maximum, source, newDetail);
  }

  /**
   * Returns the limits for the given warning threshold. The critical threshold keeps its
   * proportional distance, and stays below the highest possible value.
   */
  SeverityLimits severityLimits(double newThreshold) {
    return new SeverityLimits(
        newThreshold,
        critical.isEmpty() ? critical : OptionalDouble.of(scaledCritical(newThreshold)));
  }

  private double scaledCritical(double newThreshold) {
    double defaultCritical = critical.getAsDouble();
    if (Double.isInfinite(maximum)) {
      return threshold == 0
          ? Math.max(defaultCritical, newThreshold)
          : defaultCritical * newThreshold / threshold;
    }
    return newThreshold
        + (maximum - newThreshold) * (defaultCritical - threshold) / (maximum - threshold);
  }

  @Override
  public List<Result> evaluate(RecentSamples samples, SeverityLimits severityLimits) {
    return switch (source) {
      case ValueSource.OfEnsemble(var measurement) ->
          List.of(
              new Result(
                  Optional.empty(), compareWithLimits(measurement.apply(samples), severityLimits)));
      case ValueSource.PerMember(var measurement) ->
          samples.latest().members().values().stream()
              .map(m -> evaluateMember(samples, m, measurement.apply(samples, m), severityLimits))
              .toList();
    };
  }

  /**
   * A member whose process is known not to run has no metrics. That counts as no match, not as
   * unknown.
   */
  private Result evaluateMember(
      RecentSamples samples,
      MemberSample member,
      OptionalDouble measurement,
      SeverityLimits severityLimits) {
    var evaluation =
        measurement.isEmpty() && !member.mayBeRunning()
            ? Evaluation.noMatch()
            : compareWithLimits(measurement, severityLimits);
    return new Result(
        Optional.of(member.id()),
        evaluation instanceof Evaluation.Match match
            ? match.withEvidence(detail.apply(samples, member))
            : evaluation);
  }

  private Evaluation compareWithLimits(OptionalDouble measurement, SeverityLimits severityLimits) {
    if (measurement.isEmpty()) {
      return Evaluation.unknown();
    }
    double value = measurement.getAsDouble();
    if (value <= severityLimits.warning()) {
      return Evaluation.noMatch();
    }
    boolean isCritical =
        severityLimits.critical().isPresent() && value > severityLimits.critical().getAsDouble();
    return Evaluation.match(
        isCritical ? Severity.CRITICAL : Severity.WARNING,
        description,
        "%s: %s, above the threshold of %s"
            .formatted(description, formatValue(value), formatValue(severityLimits.warning())));
  }

  private String formatValue(double value) {
    return unit.isEmpty()
        ? RoundingFormatter.format(value)
        : RoundingFormatter.format(value) + " " + unit;
  }

  @Override
  public boolean isPerMember() {
    return source instanceof ValueSource.PerMember;
  }
}
