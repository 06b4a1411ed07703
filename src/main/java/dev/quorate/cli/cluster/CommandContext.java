package dev.quorate.cli.cluster;

import dev.quorate.cli.text.TerminalSanitizer;
import dev.quorate.model.Sleeper;
import java.io.PrintWriter;
import java.time.Clock;
import java.util.Map;

/**
 * The environment in which a command runs: its output streams, clock and route to the members.
 * Tests supply their own.
 *
 * @param environment the environment variables of the process
 * @param terminal whether the output goes to a terminal, so that colors and redrawing can be used
 * @param routes opens connections to members
 */
public record CommandContext(
    PrintWriter out,
    PrintWriter err,
    Clock clock,
    Map<String, String> environment,
    boolean terminal,
    MemberRoutes routes,
    Sleeper sleeper) {

  /**
   * Returns a copy whose writers escape control characters, because commands print untrusted text.
   */
  public CommandContext withEscapedOutput() {
    return new CommandContext(
        TerminalSanitizer.sanitizingWriter(out),
        TerminalSanitizer.sanitizingWriter(err),
        clock,
        environment,
        terminal,
        routes,
        sleeper);
  }
}
