package dev.quorate.backup.job;

import dev.quorate.backup.format.BackgroundTask;
import dev.quorate.backup.format.BackupFile;
import dev.quorate.backup.format.DataSummary;
import dev.quorate.backup.format.Directories;
import dev.quorate.backup.format.ObservedDatabase;
import dev.quorate.backup.format.OfflineDatabase;
import dev.quorate.backup.storage.BackupKey;
import dev.quorate.backup.storage.BackupManifest;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.task.BackupStep;
import dev.quorate.backup.task.BackupTask;
import dev.quorate.model.ByteSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.zookeeper.Version;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a backup: syncs all data from the ensemble as an observer, writes it as a snapshot,
 * verifies the snapshot by reading it back, encrypts it and uploads it.
 *
 * @param address the address at which members can reach this pod
 * @param repository receives the backup, and has the key and the directory for temporary files
 * @param syncTimeout how long to wait for a leader to appear and send all data
 */
record EnsembleCopier(
    BackupTask task,
    String address,
    BackupRepository repository,
    Duration syncTimeout,
    InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(EnsembleCopier.class);

  private static final int MAX_COPIES_THROUGH_FILES = 3;

  /** A stored backup, and the warnings about its data. */
  record Result(StoredBackup backup, List<String> warnings) {}

  /**
   * Takes and uploads the backup.
   *
   * @param dataDir an empty directory, which becomes the observer's data directory
   */
  Result copyAndStore(String name, Path dataDir) throws IOException, InterruptedException {
    return store(name, copyForBackup(dataDir), null);
  }

  /** Starts an observer without data, in an empty directory. */
  BackupObserver startObserver(Path dataDir, boolean savesSnapshots) throws IOException {
    return BackupObserver.start(task, address, dataDir, clock, Optional.empty(), savesSnapshots);
  }

  /**
   * Takes and uploads the base backup of a log archive. The observer keeps running if possible,
   * because a busy leader may not retain the transactions that it would miss. Otherwise it is
   * closed, and the archive can continue from the files in the directory.
   *
   * @param observer a new observer that saves its snapshots in the directory
   */
  Result storeLogBase(String name, BackupObserver observer, Path dataDir)
      throws IOException, InterruptedException {
    var observed = awaitData(observer);
    var plain = newPlainFile();
    var summary = observer.writeBackupWhileRunning(plain);
    if (summary.isPresent()) {
      return verifyAndStore(name, plain, new Contents(summary.get(), now(), true));
    }
    observer.close();
    return store(name, copyThroughFiles(observed, dataDir), true);
  }

  private Path newPlainFile() throws IOException {
    var plain = repository.work().resolve("plain");
    Files.deleteIfExists(plain);
    return plain;
  }

  private Result store(String name, Copy copy, Boolean isLogBase) throws IOException {
    var plain = newPlainFile();
    DataSummary summary;
    try (var _ = new BackupProgress(BackupStep.WRITE, () -> sizeOf(plain) + " so far")) {
      summary = copy.writer().writeBackup(plain);
    }
    return verifyAndStore(name, plain, new Contents(summary, copy.taken(), isLogBase));
  }

  /** The data of the ensemble at one time. */
  private record Copy(BackupWriter writer, Instant taken) {}

  private interface BackupWriter {
    DataSummary writeBackup(Path file) throws IOException;
  }

  /**
   * What the manifest records about the data.
   *
   * @param isLogBase true for the base backup of a log archive; otherwise null
   */
  private record Contents(DataSummary summary, Instant taken, Boolean isLogBase) {}

  /**
   * Tries the fast way first. Deletes the observer's files, to limit the disk usage on the node.
   */
  private Copy copyForBackup(Path dataDir) throws IOException, InterruptedException {
    var fast = copyToMemory(dataDir);
    var copy = fast.isPresent() ? fast.get() : copyThroughFiles(observe(dataDir, true), dataDir);
    Directories.deleteRecursively(dataDir);
    return copy;
  }

  /** Returns empty unless the digests show that the observer's tree is exact. */
  private Optional<Copy> copyToMemory(Path dataDir) throws IOException, InterruptedException {
    var observed = observe(dataDir, false);
    try (var _ = new BackupProgress(BackupStep.LOAD, () -> observed.getNodeCount() + " znodes")) {
      if (observed.isExact()) {
        return Optional.of(new Copy(file -> writeAndRelease(observed, file), now()));
      }
    }
    LOG.info(
        "copying the data again, because concurrent writes may have made the first copy inexact");
    observed.clear(); // The heap has room for one tree only.
    Directories.deleteRecursively(dataDir);
    return Optional.empty();
  }

  /** A garbage collection during the upload would otherwise move the tree, and enlarge the heap. */
  private static DataSummary writeAndRelease(ObservedDatabase observed, Path file)
      throws IOException {
    var summary = observed.writeBackup(file);
    observed.clear();
    return summary;
  }

  /**
   * Also accepts data without digests, or with those that a leader has miscalculated. Leaves the
   * files from which a log archive continues.
   *
   * @param first the data of a closed observer that has saved its snapshot
   */
  private Copy copyThroughFiles(ObservedDatabase first, Path dataDir)
      throws IOException, InterruptedException {
    for (int copy = 0; copy < MAX_COPIES_THROUGH_FILES; copy++) {
      var observed = copy == 0 ? first : observe(dataDir, true);
      try {
        return loadFiles(observed, dataDir);
      } catch (IOException e) {
        LOG.warn("discarding a copy of the data that cannot be verified", e);
        Directories.deleteRecursively(dataDir);
      }
    }
    throw new IOException(
        "none of %d copies of the leader's data could be verified, so nothing was stored; read the log of this pod, and run kubectl zk doctor to check that the members have the same data"
            .formatted(MAX_COPIES_THROUGH_FILES));
  }

  private Copy loadFiles(ObservedDatabase observed, Path dataDir) throws IOException {
    var taken = now();
    int znodes = observed.getNodeCount();
    boolean hasAllAcls = observed.hasAllAcls();
    observed.clear();
    if (!hasAllAcls) {
      throw new IOException("the leader has not sent the ACL of every znode");
    }
    try (var _ = new BackupProgress(BackupStep.LOAD, () -> znodes + " znodes")) {
      return new Copy(OfflineDatabase.loadFromMember(dataDir)::writeBackup, taken);
    }
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.SECONDS);
  }

  private ObservedDatabase observe(Path dataDir, boolean savesSnapshots)
      throws IOException, InterruptedException {
    try (var observer = startObserver(dataDir, savesSnapshots)) {
      return awaitData(observer);
    }
  }

  private ObservedDatabase awaitData(BackupObserver observer)
      throws IOException, InterruptedException {
    try (var _ =
        new BackupProgress(BackupStep.COPY, () -> observer.znodeCount() + " znodes so far")) {
      observer.awaitData(syncTimeout);
      return observer.peer().orElseThrow().database();
    }
  }

  /**
   * Encrypts and uploads the file while it is verified. The backup exists only after both have
   * succeeded.
   */
  private Result verifyAndStore(String name, Path plain, Contents contents) throws IOException {
    var summary = contents.summary();
    var key = repository.key();
    var data = key.isPresent() ? repository.work().resolve("encrypted") : plain;
    Callable<StoredBackup> encryptAndUpload =
        () -> {
          if (key.isPresent()) {
            key.get().encrypt(plain, data);
          }
          return repository.upload(name, data, describe(data, contents));
        };
    try (var upload = BackgroundTask.start(encryptAndUpload)) {
      List<String> warnings;
      try (var _ = new BackupProgress(BackupStep.VERIFY, () -> summary.znodeCount() + " znodes")) {
        warnings = BackupFile.verify(plain, summary);
      }
      warnings.forEach(warning -> LOG.warn("{}", warning));
      LOG.info(
          "verified the backup: {} znodes, last zxid 0x{}",
          summary.znodeCount(),
          Long.toHexString(summary.zxid()));
      try (var _ = new BackupProgress(BackupStep.UPLOAD, () -> sizeOf(data))) {
        var backup = upload.await();
        if (key.isPresent()) {
          Files.delete(plain);
        }
        repository.complete(backup, data);
        Files.delete(data);
        LOG.info("uploaded backup {}: {} bytes", name, backup.backupManifest().size());
        return new Result(backup, warnings);
      }
    }
  }

  /** A file that does not exist yet has the size 0. */
  private static String sizeOf(Path file) {
    return ByteSize.format(file.toFile().length()) + "B";
  }

  private BackupManifest describe(Path data, Contents contents) throws IOException {
    return new BackupManifest(
        task.cluster(),
        task.uid(),
        task.history(),
        task.schedule(),
        contents.taken().toString(),
        Long.toHexString(contents.summary().zxid()),
        contents.summary().znodeCount(),
        Version.getVersion(),
        Files.size(data),
        BackupRepository.sha256(data),
        repository.key().map(BackupKey::fingerprint).orElse(null),
        contents.isLogBase(),
        task.resource() == null ? null : task.resource().uid());
  }
}
