package dev.quorate.application.tree;

import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.TreeSession;
import java.util.ArrayList;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches a subtree and updates the ACL of each new znode right after it is created. During a
 * credential rotation or a change of owner, this lets clients with the new credentials use znodes
 * created with the old ones. The next {@link TreeWalk} fixes any znode that the watch missed.
 */
final class NewZnodeAclUpdater implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NewZnodeAclUpdater.class);

  /**
   * If an application creates znodes faster than their ACLs are updated, the excess is left to the
   * next walk.
   */
  private static final int QUEUE_CAPACITY = 10_000;

  private static final int BATCH_SIZE = 200;
  private static final String WAKE_UP = "";

  private final BlockingQueue<String> createdPaths = new LinkedBlockingQueue<>(QUEUE_CAPACITY);
  private final CountDownLatch watchRegistered = new CountDownLatch(1);
  private volatile WalkTarget desired;
  private volatile boolean isStopped;

  private NewZnodeAclUpdater(WalkTarget target) {
    desired = target;
  }

  /** Starts watching in the background, without waiting for the ensemble. */
  static NewZnodeAclUpdater start(WalkTarget target, Supplier<TreeSession> sessionFactory) {
    var updater = new NewZnodeAclUpdater(target);
    Thread.ofVirtual().name("new-nodes").start(() -> updater.watch(sessionFactory));
    return updater;
  }

  void setDesired(WalkTarget target) {
    desired = target;
  }

  /** Blocks until the watch is registered or has failed. */
  void awaitWatch() {
    try {
      watchRegistered.await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns whether this updater has stopped, for example after a lost connection, and must be
   * replaced.
   */
  boolean isStopped() {
    return isStopped;
  }

  private void watch(Supplier<TreeSession> sessionFactory) {
    try (var session = sessionFactory.get()) {
      session.watchCreations(desired.tree().path(), createdPaths::offer, this::close);
      watchRegistered.countDown();
      while (!isStopped) {
        var batch = new ArrayList<String>();
        batch.add(createdPaths.take());
        createdPaths.drainTo(batch, BATCH_SIZE);
        batch.removeIf(String::isEmpty);
        if (!batch.isEmpty()) {
          TreeWalk.updateZnodes(session, desired, batch);
        }
      }
    } catch (RequestFailedException e) {
      LOG.info(
          "cannot update the ACLs of new znodes under {}; the next full scan updates them: {}",
          desired.tree().path(),
          e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      isStopped = true;
      watchRegistered.countDown();
    }
  }

  @Override
  public void close() {
    isStopped = true;
    // Wake up the thread that waits for the next znode.
    createdPaths.offer(WAKE_UP);
  }
}
