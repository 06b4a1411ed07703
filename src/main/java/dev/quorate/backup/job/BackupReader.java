package dev.quorate.backup.job;

import dev.quorate.backup.format.BackupFile;
import dev.quorate.backup.format.MemberCapacityCheck;
import dev.quorate.backup.format.OfflineDatabase;
import dev.quorate.backup.storage.ArchivedFileException;
import dev.quorate.backup.storage.BackupKey;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.BackupStorageBackend;
import dev.quorate.backup.storage.DamagedFileException;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.model.Sleeper;
import dev.quorate.model.job.RestoreParameters;
import dev.quorate.model.job.RestoreResult;
import dev.quorate.model.job.RestoreSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the data for a restore: downloads and decrypts the backup, loads it with ZooKeeper's own
 * code, and replays archived transactions up to the target time or the end of the archive. A named
 * backup without a target time is loaded as it is. Also checks that the members can hold the
 * result.
 *
 * @param key the key for an encrypted backup
 */
public record BackupReader(
    RestoreParameters request, Optional<BackupKey> key, InstantSource clock, Sleeper sleeper) {
  private static final Logger LOG = LoggerFactory.getLogger(BackupReader.class);

  /**
   * After this time, every transaction is archived and the archive is marked as complete up to it.
   */
  private static final Duration MAX_ARCHIVE_DELAY = Duration.ofMinutes(3);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final int MAX_POLLS_PER_ATTEMPT = 10;
  private static final int MAX_POLLS_WITH_GAP = 30;

  /**
   * The loaded data.
   *
   * @param backup the backup that the data is based on
   * @param lacksLog whether the end of the archive was requested, but no segment continues the
   *     backup
   * @param hasNewerLog whether only the backup was requested, and the archive has later
   *     transactions
   * @param damage the damaged files that the data did not need
   */
  public record LoadedBackup(
      StoredBackup backup,
      OfflineDatabase offlineDatabase,
      boolean lacksLog,
      boolean hasNewerLog,
      StorageDamage damage) {

    /**
     * Describes the data. Call this before the data starts a new history, which changes its zxid.
     */
    public RestoreResult toResult() {
      return new RestoreResult(
          backup.name(),
          backup.takenAt(),
          offlineDatabase.zxid(),
          offlineDatabase.lastReplayedTime().orElse(null),
          lacksLog,
          hasNewerLog,
          offlineDatabase.hasAccessRecords(),
          damage.describe().orElse(null));
    }

    @Override
    public String toString() {
      return "%s: %d znodes, taken at %s, last zxid 0x%x"
          .formatted(
              backup.name(),
              offlineDatabase.znodeCount(),
              backup.backupManifest().taken(),
              offlineDatabase.zxid());
    }
  }

  /**
   * Loads the requested data.
   *
   * @param work an empty directory
   * @throws IOException if the data cannot be restored
   */
  public LoadedBackup read(Path work) throws IOException {
    try (var store = BackupStorageFactory.open(request.place())) {
      return read(store, work);
    }
  }

  LoadedBackup read(BackupStorageBackend store, Path work) throws IOException {
    var damage = new StorageDamage();
    LoadedBackup loaded;
    try {
      var backupRepository = new BackupRepository(store, key, work);
      if (request.until() == null || request.until().equals(RestoreSource.LATEST)) {
        var selector = new BackupSelector(backupRepository, request, damage, clock);
        loaded =
            selector.needsArchive()
                ? readLatest(backupRepository, selector, damage)
                : readBackup(backupRepository, selector, damage);
      } else {
        loaded = readAtTargetTime(backupRepository, damage);
      }
    } catch (IOException e) {
      throw damage.explain(e);
    }
    loaded.offlineDatabase().measure(request.limits()).check(request.keepsTimedNodes());
    return loaded;
  }

  /**
   * The requested data, ready to be written to a member's volume.
   *
   * @param snapshotSize the bytes that it needs there
   */
  record Restorable(RestoreResult result, int znodeCount, long snapshotSize, Writer writer) {
    /** See {@link OfflineDatabase#writeNewHistory}. */
    interface Writer {
      void writeNewHistory(Path directory, long epoch) throws IOException;
    }
  }

  /**
   * Like {@link #read}, but builds no tree unless transactions are replayed, because the ensemble
   * is down meanwhile. The result may need the files in {@code work}.
   */
  Restorable prepare(Path work) throws IOException {
    var damage = new StorageDamage();
    if (request.until() == null) {
      try (var store = BackupStorageFactory.open(request.place())) {
        var backupRepository = new BackupRepository(store, key, work);
        var selector = new BackupSelector(backupRepository, request, damage, clock);
        if (!selector.needsArchive()) {
          return damage.loadFirstIntact(
              selector.selectNewest(),
              backup -> prepare(backupRepository, backup, selector.hasNewerLog(backup), damage));
        }
      } catch (IOException e) {
        throw damage.explain(e);
      }
    }
    var loaded = read(work);
    var database = loaded.offlineDatabase();
    return new Restorable(
        loaded.toResult(),
        database.znodeCount(),
        database.snapshotSize(),
        database::writeNewHistory);
  }

  private Restorable prepare(
      BackupRepository backupRepository,
      StoredBackup backup,
      boolean hasNewerLog,
      StorageDamage damage)
      throws IOException {
    var capacity = new MemberCapacityCheck(request.limits());
    var file = backupRepository.fetch(backup, data -> BackupFile.open(data, capacity));
    capacity.check(request.keepsTimedNodes());
    var warning = damage.describe().orElse(null);
    long zxid = file.summary().zxid();
    return new Restorable(
        new RestoreResult(
            backup.name(),
            backup.takenAt(),
            zxid,
            null,
            false,
            hasNewerLog,
            capacity.hasAccessRecords(),
            warning),
        file.summary().znodeCount(),
        file.snapshotSize(),
        file::writeNewHistory);
  }

  private static LoadedBackup readBackup(
      BackupRepository backupRepository, BackupSelector selector, StorageDamage damage)
      throws IOException {
    var loaded = loadFirstIntact(backupRepository, selector.selectNewest(), damage);
    boolean hasNewerLog = selector.hasNewerLog(loaded.backup());
    return new LoadedBackup(loaded.backup(), loaded.offlineDatabase(), false, hasNewerLog, damage);
  }

  private LoadedBackup readLatest(
      BackupRepository backupRepository, BackupSelector selector, StorageDamage damage)
      throws IOException {
    var candidates = selector.selectNewestOfEnsemble();
    var loaded = loadFirstIntact(backupRepository, candidates, damage);
    var backup = loaded.backup();
    var database = loaded.offlineDatabase();
    var log = backupRepository.logOf(backup);
    var obstacle = replayToEnd(log, database, damage);
    if (obstacle.isPresent()) {
      throw new IOException(
          obstacle.get() + ". " + selector.adviseRestoreBeforeGap(backup, database));
    }
    // The log files of earlier releases do not record where they end.
    if (Long.compareUnsigned(database.zxid(), candidates.getFirst().zxid()) < 0) {
      throw new IOException(
          "the newest backup cannot be read, and the transaction log archive ends before it; set spec.restoreFrom.until to an archived time");
    }
    selector.requireNoUnlistedBackup(backup, database.zxid());
    boolean lacksLog =
        request.until() != null
            && log.listSegments().stream()
                .allMatch(segment -> Long.compareUnsigned(segment.lastZxid(), backup.zxid()) < 0);
    return new LoadedBackup(backup, database, lacksLog, false, damage);
  }

  /**
   * A gap may be temporary, for example in a replicated bucket. A lasting gap fails the restore, so
   * that it never loses writes silently.
   *
   * @return why the end of the archive cannot be reached; empty on success
   */
  private Optional<String> replayToEnd(
      TransactionLogArchive log, OfflineDatabase database, StorageDamage damage)
      throws IOException {
    try {
      for (int polls = 0; polls <= MAX_POLLS_WITH_GAP; polls++) {
        if (polls > 0) {
          pause(sleeper, POLL_INTERVAL);
        }
        var replayer = new PointInTimeReplayer(log, log.listSegments(), damage);
        if (replayer.replayAvailable(database, (_, _, _) -> {})) {
          return Optional.empty();
        }
      }
    } catch (DamagedFileException | ArchivedFileException e) {
      return Optional.of(e.getMessage());
    }
    damage.addGap(log, log.listSegments(), database.zxid());
    return Optional.of(
        "the transaction log archive has a gap after zxid 0x%x, so its end cannot be restored; wait if the storage is still receiving files"
            .formatted(database.zxid()));
  }

  /** Loads the first of the backups whose data file is intact, without replaying anything. */
  public static LoadedBackup loadFirstIntact(
      BackupRepository backupRepository, List<StoredBackup> backups, StorageDamage damage)
      throws IOException {
    return damage.loadFirstIntact(
        backups,
        backup ->
            new LoadedBackup(
                backup,
                backupRepository.read(backup, OfflineDatabase::loadFromBackup),
                /* lacksLog= */ false,
                /* hasNewerLog= */ false,
                damage));
  }

  /** The log archive does not reach the target time. */
  private static final class TimeNotArchivedException extends IOException {
    private static final long serialVersionUID = 1L;

    TimeNotArchivedException(String message) {
      super(message);
    }
  }

  /**
   * Retries only while recent transactions may still be arriving in the archive. Other errors, such
   * as a wrong key, are permanent.
   */
  private LoadedBackup readAtTargetTime(BackupRepository backupRepository, StorageDamage damage)
      throws IOException {
    while (true) {
      var isLastAttempt = !clock.instant().isBefore(request.until().plus(MAX_ARCHIVE_DELAY));
      var files = Set.copyOf(backupRepository.storage().list());
      try {
        return replayToTargetTime(backupRepository, damage);
      } catch (TimeNotArchivedException e) {
        if (isLastAttempt) {
          throw e;
        }
        LOG.info("retrying, because the transactions may not be archived yet: {}", e.getMessage());
        awaitChange(backupRepository.storage(), files);
      }
    }
  }

  /** Each attempt loads the backup again, which costs far more than a listing. */
  private void awaitChange(BackupStorageBackend store, Set<String> files) throws IOException {
    for (int i = 0; i < MAX_POLLS_PER_ATTEMPT; i++) {
      pause(sleeper, POLL_INTERVAL);
      if (!files.equals(Set.copyOf(store.list()))) {
        return;
      }
    }
  }

  static void pause(Sleeper sleeper, Duration duration) throws IOException {
    try {
      sleeper.sleep(duration);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the restore was interrupted", e);
    }
  }

  /** Tries each base backup that may lead to the target time, because the archive can have gaps. */
  private LoadedBackup replayToTargetTime(BackupRepository backupRepository, StorageDamage damage)
      throws IOException {
    var selector = new BackupSelector(backupRepository, request, damage, clock);
    var until = request.until();
    var end = Instant.EPOCH;
    for (var backups : selector.selectBaseBackups(until)) {
      var loaded = loadFirstIntact(backupRepository, backups, damage);
      var log = backupRepository.logOf(loaded.backup());
      var archiveEnd =
          new PointInTimeReplayer(log, log.listSegments(), damage)
              .replayUntil(loaded.offlineDatabase(), until);
      if (archiveEnd.isEmpty()) {
        selector.requireNoUnlistedBackup(loaded.backup(), loaded.offlineDatabase().zxid());
        return loaded;
      }
      end = archiveEnd.filter(end::isBefore).orElse(end);
      damage.addGap(log, log.listSegments(), loaded.offlineDatabase().zxid());
    }
    throw new TimeNotArchivedException(selector.describeUnreachableTime(until, end));
  }
}
