package dev.quorate.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Provides programs that a script in {@code dev/install} builds from Go modules or installs. The
 * script prints the folder that contains them.
 */
public final class GoPrograms {
  private GoPrograms() {}

  /**
   * Builds any missing programs. The first run on a machine takes minutes.
   *
   * @param script the name of the script
   * @return the folder that contains the programs
   */
  public static Path ensureBuilt(String script, String... arguments) {
    var command =
        new ArrayList<>(List.of(Path.of("dev", "install", script).toAbsolutePath().toString()));
    command.addAll(List.of(arguments));
    try {
      var stderrFile = Files.createTempFile(script, ".log");
      var process = new ProcessBuilder(command).redirectError(stderrFile.toFile()).start();
      process.getOutputStream().close();
      var folder =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      int exitCode = process.waitFor();
      var stderr = Files.readString(stderrFile);
      Files.delete(stderrFile);
      if (exitCode != 0) {
        throw new IllegalStateException("dev/install/%s failed: %s".formatted(script, stderr));
      }
      return Path.of(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
