package dev.quorate.cli;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.Connection;
import dev.quorate.cli.cluster.SessionAccess;
import dev.quorate.cli.text.Hint;
import dev.quorate.cli.text.Lines;
import dev.quorate.cli.tree.MemberTree;
import dev.quorate.validation.rule.RestorableBackup;
import dev.quorate.zookeeper.ZnodeLook;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Brings a backup back. A file of this machine goes into an ensemble of one member, from which
 * others copy it when the ensemble grows: so there is never a second copy of the seed, nor a member
 * with other data that could win. One that the operator can read is left to it.
 */
@Command(
    name = "restore",
    mixinStandardHelpOptions = true,
    description =
        "With FILE: load a backup into a cluster of one member; scale the cluster up afterwards, and the"
            + " others copy the data. With --backup: have the whole cluster go back to a backup that the"
            + " operator can read.")
final class RestoreCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "NAME", description = "The ZookeeperCluster.")
  private String name;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      description = "What backup has written.")
  private Path file;

  @Option(
      names = "--backup",
      paramLabel = "BACKUP",
      description = "A backup below spec.restoreFrom.storage.")
  private String backup;

  @Option(names = "--yes", description = "With --backup: do it. Without it nothing is changed.")
  private boolean yes;

  @Option(
      names = "--no-wait",
      description = "With --yes: request the restore, and do not wait for the result of its trial.")
  private boolean noWait;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "15m",
      description = "With --yes: how long to wait for the trial (default: ${DEFAULT-VALUE}).")
  private String timeout;

  @Option(
      names = "--replace",
      description = "Replace the data that the cluster has. It stays on the volume for a week.")
  private boolean replace;

  @Mixin private ClusterOptions options;

  private final CommandContext context;

  RestoreCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if ((file == null) == (backup == null)) {
      throw new CommandException("Name either a file or a --backup.");
    }
    return backup == null ? load() : goBack();
  }

  private Integer goBack() {
    var patience = patience();
    try (var connection = Connection.open(options, context)) {
      var facts = new ClusterReader(connection, context).withoutMembers(name);
      var stored =
          connection
              .client()
              .resources(ZookeeperBackup.class)
              .inNamespace(connection.namespace())
              .withName(backup)
              .get();
      if (facts.resource().getSpec().restoreFrom() == null) {
        throw new CommandException(
            "%s does not say where its backups are. Write that into spec.restoreFrom.storage first, as in the ZookeeperBackup."
                .formatted(name));
      }
      Lines.print(
          context.out(), consequences(taken(Optional.ofNullable(stored), facts.resource())));
      var obstacles = obstacles(connection, facts, stored);
      obstacles.forEach(obstacle ->
          context.out().println("The trial is expected to reject it: " + obstacle + "."));
      int expected = obstacles.isEmpty() ? ExitCode.CLEAR : ExitCode.PROBLEMS;
      var hold = hold(facts.resource());
      hold.ifPresent(context.out()::println);
      var hint = new Hint(facts.namespace(), name);
      if (!yes) {
        context
            .out()
            .printf(
                "Nothing has been changed. %s: %s --backup %s --yes%n",
                obstacles.isEmpty()
                    ? "To do it"
                    : "To run the trial anyway, and restore if it passes",
                hint.command("restore"),
                backup);
        return expected;
      }
      var request = new RestoreRequest(connection, context, facts, backup);
      request.send();
      if (noWait || hold.isPresent()) {
        context.out().println(hint.requested());
        return expected;
      }
      return request.await(patience);
    }
  }

  /** Accepts what kubectl does, such as 90s, 10m or 1h30m. */
  private Duration patience() {
    var text = timeout.strip();
    if (text.isEmpty() || !text.matches("(?i)(\\d{1,5}h)?(\\d{1,5}m)?(\\d{1,6}s)?")) {
      throw new CommandException(
          "--timeout: \"%s\" is not a duration; write for example 90s, 10m or 1h30m."
              .formatted(timeout));
    }
    return Duration.parse("PT" + text);
  }

  private static List<String> obstacles(
      Connection connection, ClusterFacts facts, ZookeeperBackup stored) {
    var limits = new RestoreTarget(connection, facts.resource()).limits();
    return new RestoreOutlook(facts, stored, schedules(connection), limits).obstacles();
  }

  private static Optional<List<ZookeeperBackupSchedule>> schedules(Connection connection) {
    try {
      return Optional.of(
          connection
              .client()
              .resources(ZookeeperBackupSchedule.class)
              .inNamespace(connection.namespace())
              .list()
              .getItems());
    } catch (KubernetesClientException _) {
      return Optional.empty();
    }
  }

  /** Why the operator will not act on the request for now. */
  private static Optional<String> hold(ZookeeperCluster cluster) {
    var consequence = " is true, so the restore starts only after you set it to false.";
    if (Boolean.TRUE.equals(cluster.getSpec().paused())) {
      return Optional.of("spec.paused" + consequence);
    }
    return Boolean.TRUE.equals(cluster.getSpec().stopped())
        ? Optional.of("spec.stopped" + consequence)
        : Optional.empty();
  }

  /** When it was taken; refused when the operator would not take it. */
  private String taken(Optional<ZookeeperBackup> stored, ZookeeperCluster cluster) {
    new RestorableBackup(backup, stored)
        .objection("--backup", cluster, context.clock().instant())
        .ifPresent(refusal -> {
          throw new CommandException(refusal.message() + ".");
        });
    var taken = stored.orElseThrow().getStatus().taken();
    var until = cluster.getSpec().restoreFrom().until();
    return until == null ? taken : "%s, and what was written until %s".formatted(taken, until);
  }

  private List<String> consequences(String taken) {
    return List.of(
        "%s goes back to backup %s, taken at %s:".formatted(name, backup, taken),
        "  - A trial pod first checks that the data is complete and that the members can load it.",
        "  - Everything that was written since is gone for clients.",
        "  - All members end, then one begins with the backup, and the others copy it. Sessions end.",
        "  - What members have now is set aside on their volumes, and deleted after a week.");
  }

  private Integer load() {
    try (var connection = Connection.open(options, context)) {
      var facts = new ClusterReader(connection, context).withoutMembers(name);
      var member = onlyMember(facts);
      var restore = new FileRestore(connection, context, facts, member);
      if (restore.isThere(file)) {
        context.out().printf("%s has exactly these data already, so nothing is changed.%n", member);
        return ExitCode.CLEAR;
      }
      if (!replace) {
        refuseUsed(connection, facts, member);
      }
      return restore.load(file);
    } catch (IOException e) {
      throw new CommandException("%s cannot be restored: %s".formatted(file, e.getMessage()));
    }
  }

  private void refuseUsed(Connection connection, ClusterFacts facts, String member)
      throws IOException {
    if (isUsed(connection, facts, member)) {
      throw new CommandException("%s has data. To replace them: --replace".formatted(name));
    }
  }

  /** One that answers is asked; else its files are copied here and read. */
  private boolean isUsed(Connection connection, ClusterFacts facts, String member)
      throws IOException {
    try {
      var access = SessionAccess.of(connection, facts);
      var root =
          new MemberTree(context, connection, access, 1)
              .read(name, facts.pod(member).stream().toList(), "/", 0);
      if (root.look() instanceof ZnodeLook.Seen(_, var children)) {
        return children.stream().anyMatch(child -> !child.equals("zookeeper"));
      }
    } catch (CommandException | KubernetesClientException _) {
      // It does not serve, or the person may not see the certificate for that.
    }
    return BackupCommand.read(connection, member).isUsed();
  }

  /** Another one with other data could win the next election. */
  private String onlyMember(ClusterFacts facts) {
    var wanted = facts.resource().getSpec().replicas();
    if (wanted == null || wanted != 1) {
      throw new CommandException(
          "%s has %s members by its specification, and a backup goes into one, from which the others copy it. Scale it to one first: kubectl scale zkc/%s -n %s --replicas=1"
              .formatted(name, wanted == null ? "3" : wanted, name, facts.namespace()));
    }
    var names = facts.memberNames();
    if (names.size() != 1) {
      throw new CommandException(
          "%s has %d members, and a backup goes into one, from which the others copy it. Wait until it has one, without observers."
              .formatted(name, names.size()));
    }
    return names.first();
  }
}
