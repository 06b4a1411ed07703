package dev.quorate.backup.storage;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import dev.quorate.backup.format.Fsync;
import dev.quorate.backup.storage.VolumeError.Operation;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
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

  /** An access to the volume. */
  private interface Access<T> {
    T run() throws IOException;
  }

  private static <T> T explained(Operation operation, Path path, Access<T> access)
      throws IOException {
    try {
      return access.run();
    } catch (IOException e) {
      throw new VolumeError(operation, path, e).toException();
    } catch (DirectoryIteratorException e) {
      throw new VolumeError(operation, path, e.getCause()).toException();
    }
  }

  @Override
  public void put(String name, Path file) throws IOException {
    var target = directory.resolve(name);
    explained(Operation.WRITE, target, () -> write(file, target));
  }

  /** Deletes the partial file if it does not fit, so that smaller files can still be written. */
  private Path write(Path file, Path target) throws IOException {
    Files.createDirectories(directory);
    // Use a random name, because two log archive pods may upload the same segment at the same time.
    var partial = Files.createFile(directory.resolve(UUID.randomUUID() + PARTIAL_SUFFIX));
    try {
      removeAbandoned(modificationTime(partial).minus(ABANDONED_AFTER));
      Files.copy(file, partial, REPLACE_EXISTING);
      Fsync.file(partial);
      Files.move(partial, target, ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(partial);
    }
    Fsync.directory(directory);
    return target;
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
    return read(name, file -> Files.copy(file, target, REPLACE_EXISTING)).isPresent();
  }

  /** Checks the permission, because the caller could not explain a denial. */
  @Override
  public Optional<Path> locate(String name, Path scratch) throws IOException {
    return read(name, file -> file.getFileSystem().provider().checkAccess(file, AccessMode.READ));
  }

  /** Reads a stored file. */
  private interface Reader {
    void read(Path file) throws IOException;
  }

  /** Returns the stored file; empty if it does not exist. */
  private Optional<Path> read(String name, Reader reader) throws IOException {
    var file = directory.resolve(name);
    try {
      reader.read(file);
      return Optional.of(file);
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (IOException e) {
      throw new VolumeError(Operation.READ, file, e).toException();
    }
  }

  @Override
  public List<String> list() throws IOException {
    return explained(Operation.LIST, directory, this::listComplete);
  }

  /** Only a missing directory counts as empty, and not one that the pod may not enter. */
  private List<String> listComplete() throws IOException {
    var names = new ArrayList<String>();
    try (var files = Files.newDirectoryStream(directory)) {
      for (var file : files) {
        var name = file.getFileName().toString();
        if (!name.endsWith(PARTIAL_SUFFIX) && isRegularFile(file)) {
          names.add(name);
        }
      }
    } catch (NoSuchFileException _) {
      return List.of();
    }
    return List.copyOf(names);
  }

  private static boolean isRegularFile(Path file) throws AccessDeniedException {
    try {
      return Files.readAttributes(file, BasicFileAttributes.class).isRegularFile();
    } catch (AccessDeniedException e) {
      throw e;
    } catch (IOException _) {
      // Another pod has just deleted it, which NFS reports as a stale file handle.
      return false;
    }
  }

  @Override
  public List<String> list(Duration minAge) throws IOException {
    var names = list();
    return names.isEmpty()
        ? names
        : explained(Operation.LIST, directory, () -> selectOlder(names, minAge));
  }

  private List<String> selectOlder(List<String> names, Duration minAge) throws IOException {
    var probe = Files.createTempFile(directory, "time", PARTIAL_SUFFIX);
    var cutoff = modificationTime(probe).minus(minAge);
    Files.delete(probe);
    var older = new ArrayList<String>();
    for (var name : names) {
      var file = directory.resolve(name);
      if (Files.exists(file) && modificationTime(file).isBefore(cutoff)) {
        older.add(name);
      }
    }
    return List.copyOf(older);
  }

  @Override
  public void delete(String name) throws IOException {
    var file = directory.resolve(name);
    explained(Operation.DELETE, file, () -> Files.deleteIfExists(file));
  }
}
