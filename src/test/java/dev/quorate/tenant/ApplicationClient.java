package dev.quorate.tenant;

import dev.quorate.ensemble.certificate.CertificateReader;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.testing.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;

/**
 * A ZooKeeper client that authenticates once and keeps its credentials, like a running application.
 *
 * @param login a description of the credentials, for messages
 */
record ApplicationClient(ZooKeeper client, String login) implements AutoCloseable {

  /** Connects as the Secret specifies: with a certificate for TLS, otherwise with a password. */
  static ApplicationClient of(EmbeddedZooKeeper server, Map<String, String> secret)
      throws IOException {
    var login = login(secret).split(" ", 2);
    return authenticatedAs(server, login[0], login[1]);
  }

  /** Returns the authentication scheme and the credentials. */
  static String login(Map<String, String> secret) {
    var texts = SecretData.decodeAll(secret);
    return texts.get("port").equals("2181")
        ? "digest %s:%s".formatted(texts.get("username"), texts.get("password"))
        : "x509 " + CertificateReader.subjects(texts.get("tls.crt")).first();
  }

  static ApplicationClient authenticatedAs(EmbeddedZooKeeper server, String scheme, String login)
      throws IOException {
    var client = server.newClient();
    client.addAuthInfo(scheme, login.getBytes(StandardCharsets.UTF_8));
    return new ApplicationClient(client, scheme + " " + login);
  }

  static ApplicationClient anonymous(EmbeddedZooKeeper server) throws IOException {
    return new ApplicationClient(server.newClient(), "anonymous");
  }

  /** Creates a znode that only its creator may access. */
  void create(String path) throws KeeperException, InterruptedException {
    create(path, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
  }

  void create(String path, List<ACL> acl, CreateMode mode)
      throws KeeperException, InterruptedException {
    client.create(path, new byte[1], acl, mode);
  }

  boolean mayRead(String path) throws KeeperException, InterruptedException {
    try {
      client.getData(path, false, null);
      return true;
    } catch (KeeperException.NoAuthException _) {
      return false;
    }
  }

  boolean mayWrite(String path) throws KeeperException, InterruptedException {
    try {
      client.setData(path, new byte[1], -1);
      return true;
    } catch (KeeperException.NoAuthException _) {
      return false;
    }
  }

  boolean exists(String path) throws KeeperException, InterruptedException {
    return client.exists(path, false) != null;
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
