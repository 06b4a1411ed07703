package dev.quorate.backup.format;

import static dev.quorate.backup.format.PortableDataTree.BUFFER_SIZE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.zip.Adler32;
import java.util.zip.CheckedOutputStream;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileHeader;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.server.persistence.SnapStream;
import org.apache.zookeeper.server.util.SerializeUtils;

/**
 * Writes the format of {@link FileSnap}. A backup ends with the digest and the last zxid. A
 * member's snapshot has neither: a server fails on a section that its settings do not expect, but
 * every server accepts that both are missing.
 */
record SnapshotWriter(Content content) {
  private static final int SNAPSHOT_VERSION = 2;
  private static final long DEFAULT_DB_ID = -1;

  /** Writes the sessions, the ACLs and the znodes. */
  interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  static SnapshotWriter of(DataTree tree, Map<Long, Integer> sessionTimeouts) {
    return new SnapshotWriter(out ->
        SerializeUtils.serializeSnapshot(
            tree, BinaryOutputArchive.getArchive(out), sessionTimeouts));
  }

  /** Writes a new gzip file. With a summary it is a backup, and otherwise a member's snapshot. */
  void writeGzipped(Path file, Optional<DataSummary> summary) throws IOException {
    // The file contains all application data, so only its owner may read it.
    try (var out = OwnerOnlyFiles.create(file);
        var gzip = new AdaptiveGzipStream(Channels.newOutputStream(out), BUFFER_SIZE)) {
      write(gzip, summary);
    }
  }

  /** Writes the snapshot and the epoch files into a member's {@code version-2} directory. */
  void writeMemberFiles(Path directory, long zxid, long epoch) throws IOException {
    var snapshot = directory.resolve("snapshot." + Long.toHexString(zxid));
    try (var out = FileChannel.open(snapshot, CREATE, TRUNCATE_EXISTING, WRITE)) {
      write(Channels.newOutputStream(out), Optional.empty());
      out.force(true);
    }
    Files.writeString(directory.resolve("acceptedEpoch"), Long.toString(epoch));
    Files.writeString(directory.resolve("currentEpoch"), Long.toString(epoch));
  }

  void write(OutputStream out, Optional<DataSummary> summary) throws IOException {
    // The buffer comes before the checksum, which is slow for the few bytes of one field.
    var stream = new CheckedOutputStream(out, new Adler32());
    var buffer = new BufferedOutputStream(stream, BUFFER_SIZE);
    new FileHeader(FileSnap.SNAP_MAGIC, SNAPSHOT_VERSION, DEFAULT_DB_ID)
        .serialize(BinaryOutputArchive.getArchive(buffer), "fileheader");
    content.writeTo(buffer);
    buffer.flush();
    var trailer = BinaryOutputArchive.getArchive(stream);
    SnapStream.sealStream(stream, trailer);
    if (summary.isPresent()) {
      trailer.writeLong(summary.get().zxid(), "zxid");
      trailer.writeInt(PortableDataTree.DIGEST_VERSION, "digestVersion");
      trailer.writeLong(summary.get().digest(), "digest");
      SnapStream.sealStream(stream, trailer);
      trailer.writeLong(summary.get().zxid(), "lastZxid");
      SnapStream.sealStream(stream, trailer);
    }
  }
}
