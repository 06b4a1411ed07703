package dev.quorate.backup.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.DataNode;

/**
 * A data tree that transactions can complete from any fuzzy snapshot. ZooKeeper's own tree loses
 * children of recreated znodes, and confuses the ACLs that the snapshot lacks.
 */
class FuzzyDataTree extends PortableDataTree {
  private static final List<ACL> UNKNOWN_ACL = List.of(new ACL(0, new Id("unknown", "")));

  private final List<String> pathsWithUnknownAcl = new ArrayList<>();

  /**
   * Call this before the first transaction. A snapshot starts with the table of ACLs, so it lacks
   * those that were first used while it was written. Their numbers would be confused with those
   * that the transactions assign, so they are replaced with a placeholder.
   */
  final void markUnknownAcls() throws IOException {
    forEachZnode(
        this,
        (path, node) -> {
          if (!hasKnownAcl(node)) {
            pathsWithUnknownAcl.add(path);
          }
        });
    // All unknown numbers must be released before the placeholder is assigned one of them.
    replaceUnknownAcls(null);
    replaceUnknownAcls(UNKNOWN_ACL);
  }

  private boolean hasKnownAcl(DataNode node) {
    try {
      return getACL(node) != null;
    } catch (RuntimeException _) {
      return false;
    }
  }

  private void replaceUnknownAcls(List<ACL> acl) throws IOException {
    try {
      for (var path : pathsWithUnknownAcl) {
        setACL(path, acl, getNode(path).stat.getAversion());
      }
    } catch (NoNodeException e) {
      throw new IOException(e);
    }
  }

  /** Returns a znode whose ACL no transaction has supplied. No digest shows that. */
  final Optional<String> findPathWithUnknownAcl() {
    return pathsWithUnknownAcl.stream()
        .filter(path -> getNode(path) != null && getACL(getNode(path)).equals(UNKNOWN_ACL))
        .findFirst();
  }

  /**
   * Also deletes the children. They can only stem from a fuzzy snapshot of a later znode with the
   * same path, and ZooKeeper would not attach them to that znode when the log creates it.
   */
  @Override
  public void deleteNode(String path, long zxid) throws NoNodeException {
    var node = getNode(path);
    if (node != null) {
      for (var child : List.copyOf(node.getChildren())) {
        deleteNode(path + "/" + child, zxid);
      }
    }
    super.deleteNode(path, zxid);
  }
}
