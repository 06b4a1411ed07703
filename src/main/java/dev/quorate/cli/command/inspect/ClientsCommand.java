package dev.quorate.cli.command.inspect;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClientPods;
import dev.quorate.cli.cluster.ClientSurvey;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.LiveMemberReader;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.OutputOption;
import dev.quorate.cli.screen.ClientsScreen;
import dev.quorate.cli.text.CommandHints;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * The {@code clients} command. Shows which clients have sessions, and which have not reconnected
 * after an interruption.
 */
@Command(
    name = "clients",
    mixinStandardHelpOptions = true,
    description = {
      "List connected and missing clients.",
      "Shows the sessions of each client address, and the clients"
          + " that have not reconnected after an interruption."
    },
    footerHeading = "%nExample:%n",
    footer = "  kubectl zk clients zk")
public final class ClientsCommand implements Callable<Integer> {
  @Parameters(paramLabel = "NAME", description = "Name of the ZookeeperCluster.")
  private String name;

  @Mixin private OutputOption output;
  @Mixin private ClusterOptions options;
  private final CommandContext context;

  public ClientsCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    try (var apiConnection = ApiConnection.open(options, context)) {
      var facts = new ClusterReader(apiConnection, context).readWithoutMembers(name);
      var pods = facts.requirePods();
      var members =
          new LiveMemberReader(context.routes(), apiConnection, apiConnection.namespace())
              .readClients(pods);
      ClientSurvey.requireAnswer(members, new CommandHints(apiConnection.namespace(), name));
      var screen =
          ClientsScreen.of(ClientSurvey.of(pods, members), new ClientPods(apiConnection), facts);
      output.print(context, () -> screen.lines(options.colorMode(context)), () -> screen);
      return screen.unknown().isEmpty() ? ExitCode.OK : ExitCode.PROBLEMS;
    }
  }
}
