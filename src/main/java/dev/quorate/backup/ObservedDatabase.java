package dev.quorate.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import org.apache.jute.InputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * The database of a backup observer. The leader sends a fuzzy snapshot, which ZooKeeper does not
 * always complete correctly. Usually the result can be shown to be exact, and then a backup need
 * not load the observer's files again.
 */
public class ObservedDatabase extends ZKDatabase {
  public ObservedDatabase(FileTxnSnapLog files) {
    super(files);
  }

  @Override
  public DataTree createDataTree() {
    return new CheckedTree();
  }

  /** Returns whether the tree is the leader's state at its last zxid. Stop the observer first. */
  public boolean isExact() {
    return ((CheckedTree) dataTree).isExact();
  }

  /** Like {@link OfflineDatabase#writeBackup}. */
  public DataSummary writeBackup(Path file) throws IOException {
    var summary = DataSummary.of(dataTree);
    SnapshotWriter.of(dataTree, sessionsWithTimeouts).writeGzipped(file, Optional.of(summary));
    return summary;
  }

  private static final class CheckedTree extends DataTree {
    private volatile boolean isSnapshotUsable;
    private volatile long newestSnapshotZxid;
    private volatile boolean matchesLastDigest = true;

    /**
     * A snapshot lacks the ACLs that were first used while it was written. No digest shows that.
     */
    @Override
    public void deserialize(InputArchive archive, String tag) throws IOException {
      super.deserialize(archive, tag);
      boolean hasAllAcls = true;
      long newest = 0;
      for (var paths = new ArrayDeque<>(List.of("")); !paths.isEmpty(); ) {
        var path = paths.pop();
        var node = getNode(path);
        hasAllAcls &= PortableDataTree.hasKnownAcl(this, node);
        if (!path.equals(ZooDefs.CONFIG_NODE)) {
          newest = Math.max(newest, Math.max(node.stat.getMzxid(), node.stat.getPzxid()));
        }
        node.getChildren().forEach(child -> paths.push(path + "/" + child));
      }
      newestSnapshotZxid = newest;
      isSnapshotUsable = hasAllAcls;
    }

    /** The children belong to a later znode with the same path, and would be detached from it. */
    @Override
    public void deleteNode(String path, long zxid) throws NoNodeException {
      var node = getNode(path);
      if (node != null && !node.getChildren().isEmpty()) {
        isSnapshotUsable = false;
      }
      super.deleteNode(path, zxid);
    }

    /** ZooKeeper calls this after each transaction. */
    @Override
    public boolean compareDigest(TxnHeader header, Record transaction, TxnDigest digest) {
      matchesLastDigest =
          digest != null
              && digest.getVersion() == PortableDataTree.DIGEST_VERSION
              && digest.getTreeDigest() == getTreeDigest();
      return super.compareDigest(header, transaction, digest);
    }

    boolean isExact() {
      return isSnapshotUsable && newestSnapshotZxid <= lastProcessedZxid && matchesLastDigest;
    }
  }
}
