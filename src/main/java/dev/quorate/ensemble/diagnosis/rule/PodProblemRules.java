package dev.quorate.ensemble.diagnosis.rule;

import static dev.quorate.ensemble.diagnosis.rule.DiagnosticRule.rule;

import dev.quorate.ensemble.diagnosis.rule.RuleCheck.OfEnsemble;
import dev.quorate.ensemble.diagnosis.rule.RuleCheck.PerMember;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.MemberSample;
import dev.quorate.ensemble.diagnosis.sample.RecentSamples;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts.Serving;
import dev.quorate.ensemble.state.health.CrashCause;
import dev.quorate.ensemble.state.health.MemberExitCode;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The diagnostic rules for pods and their data: missing members, crashes, corrupt or divergent
 * data, configuration drift and risky versions.
 */
public final class PodProblemRules {

  private static final Duration WINDOW = Duration.ofMinutes(10);

  public static final List<DiagnosticRule> ALL =
      List.of(
          rule("D04", "MemberMissing", ProblemArea.POD, Severity.WARNING)
              .withAdvice(
                  "is down or not synced",
                  "The member serves no clients. If it is a voter, the ensemble tolerates one failure fewer",
                  "Fix the cause that status.members shows for this member. The operator repairs"
                      + " a member automatically if that is safe",
                  SuggestedCommands.EVENTS)
              .firesWhen(
                  ConsecutiveSamples.of(8).clearingImmediately(),
                  new PerMember(PodProblemRules::checkMissingMember))
              .causing("OneFailureFromOutage"),
          rule("D18", "ContainerRestarted", ProblemArea.POD, Severity.WARNING)
              .withAdvice(
                  "restarted because its ZooKeeper process exited",
                  "Clients of this member had to reconnect. If the member was the leader, writes"
                      + " paused for seconds",
                  "Read the log of the previous container. If it was OOMKilled, increase the"
                      + " memory limit in spec.pod.resources",
                  SuggestedCommands.PREVIOUS_LOG)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE.withWindow(WINDOW).endingWithPod(),
                  ThresholdMeasure.perMember(
                          "restarts in 10 minutes", "", PodProblemRules::recentRestarts)
                      .above(0)
                      .criticalAbove(2)
                      .withDetail(PodProblemRules::describeLastExit))
              .causing("MemberMissing", "OneFailureFromOutage", "NoQuorum", "LeaderFlapping"),
          rule("D51", "KilledForMemory", ProblemArea.POD, Severity.WARNING)
              .withAdvice(
                  "ran out of memory (OOM)",
                  "The member crashes again whenever it needs the same amount of memory",
                  "Increase the memory limit in spec.pod.resources. If the JVM heap was full and"
                      + " you have set spec.jvm.heap, increase that too",
                  SuggestedCommands.POD)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE.endingWithPod(),
                  new PerMember(PodProblemRules::checkOutOfMemory))
              .causing(
                  "ContainerRestarted",
                  "MemberMissing",
                  "OneFailureFromOutage",
                  "NoQuorum",
                  "LeaderFlapping"),
          rule("D41", "CorruptData", ProblemArea.POD, Severity.CRITICAL)
              .withAdvice(
                  "cannot load its snapshot or transaction log",
                  "The member stays down, so the ensemble tolerates one failure fewer",
                  "Make sure that all other members are synced. The operator then moves the"
                      + " corrupt data aside, and the member copies the data from the leader",
                  SuggestedCommands.PREVIOUS_LOG)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE, new PerMember(PodProblemRules::checkCorruptData))
              .causing("ContainerRestarted", "MemberMissing", "OneFailureFromOutage", "NoQuorum"),
          rule("D42", "NotInPeerList", ProblemArea.POD, Severity.CRITICAL)
              .withAdvice(
                  "was started with a server list that does not include it",
                  "The member stays down, so the ensemble tolerates one failure fewer",
                  "Delete the pod, so that it is recreated with the current server list: kubectl"
                      + " delete pod {pod} -n {namespace}",
                  SuggestedCommands.PREVIOUS_LOG)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE,
                  new PerMember((_, member) -> checkCrashCause(member, CrashCause.NOT_LISTED)))
              .causing("ContainerRestarted", "MemberMissing", "OneFailureFromOutage", "NoQuorum"),
          rule("D40", "DataDivergence", ProblemArea.POD, Severity.CRITICAL)
              .withAdvice(
                  "has data that differs from the majority of the voters",
                  "Clients of this member may read data that was never written, or miss data that"
                      + " was written",
                  "The operator rebuilds an observer. For a voter, save its log and any data that only"
                      + " it has. Then replace the member, which deletes its PVCs: kubectl annotate pod {pod} -n {namespace}"
                      + " --overwrite zookeeper.quorate.dev/replace=true",
                  SuggestedCommands.LOG)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE,
                  ThresholdMeasure.perMember(
                          "transactions with a different result",
                          "",
                          (_, member) -> member.divergentTransactions())
                      .above(0))
              .causing("ConnectionLimit", "ProbeFails"),
          rule("D44", "UnrecoverableError", ProblemArea.POD, Severity.CRITICAL)
              .withAdvice(
                  "has repeated unrecoverable errors in critical ZooKeeper threads",
                  "After each error, the member leaves and rejoins the ensemble, and its clients"
                      + " must reconnect",
                  "Fix the cause of the exception in the member's log. If it is not a disk or"
                      + " network error, set spec.version to the latest patch release of your ZooKeeper"
                      + " version",
                  SuggestedCommands.LOG)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE.withWindow(WINDOW),
                  ThresholdMeasure.perMember(
                          "unrecoverable errors in 10 minutes",
                          "",
                          PodProblemRules::unrecoverableErrors)
                      .above(2))
              .causing("MemberMissing", "RequestQueue", "LaggingMember"),
          rule("D47", "ConfigDrift", ProblemArea.POD, Severity.WARNING)
              .withAdvice(
                  "runs with settings that differ from spec.config",
                  "The settings in spec.config take effect only when the member restarts",
                  "Check in status.blocked why the rolling restart waits, and fix that cause."
                      + " The operator then restarts the member",
                  SuggestedCommands.STATUS)
              .firesWhen(
                  ConsecutiveSamples.of(80), new PerMember(PodProblemRules::checkConfigDrift)),
          rule("D48", "VersionRisk", ProblemArea.POD, Severity.WARNING)
              .withAdvice(
                  "runs a ZooKeeper version with known bugs, or a mix of versions",
                  "Known bugs may cause data loss or an outage. Mixed versions are tested only"
                      + " for the duration of an upgrade",
                  "Set spec.version to the latest patch release of ZooKeeper 3.9, or of your minor"
                      + " version if that is newer. If you use spec.image, change it too",
                  SuggestedCommands.VERSIONS)
              .firesWhen(
                  ConsecutiveSamples.of(240), new OfEnsemble(PodProblemRules::checkVersions)));

  private PodProblemRules() {}

  private static Evaluation checkMissingMember(RecentSamples samples, MemberSample member) {
    var quorum = samples.latest().quorum();
    if (!(quorum.config() instanceof Probed.Known(var config))) {
      return Evaluation.unknown();
    }
    if (config.server(member.id()).isEmpty() || quorum.isSyncedOrObserving(member.id())) {
      return Evaluation.noMatch();
    }
    var reason = member.health().reason().text();
    var message = member.health().message();
    return Evaluation.match(Severity.WARNING, reason, message.isEmpty() ? reason : message);
  }

  /** The log may show an oversized record that the termination message lacks. */
  private static Evaluation checkCorruptData(RecentSamples samples, MemberSample member) {
    if (LoadRules.findOversizedRecord(member).isPresent()) {
      return Evaluation.noMatch();
    }
    var crash = checkCrashCause(member, CrashCause.BAD_DATA);
    return crash instanceof Evaluation.Match match
            && samples.latest().voters().equals(Set.of(member.id()))
        ? match.withAdvice(
            "cannot load its data, and no other voter has a copy",
            "Restore a backup only if the member still crashes after a recovery, which repairs its"
                + " epoch files and keeps its data: kubectl zk recover {cluster} -n {namespace}")
        : crash;
  }

  private static OptionalDouble recentRestarts(RecentSamples samples, MemberSample member) {
    return samples
        .findOldestInSamePod(member, WINDOW)
        .filter(_ -> member.observed().pod().isPresent())
        .map(earlier -> OptionalDouble.of(member.restarts() - earlier.restarts()))
        .orElse(OptionalDouble.empty());
  }

  /**
   * Subtracts planned elections, because a follower also counts an error if it loses its leader
   * while it forwards a request.
   */
  private static OptionalDouble unrecoverableErrors(RecentSamples samples, MemberSample member) {
    return samples.increase(member, DiagnosticMetric.UNRECOVERABLE_ERRORS, WINDOW).stream()
        .map(errors -> Math.max(0, errors - samples.plannedElections()))
        .findFirst();
  }

  private static Optional<String> describeLastExit(MemberSample member) {
    return member
        .lastExit()
        .map(exit -> "last exit: code %d, %s".formatted(exit.code(), describeExit(exit)));
  }

  /**
   * The exit code is misleading when memory ran out: an OOM kill has the same code as any other
   * kill, and the JVM's code for a full heap is also one of ZooKeeper's.
   */
  private static String describeExit(Exit exit) {
    if (CrashCause.HEAP_FULL.findPhrase(exit.message()).isPresent()) {
      return "the JVM heap was full";
    }
    return exit.isOutOfMemory()
        ? exit.reason()
        : MemberExitCode.explanation(exit.code()).orElse(exit.reason());
  }

  /**
   * Keeps matching for a while after the member has restarted, because it will run out of memory
   * again.
   */
  private static Evaluation checkOutOfMemory(RecentSamples samples, MemberSample member) {
    var since = samples.latest().at().minus(WINDOW);
    var recentExit =
        member.lastExit().filter(e -> e.finishedAt().filter(since::isBefore).isPresent());
    var exit = member.crash().or(() -> recentExit);
    if (exit.filter(Exit::isOutOfMemory).isPresent()) {
      return Evaluation.match(
          Severity.WARNING, "the container exceeded its memory limit and was OOMKilled");
    }
    return checkCrashCause(exit, CrashCause.HEAP_FULL, CrashCause.NO_MEMORY_FOR_HEAP);
  }

  /** Matches if the termination message shows a given cause, until the member is synced again. */
  static Evaluation checkCrashCause(MemberSample member, CrashCause... causes) {
    return checkCrashCause(member.crash(), causes);
  }

  private static Evaluation checkCrashCause(Optional<Exit> last, CrashCause... causes) {
    var cause = last.flatMap(exit -> CrashCause.of(exit.message()));
    if (cause.isEmpty() || !List.of(causes).contains(cause.get())) {
      return Evaluation.noMatch();
    }
    var phrase = cause.get().findPhrase(last.get().message()).orElseThrow();
    var evidence = "exit code %d; termination message: %s".formatted(last.get().code(), phrase);
    return Evaluation.match(Severity.WARNING, cause.get().name(), evidence);
  }

  /** Compares only the settings that the server prints in response to {@code conf}. */
  private static Evaluation checkConfigDrift(RecentSamples samples, MemberSample member) {
    if (samples.latest().context().rolloutOnHold()) {
      return Evaluation.noMatch();
    }
    if (member.settings().isEmpty()) {
      return Evaluation.unknown();
    }
    var effective = member.settings().get();
    var different =
        samples.latest().context().config().entrySet().stream()
            .filter(desired -> effective.containsKey(desired.getKey()))
            .filter(desired -> !effective.get(desired.getKey()).equals(desired.getValue().strip()))
            .map(desired ->
                "%s is %s instead of %s"
                    .formatted(
                        desired.getKey(), effective.get(desired.getKey()), desired.getValue()))
            .sorted()
            .toList();
    return Evaluation.matchIf(!different.isEmpty(), Severity.WARNING, String.join(", ", different));
  }

  private static Evaluation checkVersions(RecentSamples samples) {
    SortedSet<ZooKeeperVersion> versions =
        samples.latest().members().values().stream()
            .flatMap(m -> m.serving().stream())
            .map(Serving::version)
            .flatMap(text -> ZooKeeperVersion.parse(text).stream())
            .collect(Collectors.toCollection(TreeSet::new));
    if (versions.isEmpty()) {
      return Evaluation.unknown();
    }
    if (versions.size() > 1 && !samples.latest().context().rolloutOnHold()) {
      var names = versions.stream().map(ZooKeeperVersion::toString).toList();
      return Evaluation.match(Severity.WARNING, "versions " + String.join(", ", names));
    }
    var defects = samples.latest().context().defects().getOrDefault(versions.first(), List.of());
    return Evaluation.matchIf(
        !defects.isEmpty(), Severity.WARNING, versions.first() + ": " + String.join("; ", defects));
  }
}
