package dev.quorate.cli;

import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.TunnelRoutes;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.text.TerminalSanitizer;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Map;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOP_FallbackServiceProvider;
import org.slf4j.helpers.Reporter;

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

  static final Clock CLOCK = Clock.systemUTC();

  private Main() {}

  public static void main(String[] args) {
    configureLibraries();
    if (args.length > 0 && !QuorateCommand.asksForOverview(args)) {
      WarmUp.start();
    }
    System.exit(run(System.getenv(), args));
  }

  /** Must be called before the libraries are first used. */
  static void configureLibraries() {
    // Picocli would otherwise search all jars for Groovy.
    System.setProperty("picocli.disable.closures", "true");
    // No logging, because the commands report all errors themselves.
    System.setProperty(
        LoggerFactory.PROVIDER_PROPERTY_KEY, NOP_FallbackServiceProvider.class.getName());
    System.setProperty(Reporter.SLF4J_INTERNAL_VERBOSITY_KEY, "WARN");
    // Netty falls back to java.util.logging. A config class that does nothing keeps that silent.
    System.setProperty("java.util.logging.config.class", Object.class.getName());
  }

  /** Runs one command, and returns its exit code. */
  static int run(Map<String, String> environment, String... args) {
    var out = new PrintWriter(System.out, false, StandardCharsets.UTF_8);
    var err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    boolean terminal = isTerminal() && !environment.containsKey("NO_COLOR");
    var context =
        new CommandContext(
            out, err, CLOCK, environment, terminal, new TunnelRoutes(), Thread::sleep);
    // ZooKeeper's shell prints directly to System.out. Escape control characters for a terminal,
    // but leave piped data unchanged.
    if (!"false".equals(System.getProperty(SCREEN_PROPERTY))) {
      System.setOut(TerminalSanitizer.sanitizingStream(System.out));
    }
    System.setErr(TerminalSanitizer.sanitizingStream(System.err));
    int code =
        QuorateCommand.of(System.getProperty(PROGRAM_PROPERTY, "quorate"), context, args)
            .execute(args);
    out.flush();
    return code;
  }

  /**
   * Java 25 has no console when the output goes to a pipe or a file; Java 22 to 24 always have one.
   */
  @SuppressWarnings("SystemConsoleNull")
  private static boolean isTerminal() {
    return System.console() != null && System.console().isTerminal();
  }
}
