package dev.quorate.cli.command.adopt;

import dev.quorate.cli.cluster.CommandContext;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The {@code adopt} command, which groups the subcommands that bring an existing ensemble under the
 * operator's management.
 */
@Command(
    name = "adopt",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Migrate an existing ensemble to Quorate.",
      "The ensemble keeps its data, and clients can keep their"
          + " connect strings. See docs/how-to/migrate.md."
    },
    footerHeading = "%nExample:%n",
    footer = "  kubectl zk adopt check zk")
public final class AdoptCommand implements Runnable {
  @Spec private CommandSpec spec;

  public static CommandLine of(CommandContext context) {
    return new CommandLine(new AdoptCommand())
        .addSubcommand(new AdoptCheckCommand(context))
        .addSubcommand(new AdoptPrepareCommand(context))
        .addSubcommand(new AdoptStartCommand(context))
        .addSubcommand(new AdoptCutoverCommand(context))
        .addSubcommand(new AdoptRollbackCommand(context))
        .addSubcommand(new AdoptFinishCommand(context))
        .addSubcommand(new AdoptImportCommand(context))
        .addSubcommand(new AdoptNamesCommand(context));
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "Missing subcommand. Start with: kubectl zk adopt check NAME");
  }
}
