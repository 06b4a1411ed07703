package dev.quorate.cli.cluster;

import dev.quorate.cli.text.ProgressPrinter;
import dev.quorate.model.Sleeper;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The wait loop of all commands. It repeats a check until the check has a result or the timeout
 * expires. A request that fails is repeated, unless the API server answers 400 to 403.
 */
public final class Poller {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final ApiConnection api;
  private final ProgressPrinter printer;
  private final long deadline;

  /** Starts the timeout, which all waits of this poller share. */
  public Poller(ApiConnection api, ProgressPrinter printer, Duration timeout) {
    this.api = api;
    this.printer = printer;
    this.deadline = System.nanoTime() + timeout.toNanos();
  }

  /** Returns the first result of the check; empty if the timeout expires before there is one. */
  public <T> Optional<T> await(Supplier<Optional<T>> check) throws InterruptedException {
    return poll(check, api.sleeper());
  }

  /**
   * Prints what the command waits for, until there is nothing. Returns false after the timeout.
   *
   * @param pending returns what the command waits for; empty once it can continue
   */
  public boolean awaitNone(Supplier<Optional<String>> pending) throws InterruptedException {
    return awaitTrue(() -> {
      var reason = pending.get();
      reason.ifPresent(text -> printer.print("Waiting: " + text));
      return reason.isEmpty();
    });
  }

  /** Waits until the condition holds. Returns false after the timeout. */
  public boolean awaitTrue(BooleanSupplier condition) throws InterruptedException {
    return await(() -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty()).isPresent();
  }

  /** Like {@link #await}, and also checks as soon as the ZookeeperCluster or its pods change. */
  public <T> Optional<T> awaitWatching(String cluster, Supplier<Optional<T>> check)
      throws InterruptedException {
    try (var watch = new ClusterChangeWatch(api, cluster)) {
      return poll(check, watch::awaitChange);
    }
  }

  private <T> Optional<T> poll(Supplier<Optional<T>> check, Sleeper pause)
      throws InterruptedException {
    var result = tryCheck(check);
    while (result.isEmpty() && deadline - System.nanoTime() > 0) {
      pause.sleep(INTERVAL);
      result = tryCheck(check);
    }
    return result;
  }

  private <T> Optional<T> tryCheck(Supplier<Optional<T>> check) {
    try {
      return check.get();
    } catch (KubernetesClientException e) {
      if (e.getCode() >= HttpURLConnection.HTTP_BAD_REQUEST
          && e.getCode() < HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
      printer.print("A request failed; retrying. " + api.explain(e));
      return Optional.empty();
    }
  }
}
