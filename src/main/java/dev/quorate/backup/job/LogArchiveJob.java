package dev.quorate.backup.job;

import dev.quorate.backup.format.Directories;
import dev.quorate.backup.format.MissingTransactionsException;
import dev.quorate.backup.job.LogArchiveBootstrap.StartPosition;
import dev.quorate.backup.storage.BackupKey;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.BackupStorageBackend;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.backup.task.ArchiveBacklog;
import dev.quorate.backup.task.BackupTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows an ensemble as an observer and uploads its transactions to the backup storage soon after
 * they are committed. This log archive enables point-in-time recovery.
 *
 * @param address the address at which members can reach this pod
 * @param work an empty directory
 * @param syncTimeout how long to wait for a leader to appear and send all data
 * @param uploadInterval the interval between two uploads, unless a restore requests one sooner
 * @param progress receives the outcome of each upload
 */
public record LogArchiveJob(
    BackupTask task,
    String address,
    BackupKeySupplier key,
    Path work,
    Duration syncTimeout,
    Duration uploadInterval,
    LogArchiveProgress progress) {
  private static final Logger LOG = LoggerFactory.getLogger(LogArchiveJob.class);
  private static final int MAX_LOG_FILE_BYTES = 4 << 20;
  private static final int DEFAULT_TICK_TIME = 2000;
  private static final int DEFAULT_SYNC_LIMIT = 5;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration FINAL_UPLOAD_RETRY_DELAY = Duration.ofSeconds(1);
  private static final int FINAL_UPLOAD_ATTEMPTS = 10;

  /** Any client can request an upload, so requests must not flood the storage. */
  private static final Duration MIN_REQUEST_INTERVAL = Duration.ofSeconds(1);

  /**
   * Runs until the process is told to terminate, and delays its exit until the transactions that it
   * has received are uploaded.
   */
  public void runUntilTerminated() throws IOException, InterruptedException {
    var isTerminated = new AtomicBoolean();
    var uploadLock = new Semaphore(1, true);
    Runnable awaitUpload =
        () -> {
          isTerminated.set(true);
          uploadLock.acquireUninterruptibly();
        };
    Runtime.getRuntime().addShutdownHook(new Thread(awaitUpload, "final-upload"));
    run(isTerminated::get, uploadLock);
  }

  /**
   * Runs until it is asked to stop or the observer terminates.
   *
   * @param shouldStop whether to stop
   */
  public void run(BooleanSupplier shouldStop) throws IOException, InterruptedException {
    run(shouldStop, new Semaphore(1));
  }

  /**
   * What the steps of one run share.
   *
   * @param uploadLock is held while there may be transactions to upload
   */
  private record Run(
      BackupStorageBackend store, BooleanSupplier shouldStop, Semaphore uploadLock) {}

  private void run(BooleanSupplier shouldStop, Semaphore uploadLock)
      throws IOException, InterruptedException {
    FileTxnLog.setTxnLogSizeLimit(MAX_LOG_FILE_BYTES);
    FileTxnLog.setPreallocSize(0);

    try (var store = BackupStorageFactory.open(task.place())) {
      var run = new Run(store, shouldStop, uploadLock);
      var startPosition = newBootstrap(store).resume(dataDir());
      while (!shouldStop.getAsBoolean()) {
        if (startPosition.isPresent()) {
          followFromFiles(run, startPosition.get());
          startPosition = Optional.empty();
        } else {
          startPosition = followFromNewBackup(run);
        }
      }
    }
  }

  private Path dataDir() {
    return work.resolve("member");
  }

  private void followFromFiles(Run run, StartPosition position)
      throws IOException, InterruptedException {
    var lastContact = Optional.of(position.lastContact());
    try (var observer =
        BackupObserver.start(task, address, dataDir(), progress.clock(), lastContact, true)) {
      follow(run, observer, position);
    }
  }

  /**
   * Returns the position from which a new observer must continue, if the backup closed this one.
   */
  private Optional<StartPosition> followFromNewBackup(Run run)
      throws IOException, InterruptedException {
    progress.recordBlocker("a full copy of the data is being taken first");
    Directories.deleteRecursively(dataDir());
    var bootstrap = newBootstrap(run.store());
    try (var observer = bootstrap.copier().startObserver(dataDir(), true)) {
      var position = bootstrap.startFromNewBackup(observer, dataDir());
      if (observer.isClosed()) {
        return Optional.of(position);
      }
      follow(run, observer, position);
      return Optional.empty();
    }
  }

  private TransactionLogArchive openLogArchive(BackupStorageBackend store) throws IOException {
    return new TransactionLogArchive(
        store, TransactionLogArchive.archiveNameOf(task.uid(), task.history()), key.get(), work);
  }

  private LogArchiveBootstrap newBootstrap(BackupStorageBackend store) throws IOException {
    var log = openLogArchive(store);
    var repository = new BackupRepository(store, log.key(), work);
    var copier = new EnsembleCopier(task, address, repository, syncTimeout, progress.clock());
    return new LogArchiveBootstrap(copier, log);
  }

  /**
   * Returns when the job should stop, or when transactions were missed and the archive needs a new
   * base backup.
   */
  private void follow(Run run, BackupObserver observer, StartPosition startPosition)
      throws IOException, InterruptedException {
    var segmentDir = Files.createDirectories(work.resolve("parts"));
    var logDir = dataDir().resolve("version-2");
    var uploader =
        new LogSegmentUploader(
            logDir, segmentDir, startPosition, LogSegmentUploader.Limits.DEFAULT);
    LOG.info("archiving transactions after zxid 0x{}", Long.toHexString(startPosition.zxid()));
    run.uploadLock().acquire();
    var stopReporting =
        new ArchiveScanner(task, work, progress.clock())
            .startReporting(startPosition.zxid(), uploadInterval);
    try {
      uploadUntilStopped(run, observer, uploader);
    } catch (MissingTransactionsException e) {
      reportGap(e.getMessage());
    } finally {
      run.uploadLock().release();
      stopReporting.run();
    }
  }

  private void uploadUntilStopped(Run run, BackupObserver observer, LogSegmentUploader uploader)
      throws IOException, InterruptedException {
    boolean hasEnded = false;
    long lastUploadNanos = System.nanoTime();
    var backlog = ArchiveBacklog.POSSIBLE;
    while (!hasEnded
        && !run.shouldStop().getAsBoolean()
        && observer.peer().filter(GapDetectingPeer::hasGap).isEmpty()) {
      var elapsed = Duration.ofNanos(System.nanoTime() - lastUploadNanos);
      var peer = observer.peer();
      var until = peer.map(one -> one.confirmConnection(safetyMargin())).orElse(Instant.EPOCH);
      if (peer.isPresent()
          && isUploadDue(elapsed, !uploader.hasUploaded(peer.get().requestedZxid()))) {
        backlog = report(backlog, uploadNewTransactions(peer.get(), until, uploader, run.store()));
        lastUploadNanos = System.nanoTime();
      }
      hasEnded = observer.awaitTermination(POLL_INTERVAL);
    }
    report(backlog, ArchiveBacklog.POSSIBLE);
    uploadRemaining(observer, uploader, run.store());
    if (hasEnded) {
      throw new IOException("the observer that receives the ensemble's transactions has stopped");
    }
    observer.peer().flatMap(GapDetectingPeer::findGap).ifPresent(LogArchiveJob::reportGap);
  }

  /** Repeats an empty backlog, because the operator reads only recent lines. */
  private static ArchiveBacklog report(ArchiveBacklog previous, ArchiveBacklog current) {
    if (current == ArchiveBacklog.EMPTY || current != previous) {
      LOG.info("{}", current.toLogLine());
    }
    return current;
  }

  private static void reportGap(String reason) {
    LOG.warn("the archive has a gap and continues from a new base backup, because {}", reason);
  }

  private boolean isUploadDue(Duration elapsed, boolean isRequested) {
    return elapsed.compareTo(uploadInterval) >= 0
        || (isRequested && elapsed.compareTo(MIN_REQUEST_INTERVAL) >= 0);
  }

  /** The files of this pod may be the only copy outside the members' volumes. */
  private void uploadRemaining(
      BackupObserver observer, LogSegmentUploader uploader, BackupStorageBackend store)
      throws MissingTransactionsException, InterruptedException {
    var received =
        observer.peer().map(GapDetectingPeer::lastReceivedZxid).orElse(OptionalLong.empty());
    if (received.isEmpty()) {
      return;
    }
    var zxid = Long.toHexString(received.getAsLong());
    for (int attempt = 0; attempt < FINAL_UPLOAD_ATTEMPTS; attempt++) {
      if (upload(received.getAsLong(), Instant.EPOCH, uploader, store).orElse(false)) {
        LOG.info("archived all received transactions, up to zxid 0x{}", zxid);
        return;
      }
      boolean _ = observer.awaitTermination(FINAL_UPLOAD_RETRY_DELAY);
    }
    LOG.error("could not archive the last transactions, up to zxid 0x{}", zxid);
  }

  private ArchiveBacklog uploadNewTransactions(
      GapDetectingPeer peer, Instant until, LogSegmentUploader uploader, BackupStorageBackend store)
      throws MissingTransactionsException {
    var committed = peer.lastCommittedZxid();
    // The peer detects a gap before it applies the data that the leader sends instead.
    if (committed.isEmpty() || peer.hasGap()) {
      peer.reloadCertificates();
      var received = peer.lastReceivedZxid();
      // The members may never come back, so the last transactions must not wait for a leader.
      boolean isStored =
          received.isEmpty()
              || upload(received.getAsLong(), Instant.EPOCH, uploader, store).orElse(false);
      progress.recordBlocker(
          "there is no connection to a leader whose transactions continue the archive");
      return isStored ? ArchiveBacklog.EMPTY : ArchiveBacklog.POSSIBLE;
    }
    if (upload(committed.getAsLong(), until, uploader, store).isPresent()) {
      progress.recordSuccess();
    }
    return ArchiveBacklog.POSSIBLE;
  }

  /**
   * Returns whether the observer had written every transaction up to the zxid; empty if the upload
   * failed.
   */
  private Optional<Boolean> upload(
      long zxid, Instant until, LogSegmentUploader uploader, BackupStorageBackend store)
      throws MissingTransactionsException {
    try {
      return Optional.of(uploader.upload(openLogArchive(store), zxid, until));
    } catch (MissingTransactionsException e) {
      throw e;
    } catch (IOException e) {
      progress.recordBlocker(e.getMessage());
      LOG.warn("cannot upload transactions, will retry: {}", e.getMessage());
      return Optional.empty();
    }
  }

  /**
   * A leader that has lost its quorum notices this within syncLimit ticks, and so does an observer
   * that has lost its leader. If the leader is still connected after twice that time, no other
   * leader existed before that period.
   */
  private Duration safetyMargin() {
    int tick = setting("tickTime", DEFAULT_TICK_TIME);
    return Duration.ofMillis(2L * tick * (setting("syncLimit", DEFAULT_SYNC_LIMIT) + 1));
  }

  private int setting(String name, int defaultValue) {
    return Integer.parseInt(task.settings().getOrDefault(name, Integer.toString(defaultValue)));
  }

  /**
   * Supplies the current backup encryption key. A log archive pod runs for months, so the key can
   * be rotated while it runs.
   */
  @FunctionalInterface
  public interface BackupKeySupplier {
    /**
     * Returns the current key; empty if backups are not encrypted.
     *
     * @throws IOException if the key is invalid
     */
    Optional<BackupKey> get() throws IOException;
  }
}
