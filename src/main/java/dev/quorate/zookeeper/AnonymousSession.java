package dev.quorate.zookeeper;

import dev.quorate.model.HostName;
import java.io.IOException;
import java.time.Duration;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/** Reads from a server that the operator did not configure, in a short session without a login. */
final class AnonymousSession {
  private AnonymousSession() {}

  /** The requests of one session. */
  @FunctionalInterface
  interface Query<T> {
    T run(ZooKeeper client) throws KeeperException, InterruptedException;
  }

  /**
   * Runs the query and closes the session.
   *
   * @param subject what the query reads, for the error message
   * @param timeout applies to the session and to each request
   */
  static <T> ParsedResponse<T> read(
      String host, int port, Duration timeout, String subject, Query<T> query) {
    var config = new ZKClientConfig();
    config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
    config.setProperty(ZKClientConfig.ZOOKEEPER_REQUEST_TIMEOUT, Long.toString(timeout.toMillis()));
    try {
      var client =
          new ZooKeeper(
              HostName.withPort(host, port), Math.toIntExact(timeout.toMillis()), _ -> {}, config);
      try {
        return new ParsedResponse.Report<>(query.run(client));
      } finally {
        client.close();
      }
    } catch (IOException | KeeperException | IllegalArgumentException e) {
      return unreadable(subject, e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return unreadable(subject, "interrupted");
    }
  }

  static <T> ParsedResponse<T> unreadable(String subject, String reason) {
    return new ParsedResponse.Unreadable<>("%s cannot be read: %s".formatted(subject, reason));
  }
}
