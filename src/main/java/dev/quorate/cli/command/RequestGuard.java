package dev.quorate.cli.command;

import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.function.Supplier;

/**
 * Withdraws a destructive request when its command ends in any way but success: an error, a timeout
 * or Ctrl-C. Otherwise the request could run after the user has seen it fail (invariant I14).
 */
public final class RequestGuard implements AutoCloseable {
  private final CommandContext context;
  private final Supplier<String> withdraw;
  private final String cancelCommand;
  private final Thread hook = new Thread(this::withdrawOnce, "withdraw-request");
  private boolean isArmed;

  /**
   * Creates a guard for a request that has not been sent yet.
   *
   * @param withdraw removes the request unless it has started, and describes the outcome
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

  private synchronized void withdrawOnce() {
    if (!isArmed) {
      return;
    }
    isArmed = false;
    boolean wasInterrupted = Thread.interrupted();
    try {
      context.err().println(withdraw.get());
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
