package dev.quorate.backup.format;

import static dev.quorate.backup.format.SourceDirectory.createTxn;
import static dev.quorate.backup.format.SourceDirectory.setData;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.server.TxnLogEntry;
import org.apache.zookeeper.txn.TxnDigest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an import rejects damaged or incomplete input with the reason, and leaves no file. */
class DataImportRejectionTest {
  private static final long EPOCH_1 = 1L << 32;
  private static final long EPOCH_2 = 2L << 32;

  @TempDir Path input;
  @TempDir Path output;

  private void assertRejected(String... messageParts) {
    assertThatIOException()
        .isThrownBy(() -> DataImport.run(List.of(input), output.resolve("backup.gz"), false))
        .withMessageContainingAll(messageParts);
    assertThat(output).isEmptyDirectory();
  }

  @Test
  void emptyDirectory() {
    assertRejected("no snapshot.* or log.* files", "dataDir");
  }

  @Test
  void directoriesOfSeveralServers() throws Exception {
    SourceDirectory.zookeeper34In(input.resolve("zk-0"));
    SourceDirectory.zookeeper34In(input.resolve("zk-1"));
    assertRejected("several directories", "zk-0", "zk-1");
  }

  @Test
  void snapshotAndLogsWithDifferentServerIds() throws Exception {
    SourceDirectory.zookeeper34In(input.resolve("zk-0")).delete("snapshot.b");
    SourceDirectory.emptyIn(input.resolve("zk-1")).writeSnapshot(0);
    Files.writeString(input.resolve("zk-0/myid"), "1");
    Files.writeString(input.resolve("zk-1/myid"), "2");
    assertRejected("different servers", "myid");
  }

  @Test
  void logsThatDoNotStartAtTheFirstTransaction() throws Exception {
    SourceDirectory.zookeeper34In(input).delete("snapshot.b", "log.1");
    assertRejected("no usable snapshot", "log.c starts at transaction 0xc");
  }

  @Test
  void snapshotWithoutLogs() throws Exception {
    SourceDirectory.zookeeper34In(input).delete("log.1", "log.c", "log.13", "log.16");
    assertRejected("snapshot.b", "dataLogDir", "--snapshot-only");
  }

  @Test
  void logsThatEndBeforeTheSnapshot() throws Exception {
    var source = SourceDirectory.emptyIn(input);
    source.writeLog(createTxn(1, "/a", 1));
    source.writeSnapshot(5, createTxn(1, "/a", 1));
    assertRejected("no transaction log continues", "snapshot.5");
  }

  @Test
  void logsThatEndWithinAFuzzySnapshot() throws Exception {
    var source = SourceDirectory.emptyIn(input);
    source.writeLog(createTxn(1, "/a", 1), setData(2, "/a", 1));
    source.writeSnapshot(1, createTxn(1, "/a", 1), setData(3, "/a", 2));
    assertRejected("snapshot.1 was written during transaction 0x3");
  }

  @Test
  void missingLog() throws Exception {
    SourceDirectory.zookeeper34In(input).delete("log.13");
    assertRejected("log.c and ", "log.16: transactions between 0x12 and 0x16");
  }

  @Test
  void compressedLog() throws Exception {
    var source = SourceDirectory.zookeeper34In(input);
    Files.move(source.file("log.16"), source.file("log.16.gz"));
    assertRejected("log.16.gz", "Unpack");
  }

  @Test
  void truncatedLog() throws Exception {
    SourceDirectory.zookeeper34In(input).truncate("log.c", 200);
    assertRejected("missing or truncated", "log.c");
  }

  @Test
  void truncatedLogAtTheEndOfAnEpoch() throws Exception {
    var source = SourceDirectory.emptyIn(input);
    source.writeLog(createTxn(EPOCH_1 + 1, "/a", 1), setData(EPOCH_1 + 2, "/a", 1));
    source.writeLog(createTxn(EPOCH_2 + 1, "/b", 2));
    source.truncate("log.100000001", (int) Files.size(source.file("log.100000001")) - 80);
    assertRejected("missing or truncated", "log.100000001");
  }

  @Test
  void zerosInTheMiddleOfTheLastLog() throws Exception {
    SourceDirectory.zookeeper34In(input).fill("log.16", 16, 100, 0);
    assertRejected("log.16 is damaged at byte 16");
  }

  @Test
  void recordLengthThatHidesLaterRecords() throws Exception {
    SourceDirectory.zookeeper34In(input).fill("log.16", 25, 26, 1);
    assertRejected("log.16 is damaged at byte 16");
  }

  @Test
  void checksumError() throws Exception {
    SourceDirectory.zookeeper34In(input).fill("log.13", 30, 34, 0x55);
    assertRejected("log.13", "CRC check failed");
  }

  @Test
  void digestMismatch() throws Exception {
    var entry = createTxn(1, "/a", 1);
    SourceDirectory.emptyIn(input)
        .writeLog(new TxnLogEntry(entry.getTxn(), entry.getHeader(), new TxnDigest(2, 42)));
    assertRejected("transaction 0x1 does not match", "digest mismatch");
  }

  @Test
  void logsOfADifferentEnsemble() throws Exception {
    SourceDirectory.zookeeper34In(input).writeSnapshot(0xb, createTxn(0xa, "/other", 1));
    assertRejected("log.1", "different ensembles");
  }

  @Test
  void missingUpdateAtTheEndOfAnEpoch() throws Exception {
    SourceDirectory.emptyIn(input)
        .writeLog(createTxn(EPOCH_1 + 1, "/a", 1), setData(EPOCH_2 + 1, "/a", 5));
    assertRejected("version 5 of /a, which has version 0");
  }

  @Test
  void missingSiblingAtTheEndOfAnEpoch() throws Exception {
    SourceDirectory.emptyIn(input)
        .writeLog(createTxn(EPOCH_1 + 1, "/a", 1), createTxn(EPOCH_2 + 1, "/c", 3));
    assertRejected("earlier children of its parent are missing");
  }

  @Test
  void missingParentAtTheEndOfAnEpoch() throws Exception {
    SourceDirectory.emptyIn(input)
        .writeLog(createTxn(EPOCH_1 + 1, "/a", 1), createTxn(EPOCH_2 + 1, "/b/c", 1));
    assertRejected("contains the znode /b");
  }

  @Test
  void damagedSnapshotThatTheLogsDoNotCover() throws Exception {
    Files.writeString(SourceDirectory.zookeeper34In(input).file("snapshot.99"), "ZKSN");
    assertRejected("snapshot.99 is incomplete or damaged", "0x99");
  }

  @Test
  void existingOutputFileIsKept() throws Exception {
    SourceDirectory.zookeeper34In(input);
    var target = Files.writeString(output.resolve("backup.gz"), "earlier");

    assertThatIOException()
        .isThrownBy(() -> DataImport.run(List.of(input), target, false))
        .withMessageContaining("already exists");
    assertThat(target).hasContent("earlier");
  }

  @Test
  void outputFileInTheInputDirectory() throws Exception {
    var target = SourceDirectory.zookeeper34In(input).file("backup.gz");

    assertThatIOException()
        .isThrownBy(() -> DataImport.run(List.of(input), target, false))
        .withMessageContaining("into the input directory");
    assertThat(target).doesNotExist();
  }
}
