package dev.quorate.cli.command.adopt;

import dev.quorate.cli.adopt.steps.Finish;
import dev.quorate.cli.adopt.steps.Takeover;
import dev.quorate.cli.cluster.CommandContext;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code adopt finish} command. Detaches a migrated ensemble from the chart or tool that
 * installed its source.
 */
@Command(
    name = "finish",
    mixinStandardHelpOptions = true,
    description = {
      "Detach the ensemble from its old chart or tool.",
      "Makes a later helm upgrade, helm uninstall or Argo CD sync of the old release harmless, and prints the values for a parent chart. You cannot roll back afterwards."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  kubectl zk adopt finish zk --dry-run",
      "  kubectl zk adopt finish zk --delete-old-volumes"
    })
final class AdoptFinishCommand implements Callable<Integer> {
  @Mixin private TakeoverName name;

  @Option(
      names = "--delete-old-volumes",
      description = "After a migration to new members: also delete the PVCs of the source.")
  private boolean deleteOldVolumes;

  @Option(
      names = "--without-helm-record",
      description =
          "Continue although no Secret has Helm's record of the old release. Never uninstall that release afterwards.")
  private boolean withoutHelmRecord;

  @Option(
      names = "--flux-suspended",
      description =
          "Confirm that Flux's HelmRelease is suspended or deleted, if the command cannot read it.")
  private boolean fluxSuspended;

  @Mixin private StepOptions options;

  private final CommandContext context;

  AdoptFinishCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    return options.run(
        context,
        steps ->
            new Finish(
                    steps,
                    Takeover.require(steps, name.get()),
                    new Finish.Confirmed(withoutHelmRecord, fluxSuspended))
                .run(deleteOldVolumes));
  }
}
