package dev.quorate.local.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Keeps spaces out of the paths that pods see. Their scripts split JVM options at spaces, and the
 * real path of a volume appears in those options.
 */
public final class Spaces {
  private Spaces() {}

  /** Whether a shell would split the absolute path. */
  public static boolean areIn(Path path) {
    return path.toAbsolutePath().toString().chars().anyMatch(Character::isWhitespace);
  }

  /**
   * The folder itself, or, if its path has a space, the same folder behind a temporary link. The
   * link points to the parent, so the folder can be deleted and created again.
   */
  public static Path avoid(Path folder) {
    if (!areIn(folder)) {
      return folder;
    }
    try {
      var parent = Files.createDirectories(folder.toAbsolutePath().getParent());
      var temporary = Files.createTempDirectory("quorate");
      temporary.toFile().deleteOnExit();
      var link = Files.createSymbolicLink(temporary.resolve("link"), parent);
      link.toFile().deleteOnExit();
      return link.resolve(folder.getFileName());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot link to " + folder, e);
    }
  }
}
