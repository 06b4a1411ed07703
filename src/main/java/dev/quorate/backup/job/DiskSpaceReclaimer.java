package dev.quorate.backup.job;

import dev.quorate.backup.format.Directories;
import dev.quorate.backup.format.TxnLogFiles;
import dev.quorate.model.ByteSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees disk space on a member's volume for a restore (decision 45). It keeps what is needed to
 * recover the current data: the newest snapshot and the logs after it. If necessary, it deletes old
 * data that was set aside (moved to a {@code set-aside-*} directory instead of being deleted), and
 * then older snapshots with their logs.
 *
 * @param freeSpace returns the free space of a volume
 */
record DiskSpaceReclaimer(Path data, Path log, FreeSpaceProbe freeSpace) {
  private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceReclaimer.class);

  /** Exists in {@code conf} from the installation of new data until the member is first ready. */
  static final String NOT_SERVED_MARKER = "not-served-yet";

  /** The space that the member needs for its first transaction log. */
  private static final long RESERVE_BYTES = 64L << 20;

  /** Returns the free bytes of a volume. */
  @FunctionalInterface
  interface FreeSpaceProbe {
    long usableBytes(Path volume) throws IOException;

    /** Returns at least the space that deleting the file frees, for blocks of up to 64 KiB. */
    default long occupiedBytes(Path file) throws IOException {
      return Files.size(file) + (64 << 10);
    }
  }

  DiskSpaceReclaimer(Path data, Path log) {
    this(data, log, volume -> Files.getFileStore(volume).getUsableSpace());
  }

  /**
   * Frees space until the backup fits. Deletes nothing if it would not fit anyway.
   *
   * @param size the size of the backup as a member's snapshot
   * @throws IOException if there is not enough space and nothing more may be deleted
   */
  void ensureFreeSpace(long size) throws IOException {
    if (lacksSpace(size) && hasCompleteData()) {
      var oldFiles = listOldSnapshotsAndLogs();
      var directories = listSetAsideDirectories();
      requireSpace(
          size, freeSpace.usableBytes(data) + occupiedBytes(oldFiles) + occupiedBytes(directories));
      for (var directory : directories) {
        if (lacksSpace(size)) {
          delete(List.of(directory));
        }
      }
      if (lacksSpace(size)) {
        delete(oldFiles);
      }
    }
    requireSpace(size, freeSpace.usableBytes(data));
  }

  private long occupiedBytes(List<Path> paths) throws IOException {
    long total = 0;
    for (var path : paths) {
      if (path.startsWith(data)) {
        try (var files = Files.walk(path)) {
          for (var file : files.filter(Files::isRegularFile).toList()) {
            total += freeSpace.occupiedBytes(file);
          }
        }
      }
    }
    return total;
  }

  private static void delete(List<Path> paths) throws IOException {
    for (var path : paths) {
      Directories.deleteRecursively(path);
      LOG.info("deleted {} to free disk space for the restore", path);
    }
  }

  private static void requireSpace(long size, long available) throws IOException {
    if (available < size) {
      throw new IOException(
          ("the restore needs %s, but the volume has only %s free; the current data is"
                  + " unchanged. Increase spec.storage.data.size, or delete unneeded files from the"
                  + " volume; the restore is retried automatically")
              .formatted(ByteSize.format(size), ByteSize.format(available)));
    }
  }

  /**
   * The new leader first writes a snapshot with the zxid of the restored one, and a crash meanwhile
   * would destroy the only copy of the data. A leading zero gives that copy another name, but the
   * same zxid. If the volume has no room for both, the leader has to overwrite it.
   *
   * @param directory contains only the restored snapshot and the epoch files
   */
  void protectSnapshotIfTwoFit(Path directory) throws IOException {
    var snapshot = TxnLogFiles.listByZxid(directory, "snapshot.").getFirst();
    if (!lacksSpace(Files.size(snapshot))) {
      var name = snapshot.getFileName().toString();
      Files.move(snapshot, directory.resolve(name.replace(".", ".0")));
    }
  }

  /** Whether the volume has no room for a snapshot of this size and a new transaction log. */
  private boolean lacksSpace(long size) throws IOException {
    return freeSpace.usableBytes(data) < size + RESERVE_BYTES;
  }

  /**
   * If the member has synced only part of its data, or has never served with it, the data that was
   * set aside may be the last usable copy.
   */
  private boolean hasCompleteData() throws IOException {
    return Files.exists(data.resolve("conf/started-as"))
        && Files.notExists(data.resolve("conf").resolve(NOT_SERVED_MARKER))
        && !openSnapLog().findNValidSnapshots(1).isEmpty();
  }

  /** Returns the oldest first; the names contain a timestamp. */
  private List<Path> listSetAsideDirectories() throws IOException {
    try (var files = Files.list(data)) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("set-aside-"))
          .sorted()
          .toList();
    }
  }

  private FileTxnSnapLog openSnapLog() throws IOException {
    return new FileTxnSnapLog(log.toFile(), data.toFile());
  }

  private List<Path> listOldSnapshotsAndLogs() throws IOException {
    var files = openSnapLog();
    var newest = files.findNValidSnapshots(1).getFirst().toPath();
    long zxid = TxnLogFiles.zxidOf(newest);
    var needed = List.of(files.getSnapshotLogs(zxid));
    return Stream.concat(
            TxnLogFiles.listByZxid(newest.getParent(), "snapshot.").stream(),
            TxnLogFiles.listLogs(files.getDataLogDir().toPath()).stream())
        .filter(file -> !needed.contains(file.toFile()))
        .filter(file -> Long.compareUnsigned(TxnLogFiles.zxidOf(file), zxid) < 0)
        .toList();
  }
}
