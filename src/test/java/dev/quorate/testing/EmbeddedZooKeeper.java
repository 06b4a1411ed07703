package dev.quorate.testing;

import dev.quorate.zookeeper.session.CuratorZooKeeperAdmin;
import dev.quorate.zookeeper.session.Login;
import dev.quorate.zookeeper.session.Timeouts;
import dev.quorate.zookeeper.znode.TreeSession;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.auth.ProviderRegistry;
import org.apache.zookeeper.server.auth.SASLAuthenticationProvider;

/**
 * A ZooKeeper server in the test JVM, for fast tests of ACLs. It has a superuser, and identifies
 * clients by name ({@link FakeX509AuthProvider}) where a real server checks certificates.
 */
public final class EmbeddedZooKeeper implements AutoCloseable {
  static final String PASSWORD = "of this server";
  private static final int MAX_CLIENT_CONNECTIONS = 500;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Path folder;
  private final NIOServerCnxnFactory connections = new NIOServerCnxnFactory();

  private EmbeddedZooKeeper(Path folder) throws IOException, InterruptedException {
    this.folder = folder;
    connections.configure(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), MAX_CLIENT_CONNECTIONS);
    connections.startup(new ZooKeeperServer(folder.toFile(), folder.toFile(), 1000));
  }

  /** Starts the server and returns when it is serving. */
  public static EmbeddedZooKeeper start() {
    ProviderRegistry.getProvider("digest");
    for (var provider :
        List.of(
            FakeX509AuthProvider.class,
            TestSuperuserAuthProvider.class,
            SASLAuthenticationProvider.class)) {
      var key = ProviderRegistry.AUTHPROVIDER_PROPERTY_PREFIX + provider.getSimpleName();
      System.setProperty(key, provider.getName());
      ProviderRegistry.addOrUpdateProvider(key);
    }
    try {
      return new EmbeddedZooKeeper(Files.createTempDirectory("this-server"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  public String address() {
    return "127.0.0.1:" + connections.getLocalPort();
  }

  public int connectionCount() {
    return connections.getNumAliveConnections();
  }

  /** Returns a superuser session, created in the same way as the operator's sessions. */
  public TreeSession superuserSession() {
    return new CuratorZooKeeperAdmin(new Timeouts(TIMEOUT, TIMEOUT, TIMEOUT))
        .openTreeSession(List.of(address()), new Login.Superuser(PASSWORD, Optional.empty()));
  }

  /** Returns a connected client that has not authenticated. */
  public ZooKeeper newClient() throws IOException {
    var client = new ZooKeeper(address(), Math.toIntExact(TIMEOUT.toMillis()), _ -> {});
    Eventually.holds("a session", () -> client.getState() == ZooKeeper.States.CONNECTED);
    return client;
  }

  @Override
  public void close() {
    connections.shutdown();
    try (var files = Files.walk(folder)) {
      for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
