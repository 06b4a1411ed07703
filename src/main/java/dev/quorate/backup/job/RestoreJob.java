package dev.quorate.backup.job;

import dev.quorate.backup.Database;
import dev.quorate.backup.Folders;
import dev.quorate.backup.NewEpoch;
import dev.quorate.backup.store.BackupKey;
import dev.quorate.model.Keys;
import dev.quorate.model.job.RestoreTask;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the volume of an ensemble's first member look as if that had always been its only one, with
 * the data of a backup. It then serves alone, and the others copy what it has.
 *
 * @param key for an encrypted backup
 * @param pod a folder that lives as long as the pod
 */
public record RestoreJob(RestoreTask task, Optional<BackupKey> key, Path pod, InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(RestoreJob.class);
  private static final String DATABASE = "version-2";
  private static final String LISTS = "conf";
  private static final String HISTORY = "history";
  private static final String RESTORED = "restored";
  private static final DateTimeFormatter ASIDE =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /**
   * Restores the backup, unless that has been done, or is not wanted any more.
   *
   * @throws IOException when there is nothing to begin with
   */
  public void run() throws IOException {
    var data = Path.of(task.data());
    var work = data.resolve("restoring");
    if (Files.exists(work) && !Files.exists(data.resolve(LISTS))) {
      LOG.info("an earlier attempt was ended in the middle");
      Folders.delete(data.resolve(DATABASE));
    }
    Folders.delete(work);
    var objection = objection(data);
    if (objection.isPresent()) {
      LOG.info("nothing is restored: {}", objection.get());
      return;
    }
    var done = pod.resolve("quorate-restored");
    if (Files.exists(done)) {
      throw new IOException(
          "this pod has restored its volume once, and that was emptied since. Nothing was changed;"
              + " delete the pod, and the next one copies the data from the other members");
    }
    var scratch = pod.resolve("restore");
    Folders.delete(scratch);
    var contents = new BackupReader(task.wanted(), key, clock).read(Files.createDirectory(scratch));
    Folders.delete(scratch);
    new VolumeRoom(data, Path.of(task.log())).make(contents.database().size());
    Files.createDirectory(work);
    lay(contents.database(), work);
    Files.createFile(done);
    LOG.info("restored {}", contents);
    Folders.delete(work);
  }

  private Optional<String> objection(Path data) throws IOException {
    if (!line(Path.of(task.membership(), "servers")).equals(task.server())
        || Files.readAllLines(Path.of(task.membership(), "servers")).size() != 1) {
      return Optional.of("this member does not begin alone");
    }
    if (task.history() != null) {
      boolean isDone = line(data.resolve(LISTS).resolve(HISTORY)).equals(task.history());
      return line(Path.of(task.membership(), HISTORY)).equals(task.history()) && !isDone
          ? Optional.empty()
          : Optional.of("it has been done, or has not begun");
    }
    if (line(Path.of(task.membership(), Keys.FORMED)).equals("true") || isRestoredForThis(data)) {
      return Optional.of("it has been done");
    }
    if (Files.exists(data.resolve(DATABASE)) || Files.exists(data.resolve(LISTS))) {
      throw new IOException(
          "the volume has data of an earlier ZookeeperCluster, so the backup is not restored and"
              + " nothing was changed. To restore the backup, delete this pod's PVCs and the pod. To"
              + " keep the data, delete the ZookeeperCluster but not its PVCs, and create it again"
              + " without spec.restoreFrom");
    }
    return Optional.empty();
  }

  /** A volume that was restored for an earlier resource, such as a drill, does not count. */
  private boolean isRestoredForThis(Path data) throws IOException {
    var marker = data.resolve(LISTS).resolve(RESTORED);
    return Files.exists(marker) && line(marker).equals(clusterUid());
  }

  private String clusterUid() throws IOException {
    return line(Path.of(task.membership(), Keys.CLUSTER_UID));
  }

  /** Empty when there is no such file. */
  private static String line(Path file) throws IOException {
    return Files.exists(file) ? Files.readString(file).lines().findFirst().orElse("") : "";
  }

  /** Only when the backup is here and good. The start script deletes it after a week. */
  private void setAside() throws IOException {
    var name = "set-aside-" + ASIDE.format(clock.instant());
    for (var volume : new TreeSet<>(List.of(task.data(), task.log()))) {
      for (var part : List.of(DATABASE, LISTS)) {
        var present = Path.of(volume, part);
        if (Files.exists(present)) {
          Files.move(present, Files.createDirectories(Path.of(volume, name)).resolve(part));
        }
      }
    }
  }

  /** Above that of the backup and that of the volume. */
  private long nextEpoch(Database database) throws IOException {
    var present = line(Path.of(task.data(), DATABASE, "acceptedEpoch"));
    return NewEpoch.after(
        Math.max(database.epoch(), present.isEmpty() ? 0 : Long.parseLong(present)),
        clock.instant());
  }

  /**
   * Epochs only grow for clients, so the next leader's is above all that they can have seen. The
   * list is older than everything that this member will write. Without a list nobody believes a
   * volume, so that comes last.
   */
  private void lay(Database database, Path work) throws IOException {
    long epoch = nextEpoch(database);
    var files = Files.createDirectory(work.resolve(DATABASE));
    database.as(epoch << Integer.SIZE).writeAsMember(files, epoch);
    var lists = Files.createDirectory(work.resolve(LISTS));
    Files.writeString(lists.resolve("started-as"), "state=member\n");
    Files.writeString(lists.resolve(RESTORED), clusterUid() + "\n");
    if (task.history() != null) {
      Files.writeString(lists.resolve(HISTORY), task.history() + "\n");
    }
    Files.writeString(
        lists.resolve("zoo.cfg.dynamic." + Long.toHexString(epoch << Integer.SIZE)),
        task.server() + "\n");
    force(files);
    force(lists);

    setAside();
    var data = Path.of(task.data());
    var log = Path.of(task.log());
    var id = task.server().replaceFirst("server\\.(\\d+)=.*", "$1\n");
    Files.writeString(data.resolve("myid"), id);
    Files.writeString(log.resolve("myid"), id);
    Files.move(files, data.resolve(DATABASE));
    Files.createDirectories(log.resolve(DATABASE));
    Files.move(lists, data.resolve(LISTS));
  }

  /** They must be there after a power failure, too. */
  private static void force(Path folder) throws IOException {
    try (var files = Files.list(folder)) {
      for (var file : files.toList()) {
        try (var written = FileChannel.open(file, StandardOpenOption.WRITE)) {
          written.force(true);
        }
      }
    }
  }
}
