package dev.quorate.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Creates many znodes with 300 bytes of random data each quickly. */
final class TreeFiller {
  static final int VALUE_BYTES = 300;

  private static final int GROUP_SIZE = 1000;
  private static final int BATCH_SIZE = 100;
  private static final int MAX_IN_FLIGHT = 500;

  /** A batch counts as this many requests in flight. */
  private static final int BATCH_WEIGHT = 25;

  private static final int SESSION_TIMEOUT_MILLIS = 40_000;

  private final ZooKeeper client;
  private final Random random = new Random(1);
  private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
  private final AtomicInteger failure = new AtomicInteger();

  private TreeFiller(ZooKeeper client) {
    this.client = client;
  }

  private static ZooKeeper connect(String address) throws IOException {
    var client = new ZooKeeper(address, SESSION_TIMEOUT_MILLIS, _ -> {});
    BenchAwait.until("a session", () -> client.getState().isConnected());
    return client;
  }

  /** Returns the path of a znode in a tree that has a root, and groups of 1,000 znodes below it. */
  static String path(int number) {
    if (number == 0) {
      return "/data";
    }
    var group = "/data/table-" + (number - 1) / GROUP_SIZE;
    return (number - 1) % GROUP_SIZE == 0 ? group : "%s/block-%012d".formatted(group, number);
  }

  /** Creates the znodes with numbers in the range, whose ends must be multiples of 100. */
  static void fill(String address, int from, int to)
      throws IOException, InterruptedException, KeeperException {
    fill(address, to - from, number -> path(from + number));
  }

  /** Creates znodes with the given paths. The count must be a multiple of 100. */
  static void fill(String address, int count, IntFunction<String> path)
      throws IOException, InterruptedException, KeeperException {
    var client = connect(address);
    try {
      new TreeFiller(client).create(count, path);
    } finally {
      client.close();
    }
  }

  /** The count must be a multiple of 100. */
  private void create(int count, IntFunction<String> path)
      throws InterruptedException, KeeperException {
    for (int first = 0; first < count; first += BATCH_SIZE) {
      inFlight.acquire(BATCH_WEIGHT);
      client.multi(batch(first, path), (code, _, _, _) -> finish(code, BATCH_WEIGHT), null);
    }
    awaitAll();
  }

  private List<Op> batch(int first, IntFunction<String> path) {
    List<Op> operations = new ArrayList<>();
    for (int number = first; number < first + BATCH_SIZE; number++) {
      byte[] value = new byte[VALUE_BYTES];
      random.nextBytes(value);
      operations.add(
          Op.create(path.apply(number), value, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
    }
    return operations;
  }

  private void finish(int code, int permits) {
    failure.compareAndSet(0, code);
    inFlight.release(permits);
  }

  private void awaitAll() throws InterruptedException, KeeperException {
    inFlight.acquire(MAX_IN_FLIGHT);
    inFlight.release(MAX_IN_FLIGHT);
    if (failure.get() != 0) {
      throw KeeperException.create(KeeperException.Code.get(failure.get()));
    }
  }
}
