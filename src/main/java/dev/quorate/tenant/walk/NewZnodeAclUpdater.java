package dev.quorate.tenant.walk;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.TreeSession;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches subtrees of one ensemble, and updates the ACL of each new znode right after it is
 * created. During a credential rotation or a change of owner, this lets clients with the new
 * credentials use znodes created with the old ones. The next {@link TreeWalk} fixes any znode that
 * the watch missed. All subtrees share one session, because a rotation lasts a day.
 */
final class NewZnodeAclUpdater implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NewZnodeAclUpdater.class);

  /**
   * If applications create znodes faster than their ACLs are updated, the excess is left to the
   * next walk.
   */
  private static final int QUEUE_CAPACITY = 10_000;

  private static final int BATCH_SIZE = 200;
  private static final Creation WAKE_UP = new Creation("", "");

  private final Map<ResourceID, Subtree> subtrees = new ConcurrentHashMap<>();
  private final BlockingQueue<Creation> creations = new LinkedBlockingQueue<>(QUEUE_CAPACITY);
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();

  /** A new znode, and the root of the subtree whose watch has reported it. */
  private record Creation(String root, String path) {}

  private record Subtree(WalkTarget target, CompletableFuture<Void> watchRegistered) {
    String root() {
      return target.tree().path();
    }
  }

  private NewZnodeAclUpdater() {}

  /** Connects in the background, without waiting for the ensemble. */
  static NewZnodeAclUpdater start(Supplier<TreeSession> sessionFactory) {
    var updater = new NewZnodeAclUpdater();
    Thread.ofVirtual().name("new-nodes").start(() -> updater.run(sessionFactory));
    return updater;
  }

  /** Starts watching the subtree of a ZookeeperZnode, or changes its desired ACLs. */
  void watch(ResourceID znode, WalkTarget target) {
    subtrees.compute(
        znode,
        (_, known) ->
            new Subtree(
                target, known == null ? new CompletableFuture<>() : known.watchRegistered()));
    creations.offer(WAKE_UP);
  }

  void unwatch(ResourceID znode) {
    var subtree = subtrees.remove(znode);
    if (subtree != null) {
      subtree.watchRegistered().complete(null);
      creations.offer(WAKE_UP);
    }
  }

  /** Returns this updater, or a new one for the same subtrees if it has stopped. */
  NewZnodeAclUpdater orSuccessor(Supplier<TreeSession> sessionFactory) {
    if (!isStopped()) {
      return this;
    }
    var successor = start(sessionFactory);
    subtrees.forEach((znode, subtree) -> successor.watch(znode, subtree.target()));
    return successor;
  }

  /** Returns the number of subtrees. */
  int size() {
    return subtrees.size();
  }

  /** Blocks until the subtree's watch, if it has one, is registered or has failed. */
  void awaitWatch(ResourceID znode) {
    var subtree = subtrees.get(znode);
    if (subtree == null) {
      return;
    }
    try {
      CompletableFuture.anyOf(subtree.watchRegistered(), stopped).get();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns whether this updater must be replaced, for example after a lost connection. */
  boolean isStopped() {
    return stopped.isDone();
  }

  private void run(Supplier<TreeSession> sessionFactory) {
    try (var session = sessionFactory.get()) {
      var watchedRoots = new HashSet<String>();
      while (!isStopped()) {
        updateWatches(session, watchedRoots);
        var batch = new ArrayList<Creation>();
        batch.add(creations.take());
        creations.drainTo(batch, BATCH_SIZE);
        updateAcls(session, batch);
      }
    } catch (RequestFailedException e) {
      LOG.info(
          "cannot watch for new znodes; the next full scan updates their ACLs: {}", e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      stopped.complete(null);
    }
  }

  private void updateWatches(TreeSession session, Set<String> watchedRoots)
      throws RequestFailedException {
    var current = List.copyOf(subtrees.values());
    for (var subtree : current) {
      var root = subtree.root();
      if (watchedRoots.add(root)) {
        session.watchCreations(
            root, path -> creations.offer(new Creation(root, path)), this::close);
      }
      subtree.watchRegistered().complete(null);
    }
    var neededRoots = current.stream().map(Subtree::root).collect(toSet());
    for (var root : List.copyOf(watchedRoots)) {
      if (!neededRoots.contains(root)) {
        session.removeWatch(root);
        watchedRoots.remove(root);
      }
    }
  }

  private void updateAcls(TreeSession session, List<Creation> batch) {
    var pathsByRoot =
        batch.stream().collect(groupingBy(Creation::root, mapping(Creation::path, toList())));
    for (var subtree : subtrees.values()) {
      var paths = pathsByRoot.get(subtree.root());
      if (paths != null && !isStopped()) {
        updateAcls(session, subtree, paths);
      }
    }
  }

  /** A failure in one subtree must not end the watches of the others. */
  private static void updateAcls(TreeSession session, Subtree subtree, List<String> paths) {
    try {
      TreeWalk.updateZnodes(session, subtree.target(), paths);
    } catch (RequestFailedException e) {
      LOG.info(
          "cannot update the ACLs of new znodes under {}; the next full scan updates them: {}",
          subtree.root(),
          e.getMessage());
    }
  }

  @Override
  public void close() {
    stopped.complete(null);
    creations.offer(WAKE_UP);
  }
}
