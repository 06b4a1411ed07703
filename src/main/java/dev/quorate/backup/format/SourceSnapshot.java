package dev.quorate.backup.format;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * The state from which a replay starts: a server's snapshot, or an empty tree. A snapshot contains
 * all transactions up to its start zxid, and some of those up to its end zxid.
 */
final class SourceSnapshot {
  private final ReplayedDataTree tree = new ReplayedDataTree();
  private final Optional<Path> file;
  private long newestChangeZxid;
  private long newestWriteZxid;
  private long newestWriteTime;
  private long endZxid;

  private SourceSnapshot(Optional<Path> file) {
    this.file = file;
  }

  /** Returns the state before the first transaction. */
  static SourceSnapshot empty() {
    return new SourceSnapshot(Optional.empty());
  }

  /**
   * Loads a snapshot file.
   *
   * @throws IOException if the file is damaged or incomplete
   */
  static SourceSnapshot load(Path file) throws IOException {
    var snapshot = new SourceSnapshot(Optional.of(file));
    snapshot.tree.read(file);
    snapshot.tree.lastProcessedZxid = snapshot.startZxid();
    snapshot.findEnd();
    snapshot.tree.prepareReplay(snapshot.endZxid);
    return snapshot;
  }

  /** Before ZooKeeper 3.6, only the zxids of the znodes show that a snapshot is fuzzy. */
  private void findEnd() {
    tree.forEachApplicationZnode((_, node) -> {
      var stat = node.stat;
      newestChangeZxid = Math.max(newestChangeZxid, Math.max(stat.getMzxid(), stat.getPzxid()));
      if (stat.getMzxid() > newestWriteZxid) {
        newestWriteZxid = stat.getMzxid();
        newestWriteTime = stat.getMtime();
      }
    });
    endZxid = Math.max(startZxid(), Math.max(newestChangeZxid, tree.recordedZxid()));
  }

  /** Returns whether the snapshot has the result of a different transaction with the same zxid. */
  boolean contradicts(TxnHeader header) {
    return header.getZxid() == newestWriteZxid && header.getTime() != newestWriteTime;
  }

  /**
   * Returns whether a log that ends with this zxid continued until the snapshot was taken. After an
   * election, a snapshot may be named after the start of the epoch, which is not a transaction.
   */
  boolean isReachedBy(long lastLoggedZxid) {
    boolean startsEpoch = (int) startZxid() == 0;
    return lastLoggedZxid > 0 && lastLoggedZxid >= (startsEpoch ? newestChangeZxid : startZxid());
  }

  Optional<Path> file() {
    return file;
  }

  /** Returns the name for messages. */
  String name() {
    return file.map(Path::toString).orElse("the empty data tree");
  }

  long startZxid() {
    return file.map(TxnLogFiles::zxidOf).orElse(0L);
  }

  long endZxid() {
    return endZxid;
  }

  ReplayedDataTree tree() {
    return tree;
  }
}
