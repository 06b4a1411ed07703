package dev.quorate.cli.command;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.Poller;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.text.ProgressPrinter;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Withdraws a destructive request when its command ends in any way but success: an error, a timeout
 * or Ctrl-C. Otherwise the request could run after the user has seen it fail (invariant I14).
 */
public final class RequestGuard implements AutoCloseable {
  /** The operator acts on an observation for 10 s, and then needs one more reconciliation. */
  private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(20);

  private final CommandContext context;
  private final Supplier<String> withdraw;
  private final String cancelCommand;
  private final Thread hook = new Thread(this::withdrawOnce, "withdraw-request");
  private boolean isArmed;

  /**
   * Creates a guard for a request that has not been sent yet.
   *
   * @param withdraw removes the request unless it has started, and describes the outcome; an empty
   *     text is not printed
   * @param cancelCommand what the user can run if that fails
   */
  public RequestGuard(CommandContext context, Supplier<String> withdraw, String cancelCommand) {
    this.context = context;
    this.withdraw = withdraw;
    this.cancelCommand = cancelCommand;
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /** Sends the request. If its response is lost, it may still have arrived, so it is withdrawn. */
  public synchronized void send(Runnable request) {
    isArmed = true;
    try {
      request.run();
    } catch (KubernetesClientException e) {
      isArmed = e.getCode() / 100 != 4;
      throw e;
    }
  }

  /** Leaves the request in place if the exit code reports success, and returns that code. */
  public synchronized int keepIfOk(int exitCode) {
    isArmed &= exitCode != ExitCode.OK;
    return exitCode;
  }

  /**
   * Describes what became of a request that was just removed. The operator may have started it at
   * the same moment.
   *
   * @param outcome returns the description; empty while the outcome is open
   */
  public static String awaitOutcome(
      ApiConnection api,
      CommandContext context,
      String cluster,
      Supplier<Optional<String>> outcome) {
    String cause;
    try {
      var result =
          new Poller(api, new ProgressPrinter(context.err()), CONFIRMATION_TIMEOUT).await(outcome);
      if (result.isPresent()) {
        return result.get();
      }
      cause = "There was no confirmation within %d s.".formatted(CONFIRMATION_TIMEOUT.toSeconds());
    } catch (KubernetesClientException e) {
      cause = api.explain(e);
    } catch (CommandException e) {
      cause = e.getMessage();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      cause = "Interrupted.";
    }
    return "The request was removed, but the operator may have started it before. %s%nTo find out: %s"
        .formatted(cause, new CommandHints(api.namespace(), cluster).status());
  }

  private synchronized void withdrawOnce() {
    if (!isArmed) {
      return;
    }
    isArmed = false;
    boolean wasInterrupted = Thread.interrupted();
    try {
      var outcome = withdraw.get();
      if (!outcome.isEmpty()) {
        context.err().println(outcome);
      }
    } catch (KubernetesClientException | CommandException _) {
      context
          .err()
          .println(
              "The request could not be withdrawn, and may still run. To cancel it: "
                  + cancelCommand);
    } finally {
      context.err().flush();
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public void close() {
    withdrawOnce();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      // The JVM is already shutting down.
    }
  }
}
