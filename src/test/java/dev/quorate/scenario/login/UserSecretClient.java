package dev.quorate.scenario.login;

import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * A session that authenticates with the credentials that its user's Secret had when the session was
 * opened.
 */
final class UserSecretClient implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 30_000;
  private static final int BATCH_SIZE = 1_000;

  private final ZooKeeper client;
  private final AtomicInteger expired = new AtomicInteger();

  /**
   * @param secret the decoded data of the user's Secret
   * @param servers the members' addresses; empty if the addresses in the Secret are reachable
   * @param path the chroot
   */
  UserSecretClient(Map<String, String> secret, Optional<String> servers, String path)
      throws IOException {
    boolean isCertificate = secret.containsKey(ResourceKeys.CLIENT_PEM);
    client =
        new ZooKeeper(
            servers.orElseGet(() -> secret.get("ZOOKEEPER_HOSTS")) + path,
            TIMEOUT_MILLIS,
            this::onStateChange,
            isCertificate ? tlsConfig(secret, servers.isEmpty()) : new ZKClientConfig());
    if (!isCertificate) {
      var login = secret.get(ResourceKeys.USERNAME) + ":" + secret.get(ResourceKeys.PASSWORD);
      client.addAuthInfo("digest", login.getBytes(StandardCharsets.UTF_8));
    }
    Eventually.holds("a session", () -> client.getState() == ZooKeeper.States.CONNECTED);
  }

  private static ZKClientConfig tlsConfig(Map<String, String> secret, boolean verifyHostName)
      throws IOException {
    var folder = Files.createTempDirectory("login");
    var config = new ZKClientConfig();
    config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
    config.setProperty(
        ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
    config.setProperty(
        "zookeeper.ssl.keyStore.location", writeFile(folder, secret, ResourceKeys.CLIENT_PEM));
    config.setProperty(
        "zookeeper.ssl.trustStore.location", writeFile(folder, secret, ResourceKeys.MEMBERS_CA));
    // The certificates contain host names, but no pod IP addresses.
    config.setProperty("zookeeper.ssl.hostnameVerification", Boolean.toString(verifyHostName));
    return config;
  }

  private static String writeFile(Path folder, Map<String, String> secret, String key)
      throws IOException {
    return Files.writeString(folder.resolve(key), secret.get(key)).toString();
  }

  private void onStateChange(WatchedEvent event) {
    if (event.getState() == Watcher.Event.KeeperState.Expired) {
      expired.incrementAndGet();
    }
  }

  boolean hasExpired() {
    return expired.get() > 0;
  }

  /** Creates znodes that only their creator may access. */
  void create(List<String> paths) throws KeeperException, InterruptedException {
    client.multi(paths.stream().map(UserSecretClient::createOp).toList());
  }

  private static Op createOp(String path) {
    return Op.create(
        path,
        path.getBytes(StandardCharsets.UTF_8),
        ZooDefs.Ids.CREATOR_ALL_ACL,
        CreateMode.PERSISTENT);
  }

  void delete(String path) throws KeeperException, InterruptedException {
    client.delete(path, -1);
  }

  void read(String path) throws KeeperException, InterruptedException {
    client.getData(path, false, null);
  }

  boolean canRead(String path) throws KeeperException, InterruptedException {
    try {
      read(path);
      return true;
    } catch (KeeperException.NoAuthException _) {
      return false;
    }
  }

  /** Returns the znodes that this client may not read or does not find. */
  List<String> findUnreadable(List<String> paths) throws InterruptedException {
    var unreadable = new ArrayList<String>();
    var pending = paths;
    while (!pending.isEmpty()) {
      var batch = pending.subList(0, Math.min(pending.size(), BATCH_SIZE));
      var unanswered = new ConcurrentLinkedQueue<String>();
      var denied = new ConcurrentLinkedQueue<String>();
      var answers = new CountDownLatch(batch.size());
      for (var path : batch) {
        client.getData(
            path,
            false,
            (code, _, _, _, _) -> {
              switch (KeeperException.Code.get(code)) {
                case OK -> {}
                case CONNECTIONLOSS -> unanswered.add(path);
                default -> denied.add(path);
              }
              answers.countDown();
            },
            null);
      }
      answers.await();
      unreadable.addAll(denied);
      var remaining = new ArrayList<>(unanswered);
      remaining.addAll(pending.subList(batch.size(), pending.size()));
      pending = remaining;
    }
    return unreadable;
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
