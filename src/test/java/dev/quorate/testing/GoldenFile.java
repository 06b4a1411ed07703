package dev.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file with expected output. It is compared with the actual output, or rewritten if {@code
 * -Dquorate.refresh=true} is set.
 */
public record GoldenFile(Path file) {

  public static GoldenFile at(String file) {
    return new GoldenFile(Path.of(file));
  }

  /** Fails if the file is stale. The failure message contains the command that refreshes it. */
  public void assertUpToDate(String content, Class<?> test) throws IOException {
    if (Boolean.getBoolean("quorate.refresh")) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, content);
    }
    assertThat(Files.exists(file) ? Files.readString(file) : "")
        .as("%s is stale; run: %s", file, refreshCommand(test))
        .isEqualTo(content);
    // A reviewer must see the changes of expected test output.
    if (!file.startsWith("src/test")) {
      GeneratedMark.assertPresent(file);
    }
  }

  /** Returns the command that makes the given test rewrite its files. */
  public static String refreshCommand(Class<?> test) {
    return "dev/generate (for this test alone: ./mvnw -q test -Dtest=%s -Dquorate.refresh=true)"
        .formatted(test.getSimpleName());
  }
}
