package dev.quorate.cli.command.adopt;

import dev.quorate.cli.adopt.steps.InPlaceRollback;
import dev.quorate.cli.adopt.steps.MigrationRollback;
import dev.quorate.cli.adopt.steps.Takeover;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.model.kubernetes.ResourceNames;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code adopt rollback} command. Returns an ensemble to its previous owner. */
@Command(
    name = "rollback",
    mixinStandardHelpOptions = true,
    description = {
      "Return the ensemble to its source.",
      "After an adoption in place, deletes the ZookeeperCluster, restores the old StatefulSet and Services, and restarts one pod at a time, the leader last. In a migration, starts the source servers one at a time and returns their votes. If the source is not a StatefulSet, names each server that you must start."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  kubectl zk adopt rollback zk --dry-run", "  kubectl zk adopt rollback zk"})
final class AdoptRollbackCommand implements Callable<Integer> {
  @Mixin private TakeoverName name;

  @Option(
      names = "--image",
      paramLabel = "IMAGE",
      description = "After an adoption in place: run this image instead of the previous one.")
  private String image;

  @Option(
      names = "--from-file",
      paramLabel = "FILE",
      description =
          "After an adoption in place: the old manifests, if an earlier operator release did not save them.")
  private Path file;

  @Mixin private StepOptions options;

  private final CommandContext context;

  AdoptRollbackCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    return options.run(
        context,
        steps -> {
          var migration =
              Takeover.find(steps, steps.api().namespace(), name.get())
                  .filter(Takeover::isMigration);
          if (migration.isPresent()) {
            new MigrationRollback(steps, migration.get()).run();
            return;
          }
          var rollback =
              new InPlaceRollback(
                  steps,
                  new ResourceNames(steps.api().namespace(), name.get(), ""),
                  Optional.ofNullable(image));
          Optional.ofNullable(file).ifPresentOrElse(rollback::run, rollback::run);
        });
  }
}
