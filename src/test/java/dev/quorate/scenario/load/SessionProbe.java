package dev.quorate.scenario.load;

import dev.quorate.model.quorum.HostName;
import dev.quorate.model.quorum.ServerLine;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.slf4j.LoggerFactory;

/**
 * Measures write pauses by opening new sessions. That is a write which changes no znode, so it also
 * works across a restore or a loss of all data.
 */
public final class SessionProbe implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 2000;

  private final Instant start = Instant.now();
  private final WriteGaps gaps = new WriteGaps();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

  public SessionProbe(Supplier<Collection<String>> addresses) {
    var _ = timer.scheduleWithFixedDelay(() -> probe(addresses), 1, 1, TimeUnit.SECONDS);
  }

  public List<WritePause> pauses() {
    return gaps.pausesUntilNow(start);
  }

  private void probe(Supplier<Collection<String>> addresses) {
    try {
      for (var address : addresses.get()) {
        openSession(address);
      }
    } catch (IOException | RuntimeException e) {
      LoggerFactory.getLogger(SessionProbe.class).warn("could not try a session; retrying", e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void openSession(String address) throws IOException, InterruptedException {
    var connected = new CountDownLatch(1);
    var client =
        new ZooKeeper(
            HostName.withPort(address, ServerLine.CLIENT_PORT),
            TIMEOUT_MILLIS,
            event -> {
              if (event.getState() == KeeperState.SyncConnected) {
                connected.countDown();
              }
            });
    try {
      if (connected.await(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
        gaps.recordWrite();
      }
    } finally {
      client.close();
    }
  }

  @Override
  public void close() {
    timer.close();
  }
}
