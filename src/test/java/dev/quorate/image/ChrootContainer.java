package dev.quorate.image;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.local.process.ProcessWaiter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs the entrypoint of an unpacked image in a chroot, as the image's user and in this machine's
 * network. Everything except {@code /tmp} is read-only. It requires root.
 */
final class ChrootContainer implements AutoCloseable {
  /**
   * {@code $0} is the image's file system, and {@code $1} is a directory that is mounted at /mnt.
   */
  private static final String CHROOT_SCRIPT =
      """
      set -e
      mount --bind "$0" "$0"
      mount --rbind /proc "$0/proc"
      mount --bind "$1" "$0/mnt"
      mount -t tmpfs -o mode=1777 tmpfs "$0/tmp"
      mount -o remount,bind,ro "$0"
      user=$2
      root=$0
      shift 2
      exec chroot --userspec="$user" "$root" "$@"
      """;

  private final Process process;
  private final Path log;

  private ChrootContainer(Process process, Path log) {
    this.process = process;
    this.log = log;
  }

  static boolean isSupported() {
    return "root".equals(System.getProperty("user.name"));
  }

  static ChrootContainer start(
      Path root, JsonNode config, Path mountedDirectory, Map<String, String> environment, Path log)
      throws IOException {
    Files.createDirectories(root.resolve("proc"));
    Files.createDirectories(root.resolve("mnt"));
    List<String> command =
        new ArrayList<>(
            List.of("unshare", "--mount", "bash", "-c", CHROOT_SCRIPT, root.toString()));
    command.add(mountedDirectory.toString());
    command.add(config.path("User").asText());
    config.path("Entrypoint").forEach(argument -> command.add(argument.asText()));
    var builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().keySet().removeIf(name -> !name.equals("PATH"));
    for (JsonNode variable : config.path("Env")) {
      var nameAndValue = variable.asText().split("=", 2);
      builder.environment().putIfAbsent(nameAndValue[0], nameAndValue[1]);
    }
    builder.environment().putAll(environment);
    return new ChrootContainer(builder.start(), log);
  }

  String log() throws IOException {
    return Files.readString(log);
  }

  boolean isRunning() {
    return process.isAlive();
  }

  /** Returns the current resident memory in megabytes. */
  long residentMegabytes() throws IOException {
    return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status")).stream()
        .filter(line -> line.startsWith("VmRSS:"))
        .map(line -> Long.parseLong(line.replaceAll("\\D", "")) >> 10)
        .findFirst()
        .orElseThrow();
  }

  /** Sends SIGTERM, waits until the process has exited, and returns its exit code. */
  int stop() throws InterruptedException {
    process.destroy();
    return process.waitFor();
  }

  @Override
  public void close() {
    ProcessWaiter.killAndAwait(process);
  }
}
