package dev.quorate.backup.job;

import dev.quorate.backup.Directories;
import dev.quorate.backup.OfflineDatabase;
import dev.quorate.backup.storage.BackupKey;
import dev.quorate.backup.storage.BackupManifest;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.model.ByteSize;
import dev.quorate.model.job.BackupStep;
import dev.quorate.model.job.BackupTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.apache.zookeeper.Version;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a backup: syncs all data from the ensemble as an observer, writes it as a snapshot,
 * verifies the snapshot by reading it back, encrypts it and uploads it.
 *
 * @param address the address at which members can reach this pod
 * @param key the encryption key; empty for no encryption
 * @param work a directory for temporary files
 * @param syncTimeout how long to wait for a leader to appear and send all data
 */
record EnsembleCopier(
    BackupTask task,
    String address,
    Optional<BackupKey> key,
    Path work,
    Duration syncTimeout,
    InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(EnsembleCopier.class);

  /**
   * Takes and uploads the backup.
   *
   * @param dataDir an empty directory, which becomes the observer's data directory
   * @param isLogBase true for the base backup of a log archive; otherwise null
   */
  StoredBackup copyAndStore(
      BackupRepository backupRepository, String name, Path dataDir, Boolean isLogBase)
      throws IOException, InterruptedException {
    int znodes = copyFromLeader(dataDir);
    var taken = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    var plain = work.resolve("plain");
    Files.deleteIfExists(plain);
    // Keep no reference to the database, so that the data is in memory only once while it is read
    // back.
    var summary = write(load(dataDir, znodes, isLogBase == null), plain);
    try (var _ = new BackupProgress(BackupStep.VERIFY, () -> summary.znodeCount() + " znodes")) {
      OfflineDatabase.verifyBackup(plain, summary);
    }
    LOG.info(
        "verified the backup: {} znodes, last zxid 0x{}",
        summary.znodeCount(),
        Long.toHexString(summary.zxid()));
    var size = ByteSize.format(Files.size(plain));
    try (var _ = new BackupProgress(BackupStep.UPLOAD, () -> size)) {
      return store(backupRepository, name, encrypt(plain), new Contents(summary, taken, isLogBase));
    }
  }

  /** What the manifest records about the data. */
  private record Contents(OfflineDatabase.Summary summary, Instant taken, Boolean isLogBase) {}

  /** Returns the number of znodes. */
  private int copyFromLeader(Path dataDir) throws IOException, InterruptedException {
    try (var observer = BackupObserver.start(task, address, dataDir, clock, Optional.empty());
        var _ =
            new BackupProgress(BackupStep.COPY, () -> observer.znodeCount() + " znodes so far")) {
      observer.awaitData(syncTimeout);
      return observer.znodeCount();
    }
  }

  private static OfflineDatabase.Summary write(OfflineDatabase database, Path file)
      throws IOException {
    try (var _ =
        new BackupProgress(
            BackupStep.WRITE, () -> ByteSize.format(file.toFile().length()) + " so far")) {
      return database.writeBackup(file);
    }
  }

  /** Returns the file to store. */
  private Path encrypt(Path plain) throws IOException {
    if (key.isEmpty()) {
      return plain;
    }
    var encrypted = work.resolve("encrypted");
    key.get().encrypt(plain, encrypted);
    Files.delete(plain);
    return encrypted;
  }

  private StoredBackup store(
      BackupRepository backupRepository, String name, Path data, Contents contents)
      throws IOException {
    var summary = contents.summary();
    var backupManifest =
        new BackupManifest(
            task.cluster(),
            task.uid(),
            task.history(),
            task.schedule(),
            contents.taken().toString(),
            Long.toHexString(summary.zxid()),
            summary.znodeCount(),
            Version.getVersion(),
            Files.size(data),
            BackupRepository.sha256(data),
            key.map(BackupKey::fingerprint).orElse(null),
            contents.isLogBase());
    var backup = backupRepository.save(name, data, backupManifest);
    Files.delete(data);
    LOG.info("uploaded backup {}: {} bytes", name, backupManifest.size());
    return backup;
  }

  /**
   * Deletes the observer's files if they are no longer needed, to limit the disk usage on the node.
   */
  private static OfflineDatabase load(Path dataDir, int znodes, boolean deleteAfterLoading)
      throws IOException {
    try (var _ = new BackupProgress(BackupStep.LOAD, () -> znodes + " znodes")) {
      var offlineDatabase = OfflineDatabase.loadFromMember(dataDir);
      if (deleteAfterLoading) {
        Directories.deleteRecursively(dataDir);
      }
      return offlineDatabase;
    }
  }
}
