package dev.quorate.zookeeper.session;

import dev.quorate.model.quorum.HostName;
import dev.quorate.model.quorum.ServerLine.ClientPort;
import dev.quorate.zookeeper.fourletter.Deadline;
import dev.quorate.zookeeper.fourletter.FourLetterClient;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import dev.quorate.zookeeper.fourletter.FourLetterResponse;
import dev.quorate.zookeeper.fourletter.MntrReport;
import dev.quorate.zookeeper.fourletter.ParsedResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Checks that one server can take part in committing a write now. The operator disrupts a voter
 * only if the other voters have just passed this check (invariant I1).
 *
 * <p>A write sent through the server proves both directions of its connection to the leader. It
 * does not prove the server's disk, because a server answers its client as soon as any majority has
 * logged the write, so the server must also report a new flush of its transaction log.
 *
 * <p>The write changes no data and needs no permission.
 */
public final class WriteCheck {
  private static final String FLUSH_METRIC = "sync_processor_queue_flush_time_ms";
  private static final long POLL_INTERVAL_MILLIS = 50;

  private final ZooKeeperAdmin admin;
  private final FourLetterClient fourLetterClient;
  private final Duration timeout;
  private final Executor nextPoll;

  /**
   * Creates a check.
   *
   * @param timeout the timeout for each of the three steps: opening the session, the write and the
   *     flush
   */
  public WriteCheck(ZooKeeperAdmin admin, FourLetterClient fourLetterClient, Duration timeout) {
    this(
        admin,
        fourLetterClient,
        timeout,
        CompletableFuture.delayedExecutor(
            POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread));
  }

  /**
   * @param nextPoll runs a repeated poll when it is due
   */
  WriteCheck(
      ZooKeeperAdmin admin,
      FourLetterClient fourLetterClient,
      Duration timeout,
      Executor nextPoll) {
    this.nextPoll = nextPoll;
    this.admin = admin;
    this.fourLetterClient = fourLetterClient;
    this.timeout = timeout;
  }

  /**
   * Runs the check. Returns why the server failed it; empty if it passed.
   *
   * @param login has a certificate if the port requires TLS
   */
  public Optional<String> findFailure(ClientPort server, Login.Anonymous login) {
    var client = login.certificate().isPresent() ? fourLetterClient.overTls() : fourLetterClient;
    var before = mntr(client, server);
    if (!(before instanceof ParsedResponse.Report<MntrReport>)
        && !before.failedWith(FourLetterResponse.Cause.NOT_ALLOWED)) {
      return Optional.of("it no longer responds as a serving member");
    }
    var writeFailure = write(server, login);
    var flushCount = flushCount(before);
    // A server that Quorate did not configure may not report its flushes.
    if (writeFailure.isPresent() || flushCount.isEmpty()) {
      return writeFailure;
    }
    return awaitFlushAfter(flushCount.getAsDouble(), client, server)
        ? Optional.empty()
        : Optional.of(
            "it did not flush a test write to its transaction log within %d ms; check its disk"
                .formatted(timeout.toMillis()));
  }

  private Optional<String> write(ClientPort server, Login login) {
    var address = HostName.withPort(server.host(), server.number());
    try (var session = admin.open(List.of(address), login)) {
      return switch (session.barrier()) {
        case AdminResult.Done<Duration> _ -> Optional.empty();
        // The root znode's ACL may deny the write. The leader commits that result like any other.
        case AdminResult.Rejected<Duration>(AdminRejection kind, String message) ->
            kind == AdminRejection.NO_AUTH
                ? Optional.empty()
                : Optional.of("it rejected a test write: " + message);
        case AdminResult.Unreachable<Duration> _, AdminResult.OutcomeUnknown<Duration> _ ->
            Optional.of(
                ("a test write through it did not commit within %d ms; check the network between"
                        + " it and the leader (port 2888, in both directions)")
                    .formatted(timeout.toMillis()));
      };
    }
  }

  /** A healthy disk has usually flushed by the first poll, so only the later ones are delayed. */
  private boolean awaitFlushAfter(double before, FourLetterClient client, ClientPort server) {
    var deadline = Deadline.after(timeout);
    Supplier<Boolean> poll = () -> flushCount(mntr(client, server)).orElse(before) > before;
    boolean flushed = poll.get();
    while (!flushed && !deadline.hasPassed()) {
      flushed = CompletableFuture.supplyAsync(poll, nextPoll).join();
    }
    return flushed;
  }

  private ParsedResponse<MntrReport> mntr(FourLetterClient client, ClientPort server) {
    return MntrReport.read(
        client.send(server.host(), server.number(), FourLetterCommand.MNTR, timeout));
  }

  private static OptionalDouble flushCount(ParsedResponse<MntrReport> mntr) {
    return mntr instanceof ParsedResponse.Report<MntrReport>(MntrReport report)
        ? report.count(FLUSH_METRIC)
        : OptionalDouble.empty();
  }
}
