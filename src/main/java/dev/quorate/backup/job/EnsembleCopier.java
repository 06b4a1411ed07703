package dev.quorate.backup.job;

import dev.quorate.backup.BackupFile;
import dev.quorate.backup.DataSummary;
import dev.quorate.backup.Directories;
import dev.quorate.backup.ObservedDatabase;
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
    var observed = copyFromLeader(dataDir);
    var taken = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    var plain = work.resolve("plain");
    var summary = writeAndVerify(check(observed, dataDir, isLogBase != null), plain);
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
  private record Contents(DataSummary summary, Instant taken, Boolean isLogBase) {}

  private ObservedDatabase copyFromLeader(Path dataDir) throws IOException, InterruptedException {
    try (var observer = BackupObserver.start(task, address, dataDir, clock, Optional.empty());
        var _ =
            new BackupProgress(BackupStep.COPY, () -> observer.znodeCount() + " znodes so far")) {
      observer.awaitData(syncTimeout);
      return observer.peer().orElseThrow().database();
    }
  }

  private interface BackupWriter {
    DataSummary writeBackup(Path file) throws IOException;
  }

  /**
   * Chooses the data to write. A log archive continues from the observer's files, so its base
   * backup must come from them. Otherwise they are deleted, to limit the disk usage on the node.
   */
  private static BackupWriter check(ObservedDatabase observed, Path dataDir, boolean isLogBase)
      throws IOException {
    int znodes = observed.getNodeCount();
    try (var _ = new BackupProgress(BackupStep.LOAD, () -> znodes + " znodes")) {
      BackupWriter writer = observed::writeBackup;
      if (isLogBase || !observed.isExact()) {
        observed.clear(); // The heap has room for one tree only.
        writer = OfflineDatabase.loadFromMember(dataDir)::writeBackup;
      }
      if (!isLogBase) {
        Directories.deleteRecursively(dataDir);
      }
      return writer;
    }
  }

  private static DataSummary writeAndVerify(BackupWriter writer, Path file) throws IOException {
    Files.deleteIfExists(file);
    DataSummary summary;
    try (var _ =
        new BackupProgress(
            BackupStep.WRITE, () -> ByteSize.format(file.toFile().length()) + " so far")) {
      summary = writer.writeBackup(file);
    }
    try (var _ = new BackupProgress(BackupStep.VERIFY, () -> summary.znodeCount() + " znodes")) {
      BackupFile.verify(file, summary);
    }
    return summary;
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
}
