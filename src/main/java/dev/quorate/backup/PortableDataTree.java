package dev.quorate.backup;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.InputArchive;
import org.apache.jute.OutputArchive;
import org.apache.zookeeper.server.DataTree;

/**
 * A data tree that loads the snapshot of any member. After the znodes, a snapshot has a digest
 * unless {@code digest.enabled} is false, and then the last zxid unless {@code
 * serializeLastProcessedZxid.enabled} is false. ZooKeeper itself expects the sections that its own
 * settings would write.
 */
class PortableDataTree extends DataTree {
  static final int DIGEST_VERSION = 2;

  private static final int DIGEST_SECTION = Long.BYTES + Integer.BYTES + Long.BYTES;

  static {
    // Without this property, the ephemeral owner field of a TTL znode is read as a session ID.
    System.setProperty("zookeeper.extendedTypesEnabled", "true");
  }

  private long lastZxidWithoutDigest;

  /** The last zxid of a loaded snapshot that has no digest; otherwise 0. */
  long lastZxidWithoutDigest() {
    return lastZxidWithoutDigest;
  }

  @Override
  public boolean deserializeZxidDigest(InputArchive archive, long start) throws IOException {
    var section = ByteBuffer.allocate(DIGEST_SECTION);
    try {
      section.putLong(archive.readLong("zxid"));
      section.putInt(archive.readInt("digestVersion"));
      section.putLong(archive.readLong("digest"));
    } catch (EOFException _) {
      return false;
    }
    // This is the last-zxid section, in which the zxid is followed by a 32-bit checksum that is
    // written as a long.
    if (section.getInt(Long.BYTES) == 0) {
      lastZxidWithoutDigest = section.getLong(0);
      return false;
    }
    return super.deserializeZxidDigest(
        BinaryInputArchive.getArchive(new ByteArrayInputStream(section.array())), start);
  }

  /**
   * Writes the digest of the current data. A server writes the digest of the last transaction that
   * it has processed, and none if it has only loaded files.
   */
  @Override
  public boolean serializeZxidDigest(OutputArchive archive) throws IOException {
    archive.writeLong(lastProcessedZxid, "zxid");
    archive.writeInt(DIGEST_VERSION, "digestVersion");
    archive.writeLong(getTreeDigest(), "digest");
    return true;
  }
}
