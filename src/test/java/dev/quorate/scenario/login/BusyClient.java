package dev.quorate.scenario.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.apache.zookeeper.KeeperException;

/**
 * Reads an existing znode tree and, if it may write, also creates, reads and deletes its own
 * znodes, one request at a time until it is stopped. It retries a request after a connection loss,
 * because members may restart while credentials are rotated.
 */
final class BusyClient {
  private static final Duration PAUSE = Duration.ofMillis(20);

  private final String name;
  private final UserSecretClient client;
  private final List<String> tree;
  private final boolean writes;
  private final SplittableRandom random;
  private final Thread thread;
  private Duration slowest = Duration.ZERO;
  private int answered;
  private Optional<Exception> failure = Optional.empty();
  private volatile boolean stopped;

  private interface Request {
    void send() throws Exception;
  }

  /**
   * @param name the name of the client, which is also the prefix of the znodes that it creates
   * @param tree the paths that it reads
   */
  BusyClient(String name, UserSecretClient client, List<String> tree, boolean writes) {
    this.name = name;
    this.client = client;
    this.tree = List.copyOf(tree);
    this.writes = writes;
    this.random = new SplittableRandom(name.hashCode());
    this.thread = Thread.ofPlatform().name(name).start(this::runUntilStopped);
  }

  private void runUntilStopped() {
    try {
      for (int iteration = 0; !stopped; iteration++) {
        var randomPath = tree.get(random.nextInt(tree.size()));
        measure(() -> client.read(randomPath));
        if (writes) {
          var ownPath = "/%s-%d".formatted(name, iteration);
          measure(() -> client.create(List.of(ownPath)));
          measure(() -> client.read(ownPath));
          measure(() -> client.delete(ownPath));
        }
        Thread.sleep(PAUSE);
      }
    } catch (Exception e) {
      failure = Optional.of(e);
    }
  }

  private void measure(Request request) throws Exception {
    long startNanos = System.nanoTime();
    boolean isAnswered = false;
    for (boolean isRetry = false; !isAnswered; isRetry = true) {
      isAnswered = trySend(request, isRetry);
    }
    var took = Duration.ofNanos(System.nanoTime() - startNanos);
    slowest = took.compareTo(slowest) > 0 ? took : slowest;
    answered++;
  }

  private static boolean trySend(Request request, boolean isRetry) throws Exception {
    try {
      request.send();
      return true;
    } catch (KeeperException.ConnectionLossException _) {
      Thread.sleep(PAUSE);
      return false;
    } catch (KeeperException.NodeExistsException | KeeperException.NoNodeException e) {
      if (!isRetry) {
        throw e;
      }
      return true;
    }
  }

  /** Stops the client without waiting for its request. */
  void abort() {
    stopped = true;
    client.close();
  }

  /** Stops the client and returns a summary. Fails if any request failed or the session expired. */
  String stopAndVerify() throws InterruptedException {
    stopped = true;
    thread.join();
    assertThat(failure).as(name + " was refused").isEmpty();
    assertThat(client.hasExpired()).as(name + " has lost its session").isFalse();
    client.close();
    return "%s: %d requests, the slowest took %d ms".formatted(name, answered, slowest.toMillis());
  }
}
