package dev.quorate.backup.format;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.zip.GZIPInputStream;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.InputArchive;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.EphemeralType;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.server.persistence.SnapStream;
import org.apache.zookeeper.txn.TxnDigest;

/**
 * A data tree that loads the snapshot of any member. After the znodes, a snapshot has a digest
 * unless {@code digest.enabled} is false, and then the last zxid unless {@code
 * serializeLastProcessedZxid.enabled} is false. ZooKeeper itself expects the sections that its own
 * settings would write.
 */
class PortableDataTree extends DataTree {
  static final int DIGEST_VERSION = 2;

  /** With the default buffer size, one gigabyte needs two million system calls. */
  static final int BUFFER_SIZE = 1 << 16;

  /**
   * A field is read before any checksum shows that its length is damaged, and must not exhaust the
   * heap. The reader accepts twice this size, because a server allows as much again for metadata.
   */
  private static final int READER_BUFFER_BYTES =
      (int) Math.min(BinaryInputArchive.maxBuffer, Runtime.getRuntime().maxMemory() / 8);

  static {
    // Without this property, the ephemeral owner field of a TTL znode is read as a session ID.
    System.setProperty("zookeeper.extendedTypesEnabled", "true");
  }

  private final Map<Long, Integer> sessionTimeouts = new ConcurrentHashMap<>();
  private BufferedChecksumStream source;
  private long recordedZxid;
  private TxnDigest recordedDigest;

  /** Reads a snapshot, which may be compressed. */
  void read(Path file) throws IOException {
    try (var stream = new BufferedChecksumStream(open(file))) {
      source = stream;
      var archive =
          new BinaryInputArchive(
              new DataInputStream(stream), READER_BUFFER_BYTES, READER_BUFFER_BYTES);
      FileSnap.deserialize(this, sessionTimeouts, archive);
      SnapStream.checkSealIntegrity(stream, archive);
      if (readDigest(archive)) {
        SnapStream.checkSealIntegrity(stream, archive);
      }
      if (deserializeLastProcessedZxid(archive)) {
        SnapStream.checkSealIntegrity(stream, archive);
      }
    } catch (RuntimeException e) {
      // ZooKeeper parses the content before it compares the checksum.
      throw new IOException(RejectedImportException.describe(e), e);
    }
  }

  /**
   * Reads a backup file.
   *
   * @throws IOException if the file is damaged or is not a backup
   */
  void readBackup(Path file) throws IOException {
    read(file);
    // Reject a fuzzy snapshot, which a member wrote while it was serving.
    if (recordedDigest == null || recordedDigest.getTreeDigest() != getTreeDigest()) {
      throw new IOException(
          "the file is not a consistent snapshot of one point in time; use a file that a"
              + " Quorate backup created");
    }
  }

  /** Returns how many uncompressed bytes of the file have been read. */
  long position() {
    return source.position();
  }

  /** Opens a snapshot, and decompresses it if necessary. */
  static InputStream open(Path file) throws IOException {
    if (file.toString().endsWith(".snappy")) {
      return SnapStream.getInputStream(file.toFile());
    }
    var plain = new BufferedInputStream(Files.newInputStream(file), BUFFER_SIZE);
    try {
      plain.mark(2);
      boolean isGzipped = plain.read() == 0x1f && plain.read() == 0x8b;
      plain.reset();
      return isGzipped ? new GZIPInputStream(plain, BUFFER_SIZE) : plain;
    } catch (IOException e) {
      plain.close();
      throw e;
    }
  }

  /** Visits all znodes, parents first. */
  static void forEachZnode(DataTree tree, BiConsumer<String, DataNode> visitor) {
    var paths = new ArrayDeque<>(List.of(""));
    while (!paths.isEmpty()) {
      var path = paths.pop();
      var node = tree.getNode(path);
      visitor.accept(path.isEmpty() ? "/" : path, node);
      node.getChildren().forEach(child -> paths.push(path + "/" + child));
    }
  }

  static boolean isEphemeral(DataNode node) {
    return EphemeralType.get(node.stat.getEphemeralOwner()) == EphemeralType.NORMAL;
  }

  private boolean readDigest(InputArchive archive) throws IOException {
    try {
      long zxid = archive.readLong("zxid");
      var digest = new TxnDigest(archive.readInt("digestVersion"), archive.readLong("digest"));
      recordedZxid = zxid;
      // In the last-zxid section, the zxid is followed by a 32-bit checksum that is written as a
      // long, so the version is read as 0.
      recordedDigest = digest.getVersion() == 0 ? null : digest;
      return recordedDigest != null;
    } catch (EOFException _) {
      return false;
    }
  }

  /** Returns the timeouts of the open sessions, by session ID. */
  Map<Long, Integer> sessionTimeouts() {
    return sessionTimeouts;
  }

  /** Returns the last transaction that was complete at the end of the snapshot; 0 if unknown. */
  long recordedZxid() {
    return recordedZxid;
  }

  /** Returns the digest of the data after that transaction; null if unknown. */
  TxnDigest recordedDigest() {
    return recordedDigest;
  }
}
