package dev.quorate.ensemble.monitor;

import dev.quorate.ensemble.diagnosis.sample.PerformanceProbeSummary;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.zookeeper.session.Login;
import dev.quorate.zookeeper.session.PerformanceProbeSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the latency and availability that clients see on each member, for ensembles that enable
 * {@code spec.diagnosis.performanceProbe}. At the configured interval, it runs one round through
 * each member: it creates, reads and deletes an ephemeral znode and waits for a watch event. Rounds
 * run on separate threads, so they never block a reconciliation, which only updates the members to
 * probe. The results go to the metrics and the diagnosis; no planning decision depends on them.
 */
public final class PerformanceProbe implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(PerformanceProbe.class);
  private static final Duration TICK = Duration.ofSeconds(1);

  /**
   * The delay before a member whose last round failed is probed again, regardless of the configured
   * interval.
   */
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(15);

  /** A session that cannot be closed in time expires a few seconds later. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private final MemberPerformanceProbe.Dependencies dependencies;
  private final Function<ResourceNames, Optional<Login>> logins;
  private final LongSupplier nanoTime;
  private final Map<ClusterKey, ClusterProbeState> clusters = new HashMap<>();
  private Optional<ScheduledExecutorService> timer = Optional.empty();
  private boolean closed;

  private record ClusterKey(String namespace, String name) {}

  private static final class ClusterProbeState {
    private final Map<String, MemberPerformanceProbe> members = new TreeMap<>();
    private Duration interval = Duration.ZERO;
    private long nextRoundAt;
    private long nextRetryAt;
  }

  /**
   * What the probe needs to open sessions.
   *
   * @param logins fetches the login from the API server, once for each new session
   * @param mayWrite whether this operator replica may write
   * @param executor runs the rounds, which block
   */
  public record Dependencies(
      PerformanceProbeSession.Opener sessionOpener,
      Function<ResourceNames, Optional<Login>> logins,
      BooleanSupplier mayWrite,
      Executor executor) {}

  /**
   * The timer starts with the first cluster that enables the probe.
   *
   * @param nanoTime monotonic clock for the intervals
   */
  public PerformanceProbe(
      Dependencies access, PerformanceProbeMeters meters, LongSupplier nanoTime) {
    this.dependencies =
        new MemberPerformanceProbe.Dependencies(
            access.sessionOpener(), meters, access.mayWrite(), access.executor());
    this.logins = access.logins();
    this.nanoTime = nanoTime;
  }

  /**
   * Updates the targets from a reconciliation. Never throws, because a probe must not fail the
   * reconciliation.
   */
  public void onReconciled(ReconcileSummary reconcileSummary) {
    try {
      updateTargets(reconcileSummary);
    } catch (RuntimeException e) {
      log.atError()
          .addKeyValue("namespace", reconcileSummary.resourceNames().namespace())
          .addKeyValue("cluster", reconcileSummary.resourceNames().cluster())
          .addKeyValue("reason", "ProbeNotMade")
          .setCause(e)
          .log("could not update the targets of the performance probe after the reconciliation");
    }
  }

  private synchronized void updateTargets(ReconcileSummary reconcileSummary) {
    var resourceNames = reconcileSummary.resourceNames();
    var clusterKey = new ClusterKey(resourceNames.namespace(), resourceNames.cluster());
    var targets = PerformanceProbeTargets.of(reconcileSummary);
    if (targets.isPresent() && !closed) {
      startOrUpdate(clusterKey, targets.get());
    } else {
      stopMembers(clusterKey);
    }
  }

  /** The results of the latest rounds by pod name; empty for a cluster that is not probed. */
  public synchronized Map<String, PerformanceProbeSummary> summaries(ResourceNames resourceNames) {
    Map<String, PerformanceProbeSummary> summaries = new TreeMap<>();
    var state = clusters.get(new ClusterKey(resourceNames.namespace(), resourceNames.cluster()));
    if (state != null) {
      state.members.forEach((pod, member) -> summaries.put(pod, member.summary()));
    }
    return summaries;
  }

  /** Stops probing a deleted cluster. */
  public synchronized void stop(String namespace, String name) {
    stopMembers(new ClusterKey(namespace, name));
  }

  private void startOrUpdate(ClusterKey clusterKey, PerformanceProbeTargets targets) {
    var state = clusters.computeIfAbsent(clusterKey, _ -> new ClusterProbeState());
    if (!state.interval.equals(targets.interval())) {
      state.interval = targets.interval();
      state.nextRoundAt = nanoTime.getAsLong();
    }
    var removedPods = new TreeSet<>(state.members.keySet());
    removedPods.removeAll(targets.members().keySet());
    for (var pod : removedPods) {
      var _ = state.members.remove(pod).stop();
    }
    for (var pod : targets.members().keySet()) {
      var probe =
          state.members.computeIfAbsent(pod, _ -> newMemberProbe(targets.resourceNames(), pod));
      probe.setAddress(targets.members().get(pod));
    }
    if (timer.isEmpty()) {
      timer = Optional.of(startTimer());
    }
  }

  private MemberPerformanceProbe newMemberProbe(ResourceNames resourceNames, String pod) {
    return new MemberPerformanceProbe(
        new PerformanceProbeMeters.MemberKey(
            resourceNames.namespace(), resourceNames.cluster(), pod),
        dependencies,
        () -> logins.apply(resourceNames));
  }

  private ScheduledExecutorService startTimer() {
    var threadFactory = Thread.ofPlatform().name("performance-probe").daemon().factory();
    var scheduler = Executors.newSingleThreadScheduledExecutor(threadFactory);
    var _ =
        scheduler.scheduleWithFixedDelay(
            this::tick, TICK.toMillis(), TICK.toMillis(), TimeUnit.MILLISECONDS);
    return scheduler;
  }

  private List<CompletableFuture<Void>> stopMembers(ClusterKey clusterKey) {
    return Optional.ofNullable(clusters.remove(clusterKey)).stream()
        .flatMap(state -> state.members.values().stream())
        .map(MemberPerformanceProbe::stop)
        .toList();
  }

  /** Starts the rounds that are due. */
  synchronized void tick() {
    if (!dependencies.mayWrite().getAsBoolean()) {
      return;
    }
    long now = nanoTime.getAsLong();
    for (var state : clusters.values()) {
      if (now - state.nextRoundAt >= 0) {
        state.nextRoundAt = now + state.interval.toNanos();
        state.nextRetryAt = now + RETRY_INTERVAL.toNanos();
        state.members.values().forEach(MemberPerformanceProbe::startRound);
      } else if (now - state.nextRetryAt >= 0) {
        state.nextRetryAt = now + RETRY_INTERVAL.toNanos();
        state.members.values().stream()
            .filter(member -> member.summary().isFailing())
            .forEach(MemberPerformanceProbe::startRound);
      }
    }
  }

  /** Stops probing and closes the sessions. */
  @Override
  public void close() {
    try {
      stopAll().get(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (TimeoutException _) {
      return;
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  private synchronized CompletableFuture<Void> stopAll() {
    closed = true;
    timer.ifPresent(ScheduledExecutorService::shutdownNow);
    List<CompletableFuture<Void>> stopped = new ArrayList<>();
    List.copyOf(clusters.keySet()).forEach(clusterKey -> stopped.addAll(stopMembers(clusterKey)));
    return CompletableFuture.allOf(stopped.toArray(CompletableFuture[]::new));
  }
}
