package dev.quorate.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Runs a program to its end. */
public final class Command {
  private Command() {}

  /** Returns the output. Fails if the exit code is not 0. */
  public static String run(String... command) {
    return run(new ProcessBuilder(command));
  }

  /** Returns the output. Fails if the exit code is not 0. */
  public static String run(ProcessBuilder program) {
    try {
      var process = program.redirectErrorStream(true).start();
      process.getOutputStream().close();
      var output = new String(process.getInputStream().readAllBytes(), UTF_8);
      assertThat(process.onExit().join().exitValue())
          .as("exit code of %s%n%s", program.command(), output)
          .isZero();
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
