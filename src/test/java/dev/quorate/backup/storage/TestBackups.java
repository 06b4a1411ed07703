package dev.quorate.backup.storage;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;

/** Stores prepared backups for tests. */
public final class TestBackups {
  private TestBackups() {}

  /** Uploads and completes a backup. */
  public static StoredBackup save(
      BackupRepository repository, String name, Path data, BackupManifest manifest)
      throws IOException {
    return repository.complete(repository.upload(name, data, manifest), data);
  }

  /** Changes the time in a stored manifest. */
  public static void backdate(Path file, Instant taken) throws IOException {
    var json = JsonMapper.builder().build();
    var fields = (ObjectNode) json.readTree(file.toFile());
    ManifestFile.write(
        json.treeToValue(fields.put("taken", taken.toString()), BackupManifest.class), file);
  }
}
