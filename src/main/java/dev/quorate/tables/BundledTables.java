package dev.quorate.tables;

import dev.quorate.ensemble.validation.context.ValidationTables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Loads the table of ZooKeeper versions and the table of zoo.cfg keys from the classpath, for use
 * by validation.
 */
public final class BundledTables {
  private BundledTables() {}

  /** Reads and parses both tables. Call this only once. */
  public static ValidationTables read() {
    return ValidationTables.parse(readResource("versions.yaml"), readResource("config-keys.yaml"));
  }

  private static String readResource(String name) {
    try (var stream =
        ValidationTables.class.getResourceAsStream("/dev/quorate/validation/" + name)) {
      if (stream == null) {
        throw new IllegalStateException("the jar is missing the resource " + name);
      }
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
