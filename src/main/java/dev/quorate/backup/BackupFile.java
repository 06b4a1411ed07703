package dev.quorate.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.jute.InputArchive;
import org.apache.jute.OutputArchive;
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
  /** The bytes of a znode in a snapshot, without its path and data. */
  private static final int ZNODE_BYTES = 76;

  /** Follows the last znode. The path of the root is empty. */
  private static final String END_MARKER = "/";

  private final Path file;
  private final Set<String> parentsOfEphemerals = new HashSet<>();
  private final DataSummary summary;
  private long snapshotSize;

  private BackupFile(Path file, MemberCapacityCheck capacity) throws IOException {
    this.file = file;
    ZnodeVisitor measure =
        (path, node, acl) -> {
          snapshotSize += ZNODE_BYTES + path.getBytes(StandardCharsets.UTF_8).length;
          snapshotSize += node.getData() == null ? 0 : node.getData().length;
          capacity.add(path, node, acl);
          if (PortableDataTree.isEphemeral(node)) {
            parentsOfEphemerals.add(path.substring(0, path.lastIndexOf('/')));
          }
        };
    summary = summarize(file, measure);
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
   * @throws IOException if they differ; the file is then deleted
   */
  public static void verify(Path file, DataSummary written) throws IOException {
    if (!summarize(file, (_, _, _) -> {}).equals(written)) {
      Files.delete(file);
      throw new IOException(
          "verification failed: the backup file differs from the data that was written to it");
    }
  }

  public DataSummary summary() {
    return summary;
  }

  /** Returns the bytes that the znodes need in a member's snapshot. */
  public long snapshotSize() {
    return snapshotSize;
  }

  /** Has the same result as {@link OfflineDatabase#writeNewHistory}. */
  public void writeNewHistory(Path directory, long epoch) throws IOException {
    long zxid = epoch << Integer.SIZE;
    new SnapshotWriter(archive -> copyWithoutSessions(archive, zxid))
        .writeMemberFiles(directory, zxid, epoch);
  }

  private void copyWithoutSessions(OutputArchive out, long zxid) throws IOException {
    out.writeInt(0, "sessions");
    ZnodeVisitor copy =
        (path, node, _) -> {
          if (parentsOfEphemerals.contains(path)) {
            node.stat.setPzxid(zxid);
          }
          if (!PortableDataTree.isEphemeral(node)) {
            out.writeString(path, "path");
            out.writeRecord(node, "node");
          }
        };
    new Scan(acls -> acls.serialize(out), copy).read(file);
    out.writeString(END_MARKER, "path");
  }

  private interface AclTableVisitor {
    void visit(ReferenceCountedACLCache acls) throws IOException;
  }

  private interface ZnodeVisitor {
    void visit(String path, DataNode node, List<ACL> acl) throws IOException;
  }

  private static DataSummary summarize(Path file, ZnodeVisitor visitor) throws IOException {
    var scan = new DigestScan(visitor);
    scan.readBackup(file);
    return DataSummary.of(scan);
  }

  /** Keeps no znodes. It is a tree, because ZooKeeper's reader of snapshots needs one. */
  private static class Scan extends PortableDataTree {
    private final AclTableVisitor aclTableVisitor;
    private final ZnodeVisitor znodeVisitor;

    Scan(AclTableVisitor aclTableVisitor, ZnodeVisitor znodeVisitor) {
      this.aclTableVisitor = aclTableVisitor;
      this.znodeVisitor = znodeVisitor;
    }

    @Override
    public void deserialize(InputArchive archive, String tag) throws IOException {
      var acls = new ReferenceCountedACLCache();
      acls.deserialize(archive);
      aclTableVisitor.visit(acls);
      for (var path = archive.readString("path");
          !path.equals(END_MARKER);
          path = archive.readString("path")) {
        var data = archive.readBuffer("data");
        long aclNumber = archive.readLong("acl");
        var node = new DataNode(data, aclNumber, new StatPersisted());
        archive.readRecord(node.stat, "stat");
        visit(path, node, acls.convertLong(aclNumber));
      }
    }

    void visit(String path, DataNode node, List<ACL> acl) throws IOException {
      znodeVisitor.visit(path, node, acl);
    }
  }

  /** Also computes the number and the digest of the znodes. */
  private static final class DigestScan extends Scan {
    private final NodeHashMapImpl digester = new NodeHashMapImpl(new DigestCalculator());

    /** Starts at 1, because a real tree counts the root both as "" and as "/". */
    private int znodeCount = 1;

    DigestScan(ZnodeVisitor znodeVisitor) {
      super(_ -> {}, znodeVisitor);
    }

    @Override
    void visit(String path, DataNode node, List<ACL> acl) throws IOException {
      digester.postChange(path, node);
      znodeCount++;
      super.visit(path, node, acl);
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
