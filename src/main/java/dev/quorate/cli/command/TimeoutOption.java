package dev.quorate.cli.command;

import dev.quorate.cli.cluster.CommandException;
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

  /** Accepts the same format as kubectl, such as 90s, 10m or 1h30m. */
  public Duration parse() {
    var text = timeout.strip();
    if (text.isEmpty() || !text.matches("(?i)(\\d{1,5}h)?(\\d{1,5}m)?(\\d{1,6}s)?")) {
      throw new CommandException(
          "--timeout: \"%s\" is not a duration. Use a value such as 90s, 10m or 1h30m."
              .formatted(timeout));
    }
    return Duration.parse("PT" + text);
  }
}
