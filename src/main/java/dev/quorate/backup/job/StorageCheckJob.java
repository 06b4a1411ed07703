package dev.quorate.backup.job;

import dev.quorate.backup.storage.BackupStorageBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that a backup storage can list, write and read, with one small file. Restores and
 * retention ignore that file in every release, because they select files by the suffixes of
 * manifests, snapshots and log segments.
 */
public record StorageCheckJob(BackupStorageBackend storage) {
  private static final Logger LOG = LoggerFactory.getLogger(StorageCheckJob.class);

  /**
   * Runs the check.
   *
   * @param work an empty directory
   * @throws IOException if a backup would fail in this storage
   */
  public void run(Path work) throws IOException {
    // First, so that repeated attempts leave no files in a storage that cannot list.
    var _ = storage.list();
    // A new name each time, because a storage that forbids deletions may forbid overwrites too.
    var name = "storage-check-%s.txt".formatted(UUID.randomUUID());
    var written =
        Files.writeString(
            work.resolve("written"), "Quorate has checked this storage. You may delete " + name);
    storage.put(name, written);
    try {
      var read = work.resolve("read");
      if (!storage.get(name, read) || Files.mismatch(written, read) != -1) {
        throw inconsistent(name, "does not return the same content");
      }
      if (!storage.list().contains(name)) {
        throw inconsistent(name, "does not list it");
      }
    } finally {
      deleteIfAllowed(name);
    }
  }

  private static IOException inconsistent(String name, String problem) {
    return new IOException(
        "the storage has accepted the file %s, but %s; turn off any cache between the pod and the storage"
            .formatted(name, problem));
  }

  /** A backup succeeds without deletions, and reports that it could not delete expired ones. */
  private void deleteIfAllowed(String name) {
    try {
      storage.delete(name);
    } catch (IOException e) {
      LOG.info("{} stays in the storage: {}", name, e.getMessage());
    }
  }
}
