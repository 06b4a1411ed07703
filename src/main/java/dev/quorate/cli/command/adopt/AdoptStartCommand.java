package dev.quorate.cli.command.adopt;

import dev.quorate.cli.adopt.steps.Start;
import dev.quorate.cli.cluster.CommandContext;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The {@code adopt start} command. Creates the ZookeeperCluster that takes over a source ensemble,
 * and waits for the operator.
 */
@Command(
    name = "start",
    mixinStandardHelpOptions = true,
    description = {
      "Start to take over an ensemble.",
      "Runs the check, creates the ZookeeperCluster unless it exists, and waits. An ensemble that is adopted in place is then ready. In a migration, the new members then follow the source and serve its clients."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  kubectl zk adopt start zk --dry-run", "  kubectl zk adopt start old --to zk"})
final class AdoptStartCommand implements Callable<Integer> {
  @Mixin private SourceOptions source;

  @Mixin private StepOptions options;

  private final CommandContext context;

  AdoptStartCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    return options.run(
        context,
        steps ->
            new Start(steps)
                .run(
                    source.name(),
                    source.target(steps.api()),
                    source.image(),
                    image -> source.check(steps.api(), context, image)));
  }
}
