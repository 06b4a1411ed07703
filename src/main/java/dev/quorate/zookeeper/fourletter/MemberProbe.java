package dev.quorate.zookeeper.fourletter;

import dev.quorate.zookeeper.fourletter.FourLetterResponse.Cause;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Sends one member all four-letter word commands that a reconciliation needs. They are sent in
 * quick succession, so that the responses describe the same state as closely as ZooKeeper allows.
 */
public record MemberProbe(FourLetterClient client) {

  /** Returns a probe for members without a plaintext port. */
  public MemberProbe overTls() {
    return new MemberProbe(client.overTls());
  }

  /**
   * Queries a member. Returns within the timeout, apart from scheduling delays, whatever the member
   * does.
   *
   * @param host an IP address or a host name
   */
  public MemberReports probe(String host, int port, Duration timeout) {
    var deadline = Deadline.after(timeout);
    // Sent alone, because srvr counts connections: the caller can then subtract exactly one
    // connection of its own, instead of one to three.
    var srvr = srvr(host, port, timeout);
    try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      var timeLeft = Duration.ofMillis(deadline.millisLeft());
      var mntr = executor.submit(() -> client.send(host, port, FourLetterCommand.MNTR, timeLeft));
      var conf = executor.submit(() -> client.send(host, port, FourLetterCommand.CONF, timeLeft));
      return new MemberReports(srvr, MntrReport.read(await(mntr)), ConfReport.read(await(conf)));
    }
  }

  /** Sends only {@code srvr}, the one command that every server answers. */
  public ParsedResponse<SrvrReport> srvr(String host, int port, Duration timeout) {
    return SrvrReport.read(client.send(host, port, FourLetterCommand.SRVR, timeout));
  }

  /** Reads the digests of a member's database with {@code hash}. */
  public ParsedResponse<HashReport> digests(String host, int port, Duration timeout) {
    return HashReport.read(client.send(host, port, FourLetterCommand.HASH, timeout));
  }

  // On an interrupt, closing the executor interrupts the pending commands, so the caller does not
  // wait for them.
  private static FourLetterResponse await(Future<FourLetterResponse> future) {
    try {
      return future.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new FourLetterResponse.Failed(Cause.INTERRUPTED, "interrupted");
    } catch (ExecutionException e) {
      throw new IllegalStateException(
          "unexpected error while sending a four-letter-word command", e.getCause());
    }
  }
}
