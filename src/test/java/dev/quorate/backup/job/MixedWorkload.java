package dev.quorate.backup.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/**
 * Clients that send every kind of write until they are closed. They reuse their paths, so that
 * znodes are deleted and created again while a snapshot is written. The seed determines the
 * requests of each client, but not how they interleave.
 */
final class MixedWorkload implements AutoCloseable {
  static final int APPLICATIONS = 3;

  /** Low numbers are reused most. With fewer, later writes would repair a mistake of the copy. */
  private static final int DIRECTORIES = 30;

  private static final int CLIENTS = 3;
  private static final int SESSION_TIMEOUT_MILLIS = 20_000;
  private static final int TTL_MILLIS = 500;

  private final ExecutorService executor = Executors.newFixedThreadPool(CLIENTS);
  private final List<Future<?>> clients = new ArrayList<>();
  private final String address;
  private volatile boolean isStopped;

  MixedWorkload(String address, long seed) {
    this.address = address;
    var seeds = new SplittableRandom(seed);
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(executor.submit(new Client(seeds.split())));
    }
  }

  @Override
  public void close() throws ExecutionException {
    isStopped = true;
    executor.close();
    for (var client : clients) {
      if (client.state() == Future.State.FAILED) {
        throw new ExecutionException(client.exceptionNow());
      }
    }
  }

  private final class Client implements Callable<Void> {
    private final SplittableRandom random;
    private ZooKeeper session;

    Client(SplittableRandom random) {
      this.random = random;
    }

    @Override
    public Void call() throws Exception {
      while (!isStopped) {
        session = new ZooKeeper(address, SESSION_TIMEOUT_MILLIS, _ -> {});
        try {
          for (int left = random.nextInt(600); left > 0 && !isStopped; left--) {
            send();
          }
        } finally {
          session.close();
        }
      }
      return null;
    }

    private void send() throws InterruptedException, KeeperException {
      var path = randomPath();
      try {
        switch (random.nextInt(12)) {
          case 0, 1, 2 -> create(path, randomMode());
          case 3 -> session.delete(path, -1);
          case 4 -> session.setData(random.nextInt(50) == 0 ? "/" : path, randomData(), -1);
          case 5, 6 -> session.setACL(path, randomAcl(), -1);
          case 7 -> deleteRecursively(path);
          case 8, 9 -> recreateWithNewChild(path);
          default -> session.multi(randomMulti(path));
        }
      } catch (KeeperException.NoNodeException
          | KeeperException.NodeExistsException
          | KeeperException.NotEmptyException
          | KeeperException.NoChildrenForEphemeralsException _) {
        // The clients compete for the same paths. The leader logs these failures too.
      }
    }

    private void create(String path, CreateMode mode) throws InterruptedException, KeeperException {
      session.create(path, randomData(), randomAcl(), mode, null, mode.isTTL() ? TTL_MILLIS : -1);
    }

    private void deleteRecursively(String path) throws InterruptedException, KeeperException {
      for (var child : session.getChildren(path, false)) {
        deleteRecursively(path + "/" + child);
      }
      session.delete(path, -1);
    }

    /** Job queues and lock recipes do this. */
    private void recreateWithNewChild(String path) throws InterruptedException, KeeperException {
      deleteRecursively(path);
      create(path, random.nextBoolean() ? CreateMode.PERSISTENT : CreateMode.CONTAINER);
      create(path + "/job-" + random.nextInt(1000), randomMode());
    }

    private List<Op> randomMulti(String path) {
      var create = Op.create(path, randomData(), randomAcl(), CreateMode.PERSISTENT);
      var createChild =
          Op.create(path + "/job-", randomData(), randomAcl(), CreateMode.PERSISTENT_SEQUENTIAL);
      return switch (random.nextInt(3)) {
        case 0 -> List.of(create, createChild);
        case 1 -> List.of(Op.delete(path, -1), create, createChild);
        default -> List.of(Op.check(path, -1), Op.setData(randomPath(), null, -1), createChild);
      };
    }

    private String randomPath() {
      var directory =
          "/app-%d/dir-%d"
              .formatted(
                  random.nextInt(APPLICATIONS), random.nextInt(1 + random.nextInt(DIRECTORIES)));
      return random.nextInt(4) == 0 ? directory + "/a" : directory;
    }

    private CreateMode randomMode() {
      var modes = CreateMode.values();
      return random.nextBoolean() ? CreateMode.PERSISTENT : modes[random.nextInt(modes.length)];
    }

    private byte[] randomData() {
      return Integer.toString(random.nextInt()).getBytes(UTF_8);
    }

    /** A new ACL is missing in the table at the start of a snapshot that is being written. */
    private List<ACL> randomAcl() {
      var acl = new ArrayList<>(Ids.OPEN_ACL_UNSAFE);
      if (random.nextBoolean()) {
        acl.add(new ACL(ZooDefs.Perms.READ, new Id("digest", random.nextInt(100_000) + ":hash")));
      }
      return acl;
    }
  }
}
