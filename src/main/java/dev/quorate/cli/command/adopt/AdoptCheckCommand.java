package dev.quorate.cli.command.adopt;

import dev.quorate.cli.adopt.AdoptionScreen;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.KubernetesCommand;
import dev.quorate.cli.text.Lines;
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
    description = {
      "Check whether Quorate can take over an ensemble.",
      "Shows whether the ensemble can be adopted in place, or must be migrated to new members or offline."
          + " Also shows whether a restart is safe, what you must fix first, the effect on clients, and the"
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
      "1:you must fix the listed problems first, or migrate offline",
      "2:invalid usage, StatefulSet not found, permission denied, or Kubernetes API unreachable"
    })
final class AdoptCheckCommand extends KubernetesCommand {
  @Mixin private SourceOptions source;

  @Option(names = "--manifest", description = "Print only the ZookeeperCluster manifest.")
  private boolean manifest;

  AdoptCheckCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() {
    var check = source.check(api(), context, source.image());
    var blockers = check.blockers();
    if (manifest) {
      context.data().print(check.manifest().yaml());
    } else {
      print(new AdoptionScreen(check, colorMode()).lines());
    }
    context.out().flush();
    if (manifest) {
      check.layoutWarning().ifPresent(warning -> context.err().println("Warning: " + warning));
      context.err().flush();
    }
    if (manifest && !blockers.isEmpty()) {
      context.err().println(check.describeRestartSafety());
      context.err().print(Lines.join(blockers));
      context.err().flush();
    }
    return blockers.isEmpty() ? ExitCode.OK : ExitCode.PROBLEMS;
  }
}
