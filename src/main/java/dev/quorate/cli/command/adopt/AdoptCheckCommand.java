package dev.quorate.cli.command.adopt;

import dev.quorate.cli.adopt.AdoptionScreen;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.text.Lines;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code adopt check} command. Reports whether an existing ensemble can be adopted in place,
 * keeping its pods and volumes, or migrated to new members, and prints the ZookeeperCluster to
 * apply. It only reads.
 */
@Command(
    name = "check",
    mixinStandardHelpOptions = true,
    description = {
      "Check whether Quorate can take over an ensemble.",
      "Shows whether the ensemble can be adopted in place or must be migrated to"
          + " new members, what you must fix first, the effect on clients, and the"
          + " ZookeeperCluster manifest to apply. Changes nothing."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  kubectl zk adopt check zk",
      "  kubectl zk adopt check zk --manifest > zk.yaml",
      "  kubectl zk adopt check old --to zk"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the ensemble can be adopted or migrated",
      "1:you must fix the listed problems first",
      "2:invalid usage, StatefulSet not found, permission denied, or Kubernetes API unreachable"
    })
final class AdoptCheckCommand implements Callable<Integer> {
  @Mixin private SourceOptions source;

  @Option(names = "--manifest", description = "Print only the ZookeeperCluster manifest.")
  private boolean manifest;

  @Mixin private ClusterOptions options;

  private final CommandContext context;

  AdoptCheckCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    try (var apiConnection = ApiConnection.open(options, context)) {
      var check = source.check(apiConnection, context, source.image());
      var blockers = check.blockers();
      if (manifest) {
        context.data().print(check.manifest().yaml());
      } else {
        Lines.print(context.out(), new AdoptionScreen(check, options.colorMode(context)).lines());
      }
      context.out().flush();
      if (manifest && !blockers.isEmpty()) {
        context.err().print(Lines.join(blockers));
        context.err().flush();
      }
      return blockers.isEmpty() ? ExitCode.OK : ExitCode.PROBLEMS;
    }
  }
}
