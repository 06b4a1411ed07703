package dev.quorate.backup.format;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.apache.jute.InputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.KeeperException.NodeExistsException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * The database of a backup observer, which completes the leader's fuzzy snapshot with the
 * transactions that follow it. Usually the result can be shown to be exact, and then a backup needs
 * no snapshot file from the observer.
 */
public class ObservedDatabase extends ZKDatabase {
  private final EpochChangeCheck epochChanges;
  private final Object transactionLock = new Object();

  public ObservedDatabase(FileTxnSnapLog files, EpochChangeCheck epochChanges) {
    super(files);
    this.epochChanges = epochChanges;
  }

  @Override
  public DataTree createDataTree() {
    return new CheckedTree();
  }

  /** Returns whether the tree is the leader's state at its last zxid. Stop the observer first. */
  public boolean isExact() {
    return ((CheckedTree) dataTree).isExact();
  }

  /** Returns whether the transactions have supplied all ACLs that the snapshot lacked. */
  public boolean hasAllAcls() {
    return ((CheckedTree) dataTree).findPathWithUnknownAcl().isEmpty();
  }

  /** Like {@link OfflineDatabase#writeBackup}, but the file need not survive a power failure. */
  public DataSummary writeBackup(Path file) throws IOException {
    var summary = DataSummary.of(dataTree);
    SnapshotWriter.of(dataTree, sessionsWithTimeouts).writeGzipped(file, Optional.of(summary));
    return summary;
  }

  /**
   * Writes a backup while the observer runs. Its transactions wait in their queue meanwhile.
   *
   * @return empty unless a transaction's digest shows that the tree is exact; before that, the
   *     queue may have transactions that the snapshot needs
   */
  public Optional<DataSummary> writeBackupIfVerified(Path file) throws IOException {
    synchronized (transactionLock) {
      return ((CheckedTree) dataTree).hasMatchedOnce && isExact()
          ? Optional.of(writeBackup(file))
          : Optional.empty();
    }
  }

  @Override
  public DataTree.ProcessTxnResult processTxn(
      TxnHeader header, Record transaction, TxnDigest digest) {
    synchronized (transactionLock) {
      return super.processTxn(header, transaction, digest);
    }
  }

  private final class CheckedTree extends FuzzyDataTree {
    private volatile boolean hasSnapshot;
    private volatile long newestSnapshotZxid;
    private volatile boolean matchesLastDigest = true;
    private boolean hasMatchedOnce;

    /** A write can replace all that the missed writes have changed, so that its digest matches. */
    private boolean skipsVersion;

    @Override
    public void deserialize(InputArchive archive, String tag) throws IOException {
      super.deserialize(archive, tag);
      hasSnapshot = true;
      markUnknownAcls();
      forEachZnode(this, this::recordNewestZxid);
    }

    private void recordNewestZxid(String path, DataNode node) {
      long zxid = Math.max(node.stat.getMzxid(), node.stat.getPzxid());
      if (zxid > newestSnapshotZxid && !path.equals(ZooDefs.CONFIG_NODE)) {
        newestSnapshotZxid = zxid;
      }
    }

    /** Loading the observer's own files is not checked, because their snapshot can be fuzzy. */
    @Override
    public ProcessTxnResult processTxn(TxnHeader header, Record transaction) {
      if (isInitialized()) {
        epochChanges.beforeTransaction(lastProcessedZxid, header.getZxid());
      }
      skipsVersion = false;
      return super.processTxn(header, transaction);
    }

    @Override
    public void createNode(
        String path,
        byte[] data,
        List<ACL> acl,
        long owner,
        int parentCversion,
        long zxid,
        long time,
        Stat result)
        throws NoNodeException, NodeExistsException {
      checkVersion(
          path.substring(0, path.lastIndexOf('/')), StatPersisted::getCversion, parentCversion);
      super.createNode(path, data, acl, owner, parentCversion, zxid, time, result);
    }

    @Override
    public Stat setData(String path, byte[] data, int version, long zxid, long time)
        throws NoNodeException {
      checkVersion(path, StatPersisted::getVersion, version);
      return super.setData(path, data, version, zxid, time);
    }

    @Override
    public Stat setACL(String path, List<ACL> acl, int version) throws NoNodeException {
      checkVersion(path, StatPersisted::getAversion, version);
      return super.setACL(path, acl, version);
    }

    private void checkVersion(String path, ToIntFunction<StatPersisted> current, int next) {
      var node = getNode(path);
      skipsVersion |= node != null && next > current.applyAsInt(node.stat) + 1L;
    }

    /**
     * ZooKeeper calls this after each transaction, and logs a mismatch as an error. Mismatches are
     * normal until the transactions have completed the fuzzy snapshot.
     */
    @Override
    public boolean compareDigest(TxnHeader header, Record transaction, TxnDigest digest) {
      boolean matches =
          digest != null
              && digest.getVersion() == DIGEST_VERSION
              && digest.getTreeDigest() == getTreeDigest();
      // A failed request changes nothing, and has no digest.
      if (header.getType() != ZooDefs.OpCode.error) {
        matchesLastDigest = matches;
      }
      epochChanges.afterTransaction(header, digest, matches && !skipsVersion);
      hasMatchedOnce |= matches;
      return !hasMatchedOnce || super.compareDigest(header, transaction, digest);
    }

    boolean isExact() {
      return hasSnapshot
          && newestSnapshotZxid <= lastProcessedZxid
          && matchesLastDigest
          && hasAllAcls();
    }
  }
}
