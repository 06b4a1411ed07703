package dev.quorate.backup.storage;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives the place, the cause and the remedy of a failed operation on a backup volume. The JDK's own
 * message is often only a path.
 *
 * @param path the file or directory on the volume
 */
record VolumeError(Operation operation, Path path, IOException exception) {
  static final String POD_DISK_FULL =
      "the pod's own disk is full; free disk space on its node, or raise its ephemeral-storage limit";

  /** The Linux error messages for a full volume and for an exceeded disk quota. */
  private static final Pattern DISK_FULL_MESSAGE = Pattern.compile("No space left|quota exceeded");

  private static final Pattern USER_ID = Pattern.compile("(?m)^Uid:\\s+\\d+\\s+(\\d+)");

  private static final int PERMISSION_BITS = 0xfff;

  /** What the pod tried to do. */
  enum Operation {
    WRITE("write"),
    READ("read"),
    LIST("list"),
    DELETE("delete");

    private final String verb;

    Operation(String verb) {
      this.verb = verb;
    }
  }

  static boolean isDiskFull(Throwable error) {
    return DISK_FULL_MESSAGE.matcher(String.valueOf(error.getMessage())).find();
  }

  IOException toException() {
    var message =
        "cannot %s %s on the PVC in storage.claimName: %s"
            .formatted(operation.verb, path, explain());
    return isVolumeFull()
        ? new StorageFullException(message, exception)
        : new IOException(message, exception);
  }

  /** A read copies the file to the pod's disk. */
  private boolean isVolumeFull() {
    return operation != Operation.READ && isDiskFull(exception);
  }

  private String explain() {
    if (isDiskFull(exception)) {
      return isVolumeFull()
          ? "the volume is full (%s); expand the PVC, or lower spec.keep".formatted(reason())
          : POD_DISK_FULL;
    }
    if (reason().contains("Read-only file system")) {
      return "the volume is read-only; remove readOnly and the mount option ro from its"
          + " PersistentVolume, and check that the storage server allows writes";
    }
    if (exception instanceof AccessDeniedException || reason().contains("not permitted")) {
      return explainDenial();
    }
    return isFileInTheWay()
        ? "%s is a file, not a directory; remove the file or change storage.path"
            .formatted(nearestExisting())
        : "the volume reports \"%s\"; check the events of the PVC and the state of its storage server"
            .formatted(reason());
  }

  private boolean isFileInTheWay() {
    return exception instanceof FileAlreadyExistsException
        || exception instanceof NotDirectoryException
        || reason().contains("Not a directory");
  }

  private String explainDenial() {
    var user = findUserId().map(id -> "user " + id).orElse("the pod's user");
    return ("permission denied for %s%s; make %1$s its owner with chown -R on the storage server,"
            + " or use a volume whose driver applies fsGroup")
        .formatted(user, describeOwner());
  }

  /** The image's runtime has no API for the user ID, and the user has no name. */
  private static Optional<String> findUserId() {
    try {
      var status = Files.readString(Path.of("/proc/self/status"));
      return USER_ID.matcher(status).results().map(match -> match.group(1)).findFirst();
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private String describeOwner() {
    var obstacle = nearestExisting();
    try {
      var attributes = Files.readAttributes(obstacle, "unix:uid,gid,mode");
      return ", because %s belongs to %s:%s and has the mode %o"
          .formatted(
              obstacle,
              attributes.get("uid"),
              attributes.get("gid"),
              (int) attributes.get("mode") & PERMISSION_BITS);
    } catch (IOException | UnsupportedOperationException _) {
      return " in " + obstacle;
    }
  }

  /** Creating and deleting a file depend on the permissions of its directory. */
  private Path nearestExisting() {
    boolean changesDirectory = operation == Operation.WRITE || operation == Operation.DELETE;
    return Stream.iterate(
            changesDirectory ? path.getParent() : path, Objects::nonNull, Path::getParent)
        .filter(Files::exists)
        .findFirst()
        .orElse(path);
  }

  private String reason() {
    var text =
        exception instanceof FileSystemException error ? error.getReason() : exception.getMessage();
    return Objects.requireNonNullElse(text, exception.getClass().getSimpleName());
  }
}
