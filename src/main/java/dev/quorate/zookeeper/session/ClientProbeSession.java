package dev.quorate.zookeeper.session;

import dev.quorate.model.PerformanceProbeResult;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;

/**
 * Runs the rounds of the performance probe in a {@link MeasuringSession}. Each round creates,
 * reads, watches and deletes a znode on one member, to measure the latency and availability that
 * clients see. Requests are asynchronous, so a frozen server makes a round time out but never
 * blocks a thread beyond that.
 */
public final class ClientProbeSession implements PerformanceProbeSession {

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

  /** The superuser bypasses ACLs; all other clients may only read. */
  private static final List<ACL> PROBE_ACL = ZooDefs.Ids.READ_ACL_UNSAFE;

  private final MeasuringSession session;
  private final ZooKeeper client;
  private long rounds;

  /** The create mode of the znodes that the rounds create. */
  private CreateMode mode = CreateMode.EPHEMERAL;

  private ClientProbeSession(String server, Login login) {
    session = new MeasuringSession(server, login, CLOSE_TIMEOUT);
    client = session.client();
  }

  /** Opens a session. */
  public static PerformanceProbeSession open(String server, Login login) {
    return new ClientProbeSession(server, login);
  }

  @Override
  public boolean isAlive() {
    return client.getState().isAlive();
  }

  @Override
  public PerformanceProbeResult runRound(Duration deadline, BooleanSupplier shouldContinue) {
    var round = new Round(System.nanoTime() + deadline.toNanos(), shouldContinue);
    try {
      return round.run();
    } catch (ExecutionException e) {
      return new PerformanceProbeResult.Failed(round.step + ": " + e.getCause().getMessage());
    } catch (TimeoutException _) {
      return new PerformanceProbeResult.Failed(
          "%s: no response within %d ms after the probe started"
              .formatted(round.step, deadline.toMillis()));
    } catch (RoundCancelledException _) {
      return new PerformanceProbeResult.Abandoned();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new PerformanceProbeResult.Abandoned();
    }
  }

  @Override
  public void close() {
    session.close();
  }

  private static final class RoundCancelledException extends Exception {
    private static final long serialVersionUID = 1;
  }

  private final class Round {
    private final long deadlineNanos;
    private final BooleanSupplier shouldContinue;
    private String step = "connect";

    private Round(long end, BooleanSupplier shouldContinue) {
      this.deadlineNanos = end;
      this.shouldContinue = shouldContinue;
    }

    private PerformanceProbeResult run()
        throws ExecutionException, TimeoutException, InterruptedException, RoundCancelledException {
      if (!await(session.connected())) {
        return new PerformanceProbeResult.Failed("the session has closed: " + client.getState());
      }
      var path = PARENT + "/" + Long.toHexString(client.getSessionId());
      byte[] data = Long.toString(++rounds).getBytes(StandardCharsets.UTF_8);
      var createTime = timeCreate(path, data);

      long readStart = System.nanoTime();
      var deleted = new CompletableFuture<Boolean>();
      this.<Boolean>sendAndWait(
          "sync",
          reply -> client.sync(path, (rc, p, _) -> completeReply(reply, rc, p, true), null));
      byte[] readData = sendAndWait("read", reply -> readAndWatch(path, deleted, reply));
      var readTime = elapsedSince(readStart);
      if (!Arrays.equals(readData, data)) {
        return new PerformanceProbeResult.Failed(
            "read: the znode does not contain the data that was just written");
      }

      long deleteStart = System.nanoTime();
      this.<Boolean>sendAndWait(
          "delete",
          reply -> client.delete(path, -1, (rc, p, _) -> completeReply(reply, rc, p, true), null));
      var deleteTime = elapsedSince(deleteStart);
      step = "watch";
      await(deleted);
      return new PerformanceProbeResult.Passed(
          createTime, readTime, deleteTime, elapsedSince(deleteStart));
    }

    /**
     * Creates the round's znode and returns how long that took. A missing parent is created first,
     * and is not included in the time.
     */
    private Duration timeCreate(String path, byte[] data)
        throws ExecutionException, TimeoutException, InterruptedException, RoundCancelledException {
      long start = System.nanoTime();
      if (!createProbeZnode(path, data)) {
        tryCreate(PARENT, new byte[0], CreateMode.PERSISTENT);
        start = System.nanoTime();
        createProbeZnode(path, data);
      }
      return elapsedSince(start);
    }

    /**
     * A local session cannot create ephemeral znodes. A container znode is used instead, because
     * the server removes it if the probe does not.
     */
    private boolean createProbeZnode(String path, byte[] data)
        throws ExecutionException, TimeoutException, InterruptedException, RoundCancelledException {
      try {
        return tryCreate(path, data, mode);
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof KeeperException.EphemeralOnLocalSessionException)) {
          throw e;
        }
        mode = CreateMode.CONTAINER;
        return tryCreate(path, data, mode);
      }
    }

    /**
     * Returns false if the parent is missing. It is not an error if another client has already
     * created the parent.
     */
    private boolean tryCreate(String path, byte[] data, CreateMode createMode)
        throws ExecutionException, TimeoutException, InterruptedException, RoundCancelledException {
      return sendAndWait(
          "create",
          reply ->
              client.create(
                  path,
                  data,
                  PROBE_ACL,
                  createMode,
                  (int rc, String p, Object _, String _) -> {
                    boolean parentMissing = rc == KeeperException.Code.NONODE.intValue();
                    boolean alreadyExists =
                        createMode == CreateMode.PERSISTENT
                            && rc == KeeperException.Code.NODEEXISTS.intValue();
                    completeReply(
                        reply, parentMissing || alreadyExists ? 0 : rc, p, !parentMissing);
                  },
                  null));
    }

    private void readAndWatch(
        String path, CompletableFuture<Boolean> deleted, CompletableFuture<byte[]> reply) {
      client.getData(
          path,
          event -> {
            if (event.getType() == Watcher.Event.EventType.NodeDeleted) {
              deleted.complete(true);
            }
          },
          (rc, p, _, data, _) -> completeReply(reply, rc, p, data),
          null);
    }

    private <T> T sendAndWait(String stepName, Consumer<CompletableFuture<T>> request)
        throws ExecutionException, TimeoutException, InterruptedException, RoundCancelledException {
      step = stepName;
      if (!shouldContinue.getAsBoolean()) {
        throw new RoundCancelledException();
      }
      var reply = new CompletableFuture<T>();
      request.accept(reply);
      return await(reply);
    }

    private <T> T await(CompletableFuture<T> future)
        throws ExecutionException, TimeoutException, InterruptedException {
      return future.get(Math.max(0, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
    }

    private static <T> void completeReply(
        CompletableFuture<T> reply, int rc, String path, T value) {
      var code = KeeperException.Code.get(rc);
      if (code == KeeperException.Code.OK) {
        reply.complete(value);
      } else {
        reply.completeExceptionally(KeeperException.create(code, path));
      }
    }

    private static Duration elapsedSince(long start) {
      return Duration.ofNanos(System.nanoTime() - start);
    }
  }
}
