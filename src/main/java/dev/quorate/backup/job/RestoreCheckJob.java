package dev.quorate.backup.job;

import dev.quorate.backup.storage.BackupKey;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.BackupStorageBackend;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.task.RestoreCheckResult;
import dev.quorate.model.Sleeper;
import dev.quorate.model.job.RestoreParameters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Restores the newest data of a backup storage into memory, reports its age, and verifies the
 * ensemble's other files. It needs no ensemble and only reads the storage.
 */
public record RestoreCheckJob(
    RestoreParameters request, Optional<BackupKey> key, InstantSource clock, Sleeper sleeper) {
  /** Covers a week of daily backups, so that a pause on weekends is seen. */
  private static final int BACKUPS_FOR_INTERVAL = 8;

  /** Until the storage has two scheduled backups, they are assumed to be nightly. */
  private static final Duration ASSUMED_INTERVAL = Duration.ofDays(1);

  /**
   * Runs the check.
   *
   * @param work an empty directory
   */
  public RestoreCheckResult run(Path work) {
    try (var store = BackupStorageFactory.open(request.place())) {
      return run(store, work);
    }
  }

  RestoreCheckResult run(BackupStorageBackend store, Path work) {
    try {
      var start = clock.instant();
      var repository = new BackupRepository(store, key, work);
      var loaded =
          new BackupReader(withExistingBackup(repository), key, clock, sleeper).read(store, work);
      var database = loaded.offlineDatabase();
      var segments = repository.logOf(loaded.backup()).listSegments();
      var dataTime =
          segments.stream()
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
          damage.isCertain(),
          segments.isEmpty() ? findInterval(repository, loaded.backup().uid()).toMinutes() : null);
    } catch (IOException e) {
      return new RestoreCheckResult(
          null,
          String.valueOf(e.getMessage())
              .replace("spec.restoreFrom.backup", "spec.check.backup")
              .replace("check spec.restoreFrom", "check spec.storage"));
    }
  }

  /**
   * The backup in the request only selects the ensemble, and retention deletes it sooner or later.
   * Its full name still has the uid of the ensemble.
   */
  private RestoreParameters withExistingBackup(BackupRepository repository) throws IOException {
    var name = request.backup();
    if (name == null) {
      return request;
    }
    var listing = repository.scan("");
    if (listing.backups().isEmpty()
        || !listing.named(name).isEmpty()
        || listing.archived().stream().anyMatch(backup -> backup.mayBeNamed(name))) {
      return request;
    }
    var backups =
        listing.backups().stream().sorted(Comparator.comparing(StoredBackup::takenAt)).toList();
    var substitute =
        backups.stream()
            .filter(backup -> name.endsWith("." + backup.uid()))
            .findFirst()
            .orElseThrow(() ->
                new IOException(
                    "spec.check.backup: the storage path %s has no backup %s; retention may have deleted it. Recreate this resource with the full name of a backup, such as %s, which selects its ensemble even after it has expired"
                        .formatted(request.place().path(), name, backups.getLast().file())));
    return new RestoreParameters(
        request.place(),
        substitute.file(),
        request.until(),
        request.keepsTimedNodes(),
        request.limits());
  }

  /** Returns the longest time between two of the ensemble's recent scheduled backups. */
  private static Duration findInterval(BackupRepository repository, String uid) throws IOException {
    var times =
        repository.scan("").backups().stream()
            .filter(backup -> uid.equals(backup.uid()) && !backup.isLogBase())
            .filter(backup -> backup.backupManifest().schedule() != null)
            .map(StoredBackup::takenAt)
            .sorted(Comparator.reverseOrder())
            .limit(BACKUPS_FOR_INTERVAL)
            .toList();
    return IntStream.range(1, times.size())
        .mapToObj(i -> Duration.between(times.get(i), times.get(i - 1)))
        .max(Comparator.naturalOrder())
        .orElse(ASSUMED_INTERVAL);
  }
}
