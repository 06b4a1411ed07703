package dev.quorate.tenant.walk;

import dev.quorate.tenant.acl.DesiredSubtree;
import dev.quorate.tenant.acl.TreeWalkResult;
import dev.quorate.tenant.acl.UserIdentities;
import dev.quorate.tenant.acl.WalkStatus;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.TreeSession;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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
 * periodically while new znodes may need a correction. During a rotation, a watch also corrects
 * each new znode immediately. Walks run in the background, and the last result is kept for the
 * status. Reconciliations never wait for a walk, because a subtree can have a million znodes.
 */
public final class TreeWalkScheduler implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(TreeWalkScheduler.class);
  private static final int MAX_CONCURRENT_WALKS = 2;
  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  /**
   * A subtree with a rotation pauses between walks for at least one second per such subtree of its
   * ensemble, up to this limit. Rotations last a day, so their walks would otherwise add up.
   */
  private static final int MAX_ROTATION_INTERVAL_SECONDS = 60;

  /** Unlike {@link Instant#MAX}, this is close enough for arithmetic. */
  private static final Instant NEVER = Instant.parse("9999-01-01T00:00:00Z");

  private final InstantSource clock;
  private final Consumer<ResourceID> onFinished;
  private final Map<ResourceID, Subtree> subtrees = new HashMap<>();
  private final Map<ResourceID, NewZnodeAclUpdater> updatersByCluster = new HashMap<>();
  private final ExecutorService executor =
      Executors.newFixedThreadPool(
          MAX_CONCURRENT_WALKS, Thread.ofVirtual().name("tree-", 0).factory());

  private record Failure(String message, Instant at) {}

  /** The walks of one subtree. The scheduler's lock guards the fields. */
  private static final class Subtree {
    private Future<?> walk = CompletableFuture.completedFuture(null);
    private Optional<TreeWalkResult> result = Optional.empty();
    private Optional<Failure> failure = Optional.empty();
    private Instant firstWalk = NEVER;

    /** Whether the data was replaced after the latest walk started. */
    private boolean isInvalidated;

    /** Whether the latest walk was started for that reason. */
    private boolean wasForced;

    Optional<TreeWalkResult> validResult() {
      return isInvalidated ? result.map(TreeWalkResult::markIncomplete) : result;
    }
  }

  /** Calls {@code onFinished} with each ZookeeperZnode whose walk has ended. */
  public TreeWalkScheduler(InstantSource clock, Consumer<ResourceID> onFinished) {
    this.clock = clock;
    this.onFinished = onFinished;
  }

  /** Returns whether the last walk has applied this desired state. */
  public synchronized boolean isCurrent(
      ResourceID znode, DesiredSubtree tree, UserIdentities users) {
    return Optional.ofNullable(subtrees.get(znode))
        .flatMap(Subtree::validResult)
        .filter(result -> result.isCurrentFor(tree, users))
        .isPresent();
  }

  /**
   * Starts a walk if one is due or the desired state has changed, and returns the current status.
   * Also starts or stops the watch for new znodes.
   *
   * @param isGated whether the members keep others out of new znodes
   */
  public synchronized WalkStatus scheduleIfDue(
      ResourceID cluster,
      ResourceID znode,
      WalkTarget target,
      boolean isGated,
      Supplier<TreeSession> sessionFactory) {
    var subtree = subtrees.computeIfAbsent(znode, _ -> new Subtree());
    var last = subtree.validResult();
    boolean isRotating =
        last.filter(TreeWalkResult::hasMixedLogins).isPresent()
            || target.tree().hasRotationInProgress(target.userIdentities());
    if (isRotating) {
      updaterFor(cluster, sessionFactory).watch(znode, target);
    } else {
      stopWatching(znode);
    }
    var updater = Optional.ofNullable(updatersByCluster.get(cluster));
    boolean isCurrent = isCurrent(znode, target.tree(), target.userIdentities());
    var due =
        isCurrent && subtree.failure.isEmpty()
            ? periodicWalkTime(subtree, isGated, updater.map(NewZnodeAclUpdater::size).orElse(0))
            : retryTime(subtree);
    if (!clock.instant().isBefore(due) && subtree.walk.isDone()) {
      start(
          znode,
          subtree,
          () -> {
            updater.ifPresent(watcher -> watcher.awaitWatch(znode));
            walk(subtree, target, sessionFactory);
          });
    }
    return new WalkStatus(last, isCurrent, subtree.failure.map(Failure::message), due);
  }

  /** Starts the updater of new znodes if the ensemble has none that is running. */
  private NewZnodeAclUpdater updaterFor(ResourceID cluster, Supplier<TreeSession> sessionFactory) {
    return updatersByCluster.compute(
        cluster,
        (_, known) ->
            known == null
                ? NewZnodeAclUpdater.start(sessionFactory)
                : known.orSuccessor(sessionFactory));
  }

  private static Instant retryTime(Subtree subtree) {
    if (subtree.failure.isPresent()) {
      return subtree.failure.get().at().plus(RETRY_DELAY);
    }
    return subtree.validResult().map(TreeWalkResult::earliestRetryTime).orElse(Instant.EPOCH);
  }

  private static Instant periodicWalkTime(Subtree subtree, boolean isGated, int rotations) {
    var result = subtree.result.orElseThrow();
    if (isGated && !result.needsRepeating()) {
      return NEVER;
    }
    int pause = result.hasMixedLogins() ? Math.min(rotations, MAX_ROTATION_INTERVAL_SECONDS) : 0;
    return Collections.max(
        List.of(result.nextWalkTime(subtree.firstWalk), result.finishedAt().plusSeconds(pause)));
  }

  private void start(ResourceID znode, Subtree subtree, Runnable walk) {
    subtree.result = subtree.validResult();
    subtree.wasForced = subtree.isInvalidated;
    subtree.isInvalidated = false;
    var task =
        new FutureTask<Void>(walk, null) {
          @Override
          protected void done() {
            onFinished.accept(znode);
          }
        };
    subtree.walk = task;
    executor.execute(task);
  }

  private void walk(Subtree subtree, WalkTarget target, Supplier<TreeSession> sessionFactory) {
    var path = target.tree().path();
    try (var session = sessionFactory.get()) {
      onWalked(subtree, TreeWalk.run(session, target, clock));
    } catch (RequestFailedException e) {
      LOG.info("the ACL scan of {} did not finish and will be retried: {}", path, e.getMessage());
      onFailed(subtree, e.getMessage());
    } catch (RuntimeException e) {
      LOG.error("the ACL scan of {} failed unexpectedly", path, e);
      onFailed(subtree, e.toString());
    }
  }

  private synchronized void onWalked(Subtree subtree, TreeWalkResult result) {
    subtree.result = Optional.of(result);
    subtree.failure = Optional.empty();
    subtree.firstWalk = Collections.min(List.of(subtree.firstWalk, result.finishedAt()));
  }

  private synchronized void onFailed(Subtree subtree, String message) {
    subtree.failure = Optional.of(new Failure(message, clock.instant()));
  }

  /** Closes a session with its last watch. */
  private void stopWatching(ResourceID znode) {
    updatersByCluster.values().forEach(updater -> updater.unwatch(znode));
    updatersByCluster.values().stream()
        .filter(updater -> updater.size() == 0)
        .forEach(NewZnodeAclUpdater::close);
    updatersByCluster.values().removeIf(updater -> updater.size() == 0);
  }

  /**
   * Forces a new walk because the data may have been replaced, also if a walk is running or has
   * just ended. One forced walk never follows directly on another: if servers store an ACL in a
   * different form than it was sent, walks would otherwise repeat endlessly.
   */
  public synchronized void invalidate(ResourceID znode) {
    var subtree = subtrees.get(znode);
    if (subtree == null) {
      return;
    }
    var recently = clock.instant().minus(RETRY_DELAY);
    boolean isRunning = !subtree.walk.isDone();
    boolean hasJustEnded =
        subtree.result.filter(last -> last.finishedAt().isAfter(recently)).isPresent();
    boolean wasJustForced = subtree.wasForced && (isRunning || hasJustEnded);
    subtree.isInvalidated |= !wasJustForced && (isRunning || subtree.result.isPresent());
  }

  /** Forces a new walk because the data is known to have been replaced. */
  public synchronized void forceWalk(ResourceID znode) {
    Optional.ofNullable(subtrees.get(znode)).ifPresent(subtree -> subtree.isInvalidated = true);
  }

  /** Cancels a running walk, and forgets the subtree. */
  public void stop(ResourceID znode) {
    // The cancellation calls onFinished, which must not run under the lock.
    forget(znode).ifPresent(walk -> walk.cancel(true));
  }

  private synchronized Optional<Future<?>> forget(ResourceID znode) {
    stopWatching(znode);
    return Optional.ofNullable(subtrees.remove(znode)).map(subtree -> subtree.walk);
  }

  @Override
  public synchronized void close() {
    updatersByCluster.values().forEach(NewZnodeAclUpdater::close);
    executor.shutdownNow();
  }
}
