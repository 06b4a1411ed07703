package dev.quorate.backup.format;

import static dev.quorate.backup.format.SourceDirectory.createTxn;
import static dev.quorate.backup.format.SourceDirectory.setData;
import static dev.quorate.backup.format.SourceDirectory.txn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.TxnLogEntry;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.DeleteTxn;
import org.apache.zookeeper.txn.TxnDigest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that imports, backups and replays accept and reject the same logs with digests. */
class DigestCheckTest {
  private static final long EPOCH_2 = 2L << 32;

  @TempDir Path input;
  @TempDir Path output;

  private final DataTree server = new DataTree();
  private SourceDirectory source;
  private OfflineDatabase base;

  @BeforeEach
  void startWithASnapshot() throws IOException {
    source = SourceDirectory.emptyIn(input);
    source.writeLog(commit(createTxn(1, "/a", 1)), commit(createTxn(2, "/a/b", 1)));
    takeSnapshot(2);
    base = OfflineDatabase.loadFromMember(input);
  }

  private TxnLogEntry commit(TxnLogEntry entry) {
    return commit(entry, 0);
  }

  private TxnLogEntry commit(TxnLogEntry entry, long digestError) {
    server.processTxn(entry.getHeader(), entry.getTxn());
    var digest = new TxnDigest(2, server.getTreeDigest() + digestError);
    return new TxnLogEntry(entry.getTxn(), entry.getHeader(), digest);
  }

  private void takeSnapshot(long startZxid) throws IOException {
    var file = source.file("snapshot." + Long.toHexString(startZxid)).toFile();
    new FileSnap(source.path().toFile()).serialize(server, new ConcurrentHashMap<>(), file, false);
  }

  private List<Callable<OfflineDatabase>> loadersOfFiles() {
    var backup = output.resolve("backup.gz");
    return List.of(
        () -> OfflineDatabase.loadFromMember(input),
        () -> {
          DataImport.run(List.of(input), backup, false);
          return OfflineDatabase.loadFromBackup(backup);
        });
  }

  private void assertAccepted() throws Exception {
    for (var loader : loadersOfFiles()) {
      assertThat(Znodes.of(loader.call().tree())).isEqualTo(Znodes.of(server));
    }
    base.replay(source.path(), -1);
    assertThat(Znodes.of(base.tree())).isEqualTo(Znodes.of(server));
  }

  private void assertFilesRejected(String message) {
    for (var loader : loadersOfFiles()) {
      assertThatIOException().isThrownBy(loader::call).withMessageContaining(message);
    }
  }

  private void assertRejected(String message) {
    assertFilesRejected(message);
    assertThatIOException()
        .isThrownBy(() -> base.replay(source.path(), -1))
        .withMessageContaining(message);
  }

  @Test
  void snapshotMayContainPartOfTheDeleteAfterItsDigest() throws Exception {
    server.deleteNode("/a/b", 0);
    takeSnapshot(2);
    source.writeLog(commit(txn(3, OpCode.delete, new DeleteTxn("/a/b"))));
    source.writeLog(commit(setData(4, "/a", 1)));
    assertAccepted();
  }

  @Test
  void snapshotWithPartOfADeleteThatNoLogContainsIsRejected() throws Exception {
    source.delete("log.1");
    source.writeLog(txn(2, OpCode.closeSession, null));
    server.deleteNode("/a/b", 0);
    takeSnapshot(2);
    assertFilesRejected("digest mismatch");
  }

  @Test
  void dataOfADivergentMemberIsSavedDespiteTheLeadersDigests() throws Exception {
    source.writeLog(commit(createTxn(3, "/a/c", 2), 1));
    assertFilesRejected("digest mismatch");

    var file = output.resolve("divergent.gz");
    BackupFile.verify(file, OfflineDatabase.loadFromMember(input, true).writeBackup(file));

    assertThat(Znodes.of(OfflineDatabase.loadFromBackup(file).tree())).isEqualTo(Znodes.of(server));
  }

  @Test
  void previousSnapshotReplacesOneThatTheLogCannotComplete() throws Exception {
    var lock = new CreateTxn("/a/lock", null, Ids.OPEN_ACL_UNSAFE, true, 2);
    source.writeLog(
        commit(txn(3, OpCode.create, lock)),
        commit(txn(4, OpCode.closeSession, null)),
        commit(setData(5, "/a/b", 1)));
    // The snapshot has the parent from before the end of the session, but not the ephemeral znode.
    server.getNode("/a").stat.setPzxid(3);
    takeSnapshot(3);
    server.getNode("/a").stat.setPzxid(4);
    assertAccepted();
  }

  @Test
  void digestsThatALeaderMiscalculatesAfterAWriteToTheRootAreAccepted() throws Exception {
    source.writeLog(
        commit(setData(3, "/", 1)),
        commit(createTxn(4, "/c", 2), 42),
        commit(setData(5, "/a", 1), 42));
    assertAccepted();
  }

  @Test
  void digestsThatALeaderMiscalculatesWhenASequenceCounterOverflowsAreAccepted() throws Exception {
    source.writeLog(
        commit(createTxn(3, "/a/last", Integer.MAX_VALUE)),
        commit(createTxn(4, "/a/overflow", Integer.MIN_VALUE), 42),
        commit(txn(5, OpCode.delete, new DeleteTxn("/a/overflow")), 43),
        commit(setData(6, "/a", 1), 44));
    assertAccepted();
  }

  @Test
  void wrongDigestIsRejected() throws Exception {
    source.writeLog(
        commit(setData(3, "/", 1)),
        commit(setData(4, "/a", 1), 42),
        commit(createTxn(5, "/c", 2), 42),
        txn(6, OpCode.closeSession, null));
    assertRejected("transaction 0x4 does not match the data before it (digest mismatch)");
  }

  @Test
  void missingLogIsRejected() throws Exception {
    commit(setData(3, "/a", 1));
    source.writeLog(commit(setData(4, "/a", 2)));
    assertRejected("transactions between 0x2 and 0x4 are missing");
  }

  @Test
  void missingLogAtTheEndOfAnEpochIsRejected() throws Exception {
    source.writeLog(commit(setData(3, "/", 1)));
    commit(setData(4, "/a", 1));
    source.writeLog(
        txn(EPOCH_2 + 1, OpCode.closeSession, null), commit(createTxn(EPOCH_2 + 2, "/c", 2)));
    assertRejected("transaction 0x200000002 does not match");
  }

  @Test
  void truncatedLogIsRejected() throws Exception {
    source.writeLog(commit(setData(3, "/a", 1)), commit(setData(4, "/a", 2)));
    source.writeLog(commit(setData(5, "/a", 3)));
    source.truncate("log.3", (int) Files.size(source.file("log.3")) - 80);
    assertRejected("transactions between 0x3 and 0x5 are missing");
  }

  @Test
  void logThatEndsWithinTheSnapshotIsRejected() throws Exception {
    source.writeLog(commit(setData(3, "/a", 1)), commit(setData(4, "/a", 2)));
    commit(txn(5, OpCode.delete, new DeleteTxn("/a/b")));
    takeSnapshot(3);
    assertFilesRejected("snapshot.3 was written during transaction 0x5");
  }

  /** The copy can see a part of the preallocated file before the member writes it. */
  @Test
  void logThatAMemberWritesDuringTheCopyEndsAtTheFirstZeros() throws Exception {
    source.edit(
        "log.1",
        bytes -> {
          bytes[bytes.length - 1] = 1;
          return bytes;
        });
    assertThat(OfflineDatabase.loadFromMember(input).zxid()).isEqualTo(2);
  }

  @Test
  void memberThatCrashedDuringTheFirstSnapshotOfAnEpochIsLoaded() throws Exception {
    Files.writeString(source.file("snapshot.200000000"), "ZKSN");
    assertThat(OfflineDatabase.loadFromMember(input).zxid()).isEqualTo(2);
  }
}
