package dev.quorate.backup.format;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Creates files that contain application data or other confidential content. */
public final class OwnerOnlyFiles {
  private OwnerOnlyFiles() {}

  /**
   * Creates a file that only its owner can read and write, and opens it for writing. Without POSIX
   * permissions, as on Windows, the file inherits the access control list of its directory.
   *
   * @throws java.nio.file.FileAlreadyExistsException if the file exists
   */
  public static FileChannel create(Path file) throws IOException {
    return FileChannel.open(file, Set.of(CREATE_NEW, WRITE), attributesFor(file));
  }

  static FileAttribute<?>[] attributesFor(Path file) {
    if (!file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      return new FileAttribute<?>[0];
    }
    return new FileAttribute<?>[] {
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
    };
  }
}
