package dev.quorate.zookeeper.znode;

import dev.quorate.zookeeper.session.Connection;
import dev.quorate.zookeeper.session.RequestFailedException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * Reads whole subtrees and writes batches of operations. Unlike those of a {@link TreeSession}, its
 * writes must not be repeated without reading first.
 */
public record SubtreeSession(TreeSession session) implements AutoCloseable {
  private static final int MAX_PENDING_READS = 1000;
  private static final int READ_TIMEOUT_SECONDS = 60;

  /** Covers the headers and the stat of one read in a batch. */
  private static final int READ_OVERHEAD_BYTES = 128;

  private static final Op FAILING_CHECK = Op.check("/zookeeper", Integer.MAX_VALUE);

  /**
   * Commits the operations atomically. After a failure, they may or may not have been committed.
   */
  public void commit(List<Op> operations) throws RequestFailedException {
    connection().call(client -> client.multi(operations));
  }

  /**
   * Returns whether the servers accept an ACL. The test changes nothing, because its multi always
   * fails.
   */
  public boolean accepts(List<ACL> acl) throws RequestFailedException {
    return connection()
        .call(client -> {
          try {
            var create = Op.create("/acl-test", null, acl, CreateMode.PERSISTENT_SEQUENTIAL);
            client.multi(List.of(create, FAILING_CHECK));
          } catch (KeeperException.InvalidACLException _) {
            return false;
          } catch (KeeperException.BadVersionException _) {
            // The create was valid.
          }
          return true;
        });
  }

  /** Replaces the ACL of a znode. */
  public void setAcl(String path, List<ACL> acl) throws RequestFailedException {
    connection().call(client -> client.setACL(path, acl, -1));
  }

  /**
   * Reads a znode and its descendants by path, including every write that was committed before this
   * call.
   */
  public NavigableMap<String, ZnodeState> read(String root) throws RequestFailedException {
    return read(root, Map.of(), 0);
  }

  /**
   * Like {@link #read(String)}, but reads znodes that the caller has just created in batches, which
   * is many times faster. Their sizes are known, and so is their ACL while its version is 0.
   *
   * @param maxBytes the size limit for the request and the response of a batch
   */
  public NavigableMap<String, ZnodeState> read(
      String root, Map<String, ZnodeState> created, int maxBytes) throws RequestFailedException {
    return connection()
        .call(client -> {
          var synced = new CompletableFuture<Boolean>();
          client.sync(root, (code, path, _) -> complete(synced, code, path, () -> true), null);
          synced.get(READ_TIMEOUT_SECONDS, TimeUnit.SECONDS);
          var batched = readInBatches(client, created, maxBytes);
          var znodes = new TreeMap<String, ZnodeState>();
          var paths = new ArrayDeque<>(List.of(root));
          var pending = new ArrayDeque<PendingRead>();
          while (!paths.isEmpty() || !pending.isEmpty()) {
            while (!paths.isEmpty() && pending.size() < MAX_PENDING_READS) {
              var path = paths.remove();
              pending.add(batched.containsKey(path) ? batched.get(path) : startRead(client, path));
            }
            var read = pending.remove();
            var data = read.data().get(READ_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            var acl = read.acl().get(READ_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (data != null && acl != null) {
              znodes.put(read.path(), toState(data, acl));
              if (data.stat().getNumChildren() > 0) {
                session
                    .children(read.path())
                    .forEach(child -> paths.add(read.path() + "/" + child));
              }
            }
          }
          return znodes;
        });
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record Data(byte[] bytes, Stat stat) {}

  private record PendingRead(
      String path, CompletableFuture<Data> data, CompletableFuture<List<ACL>> acl) {}

  private static Map<String, PendingRead> readInBatches(
      ZooKeeper client, Map<String, ZnodeState> created, int maxBytes)
      throws KeeperException, InterruptedException {
    var reads = new HashMap<String, PendingRead>();
    for (var batch : toBatches(created, maxBytes)) {
      var results = client.multi(batch.stream().map(Op::getData).toList()).iterator();
      for (var path : batch) {
        if (results.next() instanceof OpResult.GetDataResult result
            && result.getStat().getAversion() == 0) {
          var data =
              CompletableFuture.completedFuture(new Data(result.getData(), result.getStat()));
          reads.put(
              path,
              new PendingRead(
                  path, data, CompletableFuture.completedFuture(created.get(path).acl())));
        }
      }
    }
    return reads;
  }

  private static List<List<String>> toBatches(Map<String, ZnodeState> znodes, int maxBytes) {
    var batches = new ArrayList<List<String>>();
    long bytes = 0;
    for (var znode : znodes.entrySet()) {
      int size =
          READ_OVERHEAD_BYTES
              + znode.getValue().size()
              + znode.getKey().getBytes(StandardCharsets.UTF_8).length;
      if (batches.isEmpty()
          || bytes + size > maxBytes
          || batches.getLast().size() == MAX_PENDING_READS) {
        batches.add(new ArrayList<>());
        bytes = 0;
      }
      batches.getLast().add(znode.getKey());
      bytes += size;
    }
    return batches;
  }

  private static PendingRead startRead(ZooKeeper client, String path) {
    var read = new PendingRead(path, new CompletableFuture<>(), new CompletableFuture<>());
    client.getData(
        path,
        false,
        (code, _, _, bytes, stat) -> complete(read.data(), code, path, () -> new Data(bytes, stat)),
        null);
    client.getACL(
        path, null, (code, _, _, acl, _) -> complete(read.acl(), code, path, () -> acl), null);
    return read;
  }

  /** The result is null if the znode does not exist. */
  private static <T> void complete(
      CompletableFuture<T> result, int code, String path, Supplier<T> value) {
    switch (KeeperException.Code.get(code)) {
      case OK -> result.complete(value.get());
      case NONODE -> result.complete(null);
      default ->
          result.completeExceptionally(
              KeeperException.create(KeeperException.Code.get(code), path));
    }
  }

  /** Clients see twice the counter, minus the number of children, as the cversion. */
  private static ZnodeState toState(Data data, List<ACL> acl) {
    var stat = data.stat();
    return new ZnodeState(
        data.bytes(),
        acl,
        stat.getVersion(),
        (stat.getCversion() + stat.getNumChildren()) >>> 1,
        stat.getEphemeralOwner() == 0 ? CreateMode.PERSISTENT : CreateMode.EPHEMERAL,
        -1,
        stat.getCzxid());
  }

  private Connection connection() {
    return session.connection();
  }

  @Override
  public void close() {
    session.close();
  }
}
