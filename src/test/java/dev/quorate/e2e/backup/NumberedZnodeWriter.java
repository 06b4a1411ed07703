package dev.quorate.e2e.backup;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;

/** A client that creates numbered znodes under a path, one after another, until it is closed. */
final class NumberedZnodeWriter implements AutoCloseable {
  private final AtomicInteger acknowledged = new AtomicInteger();
  private final AtomicBoolean stopped = new AtomicBoolean();
  private final CompletableFuture<Void> writes;

  NumberedZnodeWriter(CuratorFramework client, String path) throws Exception {
    client.create().forPath(path);
    writes =
        CompletableFuture.runAsync(
            () -> {
              try {
                while (!stopped.get()) {
                  client.create().forPath(path + "/" + acknowledged.get());
                  acknowledged.incrementAndGet();
                }
              } catch (Exception e) {
                throw new IllegalStateException(e);
              }
            },
            Thread::startVirtualThread);
  }

  int acknowledged() {
    return acknowledged.get();
  }

  /** Stops writing. Fails if any write has failed. */
  @Override
  public void close() {
    stopped.set(true);
    writes.join();
  }
}
