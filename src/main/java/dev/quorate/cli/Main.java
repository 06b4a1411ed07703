package dev.quorate.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.TunnelRoutes;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.text.TerminalSanitizer;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The entry point of the CLI. Runs one command and exits with an {@link ExitCode}. */
public final class Main {
  /**
   * System property with the name under which the user called the program. The launcher scripts set
   * it.
   */
  private static final String PROGRAM_PROPERTY = "quorate.program";

  /**
   * System property that the launcher scripts set to {@code false} when the output goes to a pipe
   * or a file.
   */
  private static final String SCREEN_PROPERTY = "quorate.screen";

  private Main() {}

  public static void main(String[] args) {
    // Library logging is turned off, because the commands report all errors themselves.
    ((LoggerContext) LoggerFactory.getILoggerFactory())
        .getLogger(Logger.ROOT_LOGGER_NAME)
        .setLevel(Level.OFF);
    var out = new PrintWriter(System.out, false, StandardCharsets.UTF_8);
    var err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    boolean terminal = isTerminal() && System.getenv("NO_COLOR") == null;
    var context =
        new CommandContext(
            out,
            err,
            Clock.systemUTC(),
            System.getenv(),
            terminal,
            new TunnelRoutes(),
            Thread::sleep);
    // ZooKeeper's shell prints directly to System.out. Escape control characters for a terminal,
    // but leave piped data unchanged.
    if (!"false".equals(System.getProperty(SCREEN_PROPERTY))) {
      System.setOut(TerminalSanitizer.sanitizingStream(System.out));
    }
    System.setErr(TerminalSanitizer.sanitizingStream(System.err));
    int code =
        QuorateCommand.of(System.getProperty(PROGRAM_PROPERTY, "quorate"), context).execute(args);
    out.flush();
    System.exit(code);
  }

  /**
   * Java 25 has no console when the output goes to a pipe or a file; Java 22 to 24 always have one.
   */
  @SuppressWarnings("SystemConsoleNull")
  private static boolean isTerminal() {
    return System.console() != null && System.console().isTerminal();
  }
}
