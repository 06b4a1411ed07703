package dev.quorate.backup.format;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import java.util.zip.Adler32;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.TxnLogEntry;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.persistence.Util;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.TxnHeader;

/** A {@code version-2} directory that a test fills and damages. */
record SourceDirectory(Path path) {
  private static final Path ZOOKEEPER_34 =
      Path.of("src/test/resources/zookeeper/data-3.4/version-2");

  static SourceDirectory emptyIn(Path dataDir) throws IOException {
    return new SourceDirectory(Files.createDirectories(dataDir.resolve("version-2")));
  }

  /** Returns a copy of the files that a ZooKeeper 3.4 server wrote. */
  static SourceDirectory zookeeper34In(Path dataDir) throws IOException {
    var directory = emptyIn(dataDir);
    try (var files = Files.list(ZOOKEEPER_34)) {
      for (var file : files.toList()) {
        Files.copy(file, directory.file(file.getFileName().toString()));
      }
    }
    return directory;
  }

  Path file(String name) {
    return path.resolve(name);
  }

  void delete(String... names) throws IOException {
    for (var name : names) {
      Files.delete(file(name));
    }
  }

  void edit(String name, UnaryOperator<byte[]> change) throws IOException {
    Files.write(file(name), change.apply(Files.readAllBytes(file(name))));
  }

  void truncate(String name, int length) throws IOException {
    edit(name, bytes -> Arrays.copyOf(bytes, length));
  }

  void fill(String name, int from, int to, int value) throws IOException {
    edit(
        name,
        bytes -> {
          Arrays.fill(bytes, from, Math.min(to, bytes.length), (byte) value);
          return bytes;
        });
  }

  /** Writes a snapshot without a digest. It is fuzzy if a transaction is later than its name. */
  void writeSnapshot(long zxid, TxnLogEntry... content) throws IOException {
    var tree = new ReplayedDataTree();
    for (var entry : content) {
      tree.processTxn(entry.getHeader(), entry.getTxn());
    }
    writeSnapshot(zxid, tree);
  }

  void writeSnapshot(long zxid, ReplayedDataTree tree) throws IOException {
    tree.lastProcessedZxid = zxid;
    new OfflineDatabase(tree, 0).writeMemberFiles(path, 0);
  }

  void writeLog(TxnLogEntry... entries) throws IOException {
    var bytes = new ByteArrayOutputStream();
    var out = new DataOutputStream(bytes);
    out.writeInt(FileTxnLog.TXNLOG_MAGIC);
    out.writeInt(2);
    out.writeLong(0);
    for (var entry : entries) {
      byte[] record = Util.marshallTxnEntry(entry.getHeader(), entry.getTxn(), entry.getDigest());
      var checksum = new Adler32();
      checksum.update(record);
      out.writeLong(checksum.getValue());
      out.writeInt(record.length);
      out.write(record);
      out.write(TxnLogReader.END_OF_RECORD);
    }
    out.write(new byte[64]);
    Files.write(file(Util.makeLogName(entries[0].getHeader().getZxid())), bytes.toByteArray());
  }

  static TxnLogEntry txn(long zxid, int type, org.apache.jute.Record content) {
    return new TxnLogEntry(content, new TxnHeader(1, 0, zxid, zxid, type), null);
  }

  static TxnLogEntry createTxn(long zxid, String path, int parentCversion) {
    return txn(
        zxid,
        ZooDefs.OpCode.create,
        new CreateTxn(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, false, parentCversion));
  }

  static TxnLogEntry setData(long zxid, String path, int version) {
    return txn(zxid, ZooDefs.OpCode.setData, new SetDataTxn(path, new byte[0], version));
  }
}
