package dev.quorate.backup.job;

import dev.quorate.backup.storage.BackupKey;
import dev.quorate.backup.storage.BackupManifest;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.task.BackupTask;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes one backup inside a backup pod and applies the retention policy. Expired backups are
 * deleted only after the new one is stored, unless the storage is full.
 *
 * @param address the address at which members can reach this pod
 * @param key the encryption key; empty for no encryption
 * @param work an empty directory
 * @param syncTimeout how long to wait for a leader to appear and send all data
 */
public record BackupJob(
    BackupTask task,
    String address,
    Optional<BackupKey> key,
    Path work,
    Duration syncTimeout,
    InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(BackupJob.class);

  /** A zxid above that of every transaction. */
  private static final String MAX_ZXID = Long.toHexString(-1);

  public BackupResult run() throws InterruptedException {
    var removed = new ArrayList<String>();
    try (var store = BackupStorageFactory.open(task.place())) {
      var backupRepository = new BackupRepository(store, key, work);
      var existingBackups = new ExistingBackups(backupRepository, task);
      var existing = existingBackups.findOwn();
      if (existing.isPresent()) {
        backupRepository.verify(existing.get());
        LOG.info(
            "backup {} already exists in the backup storage; it was taken at {}",
            existing.get().file(),
            existing.get().takenAt());
        return BackupResult.alreadyStored(existing.get());
      }
      deleteUnfinished(backupRepository);
      var pruningStorage =
          new PruneOnFullStorage(store, () -> removed.addAll(pruneToFreeSpace(backupRepository)));
      var destination = new BackupRepository(pruningStorage, key, work);
      var copier = new EnsembleCopier(task, address, destination, syncTimeout, clock);
      var copy = copier.copyAndStore(existingBackups.freeName(), work.resolve("member"));
      var backup = copy.backup();
      var pruned =
          task.keep() == null
              ? new BackupPruner.Result(List.of(), null)
              : new BackupPruner(backupRepository, BackupRetention.of(task)).prune(backup);
      removed.addAll(pruned.removed());
      var warning = copy.warnings().isEmpty() ? null : String.join("; ", copy.warnings());
      return new BackupResult(
          backup.backupManifest(), backup.file(), false, removed, pruned.failure(), warning, null);
    } catch (IOException e) {
      LOG.error("the backup failed: {}", e.getMessage(), e);
      return BackupResult.failed(removed, e.getMessage());
    }
  }

  /** A failure is only logged, because the credentials may lack the permission to delete. */
  private void deleteUnfinished(BackupRepository backupRepository) {
    try {
      backupRepository.deleteUnfinished(task.uid());
    } catch (IOException e) {
      LOG.warn("cannot delete the incomplete files of earlier backup attempts: {}", e.getMessage());
    }
  }

  /** Deletes the backups that would expire once this one is stored, and returns their names. */
  private List<String> pruneToFreeSpace(BackupRepository backupRepository) {
    if (task.keep() == null) {
      return List.of();
    }
    var taken = clock.instant().toString();
    var next =
        new BackupManifest(
            task.cluster(),
            task.uid(),
            task.history(),
            task.schedule(),
            taken,
            MAX_ZXID,
            /* nodes= */ 0,
            /* version= */ null,
            /* size= */ 0,
            /* sha256= */ null,
            /* key= */ null,
            /* beginsLog= */ null,
            /* resourceUid= */ null);
    return new BackupPruner(backupRepository, BackupRetention.of(task))
        .pruneBeforeUpload(new StoredBackup(task.name(), next))
        .removed();
  }
}
