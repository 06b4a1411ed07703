package dev.quorate.backup.format;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.jute.InputArchive;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DigestCalculator;
import org.apache.zookeeper.server.NodeHashMapImpl;
import org.apache.zookeeper.server.ReferenceCountedACLCache;

/**
 * A backup file that is read one znode at a time. That is several times faster than building the
 * tree of an {@link OfflineDatabase}, and is enough unless transactions have to be replayed.
 */
public final class BackupFile {
  private final Path file;
  private final SessionRemover sessionRemover = new SessionRemover();
  private final DataSummary summary;

  private BackupFile(Path file, MemberCapacityCheck capacity) throws IOException {
    this.file = file;
    var scan =
        new Scan((path, node, acl, start, end) -> {
          sessionRemover.addZnode(path, PortableDataTree.isEphemeral(node), start, end);
          capacity.add(path, node, acl);
        });
    scan.readBackup(file);
    sessionRemover.setTree(scan.treeStart, scan.treeEnd);
    summary = DataSummary.of(scan);
  }

  /**
   * Reads the file, and adds its znodes to the check.
   *
   * @throws IOException if the file is damaged or is not a backup
   */
  public static BackupFile open(Path file, MemberCapacityCheck capacity) throws IOException {
    return new BackupFile(file, capacity);
  }

  /**
   * Reads a new backup file back and compares it with the summary.
   *
   * @return warnings about the data
   * @throws IOException if they differ; the file is then deleted
   */
  public static List<String> verify(Path file, DataSummary written) throws IOException {
    var counters = new SequenceCounterCheck();
    var scan = new Scan((path, node, _, _, _) -> counters.add(path, node));
    scan.readBackup(file);
    if (!DataSummary.of(scan).equals(written)) {
      Files.delete(file);
      throw new IOException(
          "verification failed: the backup file differs from the data that was written to it");
    }
    return counters.warnings();
  }

  /**
   * Reads a whole file, and returns the zxid of its last transaction.
   *
   * @throws IOException if the file is damaged or is not a backup
   */
  public static long readZxid(Path file) throws IOException {
    var scan = new Scan((_, _, _, _, _) -> {});
    scan.readBackup(file);
    return scan.lastProcessedZxid;
  }

  public DataSummary summary() {
    return summary;
  }

  /** Returns the bytes that the data needs in a member's snapshot. */
  public long snapshotSize() {
    return sessionRemover.remainingBytes();
  }

  /** Has the same result as {@link OfflineDatabase#writeNewHistory}. */
  public void writeNewHistory(Path directory, long epoch) throws IOException {
    long zxid = epoch << Integer.SIZE;
    try (var in = PortableDataTree.open(file)) {
      new SnapshotWriter(out -> sessionRemover.copy(in, out, zxid))
          .writeMemberFiles(directory, zxid, epoch);
    }
  }

  private interface ZnodeVisitor {
    /** The start and the end are positions in the uncompressed file. */
    void visit(String path, DataNode node, List<ACL> acl, long start, long end);
  }

  /**
   * Computes the number and the digest of the znodes, but keeps none. It is a tree, because
   * ZooKeeper's reader of snapshots needs one.
   */
  private static final class Scan extends PortableDataTree {
    /** Follows the last znode. The path of the root is empty. */
    private static final String END_MARKER = "/";

    private final ZnodeVisitor visitor;
    private final NodeHashMapImpl digester = new NodeHashMapImpl(new DigestCalculator());

    /** Starts at 1, because a real tree counts the root both as "" and as "/". */
    private int znodeCount = 1;

    private long treeStart;
    private long treeEnd;

    Scan(ZnodeVisitor visitor) {
      this.visitor = visitor;
    }

    @Override
    public void deserialize(InputArchive archive, String tag) throws IOException {
      treeStart = position();
      var acls = new ReferenceCountedACLCache();
      acls.deserialize(archive);
      while (true) {
        long start = position();
        var path = archive.readString("path");
        if (path.equals(END_MARKER)) {
          treeEnd = position();
          return;
        }
        var data = archive.readBuffer("data");
        long aclNumber = archive.readLong("acl");
        var node = new DataNode(data, aclNumber, new StatPersisted());
        archive.readRecord(node.stat, "stat");
        digester.postChange(path, node);
        znodeCount++;
        visitor.visit(path, node, acls.convertLong(aclNumber), start, position());
      }
    }

    @Override
    public int getNodeCount() {
      return znodeCount;
    }

    @Override
    public long getTreeDigest() {
      return digester.getDigest();
    }
  }
}
