package dev.quorate.backup.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.testing.RequiresPosix;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.persistence.SnapStream;
import org.apache.zookeeper.txn.DeleteTxn;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests that a backup contains all data in one consistent state. */
@Isolated("says for a moment how all servers of this JVM write snapshots")
@RequiresPosix
class OfflineDatabaseTest {
  private static final int NODES = 50;

  @TempDir Path folder;

  /**
   * Returns the data of a server that wrote a snapshot while znodes were being created, and was
   * then killed.
   */
  private Path createMemberData() throws Exception {
    var data = Files.createDirectory(folder.resolve("member"));
    var server = new ZooKeeperServer(data.toFile(), data.toFile(), 2000);
    var connections = new NIOServerCnxnFactory();
    connections.configure(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
    connections.startup(server);
    var client = new ZooKeeper("127.0.0.1:" + connections.getLocalPort(), 10_000, _ -> {});
    try {
      for (int i = 0; i < NODES; i++) {
        client.create(
            "/node-" + i, new byte[100], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        if (i == NODES / 2) {
          server.takeSnapshot(true);
        }
      }
    } finally {
      client.close();
    }
    connections.shutdown();
    return data;
  }

  private static List<Path> files(Path data, String prefix) throws IOException {
    try (var files = Files.list(data.resolve("version-2"))) {
      return files
          .filter(f -> f.getFileName().toString().startsWith(prefix))
          .sorted(Comparator.comparing(Path::toString))
          .toList();
    }
  }

  @Test
  void backupIsReadBackUnchanged() throws Exception {
    var offlineDatabase = OfflineDatabase.loadFromMember(createMemberData());
    var backup = folder.resolve("backup.gz");
    offlineDatabase.writeBackup(backup);
    BackupFile.verify(backup, offlineDatabase.summary());

    var read = OfflineDatabase.loadFromBackup(backup);
    assertThat(read.znodeCount()).isEqualTo(offlineDatabase.znodeCount()).isGreaterThan(NODES);
    assertThat(read.zxid()).isEqualTo(offlineDatabase.zxid()).isGreaterThan(NODES);
    assertThat(read.hasApplicationData()).isTrue();
  }

  @Test
  void fuzzySnapshotOfARecreatedParentKeepsItsChildren() throws Exception {
    var source = SourceDirectory.emptyIn(folder);
    var delete = SourceDirectory.txn(2, ZooDefs.OpCode.delete, new DeleteTxn("/a"));
    var parent = SourceDirectory.createTxn(3, "/a", 2);
    var child = SourceDirectory.createTxn(4, "/a/b", 1);
    source.writeLog(SourceDirectory.createTxn(1, "/a", 1), delete, parent, child);
    source.writeSnapshot(1, parent, child);
    var backup = folder.resolve("backup.gz");

    OfflineDatabase.loadFromMember(folder).writeBackup(backup);

    assertThat(OfflineDatabase.loadFromBackup(backup).children("/a")).containsExactly("b");
  }

  /** No client has written since the servers started. */
  @Test
  void backupOfAnIdleMemberIsReadBack() throws Exception {
    var data = createMemberData();
    var server = new ZooKeeperServer(data.toFile(), data.toFile(), 2000);
    server.loadData();
    server.takeSnapshot(true);
    var offlineDatabase = OfflineDatabase.loadFromMember(data);
    var backup = folder.resolve("backup.gz");
    offlineDatabase.writeBackup(backup);
    BackupFile.verify(backup, offlineDatabase.summary());
  }

  /** A member's snapshot alone is not a consistent state. */
  @Test
  void fuzzySnapshotWithoutItsLogIsRejected() throws Exception {
    var data = createMemberData();
    for (var log : files(data, "log.")) {
      Files.delete(log);
    }
    var newest = files(data, "snapshot.").getLast();
    // Pretend that the snapshot was started before its last transactions.
    Files.move(newest, newest.resolveSibling("snapshot.1"));

    assertThatThrownBy(() -> OfflineDatabase.loadFromMember(data)).isInstanceOf(IOException.class);
  }

  @Test
  void flippedBitIsDetected() throws Exception {
    var backup = folder.resolve("backup.gz");
    var written = OfflineDatabase.loadFromMember(createMemberData()).writeBackup(backup);
    // A flipped bit in the compressed form may refer to equal bytes, and then changes nothing.
    try (var in = new GZIPInputStream(Files.newInputStream(backup))) {
      var bytes = in.readAllBytes();
      bytes[bytes.length / 2] ^= 1;
      Files.write(backup, bytes);
    }

    assertThatThrownBy(() -> OfflineDatabase.loadFromBackup(backup))
        .isInstanceOf(IOException.class);
    assertThatThrownBy(() -> BackupFile.verify(backup, written)).isInstanceOf(IOException.class);
  }

  @Test
  void snappyCompressedSnapshotIsRead() throws Exception {
    Path data;
    SnapStream.setStreamMode(SnapStream.StreamMode.SNAPPY);
    try {
      data = createMemberData();
    } finally {
      SnapStream.setStreamMode(SnapStream.StreamMode.DEFAULT_MODE);
    }
    assertThat(files(data, "snapshot.").getLast().toString()).endsWith(".snappy");
    var sent = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(sent)) {
      for (var file : List.of(files(data, "snapshot.").getLast(), files(data, "log.").getLast())) {
        var line = "%d %s\n".formatted(Files.size(file), file.getFileName());
        out.write(line.getBytes(StandardCharsets.US_ASCII));
        Files.copy(file, out);
      }
      out.write("0 end\n".getBytes(StandardCharsets.US_ASCII));
    }

    var received = folder.resolve("received");
    MemberFileReceiver.receive(new ByteArrayInputStream(sent.toByteArray()), received);
    assertThat(OfflineDatabase.loadFromMember(received).znodeCount()).isGreaterThan(NODES);
  }

  @Test
  void truncatedFileStreamIsRejected() throws Exception {
    var sent = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(sent)) {
      out.write("3 log.1\nabc5 snapshot.1\nab".getBytes(StandardCharsets.US_ASCII));
    }

    assertThatThrownBy(
            () -> MemberFileReceiver.receive(new ByteArrayInputStream(sent.toByteArray()), folder))
        .hasMessageContaining("during the transfer of snapshot.1");
  }

  /** A member is trusted to send its data, but not to choose paths on this machine. */
  @Test
  void fileNameWithPathTraversalIsRejected() throws Exception {
    var sent = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(sent)) {
      out.write("3 ../../log.1\nabc".getBytes(StandardCharsets.US_ASCII));
    }

    assertThatThrownBy(
            () -> MemberFileReceiver.receive(new ByteArrayInputStream(sent.toByteArray()), folder))
        .hasMessageContaining("expected a file header");
  }
}
