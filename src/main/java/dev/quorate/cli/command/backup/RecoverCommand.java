package dev.quorate.cli.command.backup;

import dev.quorate.cli.cluster.AnnotationWriter;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.MemberScript;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.RequestGuard;
import dev.quorate.cli.text.Cell;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.text.Lines;
import dev.quorate.cli.text.Table;
import dev.quorate.ensemble.validation.rule.RecoveryRules;
import dev.quorate.model.CancelCommands;
import dev.quorate.model.Labels;
import dev.quorate.model.ResourceNames;
import dev.quorate.model.Role;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code recover} command, for an ensemble that has lost a majority of its volumes. Finds the
 * member with the newest data and, with {@code --yes}, asks the operator to rebuild the ensemble
 * from it.
 */
@Command(
    name = "recover",
    mixinStandardHelpOptions = true,
    description = {
      "Recover after losing most volumes.",
      "Use this command when a majority of the volumes is permanently lost. It shows which member has"
          + " the newest data. With --yes, the operator rebuilds the ensemble from that member; writes that"
          + " only the lost members had are lost. See docs/how-to/disaster-recovery.md."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  kubectl zk recover zk                     # preview; changes nothing",
      "  kubectl zk recover zk --from zk-1 --yes"
    })
public final class RecoverCommand implements Callable<Integer> {
  private static final MemberScript LIST_SNAPSHOTS =
      new MemberScript("compgen -G \"$QUORATE_DATA_DIR/version-2/snapshot.*\" || true");

  @Parameters(paramLabel = "NAME", description = "Name of the ZookeeperCluster.")
  private String name;

  @Option(
      names = "--from",
      paramLabel = "POD",
      description = "Pod whose data is kept (default: the member with the newest data).")
  private String from;

  @Option(
      names = "--yes",
      description = "Start the recovery. Without --yes, the command only shows a preview.")
  private boolean yes;

  @Mixin private ClusterOptions options;

  private final CommandContext context;

  public RecoverCommand(CommandContext context) {
    this.context = context;
  }

  /**
   * A summary of one member's data, or the error that prevented reading it.
   *
   * @param wasInspected false if the command could not look at the volume, which may have data
   */
  private record ReadResult(Optional<DataSummary> data, boolean wasInspected, String error) {}

  /**
   * A summary of a member's data, ordered as in ZooKeeper's leader election: by epoch, then by
   * zxid. The epoch comes first, because a member that followed a later leader knows which
   * transactions that leader discarded.
   */
  public record DataSummary(long epoch, long zxid, int znodeCount)
      implements Comparable<DataSummary> {
    private static final Comparator<DataSummary> ELECTION_ORDER =
        Comparator.comparingLong(DataSummary::epoch).thenComparingLong(DataSummary::zxid);

    @Override
    public int compareTo(DataSummary other) {
      return ELECTION_ORDER.compare(this, other);
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    try (var apiConnection = ApiConnection.open(options, context)) {
      var facts = new ClusterReader(apiConnection, context).readWithoutMembers(name);
      var commandHints = new CommandHints(facts.namespace(), name);
      if (isAlreadyRunning(facts)) {
        context
            .out()
            .println(
                "The recovery is already running. To watch the progress: " + commandHints.watch());
        return finish(apiConnection, facts, facts.annotation(Labels.RECOVER_FROM).orElseThrow());
      }
      if (facts.hasQuorum()) {
        throw new CommandException(
            "%s has a quorum, so there is nothing to recover.".formatted(name));
      }
      var results = readVoters(apiConnection, facts);
      var chosen = chooseSourceMember(facts, results);
      Lines.print(context.out(), formatPreview(facts, results, chosen));
      if (!yes) {
        return ExitCode.OK;
      }
      var request = chosen + " " + context.clock().instant().truncatedTo(ChronoUnit.MILLIS);
      send(apiConnection, request);
      Lines.print(context.out(), List.of(commandHints.requestedMessage()));
      return finish(apiConnection, facts, request);
    }
  }

  /** With persistent storage, the operator does the rest on its own. */
  private int finish(ApiConnection apiConnection, ClusterFacts facts, String request)
      throws InterruptedException {
    if (yes && facts.hasEphemeralStorage()) {
      new EphemeralRecovery(apiConnection, context, name, request).finish();
    }
    return ExitCode.OK;
  }

  /** The members are stopped then, so their data cannot be compared again. */
  private boolean isAlreadyRunning(ClusterFacts facts) {
    return facts.isRecovering()
        && facts
            .annotation(Labels.RECOVER_FROM)
            .filter(value -> from == null || (value + " ").startsWith(from + " "))
            .isPresent();
  }

  private void send(ApiConnection apiConnection, String value) {
    var writer = new AnnotationWriter(apiConnection);
    Supplier<String> withdraw =
        () -> {
          writer.removeFromCluster(name, Labels.RECOVER_FROM, value);
          return "The recovery request was withdrawn.";
        };
    var cancel =
        CancelCommands.removeAnnotation(apiConnection.namespace(), name, Labels.RECOVER_FROM);
    try (var guard = new RequestGuard(context, withdraw, cancel)) {
      guard.send(() -> writer.annotateCluster(name, Labels.RECOVER_FROM, value, Labels.RESTORE));
      guard.keepIfOk(ExitCode.OK);
    }
  }

  /** The operator recovers only from a voter. */
  private static Map<String, ReadResult> readVoters(
      ApiConnection apiConnection, ClusterFacts facts) {
    var results = new TreeMap<String, ReadResult>();
    var names = new ResourceNames(facts.namespace(), facts.name(), "");
    facts.requirePods().stream()
        .filter(pod -> RecoveryRules.parseVoter(pod.name(), names).isPresent())
        .forEach(pod -> results.put(pod.name(), read(apiConnection, pod)));
    // An earlier recovery from the wrong member has removed the other pods, but not their volumes.
    if (!results.isEmpty() && !facts.hasEphemeralStorage()) {
      int voters = Objects.requireNonNullElse(facts.resource().getSpec().replicas(), 3);
      for (var id : names.serverIdMapping().idsOfOrdinalRange(Role.VOTER, 0, voters)) {
        results.putIfAbsent(
            names.pod(id), new ReadResult(Optional.empty(), false, "it has no pod"));
      }
    }
    return results;
  }

  private static ReadResult read(ApiConnection apiConnection, PodSummary pod) {
    if (pod.isEmptyOnlyVoter()) {
      return new ReadResult(Optional.empty(), true, "its volume is empty");
    }
    if (!pod.isRunning()) {
      return new ReadResult(
          Optional.empty(), false, "its container is not running: " + pod.state());
    }
    try {
      var target =
          new MemberScript.Target(apiConnection.client(), apiConnection.namespace(), pod.name());
      if (LIST_SNAPSHOTS.readText(target).isEmpty()) {
        return new ReadResult(Optional.empty(), true, "no snapshot found in the data directory");
      }
      var data = BackupCommand.downloadDatabase(apiConnection, pod.name());
      var summary = new DataSummary(data.epoch(), data.zxid(), data.znodeCount());
      return new ReadResult(Optional.of(summary), true, "");
    } catch (IOException e) {
      return new ReadResult(Optional.empty(), true, e.getMessage());
    } catch (CommandException e) {
      return new ReadResult(Optional.empty(), false, e.getMessage());
    } catch (KubernetesClientException e) {
      return new ReadResult(Optional.empty(), false, apiConnection.explain(e));
    }
  }

  private String chooseSourceMember(ClusterFacts facts, Map<String, ReadResult> results) {
    var readable = new TreeMap<String, DataSummary>();
    results.forEach((pod, member) -> member.data().ifPresent(data -> readable.put(pod, data)));
    var unknown =
        results.keySet().stream().filter(pod -> !results.get(pod).wasInspected()).toList();
    if (from != null) {
      if (!readable.containsKey(from) && !unknown.contains(from)) {
        throw new CommandException(
            "Cannot read the data of %s. Set --from to a member with readable data: %s."
                .formatted(from, String.join(", ", readable.keySet())));
      }
      return from;
    }
    // A recovery from the only member discards nothing, so it is safe without a look at the data.
    return readable.entrySet().stream()
        .max(Map.Entry.comparingByValue(Comparator.naturalOrder()))
        .map(Map.Entry::getKey)
        .or(() ->
            unknown.stream()
                .filter(pod -> results.size() == 1 && facts.memberNames().equals(Set.of(pod)))
                .findFirst())
        .orElseThrow(() -> new CommandException(describeMissingData(facts, results, unknown)));
  }

  private static String describeMissingData(
      ClusterFacts facts, Map<String, ReadResult> results, List<String> unknown) {
    if (results.isEmpty()) {
      return "No member has a pod, so no volume could be inspected. Run the command again when the pods exist.";
    }
    if (facts.hasEphemeralStorage() && unknown.isEmpty()) {
      return "No voter has data. Restore a backup (docs/how-to/restore.md), or start empty: remove spec.restoreFrom if it is set, and delete the pods: kubectl delete pod -n %s -l %s=%s,%s"
          .formatted(facts.namespace(), Labels.CLUSTER, facts.name(), Labels.ROLE);
    }
    return unknown.isEmpty()
        ? "No member has readable data. Restore a backup instead; see docs/how-to/restore.md."
        : ("The volumes of these members could not be inspected, and may have intact data: %s. If you know"
                + " which member has the newest data, name it with --from; see docs/how-to/disaster-recovery.md.")
            .formatted(
                unknown.stream()
                    .map(pod -> "%s (%s)".formatted(pod, results.get(pod).error()))
                    .collect(Collectors.joining(", ")));
  }

  private List<String> formatPreview(
      ClusterFacts facts, Map<String, ReadResult> results, String chosen) {
    var table = new Table("MEMBER", "EPOCH", "LAST ZXID", "ZNODES");
    results.forEach((pod, member) ->
        table.addRow(
            member
                .data()
                .map(data ->
                    List.of(
                        Cell.of(pod),
                        Cell.of(Long.toString(data.epoch())),
                        Cell.of("0x" + Long.toHexString(data.zxid())),
                        Cell.of(Integer.toString(data.znodeCount()))))
                .orElseGet(() ->
                    List.of(
                        Cell.of(pod),
                        Cell.of(member.wasInspected() ? "none" : "unknown"),
                        Cell.of(member.error()),
                        Cell.of("")))));
    var lines = new ArrayList<>(table.lines(options.colorMode(context)));
    lines.addAll(
        List.of(
            "",
            "%s will be recovered from the data of %s:".formatted(name, chosen),
            "  - All %s. Then %s starts alone, and the other members copy its data."
                .formatted(
                    facts.hasEphemeralStorage()
                        ? "containers restart in their pods"
                        : "members stop",
                    chosen),
            "  - The previous data of the other members stays on their"
                + " volumes for at least a week, or until they need the disk space.",
            "  - Writes that only the lost members had are lost. You"
                + " cannot find out whether such writes exist."));
    if (results.size() > 1 && results.values().stream().anyMatch(r -> !r.wasInspected())) {
      lines.add(
          "  - The members that show \"unknown\" may have newer data, which would be lost too.");
    }
    if (!yes) {
      lines.addAll(
          List.of(
              "",
              "Nothing was changed. To start the recovery: %s --from %s --yes"
                  .formatted(
                      new CommandHints(facts.namespace(), name).command("recover"), chosen)));
    }
    return lines;
  }
}
