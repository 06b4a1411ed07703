package dev.quorate.zookeeper.session;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.curator.RetryPolicy;
import org.apache.curator.framework.AuthInfo;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/**
 * The connection to ZooKeeper on which the sessions of this package send their requests.
 *
 * <p>Two features of Curator are disabled, because they would make outcomes unreliable. Retries are
 * off: a version-guarded reconfig that was applied, and repeated after a connection loss, would be
 * reported as rejected. The ensemble tracker is off: it would follow the client addresses in the
 * dynamic configuration to any host.
 */
public final class Connection implements AutoCloseable {
  private static final RetryPolicy NO_RETRIES = (_, _, _) -> false;

  private final CuratorFramework curator;
  private final Timeouts timeouts;

  /** One or more requests to a server. */
  @FunctionalInterface
  public interface Request<T> {
    T send() throws Exception;
  }

  /** Like a {@link Request}, with the client of the current session. */
  @FunctionalInterface
  public interface ClientRequest<T> {
    T send(ZooKeeper client) throws Exception;
  }

  /**
   * Starts to connect, and returns immediately.
   *
   * @param servers as {@code host:port}
   */
  Connection(List<String> servers, Login login, Timeouts timeouts) {
    this(servers, login, List.of(), timeouts);
  }

  /** Also sends further passwords of the superuser, of which a server may know any one. */
  Connection(List<String> servers, Login login, List<String> passwords, Timeouts timeouts) {
    this.timeouts = timeouts;
    var builder =
        CuratorFrameworkFactory.builder()
            .connectString(String.join(",", servers))
            .connectionTimeoutMs(millis(timeouts.connect()))
            .sessionTimeoutMs(millis(timeouts.session()))
            .retryPolicy(NO_RETRIES)
            .ensembleTracker(false)
            .zkClientConfig(ClientSettings.of(servers, login, timeouts.request()));
    var further =
        passwords.stream().map(password -> new Login.Superuser(password, Optional.empty()));
    builder.authorization(
        Stream.<Login>concat(Stream.of(login), further)
            .flatMap(each -> each.digestCredentials().stream())
            .map(credentials -> new AuthInfo("digest", credentials))
            .toList());
    curator = builder.build();
    curator.start();
  }

  /** Starts a client without Curator, which would replace an expired session with a new one. */
  static ZooKeeper openSingleSession(
      String server, Login login, Duration sessionTimeout, Duration requestTimeout, Watcher watcher)
      throws IOException {
    var settings = ClientSettings.of(List.of(server), login, requestTimeout);
    var client = new ZooKeeper(server, millis(sessionTimeout), watcher, settings);
    login.digestCredentials().ifPresent(credentials -> client.addAuthInfo("digest", credentials));
    return client;
  }

  public CuratorFramework curator() {
    return curator;
  }

  public ZooKeeper zooKeeper() throws Exception {
    return curator.getZookeeperClient().getZooKeeper();
  }

  /** Returns whether the server has authenticated this session as the superuser. */
  public boolean isSuperuser() throws Exception {
    return zooKeeper().whoAmI().stream()
        .anyMatch(identity -> identity.getAuthScheme().equals("super"));
  }

  public Duration requestTimeout() {
    return timeouts.request();
  }

  /** Waits for a session, and then sends the request once. */
  public <T> T call(Request<T> request) throws RequestFailedException {
    try {
      if (!curator.blockUntilConnected(millis(timeouts.connect()), TimeUnit.MILLISECONDS)) {
        throw RequestFailedException.noSession(timeouts.connect());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw RequestFailedException.notSent("interrupted");
    }
    return send(request);
  }

  public <T> T call(ClientRequest<T> request) throws RequestFailedException {
    return call(() -> request.send(zooKeeper()));
  }

  /** Sends the request once, without waiting for a session. */
  public static <T> T send(Request<T> request) throws RequestFailedException {
    try {
      return request.send();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new RequestFailedException("interrupted");
    } catch (RequestFailedException e) {
      throw e;
    } catch (Exception e) {
      throw RequestFailedException.of(e);
    }
  }

  private static int millis(Duration duration) {
    return Math.toIntExact(duration.toMillis());
  }

  @Override
  public void close() {
    curator.close();
  }
}
