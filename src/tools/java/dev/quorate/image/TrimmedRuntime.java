package dev.quorate.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A Java runtime of the modules that the operator needs. */
final class TrimmedRuntime {
  /**
   * What {@code jdeps} finds in the jars, but not java.desktop: only its annotations for beans are
   * named, by libraries that do without. jdk.jcmd is for people who look into a running operator.
   */
  private static final List<String> MODULES =
      List.of(
          "java.base",
          "java.logging",
          "java.management",
          "java.naming",
          "java.net.http",
          "java.security.jgss",
          "java.security.sasl",
          "java.sql",
          "java.xml",
          "jdk.httpserver",
          "jdk.jcmd",
          "jdk.management",
          "jdk.unsupported");

  private TrimmedRuntime() {}

  static void make(Path folder) throws IOException {
    if (Files.exists(folder)) {
      return;
    }
    int exit =
        ToolProvider.findFirst("jlink")
            .orElseThrow(() -> new IllegalStateException("this JDK has no jlink"))
            .run(
                System.out,
                System.err,
                "--add-modules",
                String.join(",", MODULES),
                // --strip-debug would need objcopy.
                "--strip-java-debug-attributes",
                "--no-header-files",
                "--no-man-pages",
                "--output",
                folder.toString());
    if (exit != 0) {
      throw new IllegalStateException("jlink ended with " + exit);
    }
    nameProviders(folder);
  }

  /**
   * The runtime names cryptographic providers of all modules. For one that is not there, the JVM
   * loads those of every jar.
   */
  static void nameProviders(Path runtime) throws IOException {
    var settings = runtime.resolve("conf/security/java.security");
    var present =
        Stream.of(Security.getProviders())
            .filter(provider -> MODULES.contains(provider.getClass().getModule().getName()))
            .map(Provider::getName)
            .toList();
    try (var before = Files.lines(settings)) {
      var others = before.filter(line -> !line.startsWith("security.provider."));
      var named =
          IntStream.range(0, present.size())
              .mapToObj(i -> "security.provider.%d=%s".formatted(i + 1, present.get(i)));
      Files.write(settings, Stream.concat(others, named).toList());
    }
  }
}
