package dev.quorate.zookeeper;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.curator.RetryPolicy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;

/**
 * Opens ZooKeeper sessions through Curator, with two features disabled that would make outcomes
 * unreliable. Retries are off: a version-guarded reconfig that was applied, and repeated after a
 * connection loss, would be reported as rejected. The ensemble tracker is off: it would follow the
 * client addresses in the dynamic configuration to any host.
 */
public final class CuratorZooKeeperAdmin implements ZooKeeperAdmin {
  private static final RetryPolicy NO_RETRIES = (_, _, _) -> false;

  private final Timeouts timeouts;

  public CuratorZooKeeperAdmin(Timeouts timeouts) {
    this.timeouts = timeouts;
  }

  @Override
  public AdminSession open(List<String> servers, Login login) {
    return new CuratorAdminSession(startClient(servers, login), timeouts);
  }

  /**
   * Checks whether one server accepts the superuser's password. A wrong password is not rejected
   * when the session opens, so this asks the server for the session's identity.
   *
   * @return empty if the server does not answer
   */
  public Optional<Boolean> acceptsPassword(String server, Login.Superuser login) {
    try (var session = new CuratorAdminSession(startClient(List.of(server), login), timeouts)) {
      return session.isSuperuser() instanceof AdminResult.Done<Boolean>(Boolean accepted)
          ? Optional.of(accepted)
          : Optional.empty();
    }
  }

  /** Opens a session for reading the znodes of one server. */
  public ZnodeBrowser openBrowser(String server, Login login) {
    return new ZnodeBrowser(startClient(List.of(server), login), timeouts);
  }

  /**
   * Opens ZooKeeper's interactive shell.
   *
   * @throws IOException if the server opens no session
   */
  public ZooKeeperShell openShell(String server, Login login) throws IOException {
    return new ZooKeeperShell(startClient(List.of(server), login), timeouts);
  }

  /** Opens a session for managing the znodes, ACLs and quotas of applications. */
  public TreeSession openTreeSession(List<String> servers, Login login) {
    return new TreeSession(startClient(servers, login), timeouts);
  }

  private CuratorFramework startClient(List<String> servers, Login login) {
    var builder =
        CuratorFrameworkFactory.builder()
            .connectString(String.join(",", servers))
            .connectionTimeoutMs(millis(timeouts.connect()))
            .sessionTimeoutMs(millis(timeouts.session()))
            .retryPolicy(NO_RETRIES)
            .ensembleTracker(false)
            .zkClientConfig(ClientSettings.of(servers, login, timeouts.request()));
    login
        .digestCredentials()
        .ifPresent(credentials -> builder.authorization("digest", credentials));
    CuratorFramework client = builder.build();
    client.start();
    return client;
  }

  private static int millis(Duration duration) {
    return Math.toIntExact(duration.toMillis());
  }
}
