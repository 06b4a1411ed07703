package dev.quorate.cli;

import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.MemberRoutes;
import dev.quorate.cli.cluster.TunnelRoutes;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Map;

/** Runs CLI commands in the test's process, and captures their output and exit code. */
public final class CliRunner {
  private final Path kubeconfig;
  private final Clock clock;
  private final MemberRoutes routes;

  private CliRunner(Path kubeconfig, Clock clock, MemberRoutes routes) {
    this.kubeconfig = kubeconfig;
    this.clock = clock;
    this.routes = routes;
  }

  /** The exit code and the output of a command. */
  public record Output(int exitCode, String out, String err) {}

  /** Returns a runner that reaches members through exec tunnels, like the real CLI. */
  public static CliRunner using(Path kubeconfig) {
    return new CliRunner(kubeconfig, Clock.systemUTC(), new TunnelRoutes());
  }

  /** Returns a runner with the given clock and routes to members. */
  static CliRunner using(Path kubeconfig, Clock clock, MemberRoutes routes) {
    return new CliRunner(kubeconfig, clock, routes);
  }

  /** Runs a command. The arguments exclude the program name. */
  public Output run(String... args) {
    var out = new StringWriter();
    var err = new StringWriter();
    int code = execute(new PrintWriter(out), new PrintWriter(err), args);
    return new Output(code, withLineFeeds(out.toString()), withLineFeeds(err.toString()));
  }

  /** Replaces the system's line separator, so that tests expect the same text on Windows. */
  static String withLineFeeds(String text) {
    return text.replace(System.lineSeparator(), "\n");
  }

  /**
   * Runs a command with the given writers, so that the caller can read the output while it runs.
   */
  public int execute(PrintWriter out, PrintWriter err, String... args) {
    var environment = Map.of("KUBECONFIG", kubeconfig.toString());
    int code =
        QuorateCommand.of(
                "kubectl zk",
                new CommandContext(out, err, clock, environment, false, routes, Thread::sleep),
                args)
            .execute(args);
    out.flush();
    err.flush();
    return code;
  }

  /** Returns a context that discards all output and reaches no member. */
  public static CommandContext silentContext(Map<String, String> environment) {
    var discarded = new PrintWriter(new StringWriter());
    return new CommandContext(
        discarded,
        discarded,
        Clock.fixed(ClusterFactsFixture.NOW, ZoneOffset.UTC),
        environment,
        false,
        CliCommandsTest.UNREACHABLE_ROUTES,
        Thread::sleep);
  }
}
