package dev.quorate.cli.command.change;

import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.command.ChangeWaiter;
import dev.quorate.cli.command.ClusterCommand;
import dev.quorate.cli.command.TimeoutOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code wait} command, for scripts that have changed an ensemble with kubectl or Helm. */
@Command(
    name = "wait",
    description = {
      "Wait until all changes are finished.",
      "Waits until the ensemble is ready and no spec change, restart or replacement is pending."
          + " Exits with 1 if the ensemble is stalled, paused or stopped, or the timeout expires."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  kubectl zk wait zk --timeout 30m"})
public final class WaitCommand extends ClusterCommand {

  @Mixin private TimeoutOption timeout;

  public WaitCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws InterruptedException {
    var limit = timeout.parse();
    return new ChangeWaiter(api(), context, name).await(limit);
  }
}
