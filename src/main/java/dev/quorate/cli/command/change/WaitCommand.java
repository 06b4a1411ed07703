package dev.quorate.cli.command.change;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.command.ChangeWaiter;
import dev.quorate.cli.command.TimeoutOption;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code wait} command, for scripts that have changed an ensemble with kubectl or Helm. */
@Command(
    name = "wait",
    mixinStandardHelpOptions = true,
    description = {
      "Wait until all changes are finished.",
      "Waits until the ensemble is ready and no spec change, restart or replacement is pending."
          + " Exits with 1 if the ensemble is stalled, paused or stopped, or the timeout expires."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  kubectl zk wait zk --timeout 30m"})
public final class WaitCommand implements Callable<Integer> {
  @Parameters(paramLabel = "NAME", description = "Name of the ZookeeperCluster.")
  private String name;

  @Mixin private TimeoutOption timeout;

  @Mixin private ClusterOptions options;

  private final CommandContext context;

  public WaitCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    var limit = timeout.parse();
    try (var apiConnection = ApiConnection.open(options, context)) {
      return new ChangeWaiter(apiConnection, context, name).await(limit);
    }
  }
}
