package dev.quorate.backup.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.storage.BackupManifest;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.DirectoryStorage;
import dev.quorate.backup.storage.TestBackups;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.backup.task.ArchiveCoverage;
import dev.quorate.backup.task.ArchiveCoverage.Range;
import dev.quorate.backup.task.BackupTask;
import dev.quorate.model.job.StorageLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which times count as restorable. Times are minutes after the start. */
class ArchiveScannerTest {
  private static final Instant START = Instant.parse("2026-12-01T00:00:00Z");

  @TempDir Path folder;
  private DirectoryStorage storage;

  @BeforeEach
  void createStorage() throws IOException {
    storage = new DirectoryStorage(Files.createDirectories(folder.resolve("store/zk")));
  }

  private static Instant at(int minutes) {
    return START.plusSeconds(60L * minutes);
  }

  private void backup(String uid, String history, long zxid, int taken) throws IOException {
    var data = Files.writeString(folder.resolve("data"), "x");
    var manifest =
        new BackupManifest(
            "ns/zk",
            uid,
            history,
            null,
            at(taken).toString(),
            Long.toHexString(zxid),
            1,
            "",
            1,
            BackupRepository.sha256(data),
            null,
            null,
            null);
    TestBackups.save(
        new BackupRepository(storage, Optional.empty(), folder), "b" + taken, data, manifest);
  }

  private void segment(String history, long after, long last, int complete) throws IOException {
    new TransactionLogArchive(
            storage, TransactionLogArchive.archiveNameOf("uid", history), Optional.empty(), folder)
        .upload(after, last, at(complete), Files.createTempDirectory(folder, "empty"));
  }

  private ArchiveScanner scanner(String history) {
    var place = StorageLocation.onPvc("zk", folder.resolve("store").toString());
    var task =
        new BackupTask(
            "log", "ns/zk", "uid", history, null, List.of(), Map.of(), place, null, null, null);
    return new ArchiveScanner(task, folder, InstantSource.fixed(START));
  }

  private void assertCoverage(String history, long startZxid, boolean hasGap, Range... ranges)
      throws IOException {
    var coverage = scanner(history).scan(startZxid);
    assertThat(ArchiveCoverage.parse("12:00 INFO " + coverage.toLogMessage()))
        .contains(new ArchiveCoverage(START, List.of(ranges), hasGap));
  }

  @Test
  void backupsFromBeforeArchivingAndOfOtherEnsemblesAreNoGap() throws IOException {
    backup("uid", null, 5, 0);
    backup("other", null, 10, 1);
    backup("uid", null, 10, 10);
    assertCoverage(null, 10, false, new Range(at(11), null));
    segment(null, 10, 20, 20);
    backup("uid", null, 15, 15);
    backup("uid", null, 1L << 32, 25);
    assertCoverage(null, 10, false, new Range(at(11), null));
  }

  @Test
  void newBaseBackupIsAGapUntilTheOtherPodHasFilledIt() throws IOException {
    backup("uid", null, 10, 0);
    segment(null, 10, 20, 20);
    segment(null, 20, 20, 30);
    backup("uid", null, 25, 35);
    backup("uid", null, 40, 40);
    assertCoverage(null, 40, true, new Range(at(1), at(29)), new Range(at(41), null));
    segment(null, 40, 50, 50);
    assertCoverage(null, 50, true, new Range(at(1), at(29)), new Range(at(41), null));
    segment(null, 20, 45, 45);
    assertCoverage(null, 40, false, new Range(at(1), null));
  }

  @Test
  void gapIsReportedOnlyIfTheReplacedPodDoesNotFillIt() throws Exception {
    backup("uid", null, 10, 0);
    segment(null, 10, 20, 20);
    backup("uid", null, 40, 40);

    assertThat(scanner(null).scanAndConfirm(40, () -> {}).hasGap()).isTrue();
    assertThat(scanner(null).scanAndConfirm(40, () -> segment(null, 20, 45, 45)).hasGap())
        .isFalse();
  }

  @Test
  void deletedSegmentIsAGap() throws IOException {
    backup("uid", null, 10, 0);
    segment(null, 10, 20, 20);
    segment(null, 30, 40, 40);
    assertCoverage(null, 10, true, new Range(at(1), at(19)));
  }

  @Test
  void restoreStartsANewRangeWithoutAGap() throws IOException {
    backup("uid", null, 10, 0);
    segment(null, 10, 20, 20);
    backup("uid", "restore", 90, 30);
    assertCoverage("restore", 90, false, new Range(at(1), at(19)), new Range(at(31), null));
  }

  @Test
  void incompleteLogLineIsNoReport() {
    var line = new ArchiveCoverage(START, List.of(), false).toLogMessage();
    assertThat(ArchiveCoverage.parse(line.substring(0, line.length() - 1))).isEmpty();
  }
}
