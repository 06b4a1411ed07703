package dev.quorate.backup.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.DirectoryStorage;
import dev.quorate.backup.task.RestoreCheckResult;
import dev.quorate.model.job.RestoreParameters;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.job.StorageLocation;
import dev.quorate.testing.RequiresPosix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a restore check on a storage whose backups come and go. */
@RequiresPosix
class RestoreCheckJobTest {
  @TempDir Path folder;
  private FakeServerLog server;
  private BackupRepository repository;

  @BeforeEach
  void setUp() throws IOException {
    server = new FakeServerLog(folder);
    repository =
        new BackupRepository(
            new DirectoryStorage(folder.resolve("store")), Optional.empty(), folder);
  }

  private static Instant day(int number) {
    return Instant.parse("2026-12-01T01:00:00Z").plus(Duration.ofDays(number));
  }

  private void backUp(String uid, int day) throws IOException {
    server.create("/" + day, day(day));
    server.backUp(repository, "day-" + day, "team/zk", uid, day(day));
  }

  private RestoreCheckResult check(String backup) throws IOException {
    var location = StorageLocation.onPvc("store", folder.toString());
    var request = new RestoreParameters(location, backup, RestoreSource.LATEST, false);
    return new RestoreCheckJob(request, Optional.empty(), InstantSource.fixed(day(9)), _ -> {})
        .run(Files.createTempDirectory(folder, "work"));
  }

  @Test
  void resultHasTheLongestRecentIntervalUnlessTheLogIsArchived() throws IOException {
    backUp("one", 0);
    assertThat(check(null).backupIntervalMinutes()).isEqualTo(Duration.ofDays(1).toMinutes());

    backUp("one", 3);
    backUp("one", 4);
    assertThat(check(null).backupIntervalMinutes()).isEqualTo(Duration.ofDays(3).toMinutes());

    var empty = Files.createTempDirectory(folder, "segment");
    repository.log("one").upload(server.zxid(), server.zxid(), day(5), empty);
    assertThat(check(null))
        .returns(day(5), RestoreCheckResult::dataTime)
        .returns(null, RestoreCheckResult::backupIntervalMinutes);
  }

  /** Without writes, all backups have the same zxid. */
  @Test
  void dataOfAnIdleEnsembleIsAsNewAsItsLastBackup() throws IOException {
    backUp("one", 1);
    server.backUp(repository, "day-2", "team/zk", "one", day(2));
    server.backUp(repository, "day-3", "team/zk", "one", day(3));

    assertThat(check(null).dataTime()).isEqualTo(day(3));
  }

  @Test
  void expiredBackupIsExplainedAndItsFullNameStillSelectsTheEnsemble() throws IOException {
    backUp("one", 1);
    backUp("one", 2);
    backUp("two", 3);

    assertThat(check("day-0").message())
        .contains("spec.check.backup", "no backup day-0", "retention", "day-3.two");
    assertThat(check("day-0.one").dataTime()).isEqualTo(day(2));
  }
}
