package dev.quorate.ensemble.diagnosis;

import dev.quorate.ensemble.diagnosis.comparison.DataComparison;
import dev.quorate.ensemble.diagnosis.sample.DiagnosisContext;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.EnsembleSample;
import dev.quorate.ensemble.diagnosis.sample.LogEvidence;
import dev.quorate.ensemble.diagnosis.sample.MetricValues;
import dev.quorate.ensemble.diagnosis.sample.PerformanceProbeSummary;
import dev.quorate.ensemble.diagnosis.sample.ServerReport;
import dev.quorate.ensemble.diagnosis.sample.Thresholds;
import dev.quorate.ensemble.state.DataComparisonResult.Evidence;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.PerformanceProbeResult;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.ZooKeeperVersion;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedMemberBuilder;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.VolumeStateBuilder;
import dev.quorate.zookeeper.fourletter.ConfReport;
import dev.quorate.zookeeper.fourletter.FourLetterResponse;
import dev.quorate.zookeeper.fourletter.MntrReport;
import dev.quorate.zookeeper.fourletter.ParsedResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/**
 * Builds a sample of the ensemble {@code ns/zk} for diagnosis tests. It starts from a healthy
 * ensemble in which member 2 is the leader. Members report only the metrics that a test sets.
 */
final class EnsembleSampleBuilder {
  private final int voters;
  private final List<Consumer<ObservedStates>> changes = new ArrayList<>();
  private final Map<Integer, Map<DiagnosticMetric, Double>> metrics = new TreeMap<>();
  private final Map<String, String> settings = new HashMap<>();
  private final Map<String, String> desiredConfig = new HashMap<>();
  private final Map<ZooKeeperVersion, List<String>> defects = new HashMap<>();
  private final Map<MemberId, Double> volumeUse = new HashMap<>();
  private final Map<MemberId, LogEvidence> logs = new HashMap<>();
  private final Map<String, PerformanceProbeSummary> rounds = new HashMap<>();
  private DataComparison comparison = DataComparison.EMPTY;
  private boolean rolloutOnHold;
  private Thresholds thresholds = Thresholds.defaults();
  private final Set<Long> planned = new HashSet<>();
  private final Set<MemberId> restarted = new HashSet<>();
  private UnaryOperator<ObservedState> finalChange = UnaryOperator.identity();

  private EnsembleSampleBuilder(int voters) {
    this.voters = voters;
  }

  static EnsembleSampleBuilder healthy(int voters) {
    return new EnsembleSampleBuilder(voters);
  }

  /** Three voters, of which member 2 is the leader. */
  static EnsembleSampleBuilder healthy() {
    return healthy(3);
  }

  EnsembleSampleBuilder withState(Consumer<ObservedStates> change) {
    changes.add(change);
    return this;
  }

  EnsembleSampleBuilder withMember(int id, Consumer<ObservedMemberBuilder> change) {
    return withState(states -> states.change(id, change));
  }

  /** Sets the CPU limit of the member's container, in cores. */
  EnsembleSampleBuilder withCpuLimit(int id, double processors) {
    return withMember(id, m -> m.cpuLimit = OptionalDouble.of(processors));
  }

  /** Makes every member report the value. */
  EnsembleSampleBuilder withMetric(DiagnosticMetric metric, double value) {
    for (int id = 1; id <= voters; id++) {
      withMetric(id, metric, value);
    }
    return this;
  }

  EnsembleSampleBuilder withMetric(int id, DiagnosticMetric metric, double value) {
    metrics.computeIfAbsent(id, _ -> new EnumMap<>(DiagnosticMetric.class)).put(metric, value);
    return this;
  }

  /** Makes the member report the metrics of a response to {@code mntr}. */
  EnsembleSampleBuilder withMntr(int id, String response) {
    var report =
        (ParsedResponse.Report<MntrReport>) MntrReport.read(new FourLetterResponse.Text(response));
    var values = MetricValues.of(report.value());
    for (var metric : DiagnosticMetric.values()) {
      values.get(metric).ifPresent(value -> withMetric(id, metric, value));
    }
    return this;
  }

  /** Makes every member report the setting in {@code conf}. */
  EnsembleSampleBuilder withEffectiveSetting(String key, String value) {
    settings.put(key, value);
    return this;
  }

  EnsembleSampleBuilder withDesiredSetting(String key, String value) {
    desiredConfig.put(key, value);
    return this;
  }

  EnsembleSampleBuilder withRolloutOnHold() {
    rolloutOnHold = true;
    return this;
  }

  EnsembleSampleBuilder withKnownBug(String release, String about) {
    defects.put(ZooKeeperVersion.parse(release).orElseThrow(), List.of(about));
    return this;
  }

  /** Makes the member report files that fill this share of a 10Gi volume. */
  EnsembleSampleBuilder withVolumeUsage(int id, double percent) {
    volumeUse.put(new MemberId(id), percent);
    return this;
  }

  /** Sets the tail of the member's log. */
  EnsembleSampleBuilder withLog(int id, String... lines) {
    logs.put(new MemberId(id), LogEvidence.scan(String.join("\n", lines)));
    return this;
  }

  EnsembleSampleBuilder withProbeRounds(int id, PerformanceProbeResult... results) {
    var summary = PerformanceProbeSummary.NONE;
    for (var round : results) {
      summary = summary.next(round);
    }
    rounds.put("zk-" + (id - 1), summary);
    return this;
  }

  /** Marks the members' data as divergent after the given number of transactions. */
  EnsembleSampleBuilder withDivergence(double transactions, int... ids) {
    Map<MemberId, DataComparison.Difference> others = new HashMap<>();
    for (int id : ids) {
      var evidence = new Evidence("", "");
      others.put(new MemberId(id), new DataComparison.Difference(transactions, 0, evidence, ""));
    }
    comparison = new DataComparison(others, Map.of(), 0);
    return this;
  }

  /** Marks the member as evicted by the operator, which waits for it to return. */
  EnsembleSampleBuilder withPlannedRestart(int id) {
    restarted.add(new MemberId(id));
    return this;
  }

  /** Marks epochs as started by elections that the operator caused. */
  EnsembleSampleBuilder withPlannedEpochs(long... epochs) {
    LongStream.of(epochs).forEach(planned::add);
    return this;
  }

  EnsembleSampleBuilder withThresholds(Thresholds newThresholds) {
    thresholds = newThresholds;
    return this;
  }

  EnsembleSampleBuilder withFinalChange(UnaryOperator<ObservedState> change) {
    finalChange = change;
    return this;
  }

  EnsembleSample buildAt(Instant time) {
    var states = ObservedStates.healthy(voters);
    changes.forEach(change -> change.accept(states));
    Map<MemberId, ServerReport> reports = new HashMap<>();
    for (int id = 1; id <= voters; id++) {
      var conf = new HashMap<>(settings);
      Double percent = volumeUse.get(new MemberId(id));
      if (percent != null) {
        conf.put(ConfReport.DATA_SIZE, Long.toString(Math.round(percent * (10L << 30) / 100)));
      }
      reports.put(
          new MemberId(id),
          new ServerReport(
              MetricValues.of(metrics.getOrDefault(id, Map.of())),
              conf.isEmpty() ? ServerReport.EMPTY.settings() : Optional.of(conf)));
    }
    var context =
        new DiagnosisContext(
            Ensembles.of(voters).build().names(),
            desiredConfig,
            thresholds,
            defects,
            rolloutOnHold);
    var state = states.at(time).build();
    if (!volumeUse.isEmpty()) {
      state = VolumeStateBuilder.of(Role.VOTER, state).allProvisioned("10Gi").build();
    }
    return comparison.applyTo(
        EnsembleSample.of(context, finalChange.apply(state), reports)
            .withPlannedDisruptions(planned, restarted)
            .withLogs(logs)
            .withProbeResults(rounds));
  }
}
