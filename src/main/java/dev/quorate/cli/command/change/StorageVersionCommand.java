package dev.quorate.cli.command.change;

import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.KubernetesCommand;
import dev.quorate.cli.storageversion.StorageVersionMigrator;
import dev.quorate.cli.storageversion.StoredKind;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/**
 * The {@code migrate-storage-version} command. Rewrites all custom resources in the storage version
 * of their CRD, so that the other API version can be removed from the CRD.
 */
@Command(
    name = "migrate-storage-version",
    description = {
      "Migrate the CRD storage version.",
      "Rewrites all Quorate resources in all namespaces in the storage version of"
          + " their CRD, and removes other API versions from the CRD's"
          + " status.storedVersions. Run it before you apply CRDs that drop an API"
          + " version. It changes no spec, restarts no member, and is safe to repeat.",
      "To migrate a ZooKeeper ensemble, use 'kubectl zk adopt' instead."
    },
    footerHeading = "%nExample:%n",
    footer = "  kubectl zk migrate-storage-version",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:all resources are stored in the storage version",
      "1:some resources could not be rewritten; the output lists them",
      "2:the command could not start or continue"
    })
public final class StorageVersionCommand extends KubernetesCommand {

  public StorageVersionCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() {
    if (options.namespace().isPresent()) {
      throw new CommandException(
          "CRDs are cluster-wide, so this command rewrites the"
              + " resources in all namespaces. Remove --namespace.");
    }
    var storageVersionMigrator = new StorageVersionMigrator(api());
    var kinds = storageVersionMigrator.installedKinds();
    if (kinds.isEmpty()) {
      throw new CommandException(
          "No Quorate CRDs are installed at %s. Select the Kubernetes cluster with --context."
              .formatted(api().api()));
    }
    boolean allRewritten = true;
    for (var kind : kinds) {
      var result = storageVersionMigrator.rewrite(kind);
      print(formatResult(kind, result));
      allRewritten &= result.failures().isEmpty();
    }
    if (!allRewritten) {
      print(List.of("Fix the errors above, and run the command again."));
    }
    return allRewritten ? ExitCode.OK : ExitCode.PROBLEMS;
  }

  private static List<String> formatResult(StoredKind kind, StorageVersionMigrator.Result result) {
    var lines = new ArrayList<String>();
    lines.add(
        "%s: %d of %d rewritten, %s"
            .formatted(
                kind.name(),
                result.rewritten(),
                result.objects(),
                (result.failures().isEmpty()
                        ? "all are stored as %s"
                        : "not all are stored as %s yet")
                    .formatted(kind.storageVersion())));
    result.failures().forEach(failure -> lines.add("  " + failure));
    return lines;
  }
}
