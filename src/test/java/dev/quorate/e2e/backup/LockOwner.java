package dev.quorate.e2e.backup;

import dev.quorate.testing.Eventually;
import java.io.IOException;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * A client that has acquired a lock and assumes that it holds it until it learns that its session
 * has expired.
 */
final class LockOwner implements AutoCloseable {
  /** Longer than a restore takes, so that no session expires by timeout. */
  static final int SESSION_MILLIS = 600_000;

  private final ZooKeeper session;

  /**
   * @throws KeeperException if another client holds the lock
   */
  LockOwner(String address, String lock) throws IOException, InterruptedException, KeeperException {
    session = new ZooKeeper(address, SESSION_MILLIS, _ -> {});
    Eventually.holds("a session", () -> session.getState().isConnected());
    session.create(lock, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
  }

  boolean assumesItHoldsLock() {
    return session.getState().isAlive();
  }

  @Override
  public void close() throws IOException {
    try {
      session.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while a session ends", e);
    }
  }
}
