package dev.quorate.image;

import dev.quorate.backup.format.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds the Java runtime of the operator's image with jlink, including only the modules that the
 * operator needs.
 */
final class TrimmedRuntime {
  /**
   * The modules that {@code jdeps} finds in the jars, except java.desktop: libraries refer only to
   * its bean annotations and work without them. jdk.jcmd is added for diagnosing a running
   * operator, and java.instrument for Java agents that a cluster injects.
   */
  private static final List<String> MODULES =
      List.of(
          "java.base",
          "java.instrument",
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
          "jdk.net",
          "jdk.unsupported");

  private TrimmedRuntime() {}

  static void create(Path directory) throws IOException {
    Directories.deleteRecursively(directory);
    int exitCode =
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
                directory.toString());
    if (exitCode != 0) {
      throw new IllegalStateException("jlink ended with " + exitCode);
    }
    configureSecurityProviders(directory);
  }

  /**
   * Lists only the security providers that the runtime contains. The default list covers all
   * modules, and for each missing provider the JVM loads the providers of every jar.
   */
  static void configureSecurityProviders(Path runtime) throws IOException {
    var securityFile = runtime.resolve("conf/security/java.security");
    var availableProviders =
        Stream.of(Security.getProviders())
            .filter(provider -> MODULES.contains(provider.getClass().getModule().getName()))
            .map(Provider::getName)
            .toList();
    try (var lines = Files.lines(securityFile)) {
      var otherLines = lines.filter(line -> !line.startsWith("security.provider."));
      var providerLines =
          IntStream.range(0, availableProviders.size())
              .mapToObj(i -> "security.provider.%d=%s".formatted(i + 1, availableProviders.get(i)));
      Files.write(securityFile, Stream.concat(otherLines, providerLines).toList());
    }
  }
}
