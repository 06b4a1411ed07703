package dev.quorate.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.jute.InputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * The database of a backup observer. The leader sends a fuzzy snapshot, which ZooKeeper does not
 * always complete correctly. Usually the result can be shown to be exact, and then a backup needs
 * no snapshot file from the observer.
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

  /** Like {@link OfflineDatabase#writeBackup}, but the file need not survive a power failure. */
  public DataSummary writeBackup(Path file) throws IOException {
    var summary = DataSummary.of(dataTree);
    SnapshotWriter.of(dataTree, sessionsWithTimeouts).writeGzipped(file, Optional.of(summary));
    return summary;
  }

  private static final class CheckedTree extends DataTree {
    private volatile boolean isSnapshotUsable;
    private volatile long newestSnapshotZxid;
    private volatile boolean matchesLastDigest = true;
    private boolean hasMatchedOnce;

    /**
     * A snapshot lacks the ACLs that were first used while it was written. No digest shows that.
     */
    @Override
    public void deserialize(InputArchive archive, String tag) throws IOException {
      super.deserialize(archive, tag);
      isSnapshotUsable = true;
      PortableDataTree.forEachZnode(this, this::checkLoadedZnode);
    }

    private void checkLoadedZnode(String path, DataNode node) {
      if (!PortableDataTree.hasKnownAcl(this, node)) {
        isSnapshotUsable = false;
      }
      long zxid = Math.max(node.stat.getMzxid(), node.stat.getPzxid());
      if (zxid > newestSnapshotZxid && !path.equals(ZooDefs.CONFIG_NODE)) {
        newestSnapshotZxid = zxid;
      }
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

    /**
     * ZooKeeper calls this after each transaction, and logs a mismatch as an error. Mismatches are
     * normal until the transactions have completed the fuzzy snapshot.
     */
    @Override
    public boolean compareDigest(TxnHeader header, Record transaction, TxnDigest digest) {
      matchesLastDigest =
          digest != null
              && digest.getVersion() == PortableDataTree.DIGEST_VERSION
              && digest.getTreeDigest() == getTreeDigest();
      hasMatchedOnce |= matchesLastDigest;
      return !hasMatchedOnce || super.compareDigest(header, transaction, digest);
    }

    boolean isExact() {
      return isSnapshotUsable && newestSnapshotZxid <= lastProcessedZxid && matchesLastDigest;
    }
  }
}
