package dev.quorate.backup.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.apache.jute.OutputArchive;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/**
 * A real server that writes snapshots while several clients send seeded random requests. The
 * snapshot pauses between znodes, so that it is fuzzy however the threads are scheduled.
 */
final class BusyServer implements AutoCloseable {
  private static final int CLIENTS = 3;
  private static final int APPLICATIONS = 3;
  private static final String MARKER = "/marker";

  private final Random random;
  private final ZooKeeperServer server;
  private final NIOServerCnxnFactory connections = new NIOServerCnxnFactory();
  private final List<ZooKeeper> clients = new ArrayList<>();

  /** A client needs 100 ms to close, long after the server has ended its session. */
  private final ExecutorService closer = Executors.newCachedThreadPool();

  private final Semaphore deleteStarted = new Semaphore(0);
  private final Semaphore snapshotFinished = new Semaphore(0);
  private volatile boolean interruptsDelete;
  private boolean isWriting;
  private String markedApplication;

  /** ZooKeeper's tree, with two places at which a thread waits for the other. */
  private final class PausingTree extends DataTree {
    @Override
    public void serializeNodeData(OutputArchive archive, String path, DataNode node)
        throws IOException {
      super.serializeNodeData(archive, path, node);
      if (interruptsDelete && path.equals(markedApplication)) {
        clients.getFirst().delete(path + MARKER, -1, (_, _, _) -> {}, null);
        deleteStarted.acquireUninterruptibly();
        isWriting = false;
      } else if (isWriting && random.nextInt(4) == 0) {
        write();
      }
    }

    @Override
    public void deleteNode(String path, long zxid) throws NoNodeException {
      super.deleteNode(path, zxid);
      if (interruptsDelete && path.endsWith(MARKER)) {
        deleteStarted.release();
        snapshotFinished.acquireUninterruptibly();
      }
    }
  }

  BusyServer(Path dataDir, long seed) throws Exception {
    random = new Random(seed);
    var files = new FileTxnSnapLog(dataDir.toFile(), dataDir.toFile());
    var database =
        new ZKDatabase(files) {
          @Override
          public DataTree createDataTree() {
            return new PausingTree();
          }
        };
    server = new ZooKeeperServer(files, 10_000, -1, -1, -1, database, "");
    connections.configure(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    connections.startup(server);
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(connect());
    }
    for (int i = 0; i < APPLICATIONS; i++) {
      clients.getFirst().create("/app-" + i, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
  }

  private ZooKeeper connect() throws Exception {
    var client = new ZooKeeper("127.0.0.1:" + connections.getLocalPort(), 200_000, _ -> {});
    client.exists("/", false);
    return client;
  }

  DataTree tree() {
    return server.getZKDatabase().getDataTree();
  }

  /**
   * Starts a new log file and writes a snapshot. Every third snapshot ends in the middle of a
   * delete, which leaves no zxid in it. No request is in flight when this method returns.
   */
  void writeFuzzySnapshot() throws Exception {
    server.getZKDatabase().rollLog();
    markedApplication = randomApplication();
    var marker = markedApplication + MARKER;
    clients.getFirst().create(marker, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    interruptsDelete = random.nextInt(3) == 0;
    isWriting = true;
    server.takeSnapshot(false);
    isWriting = false;
    if (interruptsDelete) {
      interruptsDelete = false;
      snapshotFinished.release();
      clients.getFirst().exists(marker, false);
    } else {
      clients.getFirst().delete(marker, -1);
    }
    if (random.nextBoolean()) {
      write();
    }
  }

  /** Sends some requests from all clients at the same time. Many of them fail, which is logged. */
  private void write() {
    Stream.generate(() -> send(clients.get(random.nextInt(CLIENTS))))
        .limit(1 + random.nextInt(30))
        .toList()
        .forEach(CompletableFuture::join);
    if (random.nextInt(20) == 0) {
      replaceSession();
    }
  }

  private CompletableFuture<Void> send(ZooKeeper client) {
    var done = new CompletableFuture<Void>();
    Runnable finish = () -> done.complete(null);
    var path = randomPath();
    switch (random.nextInt(12)) {
      case 0, 1, 2 ->
          client.create(
              path, randomData(), randomAcl(), randomMode(), (_, _, _, _) -> finish.run(), null);
      case 3, 4, 5 -> client.delete(path, -1, (_, _, _) -> finish.run(), null);
      case 6 -> client.setData(path, randomData(), -1, (_, _, _, _) -> finish.run(), null);
      case 7 -> client.setACL(path, randomAcl(), -1, (_, _, _, _) -> finish.run(), null);
      case 8 -> client.setData("/", randomData(), -1, (_, _, _, _) -> finish.run(), null);
      default -> client.multi(randomMulti(path), (_, _, _, _) -> finish.run(), null);
    }
    return done;
  }

  private List<Op> randomMulti(String path) {
    var create = Op.create(path, randomData(), randomAcl(), CreateMode.PERSISTENT);
    var createChild = Op.create(path + "/a", randomData(), randomAcl(), randomMode());
    var delete = Op.delete(path, -1);
    return switch (random.nextInt(4)) {
      case 0 -> List.of(create, createChild);
      case 1 -> List.of(Op.delete(path + "/a", -1), delete);
      case 2 -> List.of(delete, create, createChild);
      default -> List.of(Op.setData(randomPath(), randomData(), -1), delete);
    };
  }

  /** Ends a session with its ephemeral znodes. */
  private void replaceSession() {
    try {
      var ending = clients.set(CLIENTS - 1, connect());
      server.closeSession(ending.getSessionId());
      clients.getFirst().setData("/", null, -1);
      closer.execute(() -> closeQuietly(ending));
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private String randomApplication() {
    return "/app-" + random.nextInt(APPLICATIONS);
  }

  /** There are few paths, so that znodes are often deleted and created again during a snapshot. */
  private String randomPath() {
    var path = new StringBuilder(random.nextInt(8) == 0 ? "" : randomApplication());
    for (int depth = random.nextInt(2); depth >= 0; depth--) {
      path.append(random.nextBoolean() ? "/a" : "/b");
    }
    return path.toString();
  }

  private byte[] randomData() {
    return Integer.toString(random.nextInt()).getBytes(UTF_8);
  }

  private CreateMode randomMode() {
    return random.nextInt(4) == 0 ? CreateMode.EPHEMERAL : CreateMode.PERSISTENT;
  }

  /** Most of these ACLs are new, so they are missing in the table at the start of a snapshot. */
  private List<ACL> randomAcl() {
    var acl = new ArrayList<>(Ids.OPEN_ACL_UNSAFE);
    if (random.nextBoolean()) {
      acl.add(new ACL(ZooDefs.Perms.READ, new Id("ip", "127.0.1." + random.nextInt(100))));
    }
    return acl;
  }

  private static void closeQuietly(ZooKeeper client) {
    try {
      client.close();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() throws IOException {
    clients.forEach(client -> closer.execute(() -> closeQuietly(client)));
    closer.close();
    connections.shutdown();
    server.getTxnLogFactory().close();
  }
}
