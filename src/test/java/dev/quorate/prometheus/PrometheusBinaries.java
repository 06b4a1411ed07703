package dev.quorate.prometheus;

import dev.quorate.testing.GoPrograms;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Locates the prometheus and promtool binaries, which {@code dev/install/prometheus} builds. */
record PrometheusBinaries(Path folder) {

  static PrometheusBinaries provide() {
    return new PrometheusBinaries(GoPrograms.ensureBuilt("prometheus"));
  }

  String server() {
    return folder.resolve("prometheus").toString();
  }

  /** The exit code and the output of a command. */
  record Result(int exitCode, String text) {}

  /** Runs promtool in the given directory and waits for it to exit. */
  Result promtool(Path workingDirectory, String... arguments)
      throws IOException, InterruptedException {
    var builder = new ProcessBuilder(arguments);
    builder.command().addFirst(folder.resolve("promtool").toString());
    var process = builder.directory(workingDirectory.toFile()).redirectErrorStream(true).start();
    process.getOutputStream().close();
    var text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), text);
  }
}
