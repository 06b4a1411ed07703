package dev.quorate.backup.format;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.zip.Adler32;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.TxnLogEntry;
import org.apache.zookeeper.server.persistence.FileHeader;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.util.SerializeUtils;
import org.apache.zookeeper.txn.CloseSessionTxn;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * Reads a transaction log, whichever {@code closeSessionTxn.enabled} it was written with.
 * ZooKeeper's reader follows the setting of its own JVM: with the wrong one, it reads a digest as a
 * list of paths, or the reverse.
 */
final class TxnLogReader implements AutoCloseable {
  private static final int DIGEST_BYTES = Integer.BYTES + Long.BYTES;
  static final int END_OF_RECORD = 'B';

  /** The checksum and the length that precede each record. */
  static final int RECORD_PREFIX_BYTES = Long.BYTES + Integer.BYTES;

  private static final int FILE_HEADER_BYTES = 2 * Integer.BYTES + Long.BYTES;

  /** Is called when the reader finds no further complete record in a file. */
  interface FileEndListener {
    /**
     * Reports where the reader stopped.
     *
     * @param offset the position after the last complete record; 0 if the file has no header
     */
    void onFileEnd(Path file, long offset) throws IOException;
  }

  private final Deque<Path> files;
  private final long after;
  private final FileEndListener listener;
  private Path currentFile;
  private long offset;
  private DataInputStream in = new DataInputStream(InputStream.nullInputStream());

  /**
   * Opens a log.
   *
   * @param directory the directory with the log files, which a server may be writing
   * @param after the zxid of the last transaction to skip
   */
  TxnLogReader(Path directory, long after) throws IOException {
    this(TxnLogFiles.logsFrom(TxnLogFiles.listLogs(directory), after), after, (_, _) -> {});
  }

  /**
   * Opens a log that consists of the given files.
   *
   * @param files the log files, oldest first
   * @param after the zxid of the last transaction to skip
   */
  TxnLogReader(List<Path> files, long after, FileEndListener listener) {
    this.files = new ArrayDeque<>(files);
    this.after = after;
    this.listener = listener;
  }

  /** Returns the file that is being read; null before the first file and after the last. */
  Path currentFile() {
    return currentFile;
  }

  /** Returns the next transaction, or null at the end of the log. */
  TxnLogEntry next() throws IOException {
    while (true) {
      byte[] record = readRecord();
      if (record.length > 0) {
        offset += RECORD_PREFIX_BYTES + record.length + 1;
        var entry = parse(record);
        if (Long.compareUnsigned(entry.getHeader().getZxid(), after) > 0) {
          return entry;
        }
      } else if (!openNextFile()) {
        return null;
      }
    }
  }

  private boolean openNextFile() throws IOException {
    if (currentFile != null) {
      listener.onFileEnd(currentFile, offset);
    }
    currentFile = files.poll();
    offset = 0;
    if (currentFile != null) {
      open(currentFile);
    }
    return currentFile != null;
  }

  private void open(Path file) throws IOException {
    in.close();
    in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)));
    var header = new FileHeader();
    try {
      header.deserialize(new BinaryInputArchive(in), "fileheader");
    } catch (EOFException _) {
      // The server has only just created the file. Skip whatever it writes to it later.
      in.close();
      in = new DataInputStream(InputStream.nullInputStream());
      return;
    }
    if (header.getMagic() != FileTxnLog.TXNLOG_MAGIC) {
      throw new IOException(file.getFileName() + " is not a transaction log");
    }
    offset = FILE_HEADER_BYTES;
  }

  /**
   * Returns an empty array at the end of a file, which may be padding or a partly written record.
   */
  private byte[] readRecord() throws IOException {
    try {
      long checksum = in.readLong();
      int length = in.readInt();
      if (length < 0) {
        throw new IOException("the transaction log is corrupt: a record has a negative length");
      }
      byte[] record = in.readNBytes(length);
      if (length == 0 || record.length < length || in.read() != END_OF_RECORD) {
        return new byte[0];
      }
      var actual = new Adler32();
      actual.update(record);
      if (actual.getValue() != checksum) {
        throw new IOException("the transaction log is corrupt: CRC check failed");
      }
      return record;
    } catch (EOFException _) {
      return new byte[0];
    }
  }

  private static TxnLogEntry parse(byte[] record) throws IOException {
    var bytes = new ByteArrayInputStream(record);
    var archive = BinaryInputArchive.getArchive(bytes);
    var header = new TxnHeader();
    header.deserialize(archive, "hdr");
    if (header.getType() != ZooDefs.OpCode.closeSession) {
      return SerializeUtils.deserializeTxn(record);
    }
    if (bytes.available() <= DIGEST_BYTES) {
      // A server with the setting off stores the start of a leader's path list in place of the
      // digest, so the digest is not trusted. The digest of the next transaction covers this one.
      return new TxnLogEntry(null, header, null);
    }
    var paths = new CloseSessionTxn();
    paths.deserialize(archive, "txn");
    if (bytes.available() < DIGEST_BYTES) {
      return new TxnLogEntry(paths, header, null);
    }
    var digest = new TxnDigest();
    digest.deserialize(archive, "digest");
    return new TxnLogEntry(paths, header, digest);
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
