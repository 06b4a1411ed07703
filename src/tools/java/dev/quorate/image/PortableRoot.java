package dev.quorate.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What {@link ImageRoot} is for {@code dev/release}: adds the argument file to a folder with jars
 * and a runtime, which may be of another architecture. It makes no cache, because the JVM cannot
 * train for another architecture, and never makes the same one twice. Java runs it as a source
 * file, so it uses nothing outside of this package.
 */
final class PortableRoot {
  private PortableRoot() {}

  /** The one argument is the folder. */
  public static void main(String[] args) throws IOException {
    var layout = new ImageLayout(Path.of(args[0]).toAbsolutePath());
    TrimmedRuntime.nameProviders(layout.runtime());
    Files.write(layout.arguments(), JvmArguments.of(layout));
  }
}
