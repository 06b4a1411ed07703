package dev.quorate.zookeeper.session;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * A session with one server, for measuring what clients experience. It is never reopened and never
 * retries a request. The CLI's {@code bench} command sends its requests through it, and each
 * returns its failure, or empty on success. The operator's performance probe uses it for its
 * periodic test requests.
 */
public final class MeasuringSession implements AutoCloseable {
  /**
   * How long the server keeps the session and its ephemeral znodes without hearing from the client.
   */
  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);

  private final ZooKeeper client;
  private final Duration timeout;
  private volatile CompletableFuture<Boolean> connected = new CompletableFuture<>();

  /**
   * Starts to connect, and returns immediately.
   *
   * @param server as {@code host:port}
   * @param timeout the timeout for connecting, for each request and for closing the session
   */
  public MeasuringSession(String server, Login login, Duration timeout) {
    this.timeout = timeout;
    try {
      client =
          Connection.openSingleSession(
              server, login, SESSION_TIMEOUT, timeout, this::onStateChange);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void onStateChange(WatchedEvent event) {
    switch (event.getState()) {
      case SyncConnected -> connected.complete(true);
      case Disconnected -> connected = new CompletableFuture<>();
      default -> connected.complete(false);
    }
  }

  /** Returns the underlying client, for asynchronous requests. */
  ZooKeeper client() {
    return client;
  }

  /** Completes with true once the client is connected, or with false if the session has ended. */
  CompletableFuture<Boolean> connected() {
    return connected;
  }

  private interface Request {
    void send() throws Exception;
  }

  /** Waits until the server has opened the session. */
  public Optional<String> connect() {
    var noSession = Optional.of(RequestFailedException.noSession(timeout).getMessage());
    try {
      return connected.get(timeout.toMillis(), TimeUnit.MILLISECONDS)
          ? Optional.empty()
          : noSession;
    } catch (ExecutionException | TimeoutException _) {
      return noSession;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.of("interrupted");
    }
  }

  /**
   * Creates an ephemeral znode. Missing parents are created as container znodes, which servers
   * remove about a minute after their last child is deleted.
   */
  public Optional<String> createEphemeral(String path, byte[] data) {
    return send(() -> {
      try {
        client.create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
      } catch (KeeperException.NoNodeException _) {
        ZKPaths.mkdirs(client, path, /* makeLastNode= */ false, null, /* asContainers= */ true);
        client.create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
      }
    });
  }

  /** Reads a znode's data. */
  public Optional<String> read(String path) {
    return send(() -> client.getData(path, false, null));
  }

  /** Replaces a znode's data. */
  public Optional<String> write(String path, byte[] data) {
    return send(() -> client.setData(path, data, -1));
  }

  /** Deletes a znode and its subtree. Also succeeds if the znode does not exist. */
  public Optional<String> deleteRecursively(String path) {
    return send(() -> {
      try {
        ZKPaths.deleteChildren(client, path, /* deleteSelf= */ true);
      } catch (KeeperException.NoNodeException _) {
        // The server has already removed the empty container.
      }
    });
  }

  /** Deletes a znode unless it has children. */
  public Optional<String> deleteIfEmpty(String path) {
    return send(() -> {
      try {
        client.delete(path, -1);
      } catch (KeeperException.NoNodeException | KeeperException.NotEmptyException _) {
        // The server has already removed the znode, or another client still uses it.
      }
    });
  }

  private static Optional<String> send(Request request) {
    try {
      return Connection.send(() -> {
        request.send();
        return Optional.empty();
      });
    } catch (RequestFailedException e) {
      return Optional.of(e.getMessage());
    }
  }

  @Override
  public void close() {
    try {
      client.close();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
