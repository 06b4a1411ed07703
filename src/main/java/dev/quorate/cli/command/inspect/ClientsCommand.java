package dev.quorate.cli.command.inspect;

import dev.quorate.cli.cluster.ClientPods;
import dev.quorate.cli.cluster.ClientSurvey;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.LiveMemberReader;
import dev.quorate.cli.command.ClusterCommand;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.OutputOption;
import dev.quorate.cli.screen.ClientsScreen;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The {@code clients} command. Shows which clients have sessions, and which have not reconnected
 * after an interruption.
 */
@Command(
    name = "clients",
    description = {
      "List connected and missing clients.",
      "Shows the sessions of each client address, and the clients"
          + " that have not reconnected after an interruption."
    },
    footerHeading = "%nExample:%n",
    footer = "  kubectl zk clients zk")
public final class ClientsCommand extends ClusterCommand {

  @Mixin private OutputOption output;

  public ClientsCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() {
    var facts = readCluster();
    var pods = facts.requirePods();
    var members = new LiveMemberReader(context.routes(), api()).readClients(pods);
    ClientSurvey.requireAnswer(members, hints());
    var screen = ClientsScreen.of(ClientSurvey.of(pods, members), new ClientPods(api()), facts);
    output.print(context, () -> screen.lines(colorMode()), () -> screen);
    return screen.unknown().isEmpty() ? ExitCode.OK : ExitCode.PROBLEMS;
  }
}
