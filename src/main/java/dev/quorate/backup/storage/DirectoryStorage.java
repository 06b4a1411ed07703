package dev.quorate.backup.storage;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import dev.quorate.backup.Fsync;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores backup files in a directory on a mounted volume. Each file is written under a temporary
 * name and then renamed atomically.
 */
public record DirectoryStorage(Path directory) implements BackupStorageBackend {
  private static final Logger LOG = LoggerFactory.getLogger(DirectoryStorage.class);

  /** Marks a file that is still being written, so that it is not listed. */
  private static final String PARTIAL_SUFFIX = ".partial";

  /** A partial file that was not modified for this long has no active writer. */
  private static final Duration ABANDONED_AFTER = Duration.ofHours(1);

  /** The Linux error messages for a full volume and for an exceeded disk quota. */
  private static final Pattern DISK_FULL_MESSAGE = Pattern.compile("No space left|quota exceeded");

  /** Deletes the partial file if it does not fit, so that smaller files can still be written. */
  @Override
  public void put(String name, Path file) throws IOException {
    try {
      Files.createDirectories(directory);
    } catch (FileAlreadyExistsException e) {
      throw new IOException(
          ("%s on the backup volume is a file, not a directory; remove the file or change"
                  + " storage.path")
              .formatted(directory),
          e);
    }
    // Use a random name, because two log archive pods may upload the same segment at the same time.
    var partial = directory.resolve(UUID.randomUUID() + PARTIAL_SUFFIX);
    try {
      removeAbandoned(modificationTime(Files.createFile(partial)).minus(ABANDONED_AFTER));
      Files.copy(file, partial, REPLACE_EXISTING);
      Fsync.file(partial);
      Files.move(partial, directory.resolve(name), ATOMIC_MOVE);
    } catch (IOException e) {
      throw isDiskFull(e)
          ? new StorageFullException(
              "the backup volume has no space for %s: %s".formatted(name, e.getMessage()), e)
          : e;
    } finally {
      Files.deleteIfExists(partial);
    }
    Fsync.directory(directory);
  }

  static boolean isDiskFull(IOException error) {
    return DISK_FULL_MESSAGE.matcher(String.valueOf(error.getMessage())).find();
  }

  /** Returns a time on the volume's clock, which may differ from the local clock. */
  private static Instant modificationTime(Path file) throws IOException {
    return Files.getLastModifiedTime(file).toInstant();
  }

  /** Deletes the partial files of killed jobs, which may be what fills the volume. */
  private void removeAbandoned(Instant cutoff) throws IOException {
    try (var partials = Files.newDirectoryStream(directory, "*" + PARTIAL_SUFFIX)) {
      for (var partial : partials) {
        removeIfOlder(partial, cutoff);
      }
    }
  }

  private static void removeIfOlder(Path partial, Instant cutoff) {
    try {
      if (modificationTime(partial).isBefore(cutoff)) {
        Files.deleteIfExists(partial);
        LOG.info("deleted {}, which an interrupted upload left behind", partial);
      }
    } catch (NoSuchFileException _) {
      // The writer has finished, or another pod has deleted the file.
    } catch (IOException e) {
      LOG.warn(
          "cannot delete {}, which an interrupted upload left behind: {}", partial, e.getMessage());
    }
  }

  @Override
  public boolean get(String name, Path target) throws IOException {
    try {
      Files.copy(directory.resolve(name), target, REPLACE_EXISTING);
      return true;
    } catch (NoSuchFileException _) {
      return false;
    }
  }

  @Override
  public Optional<Path> locate(String name, Path scratch) {
    return Optional.of(directory.resolve(name)).filter(file -> !Files.notExists(file));
  }

  @Override
  public List<String> list() throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (var files = Files.list(directory)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> file.getFileName().toString())
          .filter(name -> !name.endsWith(PARTIAL_SUFFIX))
          .toList();
    }
  }

  @Override
  public List<String> list(Duration minAge) throws IOException {
    var names = new ArrayList<String>();
    if (Files.isDirectory(directory)) {
      var probe = Files.createTempFile(directory, "time", PARTIAL_SUFFIX);
      var cutoff = modificationTime(probe).minus(minAge);
      Files.delete(probe);
      for (var name : list()) {
        var file = directory.resolve(name);
        if (Files.exists(file) && modificationTime(file).isBefore(cutoff)) {
          names.add(name);
        }
      }
    }
    return List.copyOf(names);
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(directory.resolve(name));
  }
}
