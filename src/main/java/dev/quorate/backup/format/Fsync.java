package dev.quorate.backup.format;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Flushes closed files to the disk, so that they survive a power failure. */
public final class Fsync {
  private Fsync() {}

  public static void file(Path file) throws IOException {
    try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
  }

  /** Flushes the names in the directory, but not the content of its files. */
  public static void directory(Path directory) throws IOException {
    try (var channel = FileChannel.open(directory)) {
      channel.force(true);
    }
  }

  /** Flushes the files in the directory and their names. */
  public static void directoryWithFiles(Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      for (var file : files.toList()) {
        file(file);
      }
    }
    directory(directory);
  }
}
