package dev.quorate.backup.storage;

import java.io.IOException;

/** Thrown when a retention policy or a hold protects a file. Other files may still be deleted. */
public final class ImmutableFileException extends IOException {
  private static final long serialVersionUID = 1;

  public ImmutableFileException(String message) {
    super(message);
  }
}
