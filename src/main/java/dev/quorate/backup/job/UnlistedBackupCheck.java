package dev.quorate.backup.job;

import dev.quorate.backup.storage.ArchivedFileException;
import dev.quorate.backup.storage.BackupListing;
import dev.quorate.backup.storage.BackupListing.ManifestState;
import dev.quorate.backup.storage.BackupListing.UnlistedBackup;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.model.job.RestoreParameters;
import dev.quorate.model.job.RestoreSource;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Fails a restore if a backup whose manifest is lost or in a cold storage tier would have been
 * selected, or would have made the request ambiguous.
 *
 * @param used the backup that the restore has selected
 * @param zxid the last transaction that was loaded from that backup and the archive
 */
record UnlistedBackupCheck(
    BackupRepository repository,
    RestoreParameters request,
    StoredBackup used,
    long zxid,
    InstantSource clock) {

  void requireNoneNeeded(BackupListing listing) throws IOException {
    var archived = new ArrayList<UnlistedBackup>();
    for (var unlisted : listing.unlisted()) {
      try {
        if (isAmbiguous(unlisted)) {
          requireNoBackupAfter(-1, unlisted);
        } else if (mattersIfNewer(unlisted)) {
          requireNoBackupAfter(zxid, unlisted);
        }
      } catch (ArchivedFileException _) {
        archived.add(unlisted);
      }
    }
    if (!archived.isEmpty()) {
      requireNotNeeded(archived);
    }
  }

  /** The interrupted uploads of a deleted ensemble stay, and must not block every restore. */
  private boolean isAmbiguous(UnlistedBackup unlisted) {
    if (unlisted.belongsTo(used.uid())) {
      return false;
    }
    var name = request.backup();
    return name == null
        ? unlisted.manifest() != ManifestState.MISSING
        : !used.file().equals(name) && unlisted.mayBeNamed(name);
  }

  private boolean mattersIfNewer(UnlistedBackup unlisted) {
    boolean isLatest = RestoreSource.LATEST.equals(request.until());
    if (request.backup() == null) {
      return isLatest || request.until() == null;
    }
    // A name that was used more than once stands for its newest backup.
    boolean isNamesake = request.until() == null && unlisted.mayBeNamed(request.backup());
    return (isLatest || isNamesake) && unlisted.belongsTo(used.uid());
  }

  /** The data file shows whether it is a backup at all, and how new it is. */
  private void requireNoBackupAfter(long threshold, UnlistedBackup unlisted) throws IOException {
    if (unlisted.hasArchivedManifest()) {
      throw unlisted.problem();
    }
    if (repository.readZxid(unlisted).orElse(-1) > threshold
        // A backup that was running has written its manifest by now.
        && repository.scan(unlisted.file() + ".").backups().isEmpty()) {
      throw new IOException(
          "%s, and that backup may have the requested data. Put the manifest back, or delete %s if that backup was interrupted. To restore earlier data, set spec.restoreFrom.backup to %s, and remove spec.restoreFrom.until or set it to an archived time"
              .formatted(unlisted.problem().getMessage(), unlisted.dataName(), used.file()));
    }
  }

  /**
   * Only the age of a file in a cold tier is known. A backup that was stored before the time of the
   * loaded data has nothing newer.
   */
  private void requireNotNeeded(List<UnlistedBackup> archived) throws IOException {
    var older =
        Set.copyOf(repository.storage().list(Duration.between(dataTime(), clock.instant())));
    for (var backup : archived.reversed()) {
      if (isAmbiguous(backup)) {
        throw new IOException(
            ("backup %s in the storage's archive tier is of a different ensemble than %s; set"
                    + " spec.restoreFrom.backup to the full name of a backup of the ensemble that"
                    + " served your clients last%s")
                .formatted(backup.file(), used.file(), BackupSelector.adviseReplay(request)));
      }
      if (!older.contains(backup.dataName()) && !older.contains(backup.manifestName())) {
        throw new IOException(
            "%s. To restore older data, name it in spec.restoreFrom (backup: %s), without until"
                .formatted(adviseRehydration(backup), used.file()));
      }
    }
  }

  /** Returns the time up to which the loaded data has every write. */
  private Instant dataTime() throws IOException {
    var archived = PointInTimeReplayer.completeUntil(repository.logOf(used).listSegments(), zxid);
    return archived.isAfter(used.takenAt()) ? archived : used.takenAt();
  }

  /** Names both files, because each rehydration can take hours. */
  static String adviseRehydration(UnlistedBackup backup) {
    return ("backup %s is in the storage's archive tier, and may have the requested data;"
            + " rehydrate %s and %s (in S3, restore the objects)")
        .formatted(backup.file(), backup.manifestName(), backup.dataName());
  }
}
