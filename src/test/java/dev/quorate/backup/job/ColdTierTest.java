package dev.quorate.backup.job;

import static dev.quorate.backup.job.TieredStorage.CLOCK;
import static dev.quorate.backup.job.TieredStorage.UID;
import static dev.quorate.backup.job.TieredStorage.hours;
import static dev.quorate.model.job.RestoreSource.LATEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.task.ArchiveCoverage;
import dev.quorate.backup.task.BackupTask;
import dev.quorate.backup.task.RestoreCheckResult;
import dev.quorate.testing.RequiresPosix;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the readers of a storage in which some files must be rehydrated first. */
@RequiresPosix
class ColdTierTest {
  @TempDir Path folder;
  private TieredStorage storage;

  @BeforeEach
  void takeFirstBackup() throws IOException {
    storage = new TieredStorage(folder);
    storage.write(0);
    storage.backUp("old", 0);
  }

  private void continueWithArchive() throws IOException {
    storage.writeAndArchive(1);
    storage.backUp("new", 2);
    storage.writeAndArchive(3);
    storage.writeAndArchive(4);
  }

  private void continueWithoutArchive() throws IOException {
    storage.write(1);
    storage.backUp("new", 2);
  }

  private void assertNeedsRehydration(String backup, Instant until, String file) {
    assertThatIOException()
        .isThrownBy(() -> storage.restore(backup, until))
        .withMessageContainingAll(file, "rehydrate");
  }

  private RestoreCheckResult check(String backup) throws IOException {
    return new RestoreCheckJob(storage.request(backup, LATEST), Optional.empty(), CLOCK, _ -> {})
        .run(storage, storage.newDirectory());
  }

  private BackupTask task() {
    return new BackupTask(
        "log",
        "team/zk",
        UID,
        null,
        null,
        List.of(),
        Map.of(),
        storage.location(),
        null,
        null,
        null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"old.", "old.team.json", "old.team.snapshot"})
  void oldBackupBlocksOnlyTheRequestsThatNeedIt(String files) throws IOException {
    continueWithArchive();
    storage.moveToColdTier(files);

    assertThat(storage.restore(null, null)).isEqualTo("0134");
    assertThat(storage.restore("new", LATEST)).isEqualTo("0134");
    assertThat(storage.restore("new", null)).isEqualTo("01");
    assertThat(storage.restore(null, hours(3))).isEqualTo("013");
    assertNeedsRehydration("old", null, "old.team");
    assertNeedsRehydration(null, hours(1), "old.team");
  }

  @Test
  void skippedBackupIsAWarning() throws IOException {
    continueWithoutArchive();
    storage.moveToColdTier("old.");

    assertThat(storage.read(null, null).toResult().describe())
        .contains("restored backup new", "warning", "old.team.json");
  }

  @ParameterizedTest
  @ValueSource(strings = {"new.", "new.team.json", "new.team.snapshot"})
  void olderDataIsNeverServedInsteadOfTheNewestBackup(String files) throws IOException {
    continueWithoutArchive();
    storage.moveToColdTier(files);

    assertNeedsRehydration(null, null, "new.team");
    assertNeedsRehydration("old", LATEST, "new.team");
    assertThat(check(null).dataTime()).isNull();
    assertThat(storage.restore("old", null)).isEqualTo("0");
    storage.rehydrate("new.");
    assertThat(storage.restore(null, null)).isEqualTo("01");
  }

  @ParameterizedTest
  @ValueSource(strings = {"new.", "new.team.snapshot"})
  void archiveReplacesTheNewestBackup(String files) throws IOException {
    continueWithArchive();
    storage.moveToColdTier(files);

    assertThat(storage.restore(null, null)).isEqualTo("0134");
    assertThat(storage.restore(null, hours(3))).isEqualTo("013");
  }

  @Test
  void storageWithOnlyColdBackupsAsksForRehydration() throws IOException {
    storage.moveToColdTier("");

    assertNeedsRehydration(null, null, "old.team");
  }

  @Test
  void coldBackupOfAnotherEnsembleStillRequiresAChoice() throws IOException {
    storage.write(1);
    storage.backUp("test", "drill", 2);
    storage.moveToColdTier("old.");

    assertThatIOException()
        .isThrownBy(() -> storage.restore(null, null))
        .withMessageContainingAll("old.team", "spec.restoreFrom.backup", "test.drill");
    assertThat(storage.restore("test.drill", LATEST)).isEqualTo("01");
  }

  @Test
  void oldInterruptedUploadBlocksNothing() throws IOException {
    continueWithoutArchive();
    storage.delete("old.team.json");
    storage.moveToColdTier("old.");

    assertThat(storage.restore(null, null)).isEqualTo("01");
  }

  @Test
  void coldSegmentBlocksOnlyLaterTimes() throws IOException {
    storage.writeAndArchive(1);
    var segment = storage.writeAndArchive(2);
    storage.moveToColdTier(segment);

    assertNeedsRehydration(null, null, segment);
    assertThat(storage.restore(null, hours(1))).isEqualTo("01");
  }

  @ParameterizedTest
  @ValueSource(strings = {"old.", "old.team.snapshot"})
  void checkPassesAndCountsOnlyWhatItHasRead(String files) throws IOException {
    continueWithArchive();
    storage.moveToColdTier(files);

    for (var backup : new String[] {null, "old", "old.team"}) {
      var result = check(backup);
      assertThat(result.dataTime()).as(result.message()).isAfter(hours(4));
      assertThat(result.hasDamagedFiles()).isFalse();
      assertThat(result.message()).contains("verified 4 of", "old.team", "rehydrate");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"old.", "new.team.snapshot"})
  void logPodResumesFromAReadableBackup(String files) throws IOException {
    continueWithArchive();
    storage.moveToColdTier(files);
    var copier = new EnsembleCopier(task(), "", storage.repository(), Duration.ZERO, CLOCK);

    var position =
        new LogArchiveBootstrap(copier, storage.repository().log(UID))
            .resume(storage.newDirectory());

    assertThat(position).map(LogArchiveBootstrap.StartPosition::zxid).contains(storage.zxid());
  }

  @Test
  void restorableTimesStartAtAReadableBackup() throws IOException {
    continueWithArchive();
    storage.moveToColdTier("old.");
    var scanner = new ArchiveScanner(task(), folder, CLOCK);

    assertThat(scanner.scan(storage, 0).ranges())
        .containsExactly(new ArchiveCoverage.Range(hours(2).plusSeconds(60), null));

    storage.moveToColdTier("new.");
    assertThatIOException()
        .isThrownBy(() -> scanner.scan(storage, 0))
        .withMessageContaining("rehydrate");
  }

  @Test
  void retentionSeesOnlyReadableBackups() throws IOException {
    continueWithoutArchive();
    storage.moveToColdTier("old.");

    assertThat(storage.repository().list()).map(StoredBackup::name).containsExactly("new");
  }
}
