package dev.quorate.tenant.acl.walk;

import dev.quorate.tenant.acl.RemainingAccess;
import dev.quorate.tenant.acl.TreeWalkResult;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.TreeSession;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the ACLs in each ZookeeperZnode's subtree up to date by running a {@link TreeWalk}, which
 * visits every znode and corrects its ACL. A walk runs when the desired ACLs change, and
 * periodically while the ACLs with which clients create znodes matter. Walks run in the background,
 * and the last result is kept for the status. Reconciliations never wait for a walk, because a
 * subtree can have a million znodes.
 */
public final class TreeWalkScheduler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TreeWalkScheduler.class);
  private static final int MAX_CONCURRENT_WALKS = 2;
  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  /** Unlike {@link Instant#MAX}, this is close enough for arithmetic. */
  private static final Instant NEVER = Instant.parse("9999-01-01T00:00:00Z");

  private final InstantSource clock;
  private final Consumer<ResourceID> onFinished;
  private final Map<ResourceID, TreeWalkResult> results = new ConcurrentHashMap<>();
  private final Map<ResourceID, Instant> firstWalks = new ConcurrentHashMap<>();
  private final Map<ResourceID, Failure> failures = new ConcurrentHashMap<>();
  private final Map<ResourceID, Future<?>> walks = new ConcurrentHashMap<>();
  private final Map<ResourceID, NewZnodeAclUpdater> updatersByCluster = new ConcurrentHashMap<>();

  /** Subtrees whose data was replaced after their latest walk started. */
  private final Set<ResourceID> invalidated = ConcurrentHashMap.newKeySet();

  /** Subtrees whose latest walk was started because of {@link #invalidate}. */
  private final Set<ResourceID> forced = ConcurrentHashMap.newKeySet();

  private final ExecutorService executor =
      Executors.newFixedThreadPool(
          MAX_CONCURRENT_WALKS, Thread.ofVirtual().name("tree-", 0).factory());

  private record Failure(String message, Instant at) {}

  /**
   * What the walks have found out about a subtree.
   *
   * @param lastResult the result of the last walk; empty before the first walk
   * @param isCurrent whether that walk applied the current desired state
   * @param failure why a later walk failed
   * @param nextWalkTime when the next walk is due
   */
  public record WalkStatus(
      Optional<TreeWalkResult> lastResult,
      boolean isCurrent,
      Optional<String> failure,
      Instant nextWalkTime) {

    /** Returns the result of the last walk if it applied the current desired state. */
    public Optional<TreeWalkResult> currentResult() {
      return isCurrent ? lastResult : Optional.empty();
    }

    /** Returns the deleted or replaced users that the last walk has left in the ACLs. */
    public RemainingAccess remainingAccess() {
      return lastResult.map(result -> result.ungranted().users()).orElse(RemainingAccess.NONE);
    }

    /**
     * Returns the users in the ACLs, each with the logins that all of its ACLs are known to
     * contain.
     */
    public SortedMap<String, UserIdentity> logins() {
      var logins = new TreeMap<String, UserIdentity>();
      lastResult.ifPresent(result ->
          result
              .aclUsers()
              .forEach((name, user) -> logins.put(name, isCurrent ? user : user.withoutLogins())));
      return logins;
    }
  }

  /**
   * Creates the scheduler.
   *
   * @param onFinished called with each ZookeeperZnode whose walk has ended
   */
  public TreeWalkScheduler(InstantSource clock, Consumer<ResourceID> onFinished) {
    this.clock = clock;
    this.onFinished = onFinished;
  }

  /**
   * Starts a walk if one is due or the desired state has changed, and returns the current status.
   *
   * @param isGated whether the members keep others out of new znodes
   */
  public WalkStatus scheduleIfDue(
      ResourceID cluster,
      ResourceID znode,
      WalkTarget target,
      boolean isGated,
      Supplier<TreeSession> sessionFactory) {
    var tree = target.tree();
    var userIdentities = target.userIdentities();
    var last =
        Optional.ofNullable(results.get(znode))
            .map(result -> invalidated.contains(znode) ? result.markIncomplete() : result);
    var failure = Optional.ofNullable(failures.get(znode));
    boolean isCurrent =
        last.filter(result -> result.isCurrentFor(tree, userIdentities)).isPresent();
    if (last.filter(TreeWalkResult::hasMixedLogins).isPresent()
        || tree.hasRotationInProgress(userIdentities)) {
      watchNewZnodes(cluster, znode, target, sessionFactory);
    } else {
      stopWatching(znode);
    }
    var due =
        failure
            .map(f -> f.at().plus(RETRY_DELAY))
            .or(() ->
                last.map(result ->
                    isCurrent ? nextWalkTime(znode, result, isGated) : result.earliestRetryTime()))
            .orElse(Instant.EPOCH);
    if (!clock.instant().isBefore(due) && !isRunning(znode)) {
      forced.remove(znode);
      if (invalidated.remove(znode)) {
        forced.add(znode);
        results.computeIfPresent(znode, (_, result) -> result.markIncomplete());
      }
      var walk =
          new FutureTask<Void>(() -> walk(cluster, znode, target, sessionFactory), null) {
            @Override
            protected void done() {
              onFinished.accept(znode);
            }
          };
      walks.put(znode, walk);
      executor.execute(walk);
    }
    return new WalkStatus(last, isCurrent, failure.map(Failure::message), due);
  }

  private Instant nextWalkTime(ResourceID znode, TreeWalkResult result, boolean isGated) {
    if (isGated && !result.needsRepeating()) {
      return NEVER;
    }
    return result.nextWalkTime(firstWalks.computeIfAbsent(znode, _ -> result.finishedAt()));
  }

  private void watchNewZnodes(
      ResourceID cluster,
      ResourceID znode,
      WalkTarget target,
      Supplier<TreeSession> sessionFactory) {
    updatersByCluster.compute(
        cluster,
        (_, known) -> {
          var updater =
              known == null
                  ? NewZnodeAclUpdater.start(sessionFactory)
                  : known.orSuccessor(sessionFactory);
          updater.watch(znode, target);
          return updater;
        });
  }

  /** Closes a session with its last watch. */
  private void stopWatching(ResourceID znode) {
    for (var cluster : updatersByCluster.keySet()) {
      updatersByCluster.computeIfPresent(
          cluster,
          (_, updater) -> {
            updater.unwatch(znode);
            if (!updater.isUnused()) {
              return updater;
            }
            updater.close();
            return null;
          });
    }
  }

  private void walk(
      ResourceID cluster,
      ResourceID znode,
      WalkTarget target,
      Supplier<TreeSession> sessionFactory) {
    var tree = target.tree();
    Optional.ofNullable(updatersByCluster.get(cluster))
        .ifPresent(updater -> updater.awaitWatch(znode));
    try (var session = sessionFactory.get()) {
      results.put(znode, TreeWalk.run(session, target, clock));
      failures.remove(znode);
    } catch (RequestFailedException e) {
      LOG.info(
          "the ACL scan of {} did not finish and will be retried: {}", tree.path(), e.getMessage());
      failures.put(znode, new Failure(e.getMessage(), clock.instant()));
    } catch (RuntimeException e) {
      LOG.error("the ACL scan of {} failed unexpectedly", tree.path(), e);
      failures.put(znode, new Failure(e.toString(), clock.instant()));
    }
  }

  private boolean isRunning(ResourceID znode) {
    return Optional.ofNullable(walks.get(znode)).filter(walk -> !walk.isDone()).isPresent();
  }

  /**
   * Forces a new walk because the data may have been replaced, also if a walk is running or has
   * just ended. One forced walk never follows directly on another: if servers store an ACL in a
   * different form than it was sent, walks would otherwise repeat endlessly.
   */
  public void invalidate(ResourceID znode) {
    boolean isRunning = isRunning(znode);
    var last = Optional.ofNullable(results.get(znode));
    var recently = clock.instant().minus(RETRY_DELAY);
    boolean wasJustForced =
        forced.contains(znode)
            && (isRunning
                || last.filter(result -> result.finishedAt().isAfter(recently)).isPresent());
    if (!wasJustForced && (isRunning || last.isPresent())) {
      invalidated.add(znode);
    }
  }

  /** Forces a new walk because the data is known to have been replaced. */
  public void forceWalk(ResourceID znode) {
    invalidated.add(znode);
  }

  /** Cancels a running walk, and forgets the subtree. */
  public void stop(ResourceID znode) {
    Optional.ofNullable(walks.remove(znode)).ifPresent(walk -> walk.cancel(true));
    results.remove(znode);
    firstWalks.remove(znode);
    invalidated.remove(znode);
    forced.remove(znode);
    failures.remove(znode);
    stopWatching(znode);
  }

  @Override
  public void close() {
    updatersByCluster.values().forEach(NewZnodeAclUpdater::close);
    executor.shutdownNow();
  }
}
