package dev.quorate.cli.command.backup;

import dev.quorate.backup.format.BackupFile;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.command.ClusterCommand;
import dev.quorate.cli.command.DefaultFileName;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.model.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code backup} command. Copies the data of one member to a local file, and verifies the file
 * by reading it back.
 */
@Command(
    name = "backup",
    description = {
      "Download a backup to a local file.",
      "Copies a consistent snapshot of all znodes from one member, and loads"
          + " the file again to verify it. The ensemble keeps serving clients. This"
          + " command does not create a ZookeeperBackup resource."
    },
    footerHeading = "%nExample:%n",
    footer = "  kubectl zk backup zk --file zk.snapshot.gz")
public final class BackupCommand extends ClusterCommand {

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description =
          "File to create (default: NAMESPACE-NAME-TIME.snapshot.gz in the current directory).")
  private Path file;

  @Option(
      names = "--from",
      paramLabel = "POD[/DIRECTORY]",
      description =
          "Member or set-aside data to download, as 'kubectl zk recover' lists it (default: the current data of a ready member).")
  private String from;

  public BackupCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() {
    try {
      var facts = readCluster();
      var target =
          file == null
              ? DefaultFileName.of(api().namespace(), name, ".snapshot.gz", context)
              : file;
      if (Files.exists(target)) {
        throw new CommandException(
            "The file %s already exists. Choose a different name with --file.".formatted(target));
      }
      var source = chooseDatabase(facts);
      boolean isDivergent = isInDoubt(facts) || isDivergent(facts, source.pod());
      // No variable holds the database, so that only one copy is in memory during verification.
      var summary = source.download(api(), isDivergent).writeBackup(target.toAbsolutePath());
      var warnings = BackupFile.verify(target, summary);
      var out = context.out();
      out.printf(
          "Wrote %s: %d znodes, up to zxid 0x%x. The file was read back and verified.%n",
          target, summary.znodeCount(), summary.zxid());
      warnings.forEach(warning -> out.printf("Warning: %s.%n", warning));
      if (isDivergent) {
        out.println("Warning: the members differ, so digests and parent znodes were not checked.");
      }
      return ExitCode.OK;
    } catch (IOException e) {
      throw new CommandException("The backup failed: " + e.getMessage());
    }
  }

  private MemberDatabase chooseDatabase(ClusterFacts facts) {
    if (from == null) {
      return MemberDatabase.current(chooseSourcePod(facts));
    }
    var database = MemberDatabase.parse("--from", from);
    if (facts.requirePods().stream().noneMatch(pod -> pod.name().equals(database.pod()))) {
      throw new CommandException(
          "--from: %s has no pod %s. Use a name that kubectl zk recover shows."
              .formatted(name, database.pod()));
    }
    return database;
  }

  private static boolean isInDoubt(ClusterFacts facts) {
    return facts.blocked().stream()
        .anyMatch(blocked -> Reason.DATA_IN_DOUBT.text().equals(blocked.reason()));
  }

  private static boolean isDivergent(ClusterFacts facts, String pod) {
    return facts.problems().stream()
            .anyMatch(
                problem -> "DataDivergence".equals(problem.rule()) && pod.equals(problem.member()))
        || facts.blocked().stream()
            .anyMatch(
                b -> Reason.DATA_DIVERGED.text().equals(b.reason()) && pod.equals(b.member()));
  }

  /**
   * Chooses a ready member whose data is not divergent, preferably a follower, because the leader
   * has the highest load.
   */
  private String chooseSourcePod(ClusterFacts facts) {
    if (isInDoubt(facts)) {
      throw new CommandException(
          "The members of %s have different data, and no majority agrees. Choose a member with --from POD."
              .formatted(name));
    }
    var leader = facts.reportedLeader().orElse("");
    return facts.requirePods().stream()
        .filter(PodSummary::ready)
        .map(PodSummary::name)
        .filter(pod -> !isDivergent(facts, pod))
        .min(
            Comparator.comparing((String pod) -> pod.equals(leader))
                .thenComparing(Comparator.naturalOrder()))
        .orElseThrow(() ->
            new CommandException(
                "Cannot back up %s because no member is ready. To find the cause: %s"
                    .formatted(name, hints().doctor())));
  }
}
