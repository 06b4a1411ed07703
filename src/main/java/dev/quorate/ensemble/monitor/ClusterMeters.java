package dev.quorate.ensemble.monitor;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.ensemble.status.StatusMetrics;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.spec.EnsembleOrigin;
import dev.quorate.runtime.metrics.BackupMeters;
import dev.quorate.runtime.metrics.Metric;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Exports the per-ensemble metrics from the most recently recorded values. The series are built at
 * scrape time, so removed members and resolved blockers leave no stale series. Thread-safe.
 */
public final class ClusterMeters implements MultiCollector {
  private static final int MAX_SERIES_PER_CLUSTER = 60;
  private static final Duration DELETION_NOTICE = Duration.ofMinutes(10);

  /**
   * All counters start at 0, because Prometheus does not see the first value of a new series as an
   * increase.
   */
  private static final Map<CounterKey, Long> INITIAL_COUNTS =
      Stream.concat(
              Stream.of(true, false).map(CounterKey::election),
              Arrays.stream(Action.Disruptive.class.getPermittedSubclasses())
                  .map(CounterKey::action))
          .collect(Collectors.toUnmodifiableMap(counterKey -> counterKey, _ -> 0L));

  private record ClusterKey(String namespace, String name) {}

  private record CounterKey(Metric metric, String labelValue) {
    static CounterKey election(boolean planned) {
      return new CounterKey(Metric.CLUSTER_ELECTIONS, Boolean.toString(planned));
    }

    static CounterKey action(Class<?> kind) {
      return new CounterKey(Metric.DISRUPTIVE_ACTIONS, kind.getSimpleName());
    }
  }

  private record ClusterValues(
      List<SeriesValue> observed,
      Map<String, Integer> problems,
      Map<String, Boolean> advisories,
      Map<CounterKey, Long> counts,
      Outage outage,
      Optional<SeriesValue> caRotation) {
    static final ClusterValues NONE =
        new ClusterValues(
            List.of(), Map.of(), Map.of(), INITIAL_COUNTS, Outage.NONE, Optional.empty());

    ClusterValues withObserved(List<SeriesValue> samples) {
      return new ClusterValues(samples, problems, advisories, counts, outage, caRotation);
    }

    ClusterValues withProblems(Map<String, Integer> rules) {
      return new ClusterValues(observed, Map.copyOf(rules), advisories, counts, outage, caRotation);
    }

    ClusterValues withAdvisories(Map<String, Boolean> newAdvisories) {
      return new ClusterValues(
          observed, problems, Map.copyOf(newAdvisories), counts, outage, caRotation);
    }

    ClusterValues withOutage(Outage newOutage) {
      return new ClusterValues(observed, problems, advisories, counts, newOutage, caRotation);
    }

    ClusterValues withCaRotation(Optional<SeriesValue> deadline) {
      return new ClusterValues(observed, problems, advisories, counts, outage, deadline);
    }

    /** Keeps the blockers, which only a plan can update. */
    ClusterValues withPolled(List<SeriesValue> samples, ObservedState state) {
      var blockers = observed.stream().filter(s -> s.metric() == Metric.CLUSTER_BLOCKED);
      return withObserved(Stream.concat(samples.stream(), blockers).toList())
          .withOutage(outage.afterFailure(state));
    }

    /**
     * Returns all samples. The members' load metrics are included only as far as the series limit
     * allows.
     */
    List<SeriesValue> samples() {
      List<SeriesValue> samples = new ArrayList<>();
      observed.stream().filter(s -> !s.isMemberLoadMetric()).forEach(samples::add);
      samples.removeIf(s -> outage.isStop() && s.metric() == Metric.CLUSTER_QUORUM_AVAILABLE);
      outage
          .reason()
          .ifPresent(reason -> samples.add(new SeriesValue(Metric.CLUSTER_OUTAGE, reason, 1)));
      caRotation.ifPresent(samples::add);
      problems.forEach((rule, n) -> samples.add(new SeriesValue(Metric.CLUSTER_PROBLEM, rule, n)));
      advisories.forEach((id, curable) ->
          samples.add(new SeriesValue(Metric.CLUSTER_ADVISORY, id, curable ? 1 : 0)));
      counts.forEach((c, n) -> samples.add(new SeriesValue(c.metric(), c.labelValue(), n)));
      int membersThatFit =
          Math.max(0, MAX_SERIES_PER_CLUSTER - samples.size())
              / ClusterSeries.LOAD_SAMPLES_PER_MEMBER;
      observed.stream()
          .filter(SeriesValue::isMemberLoadMetric)
          .limit((long) membersThatFit * ClusterSeries.LOAD_SAMPLES_PER_MEMBER)
          .forEach(samples::add);
      return samples;
    }

    ClusterValues withIncrement(CounterKey key) {
      var updated = new HashMap<>(counts);
      updated.merge(key, 1L, Long::sum);
      return new ClusterValues(observed, problems, advisories, updated, outage, caRotation);
    }
  }

  private final Map<ClusterKey, ClusterValues> clusters = new ConcurrentHashMap<>();
  private final PerformanceProbeMeters probe = new PerformanceProbeMeters();
  private final BackupMeters backups = new BackupMeters();
  private final Map<ClusterKey, Instant> deletions = new ConcurrentHashMap<>();
  private final InstantSource clock;

  public ClusterMeters(InstantSource clock) {
    this.clock = clock;
  }

  /** The metrics of backup schedules. */
  public BackupMeters backups() {
    return backups;
  }

  /** The metrics of the performance probe. */
  public PerformanceProbeMeters probe() {
    return probe;
  }

  /** Records the values from one reconciliation of a cluster. */
  public void record(String namespace, String name, ObservedState state, Plan plan) {
    var samples = ClusterSeries.of(resourceNames(namespace, name, state), state, plan);
    update(namespace, name, values -> values.withObserved(samples));
  }

  /** Records the values from the reconciliation of a cluster with an invalid spec. */
  public void recordInvalidSpec(String namespace, String name, ObservedState state) {
    var samples = ClusterSeries.ofInvalidSpec(resourceNames(namespace, name, state), state);
    update(namespace, name, values -> values.withObserved(samples));
  }

  /** Records the polled state after a failed reconciliation, so that no outage stays hidden. */
  public void recordFailure(String namespace, String name, ObservedState state) {
    var samples = ClusterSeries.ofUnplanned(resourceNames(namespace, name, state), state);
    clusters.computeIfPresent(
        new ClusterKey(namespace, name), (_, values) -> values.withPolled(samples, state));
  }

  /** Contains only what is needed to compute pod names. */
  private static ResourceNames resourceNames(String namespace, String name, ObservedState state) {
    return new ResourceNames(
        namespace,
        name,
        "",
        new EnsembleOrigin(state.numbering(), Optional.empty(), Optional.empty()));
  }

  /** Records whether the ensemble has a quorum, and if not, whether that is planned. */
  public void recordOutage(
      String namespace, String name, ReconcileSummary summary, StatusMetrics status) {
    update(namespace, name, values -> values.withOutage(values.outage().next(summary, status)));
  }

  /** Records the next deadline of a CA rotation that is announced or in progress. */
  public void recordCaRotation(String namespace, String name, ReconcileSummary summary) {
    var deadline = summary.caRotation().map(ClusterSeries::caRotationDeadline);
    update(namespace, name, values -> values.withCaRotation(deadline));
  }

  /** Counts the disruptive actions that were performed. */
  public void recordActions(String namespace, String name, ExecutionResult executionResult) {
    executionResult.done().stream()
        .filter(Action::isDisruptive)
        .map(action -> CounterKey.action(action.getClass()))
        .forEach(key -> update(namespace, name, values -> values.withIncrement(key)));
  }

  /**
   * Counts a ZooKeeper leader election.
   *
   * @param planned whether the operator caused it by restarting or removing the leader
   */
  public void recordElection(String namespace, String name, boolean planned) {
    update(namespace, name, values -> values.withIncrement(CounterKey.election(planned)));
  }

  /**
   * Records the diagnostic rules that currently report a problem.
   *
   * @param rules the severity by rule name: 2 for critical, 1 for warning, 0 for information
   */
  public void recordProblems(String namespace, String name, Map<String, Integer> rules) {
    update(namespace, name, values -> values.withProblems(rules));
  }

  /**
   * Records the advisories that affect the running ZooKeeper version.
   *
   * @param advisories for each advisory, whether it is fixed in the default version
   */
  public void recordAdvisories(String namespace, String name, Map<String, Boolean> advisories) {
    update(namespace, name, values -> values.withAdvisories(advisories));
  }

  private void update(String namespace, String name, UnaryOperator<ClusterValues> change) {
    clusters.compute(
        new ClusterKey(namespace, name),
        (_, values) -> change.apply(values == null ? ClusterValues.NONE : values));
  }

  /**
   * Replaces the series of a deleted cluster with one that reports the deletion for some minutes.
   * Without it, Prometheus could not tell a deletion from a failure of the members and the
   * operator.
   */
  public void recordDeletion(String namespace, String name) {
    dropOldDeletions();
    var key = new ClusterKey(namespace, name);
    if (clusters.remove(key) != null) {
      deletions.put(key, clock.instant());
    }
  }

  private void dropOldDeletions() {
    deletions.values().removeIf(clock.instant().minus(DELETION_NOTICE)::isAfter);
    deletions.keySet().removeIf(clusters::containsKey);
  }

  /** Removes all series of a cluster. */
  public void remove(String namespace, String name) {
    clusters.remove(new ClusterKey(namespace, name));
  }

  @Override
  public MetricSnapshots collect() {
    Map<Metric, List<Point>> points = new EnumMap<>(Metric.class);
    points.put(Metric.CLUSTERS, List.of(new Point(Labels.EMPTY, clusters.size())));
    clusters.forEach((clusterKey, values) -> {
      values.samples().forEach(s -> add(points, clusterKey, s));
    });
    dropOldDeletions();
    for (var key : deletions.keySet()) {
      add(points, key, new SeriesValue(Metric.CLUSTER_OUTAGE, Outage.DELETED, 1));
    }
    return new MetricSnapshots(
        Stream.of(
                points.entrySet().stream().map(e -> snapshot(e.getKey(), e.getValue())),
                probe.snapshots(),
                backups.snapshots())
            .flatMap(snapshots -> snapshots)
            .toList());
  }

  private record Point(Labels labels, double value) {}

  private void add(
      Map<Metric, List<Point>> points, ClusterKey clusterKey, SeriesValue metricSample) {
    var labels = Labels.of("namespace", clusterKey.namespace(), "ensemble", clusterKey.name());
    if (!metricSample.labelValue().isEmpty()) {
      labels = labels.add(metricSample.metric().labels().getLast(), metricSample.labelValue());
    }
    points
        .computeIfAbsent(metricSample.metric(), _ -> new ArrayList<>())
        .add(new Point(labels, metricSample.value()));
  }

  private static MetricSnapshot snapshot(Metric metric, List<Point> points) {
    if (metric.type() == Metric.Type.COUNTER) {
      var counter = CounterSnapshot.builder().name(baseName(metric)).help(metric.help());
      for (var point : points) {
        counter.dataPoint(
            CounterDataPointSnapshot.builder().labels(point.labels()).value(point.value()).build());
      }
      return counter.build();
    }
    var gauge = GaugeSnapshot.builder().name(baseName(metric)).help(metric.help());
    for (var point : points) {
      gauge.dataPoint(
          GaugeDataPointSnapshot.builder().labels(point.labels()).value(point.value()).build());
    }
    return gauge.build();
  }

  /** Counters are named without the suffix that the exposition format adds. */
  static String baseName(Metric metric) {
    return metric.type() == Metric.Type.COUNTER ? metric.meterName() : metric.family();
  }
}
