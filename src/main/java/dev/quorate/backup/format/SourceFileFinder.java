package dev.quorate.backup.format;

import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Searches a directory for files whose names start like those of snapshots and logs. */
final class SourceFileFinder extends SimpleFileVisitor<Path> {
  static final String DATA_FOLDER = "version-2";

  private static final Pattern CANDIDATE =
      Pattern.compile("(snapshot|log)\\.\\p{XDigit}{1,16}([^\\p{Alnum}].*)?");
  private static final int MAX_DEPTH = 6;

  private final List<Path> found = new ArrayList<>();

  private SourceFileFinder() {}

  /**
   * Returns the candidates in or below a path. If there is a {@code version-2} directory, other
   * subdirectories, such as {@code version-2.old}, are left out.
   */
  static List<Path> find(Path path) throws IOException {
    var finder = new SourceFileFinder();
    Files.walkFileTree(path, Set.of(FileVisitOption.FOLLOW_LINKS), MAX_DEPTH, finder);
    if (finder.found.stream().noneMatch(SourceFileFinder::isInDataFolder)) {
      return finder.found;
    }
    return finder.found.stream()
        .filter(file -> isInDataFolder(file) || file.getParent().equals(path))
        .toList();
  }

  private static boolean isInDataFolder(Path file) {
    return file.getParent().endsWith(DATA_FOLDER);
  }

  @Override
  public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
    return directory.endsWith("lost+found")
        ? FileVisitResult.SKIP_SUBTREE
        : FileVisitResult.CONTINUE;
  }

  @Override
  public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
    if (!attributes.isDirectory() && CANDIDATE.matcher(file.getFileName().toString()).matches()) {
      found.add(file);
    }
    return FileVisitResult.CONTINUE;
  }

  /** An unreadable directory is an error, because it may contain the newest transactions. */
  @Override
  public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
    if (file.endsWith("lost+found") || e instanceof FileSystemLoopException) {
      return FileVisitResult.CONTINUE;
    }
    throw new RejectedImportException(
        RejectedImportException.describe(e), "Check the path and its permissions.");
  }
}
