package dev.quorate.backup.job;

import dev.quorate.backup.storage.BackupKey;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.model.Sleeper;
import dev.quorate.model.job.RestoreCheckResult;
import dev.quorate.model.job.RestoreParameters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Restores the newest data of a backup storage into memory, reports its age, and verifies the
 * ensemble's other files. It needs no ensemble and only reads the storage.
 */
public record RestoreCheckJob(
    RestoreParameters request, Optional<BackupKey> key, InstantSource clock, Sleeper sleeper) {

  /**
   * Runs the check.
   *
   * @param work an empty directory
   */
  public RestoreCheckResult run(Path work) {
    try (var store = BackupStorageFactory.open(request.place())) {
      var start = clock.instant();
      var loaded = new BackupReader(request, key, clock, sleeper).read(work);
      var database = loaded.offlineDatabase();
      var repository = new BackupRepository(store, key, work);
      var dataTime =
          repository.logOf(loaded.backup()).listSegments().stream()
              .filter(segment -> Long.compareUnsigned(segment.lastZxid(), database.zxid()) <= 0)
              .flatMap(segment -> Stream.ofNullable(segment.completeUntil()))
              .reduce(loaded.backup().takenAt(), (one, other) -> one.isAfter(other) ? one : other);
      var summary =
          "the check loaded %d znodes of %s (UID %s) up to zxid 0x%x in %d s"
              .formatted(
                  database.znodeCount(),
                  loaded.backup().backupManifest().cluster(),
                  loaded.backup().uid(),
                  database.zxid(),
                  Duration.between(start, clock.instant()).toSeconds());
      var damage = loaded.damage();
      var coverage = new StorageVerifier(repository, damage, clock).verify(loaded.backup().uid());
      return new RestoreCheckResult(
          dataTime,
          "%s, and %s%s"
              .formatted(summary, coverage, damage.describe().map("; "::concat).orElse("")),
          damage.isCertain());
    } catch (IOException e) {
      return new RestoreCheckResult(
          null,
          String.valueOf(e.getMessage())
              .replace("spec.restoreFrom.backup", "spec.check.backup")
              .replace("check spec.restoreFrom", "check spec.storage"));
    }
  }
}
