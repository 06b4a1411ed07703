package dev.quorate.cli.command.backup;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterFinder;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.KubernetesCommand;
import dev.quorate.cli.command.OutputOption;
import dev.quorate.cli.screen.BackupList;
import dev.quorate.cli.screen.RestorableTimesList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * The {@code backups} command. Lists the ZookeeperBackups and backup schedules of one
 * ZookeeperCluster or of the whole namespace.
 */
@Command(
    name = "backups",
    description = {
      "List backups and backup schedules.",
      "Lists the ZookeeperBackups, newest first, and the next run of each"
          + " ZookeeperBackupSchedule. Without NAME, lists them for all ensembles in the"
          + " namespace."
    },
    footerHeading = "%nExample:%n",
    footer = "  kubectl zk backups zk")
public final class BackupsCommand extends KubernetesCommand {
  @Parameters(arity = "0..1", paramLabel = "NAME", description = "Name of the ZookeeperCluster.")
  private String name;

  @Mixin private OutputOption output;

  public BackupsCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() {
    var all =
        new BackupList(
            listResources(api(), ZookeeperBackup.class),
            listResources(api(), ZookeeperBackupSchedule.class));
    var list = name == null ? all : all.forCluster(name);
    if (name != null && list.isEmpty()) {
      new ClusterFinder(api()).require(name); // Throws if no cluster has this name.
    }
    output.print(context, () -> lines(list, api().namespace()), list::document);
    return ExitCode.OK;
  }

  private List<String> lines(BackupList list, String namespace) {
    if (list.isEmpty()) {
      return List.of(
          "No backups found for %s in namespace %s. To schedule backups, see docs/how-to/backup.md."
              .formatted(name == null ? "any ensemble" : name, namespace),
          "Only ZookeeperBackup resources were searched, not the backup storage.");
    }
    var lines = new ArrayList<>(list.lines(context.clock().instant(), colorMode()));
    lines.addAll(new RestorableTimesList(list.schedules()).lines(colorMode()));
    return List.copyOf(lines);
  }

  static <T extends HasMetadata> List<T> listResources(ApiConnection apiConnection, Class<T> type) {
    try {
      return apiConnection.resources(type).list().getItems();
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        throw new CommandException(
            ("The %s CRD is not installed in this Kubernetes cluster."
                    + " Install the CRDs; see docs/install/install.md.")
                .formatted(HasMetadata.getKind(type)));
      }
      throw e;
    }
  }
}
