package dev.quorate.ensemble.planner.restart;

import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.ensemble.state.ServerFacts.Totals;
import dev.quorate.ensemble.state.health.DataLossCheck;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A metric by which {@link CanaryCheck} compares the canary (the first voter that was restarted
 * with a change) with the voters that do not have the change yet.
 *
 * @param name the name in messages
 * @param threshold values up to this are never a regression, whatever the other members report
 * @param factor a regression must exceed the worst value of the other members by this factor
 */
record CanaryMetric(
    String name, Function<ObservedMember, OptionalDouble> reader, double threshold, int factor) {

  /**
   * A load metric is a regression if it exceeds the worst value of the other members by this
   * factor.
   */
  private static final int LOAD_FACTOR = 3;

  /**
   * For events, which count regardless of how many the other members have had in their longer
   * uptime.
   */
  private static final int NO_COMPARISON = 0;

  static final CanaryMetric RESTARTS =
      new CanaryMetric("container restarts", CanaryMetric::restarts, 0, NO_COMPARISON);

  /** The container of a voter that starts empty exits once, to report that to the operator. */
  static final CanaryMetric RESTARTS_AFTER_EMPTY_START =
      new CanaryMetric(RESTARTS.name, CanaryMetric::restartsExceptEmptyDiskExit, 0, NO_COMPARISON);

  /** One election is normal: a starting member needs it to find the current leader. */
  static final CanaryMetric ELECTIONS =
      new CanaryMetric(
          "leader elections", m -> counter(totals(m), Totals::elections), 1, NO_COMPARISON);

  /** A member that starts empty finds the leader as an observer first, and again as a voter. */
  static final CanaryMetric ELECTIONS_AFTER_EMPTY_START =
      new CanaryMetric(ELECTIONS.name, ELECTIONS.reader, 2, NO_COMPARISON);

  /** Published alert thresholds start at 10 to 100 ms. */
  static final CanaryMetric LATENCY =
      new CanaryMetric(
          "average latency in ms",
          m -> load(m).stream().mapToDouble(Load::averageLatency).findFirst(),
          50,
          LOAD_FACTOR);

  /** The threshold for a slow disk comes from the same published alerts. */
  static final CanaryMetric FSYNC =
      new CanaryMetric(
          "average fsync time in ms",
          m -> totals(m).map(Totals::averageFsyncMillis).orElse(OptionalDouble.empty()),
          20,
          LOAD_FACTOR);

  static final CanaryMetric REQUESTS =
      new CanaryMetric(
          "outstanding requests",
          m -> load(m).stream().mapToDouble(Load::outstandingRequests).findFirst(),
          100,
          LOAD_FACTOR);

  /**
   * Describes the regression with its numbers; empty if the canary is not worse or does not report
   * the metric.
   */
  Optional<String> findRegression(
      PlanInput input, ObservedMember canary, List<ObservedMember> others) {
    var canaryValue = reader.apply(canary);
    double worst = others.stream().map(reader).mapToDouble(f -> f.orElse(0)).max().orElse(0);
    return canaryValue.isPresent()
            && canaryValue.getAsDouble() > Math.max(threshold, factor * worst)
        ? Optional.of(
            "%s: %s on %s, compared with %s"
                .formatted(
                    name,
                    formatRounded(canaryValue),
                    input.podName(canary.id()),
                    describeOthers(input, others)))
        : Optional.empty();
  }

  private String describeOthers(PlanInput input, List<ObservedMember> others) {
    return others.stream()
        .map(m -> "%s on %s".formatted(formatRounded(reader.apply(m)), input.podName(m.id())))
        .collect(Collectors.joining(", "));
  }

  /**
   * Rounds to one significant digit, so that the status message is not rewritten in every
   * reconciliation.
   */
  private static String formatRounded(OptionalDouble value) {
    return value.isPresent()
        ? BigDecimal.valueOf(value.getAsDouble())
            .round(new MathContext(1))
            .stripTrailingZeros()
            .toPlainString()
        : "unknown";
  }

  private static OptionalDouble restarts(ObservedMember member) {
    return member.pod().stream().mapToDouble(pod -> pod.process().restarts()).findFirst();
  }

  private static OptionalDouble restartsExceptEmptyDiskExit(ObservedMember member) {
    boolean exitedForEmptyDisk =
        member
            .pod()
            .flatMap(PodFacts::latestExit)
            .filter(DataLossCheck::isEmptyDiskExit)
            .isPresent();
    return restarts(member).stream()
        .map(count -> exitedForEmptyDisk ? count - 1 : count)
        .findFirst();
  }

  private static Optional<Totals> totals(ObservedMember member) {
    return member.serving().flatMap(s -> s.totals().ifKnown());
  }

  private static Optional<Load> load(ObservedMember member) {
    return member.serving().flatMap(s -> s.load().ifKnown());
  }

  private static <T> OptionalDouble counter(Optional<T> facts, Function<T, OptionalLong> count) {
    return facts.map(count).orElse(OptionalLong.empty()).stream().asDoubleStream().findFirst();
  }

  /** Whether ZooKeeper has counted a digest mismatch in this member's process. */
  static boolean hasDigestMismatches(ObservedMember member) {
    return counter(totals(member), Totals::digestMismatches).orElse(0) > 0;
  }

  /** Returns the reason why the member's metrics are unavailable; empty if it has reported them. */
  static Optional<String> findUnknownCause(ObservedMember member) {
    return member
        .serving()
        .map(serving -> unknownCause(serving.totals()).or(() -> unknownCause(serving.load())))
        .orElse(Optional.of("the member does not respond"));
  }

  private static <T> Optional<String> unknownCause(Probed<T> fact) {
    return fact instanceof Probed.Unknown<T>(String cause) ? Optional.of(cause) : Optional.empty();
  }
}
