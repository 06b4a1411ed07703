package dev.quorate.scenario;

import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * The session of an application that authenticates with the Secret of its {@code ZookeeperUser} and
 * uses its path as the chroot.
 */
public final class UserSession implements AutoCloseable {
  private final ZooKeeper client;

  private UserSession(ZooKeeper client) {
    this.client = client;
    Eventually.holds("a session", () -> client.getState() == ZooKeeper.States.CONNECTED);
  }

  /**
   * @param path the chroot; empty for the root
   */
  public static UserSession anonymous(RunningCluster cluster, String path) throws IOException {
    return new UserSession(new ZooKeeper(server(cluster, "2181") + path, 10_000, _ -> {}));
  }

  /**
   * @param secret the user's Secret, as {@code namespace/name}
   */
  public static UserSession of(RunningCluster cluster, String secret) throws IOException {
    var path = SecretData.decode(secretData(cluster, secret), "ZOOKEEPER_CHROOT").orElseThrow();
    return withChroot(cluster, secret, path);
  }

  /** Opens a session for the user's Secret with a different chroot. */
  public static UserSession withChroot(RunningCluster cluster, String secret, String path)
      throws IOException {
    var data = secretData(cluster, secret);
    var texts = SecretData.decodeAll(data);
    var config = new ZKClientConfig();
    if (texts.containsKey("keystore.p12")) {
      config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
      config.setProperty(
          ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET,
          "org.apache.zookeeper.ClientCnxnSocketNetty");
      config.setProperty("zookeeper.ssl.keyStore.location", writeTempFile(data, "keystore.p12"));
      config.setProperty("zookeeper.ssl.keyStore.password", texts.get("store.password"));
      config.setProperty(
          "zookeeper.ssl.trustStore.location", writeTempFile(data, "truststore.p12"));
      config.setProperty("zookeeper.ssl.trustStore.password", texts.get("store.password"));
      // The test connects by IP address, but the certificates contain only host names.
      config.setProperty("zookeeper.ssl.hostnameVerification", "false");
    }
    var session =
        new UserSession(
            new ZooKeeper(server(cluster, texts.get("port")) + path, 10_000, _ -> {}, config));
    // The Secret contains both a password and a certificate for one day while one replaces the
    // other.
    if (!texts.containsKey("keystore.p12")) {
      var login = texts.get("username") + ":" + texts.get("password");
      session.client.addAuthInfo("digest", login.getBytes(StandardCharsets.UTF_8));
    }
    return session;
  }

  public static Map<String, String> secretData(RunningCluster cluster, String secret) {
    var parts = secret.split("/", 2);
    return cluster
        .local()
        .client()
        .secrets()
        .inNamespace(parts[0])
        .withName(parts[1])
        .get()
        .getData();
  }

  private static String server(RunningCluster cluster, String port) {
    return cluster.liveMembers("zk").addresses().get("zk-0") + ":" + port;
  }

  private static String writeTempFile(Map<String, String> data, String key) throws IOException {
    Path file = Files.createTempFile("user", key);
    file.toFile().deleteOnExit();
    Files.write(file, Base64.getDecoder().decode(data.get(key)));
    return file.toString();
  }

  /** Creates a znode that only its creator may access. */
  public void create(String path) throws KeeperException, InterruptedException {
    client.create(path, new byte[1], ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
  }

  /** Creates a znode with the open ACL, as many clients do. */
  public void createOpen(String path) throws KeeperException, InterruptedException {
    client.create(path, new byte[1], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
  }

  /** Creates znodes with the open ACL in one transaction. */
  public void createOpen(List<String> paths) throws KeeperException, InterruptedException {
    var acl = ZooDefs.Ids.OPEN_ACL_UNSAFE;
    client.multi(
        paths.stream()
            .map(path -> Op.create(path, new byte[1], acl, CreateMode.PERSISTENT))
            .toList());
  }

  /**
   * Creates an empty znode with the open ACL, like a client that only wants to occupy the path
   * first.
   */
  public void createEmptyOpen(String path) throws KeeperException, InterruptedException {
    client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
  }

  public void write(String path) throws KeeperException, InterruptedException {
    client.setData(path, new byte[1], -1);
  }

  public void delete(String path) throws KeeperException, InterruptedException {
    client.delete(path, -1);
  }

  public byte[] read(String path) throws KeeperException, InterruptedException {
    return client.getData(path, false, null);
  }

  public boolean canRead(String path) throws KeeperException, InterruptedException {
    try {
      read(path);
      return true;
    } catch (KeeperException.NoAuthException _) {
      return false;
    }
  }

  public boolean exists(String path) throws KeeperException, InterruptedException {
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
