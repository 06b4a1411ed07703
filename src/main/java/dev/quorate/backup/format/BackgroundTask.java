package dev.quorate.backup.format;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** File or storage work that runs in its own thread. Closing the task waits until it has ended. */
public final class BackgroundTask<T> implements AutoCloseable {
  private final ExecutorService executor = Executors.newSingleThreadExecutor();
  private final Future<T> result;

  private BackgroundTask(Callable<T> work) {
    result = executor.submit(work);
  }

  public static <T> BackgroundTask<T> start(Callable<T> work) {
    return new BackgroundTask<>(work);
  }

  /** Returns the result of the work, or throws its exception. */
  public T await() throws IOException {
    try {
      return result.get();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException cause) {
        throw cause;
      }
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    executor.close();
  }
}
