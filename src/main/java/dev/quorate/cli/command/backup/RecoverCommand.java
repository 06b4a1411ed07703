package dev.quorate.cli.command.backup;

import dev.quorate.cli.cluster.AnnotationWriter;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.MemberScript;
import dev.quorate.cli.cluster.RequestRecords;
import dev.quorate.cli.command.ClusterCommand;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.RequestGuard;
import dev.quorate.ensemble.request.Request;
import dev.quorate.model.CancelCommands;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code recover} command, for an ensemble that has lost a majority of its volumes. Finds the
 * member with the newest data and, with {@code --yes}, asks the operator to rebuild the ensemble
 * from it.
 */
@Command(
    name = "recover",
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
public final class RecoverCommand extends ClusterCommand {
  /** With ephemeral storage, the pod stays, and so does the start script of its release. */
  private static final MemberScript REQUIRE_SET_ASIDE_SUPPORT =
      MemberScript.load(RecoverCommand.class, "require-set-aside.sh");

  @Option(
      names = "--from",
      paramLabel = "POD[/DIRECTORY]",
      description =
          "Pod whose data is kept, or one of its set-aside directories (default: the member with the newest data).")
  private String from;

  @Option(
      names = "--yes",
      description = "Start the recovery. Without --yes, the command only shows a preview.")
  private boolean yes;

  public RecoverCommand(CommandContext context) {
    super(context);
  }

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
  protected int run() throws InterruptedException {
    var facts = readCluster();
    if (isAlreadyRunning(facts)) {
      if (!yes) {
        printSurvey(VolumeSurvey.of(api(), facts));
      }
      context
          .out()
          .println(
              "The recovery is already running. If its member cannot start, name a different one with --from. To watch the progress: "
                  + hints().watch());
      return finish(facts, facts.annotation(Labels.RECOVER_FROM).orElseThrow());
    }
    if (facts.hasQuorum()) {
      throw new CommandException(
          "%s has a quorum, so there is nothing to recover.%s%nIf clients cannot connect, the operator may be down and its status stale. To check: %s"
              .formatted(name, describeSetAsideData(facts), hints().doctor()));
    }
    var survey = VolumeSurvey.of(api(), facts);
    printSurvey(survey);
    var chosen = from == null ? chooseNewest(facts, survey) : chooseRequested(facts, survey);
    if (chosen.isSetAside() && facts.hasEphemeralStorage() && survey.readable().contains(chosen)) {
      REQUIRE_SET_ASIDE_SUPPORT.readText(MemberDatabase.target(api(), chosen.pod()));
    }
    print(formatPreview(facts, survey, chosen));
    if (!yes) {
      return ExitCode.OK;
    }
    var request =
        chosen.requestPrefix() + " " + context.clock().instant().truncatedTo(ChronoUnit.MILLIS);
    return send(facts, request);
  }

  private void printSurvey(VolumeSurvey survey) {
    if (!survey.isEmpty()) {
      print(survey.toTable().lines(colorMode()));
    }
  }

  /** With persistent storage, the operator does the rest on its own. */
  private int finish(ClusterFacts facts, String request) throws InterruptedException {
    if (yes && facts.hasEphemeralStorage()) {
      new EphemeralRecovery(api(), context, name, request).finish();
    }
    return ExitCode.OK;
  }

  /** The members may be stopped then, so the command must not choose one again. */
  private boolean isAlreadyRunning(ClusterFacts facts) {
    return facts.isRecovering()
        && facts
            .annotation(Labels.RECOVER_FROM)
            .filter(
                value -> from == null || MemberDatabase.parse("--from", from).isRequestedBy(value))
            .isPresent();
  }

  private int send(ClusterFacts facts, String request) throws InterruptedException {
    var cancel = CancelCommands.removeAnnotation(api().namespace(), name, Labels.RECOVER_FROM);
    try (var guard = new RequestGuard(context, () -> withdraw(request), cancel)) {
      var writer = new AnnotationWriter(api());
      guard.send(() -> writer.annotateCluster(name, Labels.RECOVER_FROM, request, Labels.RESTORE));
      print(List.of(hints().requestedMessage()));
      return guard.keepIfOk(finish(facts, request));
    }
  }

  private String withdraw(String request) {
    var records = new RequestRecords(api(), name);
    var started =
        "The recovery has started, and cannot be withdrawn. To continue it: "
            + hints().command("recover", "--yes");
    if (records.hasBegunHistory(request)) {
      return started;
    }
    new AnnotationWriter(api()).removeFromCluster(name, Labels.RECOVER_FROM, request);
    return RequestGuard.awaitOutcome(
        api(),
        context,
        name,
        () -> {
          boolean mayBeStarting =
              records.isInState(Request.Kind.RECOVERY, request, Request.State.WAITING)
                  || records.isInState(Request.Kind.RECOVERY, request, Request.State.HELD);
          if (records.hasBegunHistory(request)) {
            return Optional.of(started);
          }
          return mayBeStarting
              ? Optional.empty()
              : Optional.of("The recovery request was withdrawn.");
        });
  }

  /** Users look here for the writes that a recovery or restore has discarded. */
  private String describeSetAsideData(ClusterFacts facts) {
    var found = new ArrayList<MemberDatabase>();
    var unreadable = new ArrayList<String>();
    for (var pod : facts.requirePods()) {
      try {
        MemberDatabase.list(api(), pod.name()).stream()
            .filter(MemberDatabase::isSetAside)
            .forEach(found::add);
      } catch (CommandException | KubernetesClientException _) {
        unreadable.add(pod.name());
      }
    }
    var text = new StringBuilder();
    if (!found.isEmpty()) {
      text.append(
          " Members have set data aside: %s. To download it: %s"
              .formatted(join(found), hints().command("backup", "--from", found.getFirst())));
    }
    if (!unreadable.isEmpty()) {
      text.insert(
          0, " The command could not look for set-aside data in %s.".formatted(join(unreadable)));
    }
    return text.toString();
  }

  private static String join(List<?> names) {
    return names.stream().map(Object::toString).collect(Collectors.joining(", "));
  }

  /** If the volume could not be inspected, the member itself checks that the directory exists. */
  private MemberDatabase chooseRequested(ClusterFacts facts, VolumeSurvey survey) {
    var requested = MemberDatabase.parse("--from", from);
    if (survey.readable().contains(requested)
        || survey.unknown().contains(requested)
        || survey.unknown().contains(MemberDatabase.current(requested.pod()))) {
      return requested;
    }
    var usable = Stream.concat(survey.readable().stream(), survey.unknown().stream()).toList();
    throw new CommandException(
        "Cannot read the data of %s. %s"
            .formatted(
                requested,
                usable.isEmpty()
                    ? describeMissingData(facts, survey)
                    : "Set --from to one of these: %s.".formatted(join(usable))));
  }

  private MemberDatabase chooseNewest(ClusterFacts facts, VolumeSurvey survey) {
    // A recovery from the only member discards nothing, so it is safe without a look at the data.
    var unknown = survey.unknown();
    if (survey.size() == 1
        && unknown.size() == 1
        && facts.memberNames().equals(Set.of(unknown.getFirst().pod()))) {
      return unknown.getFirst();
    }
    return survey
        .findNewestCurrent()
        .orElseThrow(() -> new CommandException(describeMissingData(facts, survey)));
  }

  private String describeMissingData(ClusterFacts facts, VolumeSurvey survey) {
    if (survey.isEmpty()) {
      return Boolean.TRUE.equals(facts.resource().getSpec().stopped())
          ? name
              + " is stopped, so no volume could be inspected. Set spec.stopped to false, and run the command again if the members form no quorum."
          : "No member has a pod, so no volume could be inspected. Run the command again when the pods exist.";
    }
    if (!survey.setAside().isEmpty()) {
      return "No current data could be read, but there is set-aside data: %s. To preview a recovery from it: %s"
          .formatted(
              join(survey.setAside()),
              hints().command("recover", "--from", survey.setAside().getLast()));
    }
    if (!survey.unknown().isEmpty()) {
      return ("The volumes of these members could not be inspected, and may have intact data: %s. If you know"
              + " which member has the newest data, name it with --from. Restore a backup if none has usable data; see docs/how-to/disaster-recovery.md.")
          .formatted(survey.describeUnknown());
    }
    var onObservers = VolumeSurvey.findObserverData(api(), facts);
    if (!onObservers.isEmpty()) {
      return ("No voter has data, but an observer may have the last copy: %s. Until you have it, delete no"
              + " pod. Restore a backup only if it is newer (docs/how-to/disaster-recovery.md). To download the data: %s")
          .formatted(
              join(onObservers), hints().command("backup", "--from", onObservers.getFirst()));
    }
    return facts.hasEphemeralStorage()
        ? "No voter has data. Restore a backup (docs/how-to/restore.md), or start empty: remove"
            + " spec.restoreFrom if it is set, and delete the pods: "
            + ShellLine.format(
                "kubectl delete pod -n %s -l %s=%s,%s",
                facts.namespace(), Labels.CLUSTER, facts.name(), Labels.ROLE)
        : "No member has readable data. Restore a backup instead; see docs/how-to/restore.md.";
  }

  /** A report about any member counts, because the members share their image. */
  private static String describeSessions(ClusterFacts facts) {
    if (facts.problems().stream().anyMatch(problem -> "SyncGuardInactive".equals(problem.rule()))) {
      return "  - Client sessions may survive, because the sync guard is not active. Stop the applications first.";
    }
    return facts.hasEphemeralStorage()
        ? "  - All client sessions are closed, unless an earlier Quorate release created the pod. In that case, stop the applications first."
        : "  - All client sessions are closed, so clients lose their locks.";
  }

  private List<String> formatPreview(
      ClusterFacts facts, VolumeSurvey survey, MemberDatabase chosen) {
    var lines = new ArrayList<String>();
    lines.addAll(
        List.of(
            "",
            "%s will be recovered from the data of %s:".formatted(name, chosen),
            "  - All %s. Then %s starts alone, and the other members copy its data."
                .formatted(
                    facts.hasEphemeralStorage()
                        ? "containers restart in their pods"
                        : "members stop",
                    chosen.pod()),
            "  - The other members keep their data until %s serves. Then they set it aside for at least a week, or until they need the disk space."
                .formatted(chosen.pod()),
            "  - Writes that only the lost members had are lost. You"
                + " cannot find out whether such writes exist.",
            describeSessions(facts)));
    if (survey.size() > 1 && !survey.unknown().isEmpty()) {
      lines.add(
          "  - The members that show \"unknown\" may have newer data, which would be lost too.");
    }
    if (!chosen.isSetAside() && !survey.setAside().isEmpty()) {
      lines.add("  - Set-aside data is not used. To recover from it, name it with --from.");
    }
    if (!yes) {
      lines.addAll(
          List.of(
              "",
              "Nothing was changed. To start the recovery: "
                  + hints().command("recover", "--from", chosen, "--yes")));
    }
    return lines;
  }
}
