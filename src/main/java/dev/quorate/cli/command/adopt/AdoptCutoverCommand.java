package dev.quorate.cli.command.adopt;

import dev.quorate.cli.adopt.steps.Cutover;
import dev.quorate.cli.adopt.steps.Takeover;
import dev.quorate.cli.cluster.CommandContext;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code adopt cutover} command. Replaces the servers of the source with the new members. */
@Command(
    name = "cutover",
    mixinStandardHelpOptions = true,
    description = {
      "Replace the source servers with the new members.",
      "Stops one source server at a time when the operator asks for it, and redirects its DNS name. You cannot roll back after the last server has stopped."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  kubectl zk adopt cutover zk --keep-last", "  kubectl zk adopt cutover zk"})
final class AdoptCutoverCommand implements Callable<Integer> {
  @Mixin private TakeoverName name;

  @Option(
      names = "--keep-last",
      description = "Leave the last source server running, so that you can still roll back.")
  private boolean keepLast;

  @Option(
      names = "--services-only",
      description =
          "Do not redirect the DNS names of stopped pods, which requires permission to write EndpointSlices.")
  private boolean servicesOnly;

  @Mixin private StepOptions options;

  private final CommandContext context;

  AdoptCutoverCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    return options.run(
        context,
        steps -> {
          var cutover = new Cutover(steps, Takeover.require(steps, name.get()));
          (servicesOnly ? cutover.withoutPodNames() : cutover).run(keepLast);
        });
  }
}
