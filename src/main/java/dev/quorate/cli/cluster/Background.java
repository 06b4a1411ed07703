package dev.quorate.cli.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;

/**
 * Runs tasks concurrently, on platform threads. A virtual thread that uses a socket starts the
 * JDK's poller thread, for which the JVM then waits 0.3 seconds when it exits.
 */
final class Background {
  static final ThreadFactory THREADS = Thread.ofPlatform().daemon().factory();

  private Background() {}

  static void run(Runnable task) {
    THREADS.newThread(task).start();
  }

  /** Starts a task. The returned supplier waits for its result, or throws its exception. */
  static <T> Supplier<T> start(Supplier<T> task) {
    var result = CompletableFuture.supplyAsync(task, Background::run);
    return () -> {
      try {
        return result.join();
      } catch (CompletionException e) {
        throw e.getCause() instanceof RuntimeException cause ? cause : e;
      }
    };
  }
}
