package dev.quorate.backup.storage;

import java.io.IOException;
import java.nio.file.Path;

/** Stores prepared backups for tests. */
public final class TestBackups {
  private TestBackups() {}

  /** Uploads and completes a backup. */
  public static StoredBackup save(
      BackupRepository repository, String name, Path data, BackupManifest manifest)
      throws IOException {
    return repository.complete(repository.upload(name, data, manifest), data);
  }
}
