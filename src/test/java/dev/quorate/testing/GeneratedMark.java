package dev.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;

/** The attribute {@code linguist-generated}, with which GitHub collapses the diff of a file. */
public final class GeneratedMark {
  private static final String ATTRIBUTE = "linguist-generated";

  private GeneratedMark() {}

  /** Fails unless .gitattributes marks the file, whose path is relative to the repository. */
  public static void assertPresent(Path file) throws IOException {
    assertThat(isPresent(file)).as("add to .gitattributes: %s %s", file, ATTRIBUTE).isTrue();
  }

  /** Fails if .gitattributes marks a handwritten file. */
  public static void assertAbsent(Path file) throws IOException {
    assertThat(isPresent(file)).as("add to .gitattributes: %s -%s", file, ATTRIBUTE).isFalse();
  }

  /** The last matching line counts, as in Git. */
  private static boolean isPresent(Path file) throws IOException {
    return Files.readAllLines(Path.of(".gitattributes")).stream()
        .filter(line -> line.endsWith(ATTRIBUTE))
        .map(line -> line.split(" +", -1))
        .filter(words -> FileSystems.getDefault().getPathMatcher("glob:" + words[0]).matches(file))
        .map(words -> words[1].equals(ATTRIBUTE))
        .reduce(false, (_, last) -> last);
  }
}
