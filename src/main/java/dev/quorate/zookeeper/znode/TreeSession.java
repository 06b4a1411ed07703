package dev.quorate.zookeeper.znode;

import dev.quorate.zookeeper.session.Connection;
import dev.quorate.zookeeper.session.RequestFailedException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * A session for managing the znodes, ACLs and quotas of applications. Every request is idempotent,
 * so it is safe to repeat: it specifies the desired state instead of a change.
 */
public final class TreeSession implements AutoCloseable {
  private final Connection connection;
  private final CuratorFramework client;
  private final Runnable onClose;
  private final Set<String> keptSchemes = ConcurrentHashMap.newKeySet();

  public TreeSession(Connection connection) {
    this(connection, connection::close);
  }

  private TreeSession(Connection connection, Runnable onClose) {
    this.connection = connection;
    this.client = connection.curator();
    this.onClose = onClose;
  }

  /** Returns a view of this session whose {@link #close} only runs the given action. */
  public TreeSession borrow(Runnable onReturn) {
    var view = new TreeSession(connection, onReturn);
    view.keptSchemes.addAll(keptSchemes);
    return view;
  }

  /**
   * A new ACL for a znode.
   *
   * @param expected the state of the znode on which the change is based
   */
  public record AclChange(ZnodeWithAcl expected, List<AclEntry> acl) {
    public AclChange {
      acl = List.copyOf(acl);
    }
  }

  /** Reads a znode's ACL and stat; empty if the znode does not exist. */
  public Optional<ZnodeWithAcl> readAcl(String path) throws RequestFailedException {
    return connection.call(() -> {
      var stat = new Stat();
      try {
        return Optional.of(
            ZnodeWithAcl.of(client.getACL().storingStatIn(stat).forPath(path), stat));
      } catch (KeeperException.NoNodeException _) {
        return Optional.empty();
      }
    });
  }

  /** Reads the ACLs and stats of many znodes in one batch. Znodes that do not exist are omitted. */
  public Map<String, ZnodeWithAcl> readAcl(Collection<String> paths) throws RequestFailedException {
    return connection.call(() -> {
      var znodes = new ConcurrentHashMap<String, ZnodeWithAcl>();
      var responses =
          new PendingResponses(
              paths.size(), connection.requestTimeout(), KeeperException.Code.NONODE);
      for (var path : paths) {
        connection
            .zooKeeper()
            .getACL(
                path,
                null,
                (code, _, _, acl, stat) -> {
                  if (code == KeeperException.Code.OK.intValue()) {
                    znodes.put(path, ZnodeWithAcl.of(acl, stat));
                  }
                  responses.onResponse(code, path);
                },
                null);
      }
      responses.await();
      return znodes;
    });
  }

  /**
   * Reports every znode that is created at or below a path from now on.
   *
   * @param onWatchLost called when the watch has ended, which happens on every connection loss
   */
  public void watchCreations(String path, Consumer<String> onCreated, Runnable onWatchLost)
      throws RequestFailedException {
    connection.call(() -> {
      connection
          .zooKeeper()
          .addWatch(
              path,
              event -> {
                if (event.getType() == Watcher.Event.EventType.NodeCreated) {
                  onCreated.accept(event.getPath());
                } else if (event.getState() != Watcher.Event.KeeperState.SyncConnected) {
                  onWatchLost.run();
                }
              },
              AddWatchMode.PERSISTENT_RECURSIVE);
      return path;
    });
  }

  /** Ends the watch of {@link #watchCreations}, also on the server. */
  public void removeWatch(String path) throws RequestFailedException {
    connection.call(() -> {
      connection.zooKeeper().removeAllWatches(path, Watcher.WatcherType.Any, false);
      return path;
    });
  }

  /** Returns the names of a znode's children; empty if the znode does not exist. */
  public List<String> children(String path) throws RequestFailedException {
    return connection.call(() -> {
      try {
        return client.getChildren().forPath(path);
      } catch (KeeperException.NoNodeException _) {
        return List.of();
      }
    });
  }

  /** Creates a znode, but not its parents. Returns false if it already exists. */
  public boolean create(String path, List<AclEntry> acl, String data)
      throws RequestFailedException {
    return connection.call(() -> {
      try {
        var bytes = data.getBytes(StandardCharsets.UTF_8);
        sendSupported(acl, entries -> client.create().withACL(entries).forPath(path, bytes));
        return true;
      } catch (KeeperException.NodeExistsException _) {
        return false;
      }
    });
  }

  /**
   * Atomically creates several znodes with the same ACL. Returns false, and creates none, if one of
   * them already exists.
   *
   * @param data the data by path, in the order of creation
   */
  public boolean create(SortedMap<String, String> data, List<AclEntry> acl)
      throws RequestFailedException {
    return connection.call(() -> {
      try {
        connection
            .zooKeeper()
            .multi(
                data.entrySet().stream()
                    .map(node -> createOp(node.getKey(), acl, node.getValue()))
                    .toList());
        return true;
      } catch (KeeperException.NodeExistsException _) {
        return false;
      }
    });
  }

  private static Op createOp(String path, List<AclEntry> acl, String data) {
    return Op.create(path, data.getBytes(StandardCharsets.UTF_8), acls(acl), CreateMode.PERSISTENT);
  }

  /**
   * Replaces an unused znode, which may be a container or TTL znode, with a persistent one. Returns
   * false if it has data or children by now. A used znode must not be recreated: its sequential
   * children would be numbered from 0 again, and applications rely on those numbers being unique.
   */
  public boolean recreate(String path, ZnodeWithAcl expected, List<AclEntry> acl)
      throws RequestFailedException {
    return connection.call(() -> {
      try {
        connection
            .zooKeeper()
            .multi(List.of(Op.delete(path, expected.version()), createOp(path, acl, "")));
        return true;
      } catch (KeeperException.NotEmptyException
          | KeeperException.NoNodeException
          | KeeperException.BadVersionException _) {
        return false;
      }
    });
  }

  /**
   * Sets a znode's ACL. Returns false if the ACL has changed since it was read. Entries with a
   * scheme that the servers do not know grant nothing, so they are dropped if the servers reject
   * the ACL.
   */
  public boolean setAcl(String path, ZnodeWithAcl expected, List<AclEntry> acl)
      throws RequestFailedException {
    return connection.call(() -> {
      try {
        int version = expected.aclVersion();
        sendSupported(
            acl, sent -> client.setACL().withVersion(version).withACL(sent).forPath(path));
        return true;
      } catch (KeeperException.BadVersionException | KeeperException.NoNodeException _) {
        return false;
      }
    });
  }

  private interface AclRequest {
    void send(List<ACL> acl) throws Exception;
  }

  /**
   * Servers know x509 only with TLS, and sasl only with SASL. The first ACL that they accept drops
   * as few entries as possible.
   */
  private void sendSupported(List<AclEntry> acl, AclRequest request) throws Exception {
    var candidates =
        Stream.of(
                acl,
                onlyWith(acl, "x509", "sasl"),
                onlyWith(acl, "sasl"),
                onlyWith(acl, "x509"),
                onlyWith(acl))
            .filter(entries -> !entries.isEmpty())
            .distinct()
            .iterator();
    while (true) {
      try {
        request.send(acls(candidates.next()));
        return;
      } catch (KeeperException.InvalidACLException e) {
        if (!candidates.hasNext()) {
          throw e;
        }
      }
    }
  }

  private List<AclEntry> onlyWith(List<AclEntry> acl, String... optionalSchemes) {
    var schemes = new HashSet<>(List.of("world", "digest", "ip"));
    schemes.addAll(List.of(optionalSchemes));
    schemes.addAll(keptSchemes);
    return acl.stream().filter(entry -> schemes.contains(entry.scheme())).toList();
  }

  /**
   * Never drops the ACL entries of this scheme, because the servers that reject them are about to
   * support it.
   */
  public void keepScheme(String scheme) {
    keptSchemes.add(scheme);
  }

  /**
   * Sets the ACLs of many znodes in one batch.
   *
   * @return the paths whose ACL was changed
   */
  public Set<String> setAcl(Map<String, AclChange> changes) throws RequestFailedException {
    Set<String> changed = ConcurrentHashMap.newKeySet();
    Set<String> rejected = ConcurrentHashMap.newKeySet();
    connection.call(() -> {
      var responses =
          new PendingResponses(
              changes.size(),
              connection.requestTimeout(),
              KeeperException.Code.NONODE,
              KeeperException.Code.BADVERSION,
              KeeperException.Code.INVALIDACL);
      for (var aclChange : changes.entrySet()) {
        var path = aclChange.getKey();
        connection
            .zooKeeper()
            .setACL(
                path,
                acls(aclChange.getValue().acl()),
                aclChange.getValue().expected().aclVersion(),
                (code, _, _, _) -> {
                  if (code == KeeperException.Code.OK.intValue()) {
                    changed.add(path);
                  } else if (code == KeeperException.Code.INVALIDACL.intValue()) {
                    rejected.add(path);
                  }
                  responses.onResponse(code, path);
                },
                null);
      }
      responses.await();
      return changed;
    });
    for (var path : rejected) {
      var aclChange = changes.get(path);
      if (setAcl(path, aclChange.expected(), aclChange.acl())) {
        changed.add(path);
      }
    }
    return changed;
  }

  /** Returns whether the server has authenticated this session as the superuser. */
  public boolean isSuperuser() throws RequestFailedException {
    return connection.call(() -> connection.isSuperuser());
  }

  /** Reads a znode's data; empty if the znode does not exist. */
  public Optional<String> read(String path) throws RequestFailedException {
    return connection.call(() -> {
      try {
        var data = client.getData().forPath(path);
        return Optional.of(data == null ? "" : new String(data, StandardCharsets.UTF_8));
      } catch (KeeperException.NoNodeException _) {
        return Optional.empty();
      }
    });
  }

  /** Replaces a znode's data. */
  public void write(String path, String data) throws RequestFailedException {
    connection.call(() -> client.setData().forPath(path, data.getBytes(StandardCharsets.UTF_8)));
  }

  /** Deletes a znode and its subtree. Also succeeds if the znode does not exist. */
  public void deleteRecursively(String path) throws RequestFailedException {
    connection.call(() -> client.delete().quietly().deletingChildrenIfNeeded().forPath(path));
  }

  Connection connection() {
    return connection;
  }

  private static List<ACL> acls(List<AclEntry> acl) {
    return acl.stream().map(AclEntry::toAcl).toList();
  }

  @Override
  public void close() {
    onClose.run();
  }

  /**
   * Waits for the responses to a batch of asynchronous ZooKeeper requests, and keeps the first
   * error.
   */
  private static final class PendingResponses {
    private final CountDownLatch pending;
    private final Duration timeout;
    private final Set<KeeperException.Code> acceptedCodes;
    private final AtomicReference<KeeperException> failure = new AtomicReference<>();

    /**
     * Prepares to wait for a number of responses.
     *
     * @param timeout the time within which all responses must arrive
     * @param acceptedCodes the result codes that the caller accepts besides {@code OK}
     */
    PendingResponses(int requests, Duration timeout, KeeperException.Code... acceptedCodes) {
      this.pending = new CountDownLatch(requests);
      this.timeout = timeout;
      this.acceptedCodes = Set.of(acceptedCodes);
    }

    void onResponse(int resultCode, String path) {
      var code = KeeperException.Code.get(resultCode);
      if (code != KeeperException.Code.OK && !acceptedCodes.contains(code)) {
        failure.compareAndSet(null, KeeperException.create(code, path));
      }
      pending.countDown();
    }

    /** Waits for all responses. Throws the first error, or if the timeout expires. */
    void await() throws InterruptedException, KeeperException, RequestFailedException {
      if (!pending.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new RequestFailedException("no response within " + timeout.toMillis() + " ms");
      }
      if (failure.get() != null) {
        throw failure.get();
      }
    }
  }
}
