package dev.quorate.backup.format;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.KeeperException.NodeExistsException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.TxnLogEntry;
import org.apache.zookeeper.txn.CreateSessionTxn;
import org.apache.zookeeper.txn.TxnDigest;

/**
 * A data tree that applies the transactions of a log and checks the result. Backups, imports and
 * point-in-time recovery all use it.
 *
 * <p>A digest covers the whole tree, so the last one decides. Earlier ones can differ for valid
 * data: a fuzzy snapshot contains some later changes, even from the transaction after its own
 * digest. A log without digests, as before ZooKeeper 3.6, is checked for transactions that do not
 * fit the znodes, which are then the only sign that the end of an epoch is missing.
 */
final class ReplayedDataTree extends FuzzyDataTree {
  /** A fuzzy snapshot may lack a parent only if a later transaction deletes it. */
  private final SortedSet<String> missingParents = new TreeSet<>();

  private long snapshotEndZxid;
  private String conflict;
  private boolean touchesFullCounter;

  /** The first of the transactions since the last matching digest; 0 if there is none. */
  private long mismatchZxid;

  /** The error in this leader's last digest, usually 0; empty if the data is not verified. */
  private OptionalLong digestError = OptionalLong.empty();

  /** Visits all znodes outside {@code /zookeeper}, parents first. */
  void forEachApplicationZnode(BiConsumer<String, DataNode> visitor) {
    forEachZnode(
        this,
        (path, node) -> {
          if (!isSystemPath(path)) {
            visitor.accept(path, node);
          }
        });
  }

  private static boolean isSystemPath(String path) {
    return (path + "/").startsWith(ZooDefs.ZOOKEEPER_NODE_SUBTREE);
  }

  /**
   * Prepares a loaded snapshot for the replay of its log.
   *
   * @param endZxid the last transaction that the snapshot is known to contain
   */
  void prepareReplay(long endZxid) throws IOException {
    snapshotEndZxid = endZxid;
    compare(recordedZxid() == lastProcessedZxid ? recordedDigest() : null, false);
    markUnknownAcls();
  }

  void requireSuccessor(TxnLogEntry entry) throws MissingTransactionsException {
    if (!TxnLogFiles.isSuccessor(entry.getHeader().getZxid(), lastProcessedZxid)) {
      throw new MissingTransactionsException(lastProcessedZxid, entry.getHeader().getZxid());
    }
  }

  /** Applies the next transaction. Call {@link #findMismatch} after the last one. */
  void apply(TxnLogEntry entry) throws IOException {
    requireSuccessor(entry);
    var header = entry.getHeader();
    if (entry.getTxn() instanceof CreateSessionTxn session) {
      sessionTimeouts().put(header.getClientId(), session.getTimeOut());
    } else if (header.getType() == ZooDefs.OpCode.closeSession) {
      sessionTimeouts().remove(header.getClientId());
    }
    if (lastProcessedZxid <= snapshotEndZxid) {
      mismatchZxid = 0;
    }
    if (header.getZxid() != lastProcessedZxid + 1) {
      digestError = OptionalLong.empty();
    }
    var root = getNode("/");
    long rootDigest = root.getDigest();
    conflict = null;
    touchesFullCounter = false;
    processTxn(header, entry.getTxn());
    if (conflict != null && entry.getDigest() == null) {
      throw new IOException(describeMismatch(lastProcessedZxid, conflict));
    }
    boolean isRootWritten = root.stat.getVersion() != 0 || root.stat.getAversion() != 0;
    compare(
        entry.getDigest(), touchesFullCounter || (isRootWritten && root.getDigest() != rootDigest));
  }

  /**
   * A leader miscalculates a digest if a write to {@code /} and a change of its children are in
   * flight together, and if a sequence counter overflows. It logs all digests with the same error
   * until no request is in flight.
   */
  private void compare(TxnDigest digest, boolean mayBeMiscalculated) {
    if (digest == null || digest.getVersion() != DIGEST_VERSION) {
      return;
    }
    long error = digest.getTreeDigest() - getTreeDigest();
    if (error == 0
        || (digestError.isPresent() && (mayBeMiscalculated || error == digestError.getAsLong()))) {
      digestError = OptionalLong.of(error);
      mismatchZxid = 0;
    } else if (mismatchZxid == 0) {
      digestError = OptionalLong.empty();
      mismatchZxid = lastProcessedZxid;
    }
  }

  /** Describes since when the data differs from the digests; empty if the last one matched. */
  Optional<String> findMismatch() {
    return mismatchZxid == 0
        ? Optional.empty()
        : Optional.of(describeMismatch(mismatchZxid, "digest mismatch"));
  }

  static String describeMismatch(long zxid, String detail) {
    return ("transaction 0x%x does not match the data before it (%s). A log is missing, or the"
            + " files belong to different ensembles")
        .formatted(zxid, detail);
  }

  /** Describes something that the snapshot lacks and that no transaction has supplied. */
  Optional<String> findMissingData() {
    if (!missingParents.isEmpty()) {
      return Optional.of("the znode " + missingParents.first());
    }
    return findPathWithUnknownAcl().map(path -> "the ACL of " + path);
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
    var parentPath = path.substring(0, path.lastIndexOf('/'));
    var parent = getNode(parentPath);
    checkCounter(parent);
    if (parent == null) {
      missingParents.add(parentPath);
    } else if (mustFit(path, zxid) && parentCversion > parent.stat.getCversion() + 1L) {
      conflict = "it creates %s, but earlier children of its parent are missing".formatted(path);
    }
    super.createNode(path, data, acl, owner, parentCversion, zxid, time, result);
  }

  @Override
  public Stat setData(String path, byte[] data, int version, long zxid, long time)
      throws NoNodeException {
    var node = getNode(path);
    checkCounter(node);
    if (node != null && mustFit(path, zxid) && version - node.stat.getVersion() > 1) {
      conflict =
          "it writes version %d of %s, which has version %d"
              .formatted(version, path, node.stat.getVersion());
    }
    return super.setData(path, data, version, zxid, time);
  }

  @Override
  public void deleteNode(String path, long zxid) throws NoNodeException {
    missingParents.remove(path);
    checkCounter(getNode(path.substring(0, path.lastIndexOf('/'))));
    super.deleteNode(path, zxid);
  }

  private void checkCounter(DataNode node) {
    touchesFullCounter |= node != null && node.stat.getCversion() == Integer.MAX_VALUE;
  }

  private boolean mustFit(String path, long zxid) {
    return zxid > snapshotEndZxid && !isSystemPath(path);
  }
}
