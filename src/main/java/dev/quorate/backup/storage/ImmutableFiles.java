package dev.quorate.backup.storage;

import java.io.IOException;
import java.util.Optional;

/**
 * Skips and counts the files that a storage refuses to delete, so that they do not keep other
 * files.
 */
public final class ImmutableFiles {
  private Optional<String> firstRefusal = Optional.empty();
  private int count;

  /** Returns whether the file is gone. */
  boolean deleteUnlessImmutable(BackupStorageBackend storage, String name) throws IOException {
    try {
      storage.delete(name);
      return true;
    } catch (ImmutableFileException e) {
      firstRefusal = firstRefusal.or(() -> Optional.of(e.getMessage()));
      count++;
      return false;
    }
  }

  /** Returns empty if no deletion was refused. */
  public Optional<String> describe() {
    return firstRefusal.map(text ->
        count == 1 ? text : "%s; the same applies to %d other files".formatted(text, count - 1));
  }
}
