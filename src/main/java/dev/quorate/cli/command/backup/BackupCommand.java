package dev.quorate.cli.command.backup;

import dev.quorate.backup.BackupFile;
import dev.quorate.backup.Directories;
import dev.quorate.backup.MemberFileReceiver;
import dev.quorate.backup.OfflineDatabase;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.MemberScript;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.command.DefaultFileName;
import dev.quorate.cli.command.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code backup} command. Copies the data of one member to a local file, and verifies the file
 * by reading it back.
 */
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    description = {
      "Download a backup to a local file.",
      "Copies a consistent snapshot of all znodes from one member, and loads"
          + " the file again to verify it. The ensemble keeps serving clients. This"
          + " command does not create a ZookeeperBackup resource."
    },
    footerHeading = "%nExample:%n",
    footer = "  kubectl zk backup zk --file zk.snapshot.gz")
public final class BackupCommand implements Callable<Integer> {
  /**
   * Sends the two newest snapshots, and then the transaction logs, which therefore cover the time
   * during which the snapshots were written. The newest snapshot may be incomplete; in that case
   * the previous one is used.
   */
  private static final MemberScript SEND_DATA_FILES =
      new MemberScript(
          """
          set -euo pipefail
          shopt -s nullglob # a new ensemble has no log yet
          data=$QUORATE_DATA_DIR/version-2
          log=${QUORATE_DATA_LOG_DIR:-$QUORATE_DATA_DIR}/version-2
          send() {
            local file size
            for file; do
              size=$(stat -c %s "$file")
              printf '%s %s\\n' "$size" "${file##*/}"
              head -c "$size" "$file"
            done
          }
          snapshots=("$data"/snapshot.*)
          if ((${#snapshots[@]} == 0)); then
            echo 'no snapshot found in the data directory' >&2
            exit 1
          fi
          {
            mapfile -t newest < <(ls -t "${snapshots[@]}" | head -n 2)
            send "${newest[@]}"
            send "$log"/log.*
            [[ ! -e $data/currentEpoch ]] || send "$data/currentEpoch"
            echo 0 end
          } | gzip -1
          """);

  @Parameters(paramLabel = "NAME", description = "Name of the ZookeeperCluster.")
  private String name;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description =
          "File to create (default: NAMESPACE-NAME-TIME.snapshot.gz in the current directory).")
  private Path file;

  @Mixin private ClusterOptions options;

  private final CommandContext context;

  public BackupCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    try (var apiConnection = ApiConnection.open(options, context)) {
      var facts = new ClusterReader(apiConnection, context).readWithoutMembers(name);
      var target =
          file == null
              ? DefaultFileName.of(apiConnection.namespace(), name, ".snapshot.gz", context)
              : file;
      if (Files.exists(target)) {
        throw new CommandException(
            "The file %s already exists. Choose a different name with --file.".formatted(target));
      }
      // The database is not kept in a variable, so that only one copy is in memory when the file is
      // read back.
      var summary =
          downloadDatabase(apiConnection, chooseSourcePod(facts))
              .writeBackup(target.toAbsolutePath());
      BackupFile.verify(target, summary);
      context
          .out()
          .printf(
              "Wrote %s: %d znodes, up to zxid 0x%x. The file was read back and verified.%n",
              target, summary.znodeCount(), summary.zxid());
      return ExitCode.OK;
    } catch (IOException e) {
      throw new CommandException("The backup failed: " + e.getMessage());
    }
  }

  /** Chooses a ready member, preferably a follower, because the leader has the highest load. */
  private String chooseSourcePod(ClusterFacts facts) {
    var leader = facts.status().map(s -> s.quorum()).map(q -> q.leader()).orElse("");
    return facts.requirePods().stream()
        .filter(PodSummary::ready)
        .map(PodSummary::name)
        .min(
            Comparator.comparing((String pod) -> pod.equals(leader))
                .thenComparing(Comparator.naturalOrder()))
        .orElseThrow(() ->
            new CommandException(
                "Cannot back up %s because no member is ready. To find the cause, run kubectl zk doctor."
                    .formatted(name)));
  }

  /**
   * Copies a member's snapshots and transaction logs, and loads them into one consistent database.
   */
  static OfflineDatabase downloadDatabase(ApiConnection apiConnection, String pod)
      throws IOException {
    var folder = Files.createTempDirectory("quorate-backup");
    try {
      SEND_DATA_FILES.run(
          new MemberScript.Target(apiConnection.client(), apiConnection.namespace(), pod),
          stdout -> MemberFileReceiver.receive(stdout, folder));
      return OfflineDatabase.loadFromMember(folder);
    } finally {
      Directories.deleteRecursively(folder);
    }
  }
}
