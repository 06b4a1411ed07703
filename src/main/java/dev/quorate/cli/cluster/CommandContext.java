package dev.quorate.cli.cluster;

import dev.quorate.cli.text.TerminalSanitizer;
import dev.quorate.model.Sleeper;
import java.io.PrintWriter;
import java.time.Clock;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The environment in which a command runs: its output streams, clock and route to the members.
 * Tests supply their own.
 *
 * @param out for messages and screens; the commands in them get the user's connection options
 * @param data the same stream as {@code out}, for documents and users' data, which get no options
 * @param environment the environment variables of the process
 * @param terminal whether the output goes to a terminal, so that colors and redrawing can be used
 * @param routes opens connections to members
 */
public record CommandContext(
    PrintWriter out,
    PrintWriter data,
    PrintWriter err,
    Clock clock,
    Map<String, String> environment,
    boolean terminal,
    MemberRoutes routes,
    Sleeper sleeper) {

  /** Creates a context whose writers change nothing. */
  public CommandContext(
      PrintWriter out,
      PrintWriter err,
      Clock clock,
      Map<String, String> environment,
      boolean terminal,
      MemberRoutes routes,
      Sleeper sleeper) {
    this(out, out, err, clock, environment, terminal, routes, sleeper);
  }

  /** Returns a copy for a screen with users' data. The caller adds the options to its commands. */
  public CommandContext forData() {
    return new CommandContext(data, err, clock, environment, terminal, routes, sleeper);
  }

  /**
   * Returns a copy whose writers escape control characters, because commands print untrusted text.
   *
   * @param addOptions adds the user's connection options to the commands in a text
   */
  public CommandContext withFilteredOutput(UnaryOperator<String> addOptions) {
    return new CommandContext(
        TerminalSanitizer.sanitizingWriter(out, addOptions),
        TerminalSanitizer.sanitizingWriter(data, UnaryOperator.identity()),
        TerminalSanitizer.sanitizingWriter(err, addOptions),
        clock,
        environment,
        terminal,
        routes,
        sleeper);
  }
}
