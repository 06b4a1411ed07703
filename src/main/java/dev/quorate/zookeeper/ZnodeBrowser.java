package dev.quorate.zookeeper;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.common.PathUtils;
import org.apache.zookeeper.data.Stat;

/**
 * A read-only session for browsing the znodes of one server. It reads metadata and children, but
 * never data. Also has static helpers for znode paths.
 */
public final class ZnodeBrowser implements AutoCloseable {
  private final Connection connection;

  ZnodeBrowser(Connection connection) {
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

  /** Looks up one znode. The first call waits for the session to open. */
  public ZnodeLookup lookUp(String path) {
    try {
      return connection.call(() -> readZnode(path));
    } catch (RequestFailedException e) {
      return new ZnodeLookup.Failed(e.getMessage());
    }
  }

  private ZnodeLookup readZnode(String path) throws Exception {
    var stat = new Stat();
    try {
      var children = connection.curator().getChildren().storingStatIn(stat).forPath(path);
      return new ZnodeLookup.Found(ZnodeMetadata.of(stat), children.stream().sorted().toList());
    } catch (KeeperException.NoNodeException _) {
      return new ZnodeLookup.NotFound();
    } catch (KeeperException.NoAuthException _) {
      return new ZnodeLookup.Denied();
    }
  }

  @Override
  public void close() {
    connection.close();
  }
}
