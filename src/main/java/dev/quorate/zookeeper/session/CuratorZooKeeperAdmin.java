package dev.quorate.zookeeper.session;

import dev.quorate.zookeeper.znode.TreeSession;
import dev.quorate.zookeeper.znode.ZnodeBrowser;
import dev.quorate.zookeeper.znode.ZooKeeperShell;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Opens the ZooKeeper sessions that use Curator. None of them retries a request. */
public final class CuratorZooKeeperAdmin implements ZooKeeperAdmin {

  private final Timeouts timeouts;

  public CuratorZooKeeperAdmin(Timeouts timeouts) {
    this.timeouts = timeouts;
  }

  @Override
  public AdminSession open(List<String> servers, Login login) {
    return new CuratorAdminSession(new Connection(servers, login, timeouts));
  }

  /**
   * Checks whether one server accepts the superuser's password. A wrong password is not rejected
   * when the session opens, so this asks the server for the session's identity.
   *
   * @return empty if the server does not answer
   */
  public Optional<Boolean> acceptsPassword(String server, Login.Superuser login) {
    try (var session = new CuratorAdminSession(new Connection(List.of(server), login, timeouts))) {
      return session.isSuperuser() instanceof AdminResult.Done<Boolean>(Boolean accepted)
          ? Optional.of(accepted)
          : Optional.empty();
    }
  }

  /** Opens a session for reading the znodes of one server. */
  public ZnodeBrowser openBrowser(String server, Login login) {
    return new ZnodeBrowser(new Connection(List.of(server), login, timeouts));
  }

  /**
   * Opens ZooKeeper's interactive shell.
   *
   * @throws IOException if the server opens no session
   */
  public ZooKeeperShell openShell(String server, Login login) throws IOException {
    return new ZooKeeperShell(new Connection(List.of(server), login, timeouts));
  }

  /** Opens a session for managing the znodes, ACLs and quotas of applications. */
  public TreeSession openTreeSession(List<String> servers, Login login) {
    return new TreeSession(new Connection(servers, login, timeouts));
  }

  /** Like {@link #openTreeSession(List, Login)}, for servers that may have an older password. */
  public TreeSession openTreeSession(
      List<String> servers, Login login, List<String> previousPasswords) {
    return new TreeSession(new Connection(servers, login, previousPasswords, timeouts));
  }
}
