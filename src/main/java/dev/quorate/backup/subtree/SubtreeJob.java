package dev.quorate.backup.subtree;

import dev.quorate.backup.format.OfflineDatabase;
import dev.quorate.backup.job.BackupReader;
import dev.quorate.backup.job.BackupSelector;
import dev.quorate.backup.job.BackupStorageFactory;
import dev.quorate.backup.job.PointInTimeReplayer;
import dev.quorate.backup.job.StorageDamage;
import dev.quorate.backup.storage.BackupKey;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.backup.storage.TransactionLogArchive.Segment;
import dev.quorate.backup.task.ChangeReport;
import dev.quorate.backup.task.SubtreeResult;
import dev.quorate.backup.task.SubtreeTask;
import dev.quorate.model.Sleeper;
import dev.quorate.model.job.TaskJson;
import dev.quorate.zookeeper.session.CuratorZooKeeperAdmin;
import dev.quorate.zookeeper.session.Login;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.session.Timeouts;
import dev.quorate.zookeeper.znode.LogUploadRequest;
import dev.quorate.zookeeper.znode.SubtreeSession;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The work of the pod of a {@code ZookeeperRestore}. It replays the archived transaction log from a
 * backup before the target time up to the present, and then reports the changes of a subtree or
 * restores it.
 *
 * @param work an empty directory
 * @param out receives the change report
 */
public record SubtreeJob(
    SubtreeTask task, Optional<BackupKey> key, Path work, PrintStream out, Sleeper sleeper) {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final int MAX_IDLE_POLLS = 180;

  /** A gap can be temporary while segments are merged. */
  private static final int MAX_POLLS_WITH_GAP = 6;

  /**
   * Runs the job.
   *
   * @throws RequestFailedException if the ensemble is unavailable at the start, so that a new pod
   *     should try again
   */
  public SubtreeResult run() throws InterruptedException, RequestFailedException {
    var damage = new StorageDamage();
    try (var session = openSession()) {
      var result = restoreOrReport(session, replay(session, damage));
      return damage
          .describe()
          .map(findings ->
              result.withMessage(result.message() + "; warning: " + findings).shortened())
          .orElse(result);
    } catch (IOException e) {
      return SubtreeResult.of(false, String.valueOf(damage.explain(e).getMessage()));
    }
  }

  private SubtreeResult restoreOrReport(SubtreeSession session, SubtreeHistory history)
      throws IOException, InterruptedException, RequestFailedException {
    if (!task.request().reportOnly()) {
      return new SubtreeRestorer(session, task, sleeper).restore(history.source());
    }
    out.println(ChangeReport.LOG_PREFIX + TaskJson.write(history.changes()));
    return SubtreeResult.of(true, "the log of the pod has the change report; no znode was changed");
  }

  private SubtreeSession openSession() throws IOException {
    var target = task.target();
    var login =
        Login.Superuser.of(
                readSecret(target.superuserSecret()),
                target.tlsSecret() == null ? Map.of() : readSecret(target.tlsSecret()))
            .orElseThrow(() ->
                new IOException(
                    "the superuser Secret of the ensemble is missing or has no password; restore that Secret"));
    return new SubtreeSession(
        new CuratorZooKeeperAdmin(new Timeouts(TIMEOUT, TIMEOUT, TIMEOUT))
            .openTreeSession(target.servers(), login));
  }

  /** Returns the files of a mounted Secret in the form of a Secret's data. */
  private static Map<String, String> readSecret(String directory) throws IOException {
    var data = new HashMap<String, String>();
    try (var files = Files.list(Path.of(directory))) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        data.put(
            file.getFileName().toString(),
            Base64.getEncoder().encodeToString(Files.readAllBytes(file)));
      }
    }
    return data;
  }

  private SubtreeHistory replay(SubtreeSession session, StorageDamage damage)
      throws IOException, InterruptedException, RequestFailedException {
    long markerSession = LogUploadRequest.send(session.session());
    try (var storage = BackupStorageFactory.open(task.place())) {
      var repository = new BackupRepository(storage, key, work);
      var history = new SubtreeHistory(task.request(), markerSession);
      var next = replayFrom(selectBackups(repository, damage), repository, history, damage);
      while (next.isPresent()) {
        // The first request may be within the gap.
        history.awaitMarker(LogUploadRequest.send(session.session()));
        next = replayFrom(List.of(next.get()), repository, history, damage);
      }
      if (!history.hasPassedTargetTime()) {
        throw new IOException(
            "spec.until: %s is in the future by the clock of the leader; use an earlier time"
                .formatted(task.request().until()));
      }
      return history;
    }
  }

  private List<StoredBackup> listBackups(BackupRepository repository, StorageDamage damage)
      throws IOException {
    return damage.scan(repository, "").backups().stream()
        .filter(backup -> task.uid().equals(backup.uid()))
        .sorted(Comparator.comparing(StoredBackup::zxid, Long::compareUnsigned))
        .toList();
  }

  /**
   * Returns the backups from before the target time, newest first. If there are none, a change
   * report starts with the oldest backup.
   */
  private List<StoredBackup> selectBackups(BackupRepository repository, StorageDamage damage)
      throws IOException {
    var backups = listBackups(repository, damage);
    var earliest =
        backups.stream()
            .map(BackupSelector::earliestRestoreTime)
            .min(Comparator.naturalOrder())
            .orElseThrow(() ->
                new IOException(
                    "spec.storage: the path %s has no backup of this ensemble; copy spec.storage from a ZookeeperBackupSchedule with continuous: true"
                        .formatted(task.place().path())));
    var until = task.request().until();
    if (earliest.isAfter(until)) {
      if (task.request().reportOnly()) {
        return backups;
      }
      throw new IOException(
          "the transaction log archive does not cover %s; use a time after %s, within a range that kubectl zk backups lists as restorable"
              .formatted(until, earliest));
    }
    return backups.reversed().stream()
        .filter(backup -> !BackupSelector.earliestRestoreTime(backup).isAfter(until))
        .toList();
  }

  /**
   * Replays from the first intact backup up to the present, because later transactions show the
   * highest sequence numbers.
   *
   * @return the backup to continue with after a gap; empty at the present
   */
  private Optional<StoredBackup> replayFrom(
      List<StoredBackup> backups,
      BackupRepository repository,
      SubtreeHistory history,
      StorageDamage damage)
      throws IOException, InterruptedException {
    var loaded = BackupReader.loadFirstIntact(repository, backups, damage);
    var backup = loaded.backup();
    var database = loaded.offlineDatabase();
    history.startFrom(backup.takenAt());
    if (history.hasPassedTargetTime()) {
      history.continueAfterGap(database.tree());
    }
    var log = repository.logOf(backup);
    int idlePolls = 0;
    while (true) {
      long before = database.zxid();
      var segments = log.listSegments();
      boolean hasGap =
          !new PointInTimeReplayer(log, segments, damage).replayAvailable(database, history);
      if (history.hasReachedMarker()) {
        return Optional.empty();
      }
      idlePolls = database.zxid() == before ? idlePolls + 1 : 0;
      if (idlePolls % MAX_POLLS_WITH_GAP == MAX_POLLS_WITH_GAP - 1) {
        var next = findBackupAfterGap(repository, backup, database.zxid(), hasGap, history, damage);
        if (next.isPresent()) {
          copyBeforeGap(history, database, segments);
          return next;
        }
      }
      if (idlePolls > (hasGap ? MAX_POLLS_WITH_GAP : MAX_IDLE_POLLS)) {
        damage.addGap(log, segments, database.zxid());
        throw new IOException(
            "the transaction log archive does not cover the period from %s to the present: it %s after zxid 0x%x; check the conditions and status.restorable of the schedule, use a later time, or restore into a new ensemble"
                .formatted(task.request().until(), hasGap ? "has a gap" : "ends", database.zxid()));
      }
      sleeper.sleep(POLL_INTERVAL);
    }
  }

  /**
   * Returns the first later backup from which the archive continues. Without a gap in the segments,
   * only the base backup of a new archive counts, because the log pod may just be slow.
   */
  private Optional<StoredBackup> findBackupAfterGap(
      BackupRepository repository,
      StoredBackup current,
      long zxid,
      boolean hasGap,
      SubtreeHistory history,
      StorageDamage damage)
      throws IOException {
    if (!history.canSkipGap()) {
      return Optional.empty();
    }
    var later =
        listBackups(repository, damage).stream()
            .filter(backup -> Long.compareUnsigned(backup.zxid(), zxid) > 0)
            .toList();
    var segments = new HashMap<String, List<Segment>>();
    for (var backup : later) {
      var archive = backup.logArchiveName();
      if (!segments.containsKey(archive)) {
        segments.put(archive, repository.logOf(backup).listSegments());
      }
      boolean isContinued =
          TransactionLogArchive.lastReachableZxid(segments.get(archive), backup.zxid())
              != backup.zxid();
      boolean isAfterGap = hasGap || !archive.equals(current.logArchiveName());
      if ((backup.isLogBase() || (isAfterGap && isContinued))
          && damage.isIntact(repository, backup)) {
        return Optional.of(backup);
      }
    }
    return Optional.empty();
  }

  /** An idle ensemble has no transaction between the target time and the gap. */
  private void copyBeforeGap(
      SubtreeHistory history, OfflineDatabase database, List<Segment> segments) throws IOException {
    if (history.hasPassedTargetTime() || task.request().reportOnly()) {
      return;
    }
    var until = task.request().until();
    if (PointInTimeReplayer.completeUntil(segments, database.zxid()).isBefore(until)) {
      throw new IOException(
          "spec.until: %s is within a gap of the transaction log archive; use a time in the ranges that kubectl zk backups shows"
              .formatted(until));
    }
    history.copyFrom(database.tree());
  }
}
