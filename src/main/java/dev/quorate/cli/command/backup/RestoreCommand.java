package dev.quorate.cli.command.backup;

import dev.quorate.api.RestoreMode;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.SessionAccess;
import dev.quorate.cli.command.ChangeWaiter;
import dev.quorate.cli.command.ClusterCommand;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.TimeoutOption;
import dev.quorate.cli.tree.MemberTreeReader;
import dev.quorate.ensemble.validation.rule.BackupEligibility;
import dev.quorate.model.RequestExpiry;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.zookeeper.znode.ZnodeLookup;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code restore} command. With {@code --backup}, it asks the operator to restore a
 * ZookeeperBackup. A local file is instead restored into an ensemble of one member, and new members
 * copy the data on scale-up. That way there is never a second copy of the initial data, nor a
 * member with other data that could win an election.
 */
@Command(
    name = "restore",
    description = {
      "Restore a ZookeeperBackup, a local file or one subtree.",
      "With --path, a pod restores one subtree while the ensemble keeps serving. By default, it only creates the missing znodes.",
      "With --backup, the operator restores a ZookeeperBackup into the whole ensemble. A trial pod"
          + " verifies the backup first, unless the ensemble is stopped. Then all members stop, and all later writes are lost.",
      "With FILE, the command immediately loads the file into an ensemble that has"
          + " one member. There is no preview, and --yes has no effect. Scale up afterwards; the new members copy the data."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  kubectl zk restore zk --backup nightly-20261220-0100   # preview only",
      "  kubectl zk restore zk --backup nightly-20261220-0100 --yes",
      "  kubectl zk restore zk --path /shop --until 2026-12-20T09:14:00Z --yes",
      "  kubectl zk restore zk zk.snapshot.gz"
    })
public final class RestoreCommand extends ClusterCommand {

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      description = "Backup file created by 'kubectl zk backup'.")
  private Path file;

  @Option(
      names = "--backup",
      paramLabel = "BACKUP",
      description =
          "Name of a completed ZookeeperBackup in this namespace. Its"
              + " storage must match spec.restoreFrom.storage.")
  private String backup;

  @Option(
      names = "--path",
      paramLabel = "PATH",
      description = "Top znode of the subtree to restore. Requires --until.")
  private String path;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description =
          "With --path: the target time, such as 2026-12-20T09:14:00Z, or 10m for ten minutes ago.")
  private String until;

  @Option(
      names = "--yes",
      description =
          "With --backup or --path: start the restore instead of showing a preview. Has no effect with FILE.")
  private boolean yes;

  @Option(
      names = "--no-wait",
      description = "With --yes: request the restore, and exit without waiting for the trial pod.")
  private boolean noWait;

  @Option(
      names = "--wait",
      description =
          "With --yes: wait until the restore is finished, and not only for the trial pod.")
  private boolean wait;

  @Mixin private TimeoutOption timeout;

  @Option(
      names = "--replace",
      description =
          "With --path: take a backup, then also reset changed znodes and delete newer ones. With FILE: overwrite existing znodes. The previous data stays on the volume for a week,"
              + " or until the member needs the disk space.")
  private boolean replace;

  public RestoreCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws InterruptedException {
    if (path != null || until != null) {
      return restoreSubtree();
    }
    if ((file == null) == (backup == null)) {
      throw new CommandException("Specify exactly one of FILE and --backup BACKUP.");
    }
    if (wait && noWait) {
      throw new CommandException("Specify only one of --wait and --no-wait.");
    }
    return backup == null ? restoreFromFile() : restoreFromBackup();
  }

  private Integer restoreSubtree() throws InterruptedException {
    if (path == null || until == null || file != null || backup != null) {
      throw new CommandException(
          "To restore a subtree, specify both --path and --until, and neither FILE nor --backup.");
    }
    var root = SubtreeRequest.parsePath("--path", path, true);
    var targetTime = SubtreeRequest.parseTime("--until", until, context.clock().instant());
    var limit = timeout.parse();
    var mode = replace ? RestoreMode.REPLACE : RestoreMode.MISSING;
    var request = new SubtreeRequest(api(), context, name);
    return yes
        ? request.restore(root, targetTime, mode, Optional.of(limit).filter(_ -> !noWait))
        : request.preview(root, targetTime, mode, limit);
  }

  private Integer restoreFromBackup() throws InterruptedException {
    var limit = timeout.parse();
    var facts = readCluster();
    facts.requirePods(); // They show whether the data fits into the members' heap.
    var backupResource = api().resources(ZookeeperBackup.class).withName(backup).get();
    if (facts.resource().getSpec().restoreFrom() == null) {
      throw new CommandException(
          ("ZookeeperCluster %s has no spec.restoreFrom.storage. Copy spec.storage from"
                  + " the ZookeeperBackup into that field, and run the command again.")
              .formatted(name));
    }
    // The operator runs the trial only to protect running members.
    boolean hasTrial = !new RestoreTarget(api(), facts.resource()).isStopped();
    print(
        formatConsequences(
            describeRestorePoint(Optional.ofNullable(backupResource), facts), hasTrial, facts));
    new BackupEligibility(backup, Optional.ofNullable(backupResource))
        .findOtherEnsemble(facts.resource())
        .ifPresent(other ->
            context
                .out()
                .printf(
                    "  - WARNING: %s is a backup of a different ensemble. %s will serve the data of %s.%n",
                    backup, name, other));
    reader()
        .describeRequests(facts)
        .forEach(other -> context.out().println("Earlier request: " + other));
    var expectedRejections = predictRejections(facts, backupResource);
    var prediction =
        hasTrial
            ? "The trial pod is expected to reject the restore: "
            : "The restore is expected to fail: ";
    expectedRejections.forEach(rejection -> context.out().println(prediction + rejection + "."));
    var delayReason = findDelayReason(facts.resource());
    delayReason.ifPresent(context.out()::println);
    if (!yes) {
      var override =
          hasTrial
              ? "To run the trial anyway, and restore if it passes"
              : "To request the restore anyway";
      context
          .out()
          .printf(
              "Nothing was changed. %s: %s%n",
              expectedRejections.isEmpty() ? "To start the restore" : override,
              hints().command("restore", "--backup", backup, "--yes"));
      return expectedRejections.isEmpty() ? ExitCode.OK : ExitCode.PROBLEMS;
    }
    var request = new RestoreRequest(api(), context, facts, backup, limit);
    return send(request, delayReason.isPresent(), hasTrial, limit);
  }

  /** With {@code --wait}, the timeout covers both the trial and the restore. */
  private int send(RestoreRequest request, boolean isDelayed, boolean hasTrial, Duration limit)
      throws InterruptedException {
    if (wait && isDelayed) {
      throw new CommandException(
          "Nothing was changed, because --wait cannot wait for a paused or stopped ensemble. Run the command without --wait.");
    }
    var waiter =
        wait
            ? Optional.of(new ChangeWaiter(api(), context, name).expectingNewPods())
            : Optional.<ChangeWaiter>empty();
    long start = System.nanoTime();
    boolean awaitsTrial = !noWait && !isDelayed;
    if (awaitsTrial) {
      request.awaitEndOfEarlierTrial();
    }
    try (var guard = request.newGuard()) {
      guard.send(request::send);
      if (!awaitsTrial) {
        context.out().println(request.describePending());
        return guard.keepIfOk(ExitCode.OK);
      }
      int exitCode = guard.keepIfOk(request.awaitTrial(hasTrial));
      if (exitCode != ExitCode.OK || waiter.isEmpty()) {
        return exitCode;
      }
    }
    int exitCode = waiter.get().await(limit.minusNanos(System.nanoTime() - start));
    if (exitCode == ExitCode.OK) {
      readCluster()
          .condition(ConditionType.RESTORED)
          .ifPresent(
              restored -> context.out().println("The operator %s.".formatted(restored.message())));
    }
    return exitCode;
  }

  private List<String> predictRejections(ClusterFacts facts, ZookeeperBackup backupResource) {
    var limits = new RestoreTarget(api(), facts.resource()).limits();
    return new RestorePrediction(facts, backupResource, listSchedules(), limits)
        .expectedRejections();
  }

  private Optional<List<ZookeeperBackupSchedule>> listSchedules() {
    try {
      return Optional.of(api().resources(ZookeeperBackupSchedule.class).list().getItems());
    } catch (KubernetesClientException e) {
      context.out().println("Cannot check the transaction log archive. " + api().explain(e));
      return Optional.empty();
    }
  }

  /**
   * Explains why the operator will not act on the request yet, if the cluster is paused or stopped.
   */
  private static Optional<String> findDelayReason(ZookeeperCluster cluster) {
    var consequence =
        " is true, so the restore starts only if you set it to false within %s."
            .formatted(RequestExpiry.TEXT);
    if (Boolean.TRUE.equals(cluster.getSpec().paused())) {
      return Optional.of("spec.paused" + consequence);
    }
    return Boolean.TRUE.equals(cluster.getSpec().stopped())
        ? Optional.of("spec.stopped" + consequence)
        : Optional.empty();
  }

  /**
   * Describes the point in time that will be restored. Throws if the operator would reject the
   * backup.
   */
  private String describeRestorePoint(
      Optional<ZookeeperBackup> backupResource, ClusterFacts facts) {
    var cluster = facts.resource();
    new BackupEligibility(backup, backupResource)
        .findViolation("--backup", cluster, facts.hasQuorum(), context.clock().instant())
        .ifPresent(violation -> {
          throw new CommandException(violation.message() + ".");
        });
    var takenAt = backupResource.orElseThrow().getStatus().taken();
    var until = cluster.getSpec().restoreFrom().until();
    return until == null ? takenAt : "%s, plus the transactions until %s".formatted(takenAt, until);
  }

  private List<String> formatConsequences(String takenAt, boolean hasTrial, ClusterFacts facts) {
    return List.of(
        "%s will be restored from backup %s, taken at %s:".formatted(name, backup, takenAt),
        hasTrial
            ? "  - A trial pod first checks that the data is complete and that the members can load it."
            : "  - No trial pod checks the backup, because the members are stopped."
                + " If the backup cannot be loaded, no member starts.",
        BackupEligibility.replaysWholeArchive(facts.resource())
            ? "  - WARNING: spec.restoreFrom.until is Latest, so every archived write after the backup is"
                + " replayed, including any that you want to undo. To restore only the backup, remove that field."
            : "  - All later writes are lost.",
        "  - All members stop, and client sessions are closed. One member"
            + " starts from the backup, and the others copy it.",
        facts.hasEphemeralStorage()
            ? "  - WARNING: The current data is ephemeral, and is lost once the members stop, even if you cancel. To download it first: "
                + hints().command("backup")
            : "  - The current data stays on the members' volumes for at least a week, or until they need the disk space.");
  }

  private Integer restoreFromFile() throws InterruptedException {
    try {
      var facts = readCluster();
      facts.requirePods(); // They show whether the data fits into the members' heap.
      var member = requireSingleMember(facts);
      var restore = new FileRestore(api(), context, facts, member);
      if (restore.isAlreadyRestored(file)) {
        context
            .out()
            .printf(
                "%s already has exactly the data of this backup. Nothing was changed.%n", member);
        return ExitCode.OK;
      }
      if (!replace) {
        requireNoUserData(facts, member);
      }
      return restore.restore(file);
    } catch (IOException e) {
      throw new CommandException("Cannot restore %s: %s".formatted(file, e.getMessage()));
    }
  }

  private void requireNoUserData(ClusterFacts facts, String member) throws IOException {
    if (hasUserData(facts, member)) {
      throw new CommandException(
          "%s already contains znodes. To overwrite them, add --replace.".formatted(name));
    }
  }

  /**
   * Returns whether the member has user data. Queries the member if it responds; otherwise
   * downloads its files and reads them.
   */
  private boolean hasUserData(ClusterFacts facts, String member) throws IOException {
    try {
      var access = SessionAccess.of(api(), facts);
      var root =
          new MemberTreeReader(context, api(), access, 1)
              .read(name, facts.pod(member).stream().toList(), "/", 0);
      if (root.lookup() instanceof ZnodeLookup.Found(var znode, _)) {
        return znode.children() > 1; // /zookeeper always exists.
      }
    } catch (CommandException | KubernetesClientException _) {
      // The member is not serving, or the user may not read the certificate that a session needs.
    }
    return MemberDatabase.current(member).download(api()).hasApplicationData();
  }

  /**
   * Returns the only member. Throws if there are more, because a member with other data could win
   * the next election.
   */
  private String requireSingleMember(ClusterFacts facts) {
    if (facts.hasEphemeralStorage()) {
      throw new CommandException(
          "%s has ephemeral storage, so the member would lose the file when it restarts. Restore it into an ensemble with persistent storage; see docs/how-to/storage.md."
              .formatted(name));
    }
    var desiredReplicas = facts.resource().getSpec().replicas();
    if (desiredReplicas == null || desiredReplicas != 1) {
      throw new CommandException(
          ("%s has spec.replicas %s, but a file can be restored only into an ensemble with one"
                  + " member. Scale down first: %s")
              .formatted(
                  name,
                  desiredReplicas == null ? "3" : desiredReplicas,
                  ShellLine.format(
                      "kubectl scale zkc/%s -n %s --replicas=1", name, facts.namespace())));
    }
    var names = facts.memberNames();
    if (names.size() != 1) {
      throw new CommandException(
          ("%s has %d members, but a file can be restored only into an ensemble with one"
                  + " member. Remove any observers, and wait until only one member is left.")
              .formatted(name, names.size()));
    }
    return names.first();
  }
}
