package dev.quorate.zookeeper.session;

import dev.quorate.model.PerformanceProbeResult;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * A session with one server for the optional performance probe, which periodically measures the
 * latency and availability that the server's clients see. The probe runs one round at a time: it
 * creates, reads, watches and deletes a znode. It writes only one ephemeral znode per round, and
 * their parent znode once.
 */
public interface PerformanceProbeSession extends AutoCloseable {
  /** The persistent parent of the ephemeral znodes. */
  String PARENT = "/quorate-probe";

  /** Opens probe sessions. */
  @FunctionalInterface
  interface Opener {
    /**
     * Returns immediately; the first round waits for the connection.
     *
     * @param server as {@code host:port}
     */
    PerformanceProbeSession open(String server, Login login);
  }

  /** Returns whether another round can succeed. An expired session never recovers. */
  boolean isAlive();

  /**
   * Creates an ephemeral znode, reads it back after a sync, sets a watch on it, deletes it, and
   * waits for the watch to fire.
   *
   * @param deadline the timeout for the whole round, including connecting
   * @param shouldContinue checked before each request; nothing more is sent once it returns false
   */
  PerformanceProbeResult runRound(Duration deadline, BooleanSupplier shouldContinue);

  /**
   * Closes the session, which removes any znode that a round left behind. Takes no longer than a
   * second.
   */
  @Override
  void close();
}
