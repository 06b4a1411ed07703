package dev.quorate.backup.storage;

import java.io.IOException;

/** A file of the backup storage is missing or corrupt. Other files may have the same data. */
public final class DamagedFileException extends IOException {
  private static final long serialVersionUID = 1L;

  public DamagedFileException(String message) {
    super(message);
  }

  static DamagedFileException missing(String file) {
    return new DamagedFileException("file %s is missing from the backup storage".formatted(file));
  }

  static DamagedFileException corrupt(String file, String cause) {
    return new DamagedFileException(
        "file %s in the backup storage is corrupt: %s".formatted(file, cause));
  }
}
