package dev.quorate.cli;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The launcher of the CLI in a temporary folder, with an empty {@code lib} folder and a separate
 * home directory.
 */
final class InstalledCli {
  final Map<String, String> environment = new HashMap<>();
  final Path lib;
  final Path userHome;
  private final Path launcher;

  InstalledCli(Path folder, Path javaHome) throws IOException {
    var root = folder.resolve("quorate cli");
    for (var script : List.of("bin/quorate", "libexec/aot-cache.sh")) {
      Files.createDirectories(root.resolve(script).getParent());
      Files.copy(Path.of("src/main/cli", script), root.resolve(script));
    }
    launcher = root.resolve("bin/quorate");
    lib = Files.createDirectory(root.resolve("lib"));
    userHome = Files.createDirectory(folder.resolve("my home"));
    chmod(userHome, "rwxr-xr-x");
    // At the lowest priority, the background job would wait for all other tests.
    writeScript(folder.resolve("path/nice"), "shift 2; exec \"$@\"");
    environment.putAll(
        Map.of(
            "PATH",
            folder.resolve("path") + ":" + System.getenv("PATH"),
            "HOME",
            userHome.toString(),
            "JAVA_HOME",
            javaHome.toString()));
  }

  static void writeScript(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    chmod(Files.writeString(file, "#!/bin/sh\n" + text), "rwxr-xr-x");
  }

  static void chmod(Path file, String permissions) throws IOException {
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
  }

  /**
   * Starts a command. Its output goes through a pipe, whose reader waits for every process that has
   * inherited it.
   */
  Process start(String arguments) throws IOException {
    var builder =
        new ProcessBuilder(
            "bash",
            "-c",
            "{ \"$0\" $1 3>&1 200>&1; echo \"exit $?\"; } 2>&1 | cat",
            launcher.toString(),
            arguments);
    builder.environment().clear();
    builder.environment().putAll(environment);
    return builder.start();
  }

  /** Returns the output of a command, followed by its exit code. */
  String run(String arguments) throws IOException {
    return outputOf(start(arguments));
  }

  static String outputOf(Process process) throws IOException {
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  void awaitBackgroundJobs() {
    await()
        .atMost(Duration.ofMinutes(5))
        .until(() ->
            ProcessHandle.allProcesses()
                .noneMatch(process ->
                    process.info().commandLine().orElse("").contains(launcher.toString())));
  }

  /** Waits for the background jobs, and returns the caches in the home directory. */
  List<Path> awaitCaches() throws IOException {
    awaitBackgroundJobs();
    try (Stream<Path> files = Files.walk(userHome)) {
      return files.filter(file -> file.endsWith("cli.aot")).toList();
    }
  }
}
