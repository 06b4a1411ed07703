package dev.quorate.zookeeper.session;

import dev.quorate.model.quorum.HostName;
import dev.quorate.zookeeper.fourletter.ParsedResponse;
import java.time.Duration;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Reads from a server that the operator did not configure, in a short session without a login. */
public final class AnonymousSession {
  private AnonymousSession() {}

  /** The requests of one session. */
  @FunctionalInterface
  public interface Query<T> {
    T run(ZooKeeper client) throws KeeperException, InterruptedException;
  }

  /**
   * Runs the query and closes the session.
   *
   * @param subject what the query reads, for the error message
   * @param timeout applies to the session and to each request
   */
  public static <T> ParsedResponse<T> read(
      String host, int port, Duration timeout, String subject, Query<T> query) {
    try {
      return Connection.send(() -> {
        var server = HostName.withPort(host, port);
        var client =
            Connection.openSingleSession(server, new Login.Anonymous(), timeout, timeout, _ -> {});
        try {
          return new ParsedResponse.Report<>(query.run(client));
        } finally {
          client.close();
        }
      });
    } catch (RequestFailedException e) {
      return unreadable(subject, e.getMessage());
    }
  }

  static <T> ParsedResponse<T> unreadable(String subject, String reason) {
    return new ParsedResponse.Unreadable<>("%s cannot be read: %s".formatted(subject, reason));
  }
}
