package dev.quorate.cli.command;

import dev.quorate.cli.cluster.DurationArgument;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The {@code --timeout} option of the commands that wait for the operator. */
public final class TimeoutOption {
  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "15m",
      description = "How long to wait (default: ${DEFAULT-VALUE}).")
  private String timeout;

  public Duration parse() {
    return DurationArgument.parse("--timeout", timeout);
  }
}
