package dev.quorate.backup.job;

import dev.quorate.backup.format.Directories;
import dev.quorate.backup.format.Fsync;
import dev.quorate.backup.storage.BackupKey;
import dev.quorate.model.Sleeper;
import dev.quorate.model.job.RestoreResult;
import dev.quorate.model.job.RestoreTask;
import dev.quorate.model.job.TaskJson;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.quorum.HistoryEpochs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives an ensemble the data of a backup, either for a new ZookeeperCluster with {@code
 * spec.restoreFrom} or when a user requests a restore of an existing one. It runs in an init
 * container and writes the backup to the first member's volume before the server starts. The volume
 * then looks as if this member had always been the only one, so it serves alone and the other
 * members sync from it. On other members, or once the restore is done, it restores nothing.
 *
 * @param key the key for an encrypted backup
 * @param podDir a directory that lives as long as the pod
 */
public record RestoreJob(
    RestoreTask task, Optional<BackupKey> key, Path podDir, InstantSource clock, Sleeper sleeper) {
  private static final Logger LOG = LoggerFactory.getLogger(RestoreJob.class);
  private static final int CONFIG_MAP_WAIT_SECONDS = 180;
  private static final String DATABASE_DIR = "version-2";
  private static final String CONF_DIR = "conf";
  private static final String HISTORY_FILE = "history";
  private static final String RESTORED_MARKER = "restored";
  private static final String RESULT_FILE = "restore-result";
  private static final DateTimeFormatter SET_ASIDE_TIME_FORMAT =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /**
   * Restores the backup, unless the restore is already done or is no longer requested.
   *
   * @return the {@link RestoreResult} as JSON, also if an earlier pod has restored this volume
   * @throws IOException if the backup cannot be restored
   */
  public Optional<String> run() throws IOException {
    var data = Path.of(task.data());
    var work = data.resolve("restoring");
    if (wasInterruptedBeforeLastMove(work, data)) {
      LOG.info("an earlier restore attempt was interrupted; deleting its incomplete data");
      Directories.deleteRecursively(data.resolve(DATABASE_DIR));
    }
    // First, so that an interrupted cleanup does not look like an interrupted move.
    Directories.deleteRecursively(work.resolve(CONF_DIR));
    Directories.deleteRecursively(work);
    awaitPublishedHistory();
    var skipReason = findSkipReason(data);
    if (skipReason.isPresent()) {
      LOG.info("skipping the restore: {}", skipReason.get());
      return readResult(data);
    }
    var doneMarker = podDir.resolve("quorate-restored");
    if (Files.exists(doneMarker)) {
      throw new IOException(
          "this pod already restored the backup, but its volume was emptied afterward. Nothing"
              + " was changed. Delete the pod; the new pod copies the data from the other members");
    }
    var scratch = podDir.resolve("restore");
    Directories.deleteRecursively(scratch);
    var backup =
        new BackupReader(task.wanted(), key, clock, sleeper)
            .prepare(Files.createDirectory(scratch));
    diskSpace().ensureFreeSpace(backup.snapshotSize());
    Files.createDirectory(work);
    install(backup, work);
    Files.createFile(doneMarker);
    LOG.info("{}; it has {} znodes", backup.result().describe(), backup.znodeCount());
    Directories.deleteRecursively(scratch);
    Directories.deleteRecursively(work);
    return readResult(data);
  }

  /**
   * Only then is the database on the volume the restored one, and not the member's previous data.
   */
  private static boolean wasInterruptedBeforeLastMove(Path work, Path data) {
    return Files.exists(work.resolve(CONF_DIR))
        && Files.notExists(work.resolve(DATABASE_DIR))
        && Files.notExists(data.resolve(CONF_DIR));
  }

  /** The volume may also have the result of an earlier restore, which this pod must not report. */
  private Optional<String> readResult(Path data) throws IOException {
    var conf = data.resolve(CONF_DIR);
    boolean isCurrent =
        isRestoredForThisCluster(data)
            && readFirstLine(conf.resolve(HISTORY_FILE))
                .equals(Objects.requireNonNullElse(task.history(), ""));
    return Optional.of(readFirstLine(conf.resolve(RESULT_FILE)))
        .filter(json -> isCurrent && !json.isEmpty());
  }

  /** The kubelet can mount an outdated ConfigMap. The start script waits in the same way. */
  private void awaitPublishedHistory() throws IOException {
    if (!isHistoryPublished()) {
      LOG.info("waiting for the kubelet to update the membership list for '{}'", task.history());
    }
    for (int seconds = 0; seconds < CONFIG_MAP_WAIT_SECONDS && !isHistoryPublished(); seconds++) {
      BackupReader.pause(sleeper, Duration.ofSeconds(1));
    }
  }

  private boolean isHistoryPublished() throws IOException {
    return task.history() == null
        || readFirstLine(Path.of(task.membership(), RecordKeys.HISTORY)).equals(task.history());
  }

  private Optional<String> findSkipReason(Path data) throws IOException {
    if (!readFirstLine(Path.of(task.membership(), RecordKeys.SERVERS)).equals(task.server())
        || Files.readAllLines(Path.of(task.membership(), RecordKeys.SERVERS)).size() != 1) {
      return Optional.of("this member is not the only one in the membership list");
    }
    if (task.history() != null) {
      boolean isDone =
          readFirstLine(data.resolve(CONF_DIR).resolve(HISTORY_FILE)).equals(task.history());
      return isHistoryPublished() && !isDone
          ? Optional.empty()
          : Optional.of("the restore has already finished or has not started yet");
    }
    if (readFirstLine(Path.of(task.membership(), RecordKeys.FORMED)).equals("true")
        || isRestoredForThisCluster(data)) {
      return Optional.of("the restore has already finished");
    }
    if (Files.exists(data.resolve(DATABASE_DIR)) || Files.exists(data.resolve(CONF_DIR))) {
      throw new IOException(
          "the volume has data of an earlier ZookeeperCluster, so the backup is not restored and"
              + " nothing was changed. To restore the backup, delete this pod's PVCs and the pod. To"
              + " keep the data, delete the ZookeeperCluster but not its PVCs, and create it again"
              + " without spec.restoreFrom");
    }
    return Optional.empty();
  }

  /** A volume that was restored for an earlier resource, such as a drill, does not count. */
  private boolean isRestoredForThisCluster(Path data) throws IOException {
    var marker = data.resolve(CONF_DIR).resolve(RESTORED_MARKER);
    return Files.exists(marker) && readFirstLine(marker).equals(clusterUid());
  }

  private String clusterUid() throws IOException {
    return readFirstLine(Path.of(task.membership(), RecordKeys.CLUSTER_UID));
  }

  /** Returns an empty string if the file does not exist. */
  private static String readFirstLine(Path file) throws IOException {
    return Files.exists(file) ? Files.readString(file).lines().findFirst().orElse("") : "";
  }

  /**
   * Sets aside the existing data. Called only after the backup is downloaded and verified. The
   * start script deletes this data once it is a week old.
   */
  private void setAside() throws IOException {
    var name = "set-aside-" + SET_ASIDE_TIME_FORMAT.format(clock.instant());
    for (var volume : new TreeSet<>(List.of(task.data(), task.log()))) {
      for (var part : List.of(DATABASE_DIR, CONF_DIR)) {
        var existing = Path.of(volume, part);
        if (Files.exists(existing)) {
          Files.move(existing, Files.createDirectories(Path.of(volume, name)).resolve(part));
        }
      }
    }
  }

  /** Returns an epoch above both that of the backup and that of the volume. */
  private long nextEpoch(long lastZxid) throws IOException {
    var existing = readFirstLine(Path.of(task.data(), DATABASE_DIR, "acceptedEpoch"));
    return HistoryEpochs.nextEpoch(
        Math.max(lastZxid >>> Integer.SIZE, existing.isEmpty() ? 0 : Long.parseLong(existing)),
        clock.instant());
  }

  /**
   * Writes the restored data to the volume. Clients require increasing epochs, so the new epoch is
   * above any that they can have seen. The version of the dynamic configuration is lower than any
   * zxid that this member will write. The configuration is moved into place last, because a volume
   * without it is not trusted.
   */
  private void install(BackupReader.Restorable backup, Path work) throws IOException {
    long epoch = nextEpoch(backup.result().lastZxid());
    var files = Files.createDirectory(work.resolve(DATABASE_DIR));
    backup.writer().writeNewHistory(files, epoch);
    diskSpace().protectSnapshotIfTwoFit(files);
    var conf = Files.createDirectory(work.resolve(CONF_DIR));
    Files.writeString(conf.resolve("started-as"), "state=member\n");
    Files.createFile(conf.resolve(DiskSpaceReclaimer.NOT_SERVED_MARKER));
    Files.writeString(conf.resolve(RESTORED_MARKER), clusterUid() + "\n");
    Files.writeString(conf.resolve(RESULT_FILE), TaskJson.write(backup.result()) + "\n");
    if (task.history() != null) {
      Files.writeString(conf.resolve(HISTORY_FILE), task.history() + "\n");
    }
    Files.writeString(
        conf.resolve("zoo.cfg.dynamic." + Long.toHexString(epoch << Integer.SIZE)),
        task.server() + "\n");
    Fsync.directoryWithFiles(files);
    Fsync.directoryWithFiles(conf);

    setAside();
    var data = Path.of(task.data());
    var log = Path.of(task.log());
    var id = task.server().replaceFirst("server\\.(\\d+)=.*", "$1\n");
    Files.writeString(data.resolve("myid"), id);
    Files.writeString(log.resolve("myid"), id);
    Files.move(files, data.resolve(DATABASE_DIR));
    Files.createDirectories(log.resolve(DATABASE_DIR));
    Files.move(conf, data.resolve(CONF_DIR));
  }

  private DiskSpaceReclaimer diskSpace() {
    return new DiskSpaceReclaimer(Path.of(task.data()), Path.of(task.log()));
  }
}
