package dev.quorate.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.testing.SaslClientConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * A copy of the credentials of a ZookeeperUser, which keeps them when the user's Secret changes.
 *
 * @param type the type of the user when the copy was made
 * @param secret the decoded data of the Secret
 */
public record UserLogin(String type, Map<String, String> secret) {
  private static final int SESSION_MILLIS = 30_000;

  public static UserLogin of(RunningCluster cluster, String user, String type) {
    return new UserLogin(
        type, SecretData.decodeAll(UserSession.secretData(cluster, user + "-zookeeper")));
  }

  public static UserLogin superuser(RunningCluster cluster) {
    return new UserLogin(
        "Password", SecretData.decodeAll(UserSession.secretData(cluster, "default/zk-superuser")));
  }

  /** Returns the password or the certificate; null if the Secret had none. */
  public String credential() {
    return secret.get(type.equals("Certificate") ? "client.pem" : "password");
  }

  /** Opens a session without a chroot. */
  public Session connect(RunningCluster cluster) throws IOException {
    var config =
        type.equals("Sasl")
            ? SaslClientConfig.ofJaas(secret.get("jaas.conf"))
            : new ZKClientConfig();
    config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "" + type.equals("Sasl"));
    int port = ServerLine.CLIENT_PORT;
    if (type.equals("Certificate")) {
      port = ServerLine.TLS_CLIENT_PORT;
      config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
      config.setProperty(
          ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET,
          "org.apache.zookeeper.ClientCnxnSocketNetty");
      config.setProperty("zookeeper.ssl.keyStore.location", writePem("client.pem"));
      config.setProperty("zookeeper.ssl.trustStore.location", writePem("ca.pem"));
      // The certificates contain host names, but no pod IP addresses.
      config.setProperty("zookeeper.ssl.hostnameVerification", "false");
    }
    var address = cluster.liveMembers("zk").addresses().get("zk-0") + ":" + port;
    var client = new ZooKeeper(address, SESSION_MILLIS, _ -> {}, config);
    if (type.equals("Password")) {
      client.addAuthInfo("digest", (secret.get("username") + ":" + credential()).getBytes(UTF_8));
    }
    return new Session(client);
  }

  private String writePem(String key) throws IOException {
    var file = Files.writeString(Files.createTempFile("user", ".pem"), secret.get(key));
    file.toFile().deleteOnExit();
    return file.toString();
  }

  /** A session that finds out its permissions by using them. */
  public record Session(ZooKeeper client) implements AutoCloseable {
    private interface Request {
      void send() throws KeeperException, InterruptedException;
    }

    /** Returns {@code r} for reading, {@code w} for writing, both, or an empty string. */
    public String permissions(String path) throws KeeperException, InterruptedException {
      return (isAllowed(() -> client.getData(path, false, null)) ? "r" : "")
          + (isAllowed(() -> client.setData(path, new byte[1], -1)) ? "w" : "");
    }

    /** Tries to delete a znode without children, and to create it again as its own. */
    public boolean canReplace(String path) throws KeeperException, InterruptedException {
      return isAllowed(() ->
          client.multi(
              List.of(
                  Op.delete(path, -1),
                  Op.create(
                      path, new byte[1], ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT))));
    }

    private static boolean isAllowed(Request request) throws KeeperException, InterruptedException {
      try {
        request.send();
        return true;
      } catch (KeeperException.NoAuthException | KeeperException.AuthFailedException _) {
        return false;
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
}
