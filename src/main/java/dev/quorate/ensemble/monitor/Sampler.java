package dev.quorate.ensemble.monitor;

import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.diagnosis.sample.DiagnosisContext;
import dev.quorate.ensemble.diagnosis.sample.PerformanceProbeSummary;
import dev.quorate.ensemble.observe.MemberLogs;
import dev.quorate.ensemble.observe.ServerProbes;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.state.ClientPod;
import dev.quorate.ensemble.state.DataComparisonResult;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.status.DiagnosisResult;
import dev.quorate.ensemble.status.PlannedOutage;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.ensemble.status.RevocationNotice;
import dev.quorate.model.Durations;
import dev.quorate.model.PendingRevocation;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ResourceNames;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the members of every ensemble in the background and feeds the diagnosis. A changed server
 * state or a new problem triggers a reconciliation, so the reconciler does not have to probe idle
 * ensembles itself. The Kubernetes objects are taken from the last reconciliation, so a standby
 * replica polls nothing. Routine polls send no requests to the API server; only investigating a
 * problem or a change of clients does, for example to read a member's log.
 */
public final class Sampler implements AutoCloseable {
  private static final Duration TICK = Duration.ofSeconds(1);
  private static final Set<String> REQUESTED_WAITS =
      Set.of(
          Reason.WAITING_FOR_WINDOW.text(),
          Reason.WAITING_FOR_APPROVAL.text(),
          Reason.WAITING_FOR_TURN.text(),
          Reason.ROLLOUT_PAUSED.text(),
          Reason.CANARY_SOAKING.text());
  private static final Logger log = LoggerFactory.getLogger(Sampler.class);

  private final DataSources sources;
  private final Function<ReconcileSummary, DiagnosisContext> setupFactory;
  private final Executor executor;
  private final Timing timing;
  private final Map<ResourceID, Schedule> schedules = new ConcurrentHashMap<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("sampler").daemon().factory());
  private volatile Consumer<ResourceID> changeListener = _ -> {};

  /**
   * The intervals and clocks of the sampler. With many clusters, the poll interval increases
   * ({@link RequeueDelay#scaleWithClusterCount}).
   *
   * @param pollInterval the time between two polls of one cluster
   * @param sampleInterval the time between two samples for the diagnosis; a poll counts as a sample
   *     when one is due
   * @param clock wall clock for reported times
   * @param nanoTime monotonic clock for intervals
   */
  public record Timing(
      Duration pollInterval, Duration sampleInterval, InstantSource clock, LongSupplier nanoTime) {
    public Timing {
      pollInterval = Durations.min(pollInterval, sampleInterval);
    }
  }

  /**
   * The sources that the sampler queries.
   *
   * @param probes the ZooKeeper servers
   * @param logs the members' logs
   * @param probeSummaries the latest results of the performance probe, by pod name
   * @param clientSessions the session counts of a pod in a namespace, by client address
   * @param clientPods finds the pod that has a client address
   * @param barrier commits a transaction that changes no data, through the server at an address
   * @param revocations the revocations of a cluster that are not in effect; empty if unknown
   */
  public record DataSources(
      ServerProbes probes,
      MemberLogs logs,
      Function<ResourceNames, Map<String, PerformanceProbeSummary>> probeSummaries,
      BiFunction<String, PodFacts, Optional<Map<String, Integer>>> clientSessions,
      Function<String, Probed<Optional<ClientPod>>> clientPods,
      BiConsumer<ResourceNames, String> barrier,
      Function<ResourceID, Optional<List<PendingRevocation>>> revocations) {}

  /** When the members of a cluster are polled and sampled next. */
  private static final class Schedule {
    private final SampledCluster cluster;
    private long nextPoll;
    private long nextSample;
    private volatile boolean polling;

    Schedule(SampledCluster cluster, long now) {
      this.cluster = cluster;
      nextPoll = now;
      nextSample = now;
    }
  }

  /**
   * @param setupFactory derives the desired settings from a reconciliation
   * @param executor runs the polls, which block
   */
  public Sampler(
      DataSources sources,
      Function<ReconcileSummary, DiagnosisContext> setupFactory,
      Executor executor,
      Timing timing) {
    this.sources = sources;
    this.setupFactory = setupFactory;
    this.executor = executor;
    this.timing = timing;
  }

  /**
   * Sets the listener that is called when a poll finds a change since the cluster's last
   * reconciliation.
   */
  public void setChangeListener(Consumer<ResourceID> listener) {
    changeListener = listener;
  }

  /** Starts the polling timer. */
  public void start() {
    var _ =
        timer.scheduleWithFixedDelay(
            this::tick, TICK.toMillis(), TICK.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Starts polling a cluster after a reconciliation, or updates what is known about it. Stops
   * polling during a planned outage.
   *
   * @param status the status that the reconciliation computed
   */
  public void onReconciled(
      ResourceID id, ReconcileSummary reconcileSummary, ZookeeperClusterStatus status) {
    if (PlannedOutage.isActive(status)) {
      stopPolling(id);
      return;
    }
    var schedule = schedules.get(id);
    var plannedRestarts =
        schedule == null
            ? PlannedRestarts.NONE
            : schedule.cluster.lastReconcile().plannedRestarts();
    var plannedEpochs =
        schedule == null ? Set.<Long>of() : schedule.cluster.lastReconcile().plannedEpochs();
    var lastReconcile =
        new SampledCluster.LastReconcile(
            setupFactory.apply(reconcileSummary).withRolloutOnHold(waitsAsRequested(status)),
            reconcileSummary.state(),
            PlannedEpochs.merge(plannedEpochs, status),
            DiagnosisResult.reportedRules(status),
            plannedRestarts.update(reconcileSummary),
            PerformanceProbeTargets.mayWrite(reconcileSummary));
    if (schedule == null || startsNewHistory(reconcileSummary)) {
      var cluster = new SampledCluster(sources, timing.clock(), lastReconcile);
      if (!startsNewHistory(reconcileSummary)) {
        cluster.resumeComparison();
      }
      schedules.put(id, new Schedule(cluster, timing.nanoTime().getAsLong()));
    } else {
      schedule.cluster.onReconciled(lastReconcile);
    }
  }

  private static boolean waitsAsRequested(ZookeeperClusterStatus status) {
    return status != null
        && status.blocked() != null
        && status.blocked().stream()
            .anyMatch(blocked -> REQUESTED_WAITS.contains(blocked.reason()));
  }

  /** A restore or recovery skips epochs and replaces the data, so earlier samples do not apply. */
  private static boolean startsNewHistory(ReconcileSummary reconcileSummary) {
    return reconcileSummary instanceof ReconcileSummary.Planned planned
        && planned.plan().actions().stream().anyMatch(Action.BeginHistory.class::isInstance);
  }

  /** The result of comparing the data of a cluster's members. */
  public DataComparisonResult comparisonResult(ResourceID id) {
    var schedule = schedules.get(id);
    return schedule == null ? DataComparisonResult.NONE : schedule.cluster.comparisonResult();
  }

  /** The current diagnosis of a cluster. It has the revocations also if no member is polled. */
  public DiagnosisResult diagnosisResult(ResourceID id) {
    var schedule = schedules.get(id);
    var diagnosis = schedule == null ? DiagnosisResult.NONE : schedule.cluster.diagnosisResult();
    return sources
        .revocations()
        .apply(id)
        .map(pending -> RevocationNotice.of(pending, timing.clock().instant()))
        .map(diagnosis::withRevocations)
        .orElse(diagnosis);
  }

  /**
   * The state of the last reconciliation, updated with the latest probe results; empty if the
   * cluster is not polled.
   */
  public Optional<ObservedState> latestState(ResourceID id) {
    return Optional.ofNullable(schedules.get(id)).map(schedule -> schedule.cluster.latestState());
  }

  /** The number of clusters that are polled. */
  public int clusterCount() {
    return schedules.size();
  }

  /** Stops polling a cluster that was deleted or has no running members. */
  public void stopPolling(ResourceID id) {
    schedules.remove(id);
  }

  /** Starts the polls that are due. */
  void tick() {
    long now = timing.nanoTime().getAsLong();
    long interval =
        RequeueDelay.scaleWithClusterCount(timing.pollInterval(), clusterCount()).toNanos();
    schedules.forEach((id, schedule) -> {
      if (now - schedule.nextPoll >= 0 && !schedule.polling) {
        schedule.nextPoll = now + interval;
        schedule.polling = true;
        boolean runDiagnosis = now - schedule.nextSample >= 0;
        if (runDiagnosis) {
          schedule.nextSample +=
              Math.max(timing.sampleInterval().toNanos(), now - schedule.nextSample);
        }
        executor.execute(() -> poll(id, schedule, runDiagnosis));
      }
    });
  }

  private void poll(ResourceID id, Schedule schedule, boolean runDiagnosis) {
    try {
      if (schedule.cluster.poll(runDiagnosis) && schedules.get(id) == schedule) {
        changeListener.accept(id);
      }
    } catch (RuntimeException e) {
      log.atError()
          .addKeyValue("namespace", id.getNamespace().orElse(""))
          .addKeyValue("cluster", id.getName())
          .addKeyValue("reason", "DiagnosisFailed")
          .setCause(e)
          .log("the diagnosis of the cluster failed; retrying at the next interval");
    } finally {
      schedule.polling = false;
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
