package dev.quorate.backup.format;

import dev.quorate.model.job.MemberLimits;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.commons.io.output.CountingOutputStream;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * The data tree and sessions of an ensemble at one zxid, loaded into memory with ZooKeeper's own
 * code. A member's snapshot is fuzzy and is consistent only together with the transaction log that
 * follows it. This class loads both as a server does, and writes a snapshot that needs no log.
 */
public final class OfflineDatabase {
  private final ReplayedDataTree tree;
  private final long currentEpoch;
  private Optional<Instant> lastReplayedTime = Optional.empty();

  OfflineDatabase(ReplayedDataTree tree, long currentEpoch) {
    this.tree = tree;
    this.currentEpoch = currentEpoch;
  }

  /**
   * Loads the snapshot and transaction logs of a member from {@code version-2} in the directory.
   *
   * @throws IOException if the files cannot be read or do not form a consistent state
   */
  public static OfflineDatabase loadFromMember(Path directory) throws IOException {
    return loadFromMember(directory, false);
  }

  /** The data of a divergent member is not compared with the leader's digests in its logs. */
  public static OfflineDatabase loadFromMember(Path directory, boolean isDivergent)
      throws IOException {
    var origin = isDivergent ? SourceLoader.Origin.DIVERGENT_MEMBER : SourceLoader.Origin.MEMBER;
    var files = directory.resolve("version-2");
    var snapshots = TxnLogFiles.listByZxid(files, "snapshot.");
    var logs = TxnLogFiles.listLogs(files);
    try {
      return new OfflineDatabase(
          SourceLoader.load(snapshots, logs, origin).snapshot().tree(),
          readEpoch(files.resolve("currentEpoch")));
    } catch (RejectedImportException e) {
      throw new IOException(e.problem().replace(files + File.separator, ""), e);
    }
  }

  /** A power loss can leave the file empty. The zxid of the data then gives the epoch. */
  private static long readEpoch(Path file) throws IOException {
    var text =
        Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1).strip() : "";
    return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
  }

  /**
   * Loads a backup file.
   *
   * @throws IOException if the file is damaged or is not a backup
   */
  public static OfflineDatabase loadFromBackup(Path file) throws IOException {
    var tree = new ReplayedDataTree();
    tree.readBackup(file);
    return new OfflineDatabase(tree, 0);
  }

  /**
   * Applies transactions from a log. Each transaction carries the digest of the resulting tree, so
   * a log that belongs to different data is detected.
   *
   * @param directory the directory with the log files
   * @param upTo the zxid of the last transaction to apply
   * @throws IOException if a transaction is missing or the log belongs to a different history
   */
  public void replay(Path directory, long upTo) throws IOException {
    replay(directory, upTo, (_, _, _) -> {});
  }

  /** Is called before a replayed transaction is applied. It must not change the tree. */
  public interface ReplayListener {
    void beforeTransaction(TxnHeader header, Record transaction, DataTree tree) throws IOException;
  }

  /** Like {@link #replay(Path, long)}, and shows each transaction to the listener. */
  public void replay(Path directory, long upTo, ReplayListener listener) throws IOException {
    try (var log = new TxnLogReader(directory, zxid())) {
      for (var entry = log.next();
          entry != null && Long.compareUnsigned(entry.getHeader().getZxid(), upTo) <= 0;
          entry = log.next()) {
        if (entry.getHeader().getZxid() > zxid()) {
          tree.requireSuccessor(entry);
          listener.beforeTransaction(entry.getHeader(), entry.getTxn(), tree);
          tree.apply(entry);
          lastReplayedTime = Optional.of(Instant.ofEpochMilli(entry.getHeader().getTime()));
        }
      }
    }
    var mismatch = tree.findMismatch();
    if (mismatch.isPresent()) {
      throw new IOException(mismatch.get());
    }
  }

  public DataSummary summary() {
    return DataSummary.of(tree);
  }

  /**
   * Writes a backup file. Verify it with {@link BackupFile#verify}.
   *
   * @param file must not exist
   * @return the summary to verify the file against
   */
  public DataSummary writeBackup(Path file) throws IOException {
    writer().writeGzipped(file, Optional.of(summary()));
    Fsync.file(file);
    return summary();
  }

  /** Writes the snapshot of {@link #writeMemberFiles} into a new gzip file. */
  public void writeGzippedMemberSnapshot(Path file) throws IOException {
    writer().writeGzipped(file, Optional.empty());
  }

  private SnapshotWriter writer() {
    return SnapshotWriter.of(tree, tree.sessionTimeouts());
  }

  /** Returns the size in bytes of the snapshot that a member would store. */
  public long snapshotSize() throws IOException {
    var countingOutputStream = new CountingOutputStream(OutputStream.nullOutputStream());
    writer().write(countingOutputStream, Optional.empty());
    return countingOutputStream.getByteCount();
  }

  /** Returns the time of the last transaction that {@link #replay} has applied. */
  public Optional<Instant> lastReplayedTime() {
    return lastReplayedTime;
  }

  /** Returns the zxid of the last applied transaction. */
  public long zxid() {
    return tree.lastProcessedZxid;
  }

  /**
   * Turns this data into the start of a new history. All sessions are closed, so that clients that
   * hold a lock or a watch notice that the data was replaced.
   *
   * @param zxid must be higher than any zxid that servers have seen, because they compare only
   *     zxids to decide whether a peer has the data
   */
  public OfflineDatabase startNewHistory(long zxid) {
    var owners = new TreeSet<>(tree.getSessions());
    owners.addAll(tree.sessionTimeouts().keySet());
    for (long session : owners) {
      tree.processTxn(new TxnHeader(session, 0, zxid, 0, ZooDefs.OpCode.closeSession), null);
    }
    tree.sessionTimeouts().clear();
    tree.lastProcessedZxid = zxid;
    return this;
  }

  /**
   * Writes the snapshot and epoch files that a member starts from.
   *
   * @param directory the member's {@code version-2} directory
   * @param epoch the epoch of its last leader
   */
  public void writeMemberFiles(Path directory, long epoch) throws IOException {
    writer().writeMemberFiles(directory, zxid(), epoch);
  }

  /** Writes the member files of a {@linkplain #startNewHistory new history} with this epoch. */
  public void writeNewHistory(Path directory, long epoch) throws IOException {
    startNewHistory(epoch << Integer.SIZE).writeMemberFiles(directory, epoch);
  }

  /** Compares the data with the limits of a member. */
  public MemberCapacityCheck measure(MemberLimits limits) {
    var capacity = new MemberCapacityCheck(limits);
    PortableDataTree.forEachZnode(
        tree, (path, node) -> capacity.add(path, node, tree.getACL(node)));
    return capacity;
  }

  /** Whether the data needs members that enforce access rules. */
  public boolean hasAccessRecords() {
    var records = tree.getNode(MemberCapacityCheck.ACCESS_RECORDS);
    return records != null && !records.getChildren().isEmpty();
  }

  /** Returns the data tree, which the caller must not change. */
  public DataTree tree() {
    return tree;
  }

  /** Returns the number of znodes, including ZooKeeper's own. */
  public int znodeCount() {
    return tree.getNodeCount();
  }

  /** Returns the names of a znode's children; empty if the znode does not exist. */
  public Set<String> children(String path) {
    var node = tree.getNode(path);
    return node == null ? Set.of() : Set.copyOf(node.getChildren());
  }

  /** Returns whether any znode exists outside {@code /zookeeper}. */
  public boolean hasApplicationData() {
    return children("/").stream().anyMatch(child -> !child.equals("zookeeper"));
  }

  /**
   * Returns the epoch of the last leader, which may have committed no transaction. An ensemble that
   * takes over this data must start with a higher epoch.
   */
  public long epoch() {
    return Math.max(currentEpoch, zxid() >>> Integer.SIZE);
  }
}
