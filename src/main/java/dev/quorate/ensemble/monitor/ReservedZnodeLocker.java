package dev.quorate.ensemble.monitor;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.model.Durations;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.ReservedZnodes;
import dev.quorate.zookeeper.znode.TreeSession;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when to lock the {@link ReservedZnodes} of an ensemble: once after the operator starts,
 * and again whenever the data may have been replaced. Every restore and recovery restarts all
 * servers, so the data is the same as long as one of the previous servers is still synced.
 */
public final class ReservedZnodeLocker {
  private static final Logger LOG = LoggerFactory.getLogger(ReservedZnodeLocker.class);
  private static final Duration FIRST_RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(1);

  private final Map<ResourceID, Progress> progressByCluster = new ConcurrentHashMap<>();
  private final Function<ResourceID, TreeSession> sessionFactory;
  private final Predicate<ResourceNames> hasRollbackSecret;
  private final Executor executor;

  private record Server(String podUid, Optional<Instant> startedAt, Optional<String> history) {}

  /** The state of the lock for one lineage of an ensemble's data. */
  private static final class Progress {
    private volatile Set<Server> servers = Set.of();
    private volatile boolean isAllowed;
    private volatile Duration retryDelay = FIRST_RETRY_DELAY;

    /** {@link Instant#MAX} during an attempt, and after a successful one. */
    private volatile Instant nextAttempt = Instant.MIN;
  }

  /**
   * Creates the locker.
   *
   * @param sessionFactory opens a superuser session with an ensemble
   * @param hasRollbackSecret whether an adoption can still be rolled back
   * @param executor runs the attempts, which block
   */
  public ReservedZnodeLocker(
      Function<ResourceID, TreeSession> sessionFactory,
      Predicate<ResourceNames> hasRollbackSecret,
      Executor executor) {
    this.sessionFactory = sessionFactory;
    this.hasRollbackSecret = hasRollbackSecret;
    this.executor = executor;
  }

  /** Starts an attempt in the background if one is due. */
  public void onReconciled(ReconcileSummary summary) {
    var names = summary.resourceNames();
    var now = summary.state().now();
    var progress = updateProgress(idOf(names), syncedServers(summary.state()));
    progress.isAllowed = mayLock(summary);
    if (progress.isAllowed && !now.isBefore(progress.nextAttempt)) {
      progress.nextAttempt = Instant.MAX;
      executor.execute(() -> attempt(names, progress, now));
    }
  }

  private Progress updateProgress(ResourceID cluster, Set<Server> servers) {
    var progress = progressByCluster.computeIfAbsent(cluster, _ -> new Progress());
    if (servers.isEmpty()) {
      return progress;
    }
    if (Collections.disjoint(progress.servers, servers)) {
      progress.isAllowed = false;
      progress = new Progress();
      progressByCluster.put(cluster, progress);
    }
    progress.servers = servers;
    return progress;
  }

  private static Set<Server> syncedServers(ObservedState state) {
    return state.quorum().synced().stream()
        .flatMap(id -> state.member(id).pod().stream())
        .map(pod -> new Server(pod.uid(), pod.process().runningSince(), state.history()))
        .collect(Collectors.toSet());
  }

  /** A migration can be rolled back as long as one of its source's servers is a member. */
  private static boolean mayLock(ReconcileSummary summary) {
    if (!(summary instanceof ReconcileSummary.Planned planned)) {
      return false;
    }
    var ensemble = planned.validated().ensemble();
    var names = ensemble.names();
    var quorum = planned.state().quorum();
    var config = quorum.config().ifKnown();
    return PerformanceProbeTargets.mayWrite(summary)
        && !ensemble.requests().stopped()
        && quorum.canCommitWrites()
        && config.isPresent()
        && config.get().servers().stream()
            .allMatch(
                line -> names.isManagedInAnyDomain(line) && !names.origin().isSourceServer(line));
  }

  private void attempt(ResourceNames names, Progress progress, Instant now) {
    try {
      if (progress.isAllowed && lock(names)) {
        return;
      }
    } catch (RequestFailedException | RuntimeException e) {
      LOG.info(
          "cannot make /zookeeper of {} read-only, will retry: {}",
          names.qualifiedName(),
          e.getMessage());
    }
    var delay = progress.retryDelay;
    progress.retryDelay = Durations.min(delay.multipliedBy(2), MAX_RETRY_DELAY);
    progress.nextAttempt = now.plus(delay);
  }

  /**
   * An adoption saves its rollback Secret before any server learns the superuser's password, so a
   * missing Secret and an accepted password together show that it is finished.
   */
  private boolean lock(ResourceNames names) throws RequestFailedException {
    if (names.isAdopted() && hasRollbackSecret.test(names)) {
      return false;
    }
    try (var session = sessionFactory.apply(idOf(names))) {
      if (!session.isSuperuser()) {
        return false;
      }
      ReservedZnodes.lock(session);
      return true;
    }
  }

  private static ResourceID idOf(ResourceNames names) {
    return new ResourceID(names.cluster(), names.namespace());
  }

  /** Drops the state of an ensemble that was deleted or is managed by another installation. */
  public void forgetCluster(ResourceID cluster) {
    var progress = progressByCluster.remove(cluster);
    if (progress != null) {
      progress.isAllowed = false;
    }
  }
}
