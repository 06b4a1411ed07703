package dev.quorate.zookeeper.znode;

import dev.quorate.zookeeper.session.Connection;
import dev.quorate.zookeeper.session.RequestFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.AsyncCallback.Children2Callback;
import org.apache.zookeeper.AsyncCallback.StatCallback;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.common.PathUtils;
import org.apache.zookeeper.data.Stat;

/**
 * A read-only session for browsing the znodes of one server. It reads metadata and children, but
 * never data. Also has static helpers for znode paths.
 */
public final class ZnodeBrowser implements AutoCloseable {
  private final Connection connection;

  public ZnodeBrowser(Connection connection) {
    this.connection = connection;
  }

  /** Returns why a text is not a valid znode path; empty if it is valid. */
  public static Optional<String> findPathError(String path) {
    try {
      PathUtils.validatePath(path);
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(e.getMessage());
    }
  }

  /** Returns the path and all its ancestors except the root, from the top down. */
  public static SortedSet<String> pathAndAncestors(String path) {
    var paths = new TreeSet<String>();
    for (int end = path.length(); end > 0; end = path.lastIndexOf('/', end - 1)) {
      paths.add(path.substring(0, end));
    }
    return paths;
  }

  /** A request for a znode's metadata, and optionally for the names of its children. */
  public record Query(String path, boolean listsChildren) {}

  /** Sends all queries at the same time. The first call waits for the session to open. */
  public List<ZnodeLookup> lookUp(List<Query> queries) throws RequestFailedException {
    return connection.call(client -> {
      var lookups = new ArrayList<ZnodeLookup>();
      long timeout = connection.requestTimeout().toMillis();
      for (var response : queries.stream().map(query -> send(client, query)).toList()) {
        try {
          lookups.add(response.get(timeout, TimeUnit.MILLISECONDS).toLookup());
        } catch (TimeoutException _) {
          throw new RequestFailedException("no response within %d ms".formatted(timeout));
        }
      }
      return lookups;
    });
  }

  static CompletableFuture<Response> send(ZooKeeper client, Query query) {
    var response = new CompletableFuture<Response>();
    Children2Callback listed =
        (code, path, _, names, stat) -> response.complete(new Response(code, path, stat, names));
    StatCallback checked =
        (code, path, _, stat) -> response.complete(new Response(code, path, stat, List.of()));
    if (query.listsChildren()) {
      client.getChildren(query.path(), false, listed, null);
    } else {
      client.exists(query.path(), false, checked, null);
    }
    return response;
  }

  record Response(int code, String path, Stat stat, List<String> children) {
    ZnodeLookup toLookup() throws KeeperException {
      return switch (KeeperException.Code.get(code)) {
        case OK ->
            new ZnodeLookup.Found(ZnodeMetadata.of(stat), children.stream().sorted().toList());
        case NONODE -> new ZnodeLookup.NotFound();
        case NOAUTH -> new ZnodeLookup.Denied();
        default -> throw KeeperException.create(KeeperException.Code.get(code), path);
      };
    }
  }

  @Override
  public void close() {
    connection.close();
  }
}
