package dev.quorate.testing;

import dev.quorate.local.process.ZooKeeperProcess;
import dev.quorate.model.PasswordDigest;
import dev.quorate.tenant.shared.AccessRecords;
import dev.quorate.tenant.shared.OperatorZnodes;
import dev.quorate.zookeeper.session.CuratorZooKeeperAdmin;
import dev.quorate.zookeeper.session.Login;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.session.Timeouts;
import dev.quorate.zookeeper.znode.TreeSession;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Writes access records to a {@link BareEnsemble} with the operator's own classes. */
public record SuperuserAccess(TreeSession session) implements AutoCloseable {
  public static final String PASSWORD = "secret";

  /** The line that the ensemble needs in zoo.cfg. */
  public static final String SETTING =
      "DigestAuthenticationProvider.superDigest=" + PasswordDigest.of("super", PASSWORD);

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  public static SuperuserAccess to(ZooKeeperProcess server) {
    return new SuperuserAccess(
        new CuratorZooKeeperAdmin(new Timeouts(TIMEOUT, TIMEOUT, TIMEOUT))
            .openTreeSession(
                List.of(server.host() + ":" + ZooKeeperProcess.CLIENT_PORT),
                new Login.Superuser(PASSWORD, Optional.empty())));
  }

  public AccessRecords records() {
    return new AccessRecords(new OperatorZnodes(session));
  }

  /** Revokes a login of the form {@code scheme:id}. */
  public void revoke(String login) throws RequestFailedException {
    records().deny(fingerprint(login), 1);
  }

  public static String fingerprint(String login) {
    return PasswordDigest.of("", login).substring(1, 17);
  }

  @Override
  public void close() {
    session.close();
  }
}
