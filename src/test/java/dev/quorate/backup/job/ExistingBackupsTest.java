package dev.quorate.backup.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.backup.storage.BackupManifest;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.DirectoryStorage;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.storage.TestBackups;
import dev.quorate.backup.task.BackupTask;
import dev.quorate.backup.task.BackupTask.Mode;
import dev.quorate.testing.RequiresPosix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which stored backup belongs to a ZookeeperBackup, and how a new one is named. */
@RequiresPosix
class ExistingBackupsTest {
  private static final Instant CREATED = Instant.parse("2026-12-20T01:00:00Z");
  private static final String OWN = "bbbbbbbb-2";

  @TempDir Path folder;

  private BackupRepository repository() {
    return new BackupRepository(
        new DirectoryStorage(folder.resolve("store")), Optional.empty(), folder);
  }

  /** Later backups have higher zxids. */
  private StoredBackup save(String name, String uid, String resourceUid, int seconds)
      throws IOException {
    var data = Files.writeString(folder.resolve("data"), name);
    var taken = CREATED.plusSeconds(seconds);
    var manifest =
        new BackupManifest(
            "team/zk",
            uid,
            null,
            "nightly",
            taken.toString(),
            Long.toHexString(taken.getEpochSecond()),
            1,
            "",
            Files.size(data),
            BackupRepository.sha256(data),
            null,
            null,
            resourceUid);
    return TestBackups.save(repository(), name, data, manifest);
  }

  private ExistingBackups existing(String name, Mode mode) {
    var resource = new BackupTask.Resource(OWN, CREATED, mode);
    var task =
        new BackupTask(
            name,
            "team/zk",
            "uid",
            null,
            null,
            null,
            null,
            null,
            null,
            CREATED.plusSeconds(600),
            resource);
    return new ExistingBackups(repository(), task);
  }

  @Test
  void reusedNameGetsOtherFilesWhichARetryFinds() throws IOException {
    var existing = existing("before", Mode.TAKE);
    assertThat(existing.freeName()).isEqualTo("before");
    save("before", "uid", "aaaaaaaa-1", 5);

    assertThat(existing.findOwn()).isEmpty();
    var own = save(existing.freeName(), "uid", OWN, 10);

    assertThat(own.file()).isEqualTo("before.bbbbbbbb.uid");
    assertThat(own.name()).isEqualTo("before");
    assertThat(existing.findOwn()).contains(own);
  }

  @Test
  void backupOfAnEarlierReleaseIsOwnOnlyIfItWasTakenWhileTheResourceExisted() throws IOException {
    save("old", "uid", null, -1);
    save("clock-ahead", "uid", null, 9999);
    var inFlight = save("in-flight", "uid", null, 30);

    assertThat(existing("old", Mode.TAKE).findOwn()).isEmpty();
    assertThat(existing("clock-ahead", Mode.TAKE).findOwn()).isEmpty();
    assertThat(existing("in-flight", Mode.TAKE).findOwn()).contains(inFlight);
  }

  @Test
  void unreadableManifestIsNotOverwritten() throws IOException {
    save("before", "uid", null, -1);
    Files.writeString(folder.resolve("store/before.uid.json"), "{");

    assertThat(existing("before", Mode.TAKE).findOwn()).isEmpty();
    assertThat(existing("before", Mode.TAKE).freeName()).isEqualTo("before.bbbbbbbb");
  }

  @Test
  void importFindsTheNewestBackupOfANameOrTheOneWithAFullName() throws IOException {
    var first = save("before", "uid", null, -30);
    var second = save("before.cccccccc", "uid", "cccccccc-3", -20);
    var third = save("before.aaaaaaaa", "uid", "aaaaaaaa-1", -10);

    assertThat(existing("before", Mode.IMPORT).findOwn()).contains(third);
    assertThat(existing(first.file(), Mode.IMPORT).findOwn()).contains(first);
    assertThat(existing(second.file(), Mode.IMPORT).findOwn()).contains(second);
    assertThatThrownBy(existing("befor", Mode.IMPORT)::findOwn)
        .hasMessageContainingAll("no backup named befor", "spec.importExisting");
  }

  @Test
  void onlyAResourceFromVeleroFindsTheBackupOfAPredecessor() throws IOException {
    var stored = save("before", "former", "aaaaaaaa-1", -30);

    assertThat(existing("before", Mode.REATTACH).findOwn()).contains(stored);
    assertThatThrownBy(existing("before", Mode.IMPORT)::findOwn).hasMessageContaining("no backup");
    assertThatThrownBy(existing("expired", Mode.REATTACH)::findOwn).hasMessageContaining("Velero");

    save("before", "namesake", "cccccccc-3", -20);
    assertThatThrownBy(existing("before", Mode.REATTACH)::findOwn)
        .hasMessageContainingAll("before.former", "before.namesake");
  }

  @Test
  void resourceStaysWhenAnEarlierBackupWithItsNameExpires() throws IOException {
    save("before", "uid", "aaaaaaaa-1", -30);
    var newest = save("before.bbbbbbbb", "uid", OWN, 0);

    var result =
        new BackupPruner(repository(), new BackupRetention(1, 0, CREATED, null)).prune(newest);

    assertThat(repository().list()).containsExactly(newest);
    assertThat(result.removed()).isEmpty();
  }
}
