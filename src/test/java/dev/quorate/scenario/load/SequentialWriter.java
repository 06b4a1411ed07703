package dev.quorate.scenario.load;

import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * A client that uses an ordinary connect string and creates one sequential znode after another in a
 * single session.
 */
public final class SequentialWriter implements AutoCloseable {
  private static final int SESSION_MILLIS = 30_000;
  private static final int PAUSE_MILLIS = 100;

  /**
   * Use one parent, because members keep metrics for every top-level znode name until their heap is
   * full.
   */
  private static final String PARENT = "/numbers";

  private final ZooKeeper client;
  private final String parent;
  private final List<String> createdPaths = new CopyOnWriteArrayList<>();
  private final WriteGaps gaps = new WriteGaps();
  private final AtomicBoolean stopped = new AtomicBoolean();
  private final FutureTask<Void> task = new FutureTask<>(this::writeUntilStopped);

  public SequentialWriter(List<String> hosts) throws IOException {
    this(hosts, new ZKClientConfig(), PARENT);
  }

  /** Writes below the given znode, with settings such as a login. */
  public SequentialWriter(List<String> hosts, ZKClientConfig config, String parent)
      throws IOException {
    this.parent = parent;
    client = new ZooKeeper(String.join(",", hosts), SESSION_MILLIS, _ -> {}, config);
    Thread.startVirtualThread(task);
  }

  private Void writeUntilStopped() throws KeeperException, InterruptedException {
    while (!stopped.get()) {
      try {
        createdPaths.add(
            client.create(
                parent + "/number-",
                new byte[0],
                ZooDefs.Ids.OPEN_ACL_UNSAFE,
                CreateMode.PERSISTENT_SEQUENTIAL));
        gaps.recordWrite();
      } catch (KeeperException.ConnectionLossException _) {
        // The session is still valid.
      } catch (KeeperException.NoNodeException _) {
        createParent();
      }
      Thread.sleep(PAUSE_MILLIS);
    }
    return null;
  }

  private void createParent() throws KeeperException, InterruptedException {
    try {
      client.create(parent, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    } catch (KeeperException.NodeExistsException | KeeperException.ConnectionLossException _) {
      // The next write shows whether the parent exists.
    }
  }

  /** Returns the longest period without a successful write between the given time and now. */
  public Duration longestPause(Instant since) {
    return gaps.longestUntilNow(since);
  }

  /** Waits until one more znode has been created or the writer has stopped. */
  public void awaitNextWrite() {
    int before = createdPaths.size();
    Eventually.holds("one more number", () -> task.isDone() || createdPaths.size() > before);
  }

  /**
   * Waits for one more write, stops, and returns all created paths. Fails if the session was lost.
   */
  public List<String> stopAndGetPaths() throws Exception {
    awaitNextWrite();
    stopped.set(true);
    task.get();
    return List.copyOf(createdPaths);
  }

  @Override
  public void close() {
    stopped.set(true);
    try {
      client.close();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
