package dev.quorate.backup.job;

import dev.quorate.backup.storage.BackupStorageBackend;
import dev.quorate.backup.storage.StorageFullException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A backup storage decorator that deletes expired backups and retries when an upload fails because
 * the storage is full. Without it, a full storage would stay full, because backups normally expire
 * only after the next one is stored.
 *
 * @param prune deletes the expired backups
 */
record PruneOnFullStorage(BackupStorageBackend delegate, Runnable prune)
    implements BackupStorageBackend {
  private static final Logger LOG = LoggerFactory.getLogger(PruneOnFullStorage.class);

  @Override
  public void put(String name, Path file) throws IOException {
    try {
      delegate.put(name, file);
    } catch (StorageFullException e) {
      LOG.warn(
          "the backup storage is full; deleting expired backups before retrying: {}",
          e.getMessage());
      prune.run();
      delegate.put(name, file);
    }
  }

  @Override
  public boolean get(String name, Path target) throws IOException {
    return delegate.get(name, target);
  }

  @Override
  public Optional<Path> locate(String name, Path scratch) throws IOException {
    return delegate.locate(name, scratch);
  }

  @Override
  public List<String> list() throws IOException {
    return delegate.list();
  }

  @Override
  public List<String> list(Duration atLeast) throws IOException {
    return delegate.list(atLeast);
  }

  @Override
  public void delete(String name) throws IOException {
    delegate.delete(name);
  }
}
