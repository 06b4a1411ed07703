package dev.quorate.cli.command.inspect;

import dev.quorate.cli.cluster.ClientSurvey;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.LiveMemberReader;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.command.ClusterCommand;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.OutputOption;
import dev.quorate.cli.screen.RequestRates;
import dev.quorate.cli.screen.TopReport;
import dev.quorate.cli.screen.TopScreen;
import java.time.Duration;
import java.util.Collection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code top} command. Counts requests for a few seconds, and shows the load on each member and
 * the busiest clients.
 */
@Command(
    name = "top",
    description = {
      "Show the load and the busiest clients.",
      "Counts requests for a few seconds, and shows the request rate"
          + " of each member and of each client connection."
    },
    footerHeading = "%nExample:%n",
    footer = "  kubectl zk top zk --interval 10 --limit 5")
public final class TopCommand extends ClusterCommand {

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

  public TopCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws InterruptedException {
    if (interval < 1) {
      throw new CommandException("--interval must be at least 1 second.");
    }
    var pods = readCluster().requirePods();
    var requestRates = measureTraffic(pods);
    ClientSurvey.requireAnswer(requestRates.after(), hints());
    var report = TopReport.of(pods, requestRates, Math.max(0, limit));
    output.print(context, () -> TopScreen.of(report, colorMode()), () -> report);
    return report.unknown().isEmpty() ? ExitCode.OK : ExitCode.PROBLEMS;
  }

  private RequestRates measureTraffic(Collection<PodSummary> pods) throws InterruptedException {
    var members = new LiveMemberReader(context.routes(), api());
    var before = members.readLoads(pods);
    context.sleeper().sleep(Duration.ofSeconds(interval));
    return new RequestRates(before, members.readLoads(pods));
  }
}
