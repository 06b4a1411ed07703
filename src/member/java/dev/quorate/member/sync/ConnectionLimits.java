package dev.quorate.member.sync;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises {@code maxCnxns} and {@code maxClientCnxns} of a running server to the values of the spec.
 * A full server also rejects the operator, which restarts no voter unless it can check all of them,
 * so a higher limit could never arrive with a restart. A lower limit waits for the restart.
 */
final class ConnectionLimits {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimits.class);
  private static final int UNLIMITED = 0;

  private final ServerCnxnFactory factory;
  private final Path file;
  private final int totalAtStart;
  private final int perClientAtStart;

  /**
   * @param file has the limits of the spec, in the format of zoo.cfg
   */
  ConnectionLimits(ServerCnxnFactory factory, Path file) {
    this.factory = factory;
    this.file = file;
    totalAtStart = factory.getMaxCnxns();
    perClientAtStart = factory.getMaxClientCnxnsPerHost();
  }

  /**
   * Follows the spec in the background if the port has a limit.
   *
   * @param factory null if the server does not have this port
   */
  static void followSpec(ServerCnxnFactory factory) {
    String folder = System.getenv("QUORATE_MEMBERSHIP_DIR");
    if (factory == null || folder == null) {
      return;
    }
    ConnectionLimits limits = new ConnectionLimits(factory, Paths.get(folder, "connection-limits"));
    if (limits.totalAtStart > UNLIMITED || limits.perClientAtStart > UNLIMITED) {
      Thread thread = new Thread(limits::poll, "connection-limits");
      thread.setDaemon(true);
      thread.start();
    }
  }

  private void poll() {
    try {
      while (true) {
        update();
        TimeUnit.SECONDS.sleep(1);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Changes nothing if the file is missing or invalid. An earlier operator does not write it. */
  void update() {
    Properties spec = new Properties();
    try (InputStream content = Files.newInputStream(file)) {
      spec.load(content);
      // ZooKeeper parses the two keys in these different ways.
      int total = Integer.decode(spec.getProperty("maxCnxns", ""));
      int perClient = Integer.parseInt(spec.getProperty("maxClientCnxns", ""));
      apply(higher(totalAtStart, total), higher(perClientAtStart, perClient));
    } catch (IOException | NumberFormatException e) {
      LOG.debug("Cannot read {}", file, e);
    }
  }

  private static int higher(int limit, int other) {
    return limit <= UNLIMITED || other <= UNLIMITED ? UNLIMITED : Math.max(limit, other);
  }

  private void apply(int total, int perClient) {
    if (total != factory.getMaxCnxns() || perClient != factory.getMaxClientCnxnsPerHost()) {
      factory.setMaxClientCnxnsPerHost(perClient);
      setMaxCnxns(total);
      LOG.info("Using maxCnxns={} and maxClientCnxns={} until the restart", total, perClient);
    }
  }

  /**
   * ZooKeeper has no setter, but reads the field for every new connection. {@link
   * CompatibilityCheck} calls this at startup.
   */
  static Field maxCnxnsField() throws NoSuchFieldException {
    Field field = ServerCnxnFactory.class.getDeclaredField("maxCnxns");
    if (field.getType() != int.class) {
      throw new NoSuchFieldException("int maxCnxns");
    }
    field.setAccessible(true);
    return field;
  }

  private void setMaxCnxns(int total) {
    try {
      maxCnxnsField().setInt(factory, total);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this ZooKeeper version cannot change maxCnxns", e);
    }
  }
}
