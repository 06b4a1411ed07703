package dev.quorate.ensemble.monitor;

import dev.quorate.ensemble.diagnosis.sample.PerformanceProbeSummary;
import dev.quorate.model.PerformanceProbeResult;
import dev.quorate.zookeeper.session.Login;
import dev.quorate.zookeeper.session.PerformanceProbeSession;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Measures the latency and availability of one member as a client sees them, for the {@link
 * PerformanceProbe}. Each round creates, reads and deletes an ephemeral znode and waits for a watch
 * event. One round runs at a time, on a separate thread. The session is reused as long as the
 * rounds succeed.
 */
final class MemberPerformanceProbe {
  /** Less than the shortest interval, so that a round has finished before the next one is due. */
  static final Duration DEADLINE = Duration.ofSeconds(4);

  private static final Logger log = LoggerFactory.getLogger(MemberPerformanceProbe.class);

  private final PerformanceProbeMeters.MemberKey meterKey;
  private final Dependencies dependencies;
  private final Supplier<Optional<Login>> login;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  /** Accessed only by the thread of the running round and by the thread that closes the session. */
  private Optional<Connection> connection = Optional.empty();

  private volatile PerformanceProbeSummary summary = PerformanceProbeSummary.NONE;

  /** Whether a round is running. Stays true once the probe has been stopped. */
  private boolean busy;

  private volatile boolean stopped;
  private volatile Optional<String> server = Optional.empty();

  /**
   * What a round needs.
   *
   * @param mayWrite whether this operator replica may write
   * @param executor runs the rounds, which block
   */
  record Dependencies(
      PerformanceProbeSession.Opener sessionOpener,
      PerformanceProbeMeters meters,
      BooleanSupplier mayWrite,
      Executor executor) {}

  private record Connection(String server, PerformanceProbeSession session) {
    boolean isAliveAt(String address) {
      return server.equals(address) && session.isAlive();
    }
  }

  /**
   * @param login called for each new session, outside of the measured time; returns empty if the
   *     login is currently unavailable
   */
  MemberPerformanceProbe(
      PerformanceProbeMeters.MemberKey meterKey,
      Dependencies dependencies,
      Supplier<Optional<Login>> login) {
    this.meterKey = meterKey;
    this.dependencies = dependencies;
    this.login = login;
    dependencies.meters().register(meterKey);
  }

  /** Sets the client address for the following rounds. */
  void setAddress(Optional<String> address) {
    server = address;
  }

  /** The results of the rounds so far. */
  PerformanceProbeSummary summary() {
    return summary;
  }

  /** Starts a round unless one is still running. Does not block. */
  void startRound() {
    synchronized (this) {
      if (busy) {
        return;
      }
      busy = true;
    }
    dependencies.executor().execute(this::runRound);
  }

  /**
   * Stops probing the member and removes its metrics. Does not block.
   *
   * @return completes when the session has been closed
   */
  CompletableFuture<Void> stop() {
    boolean idle;
    synchronized (this) {
      idle = !busy;
      busy = true;
      stopped = true;
    }
    dependencies.meters().remove(meterKey);
    if (idle) {
      dependencies.executor().execute(this::closeAndComplete);
    }
    return closed;
  }

  private void runRound() {
    try {
      if (shouldRun()) {
        tryRound().ifPresent(this::recordResult);
      }
    } catch (RuntimeException e) {
      logEntry(Level.ERROR, "ProbeNotMade")
          .setCause(e)
          .log("the performance probe could not run; retrying in the next round");
    } finally {
      finishRound();
    }
  }

  private void finishRound() {
    boolean wasStopped;
    synchronized (this) {
      wasStopped = stopped;
      busy = wasStopped;
    }
    if (wasStopped) {
      closeAndComplete();
    }
  }

  private boolean shouldRun() {
    return !stopped && dependencies.mayWrite().getAsBoolean();
  }

  /** Returns empty if no round could be run for a reason that is not the member's fault. */
  private Optional<PerformanceProbeResult> tryRound() {
    var address = server;
    if (address.isEmpty()) {
      closeSessionAsync();
      return Optional.of(new PerformanceProbeResult.Failed("the member has no address"));
    }
    return session(address.get())
        .map(session -> {
          var round = session.runRound(DEADLINE, this::shouldRun);
          if (!(round instanceof PerformanceProbeResult.Passed)) {
            closeSessionAsync();
          }
          return round;
        });
  }

  private Optional<PerformanceProbeSession> session(String address) {
    if (connection.filter(l -> l.isAliveAt(address)).isEmpty()) {
      closeSessionAsync();
      connection =
          login
              .get()
              .map(l -> new Connection(address, dependencies.sessionOpener().open(address, l)));
    }
    return connection.map(Connection::session);
  }

  /**
   * Closes the session on another thread. A frozen server does not confirm the close, and the next
   * round must not wait for that.
   */
  private void closeSessionAsync() {
    connection.ifPresent(l -> dependencies.executor().execute(l.session()::close));
    connection = Optional.empty();
  }

  private void closeAndComplete() {
    try {
      connection.ifPresent(l -> l.session().close());
    } finally {
      closed.complete(null);
    }
  }

  private void recordResult(PerformanceProbeResult round) {
    dependencies.meters().recordRound(meterKey, round);
    boolean wasFailing = summary.isFailing();
    summary = summary.next(round);
    switch (round) {
      case PerformanceProbeResult.Passed _ when wasFailing ->
          logEntry(Level.INFO, "ProbePassed")
              .log("the performance probe of the member passes again");
      case PerformanceProbeResult.Failed(String reason) when !wasFailing ->
          logEntry(Level.INFO, "ProbeFailed")
              .log("the performance probe of the member failed: {}", reason);
      default -> {}
    }
  }

  private LoggingEventBuilder logEntry(Level level, String reason) {
    return log.atLevel(level)
        .addKeyValue("namespace", meterKey.namespace())
        .addKeyValue("cluster", meterKey.cluster())
        .addKeyValue("member", meterKey.name())
        .addKeyValue("reason", reason);
  }
}
