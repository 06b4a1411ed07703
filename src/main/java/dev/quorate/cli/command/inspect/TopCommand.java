package dev.quorate.cli.command.inspect;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClientSurvey;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.LiveMemberReader;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.OutputOption;
import dev.quorate.cli.screen.RequestRates;
import dev.quorate.cli.screen.TopReport;
import dev.quorate.cli.screen.TopScreen;
import dev.quorate.cli.text.CommandHints;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code top} command. Counts requests for a few seconds, and shows the load on each member and
 * the busiest clients.
 */
@Command(
    name = "top",
    mixinStandardHelpOptions = true,
    description = {
      "Show the load and the busiest clients.",
      "Counts requests for a few seconds, and shows the request rate"
          + " of each member and of each client connection."
    },
    footerHeading = "%nExample:%n",
    footer = "  kubectl zk top zk --interval 10 --limit 5")
public final class TopCommand implements Callable<Integer> {
  @Parameters(paramLabel = "NAME", description = "Name of the ZookeeperCluster.")
  private String name;

  @Option(
      names = "--limit",
      paramLabel = "COUNT",
      defaultValue = "20",
      description = "Maximum number of client connections to list (default: ${DEFAULT-VALUE}).")
  private int limit;

  @Option(
      names = "--interval",
      paramLabel = "SECONDS",
      defaultValue = "2",
      description = "How long to count requests (default: ${DEFAULT-VALUE}).")
  private int interval;

  @Mixin private OutputOption output;
  @Mixin private ClusterOptions options;

  private final CommandContext context;

  public TopCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (interval < 1) {
      throw new CommandException("--interval must be at least 1 second.");
    }
    try (var apiConnection = ApiConnection.open(options, context)) {
      var pods = new ClusterReader(apiConnection, context).readWithoutMembers(name).requirePods();
      var requestRates = measureTraffic(apiConnection, pods);
      ClientSurvey.requireAnswer(
          requestRates.after(), new CommandHints(apiConnection.namespace(), name));
      var report = TopReport.of(pods, requestRates, Math.max(0, limit));
      output.print(context, () -> TopScreen.of(report, options.colorMode(context)), () -> report);
      return report.unknown().isEmpty() ? ExitCode.OK : ExitCode.PROBLEMS;
    }
  }

  private RequestRates measureTraffic(ApiConnection apiConnection, Collection<PodSummary> pods)
      throws InterruptedException {
    var members = new LiveMemberReader(context.routes(), apiConnection, apiConnection.namespace());
    var before = members.readLoads(pods);
    context.sleeper().sleep(Duration.ofSeconds(interval));
    return new RequestRates(before, members.readLoads(pods));
  }
}
