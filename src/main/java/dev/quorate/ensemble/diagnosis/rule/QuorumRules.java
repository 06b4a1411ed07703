package dev.quorate.ensemble.diagnosis.rule;

import static dev.quorate.ensemble.diagnosis.rule.DiagnosticRule.rule;

import dev.quorate.ensemble.diagnosis.rule.RuleCheck.OfEnsemble;
import dev.quorate.ensemble.diagnosis.rule.RuleCheck.PerMember;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.EnsembleSample;
import dev.quorate.ensemble.diagnosis.sample.MemberSample;
import dev.quorate.ensemble.diagnosis.sample.MetricValues;
import dev.quorate.ensemble.diagnosis.sample.RecentSamples;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.ensemble.state.ServerFacts.Serving;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.ServerMode;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The diagnostic rules for the quorum, such as a lost quorum, reduced fault tolerance, lagging
 * members, and frequent or slow elections.
 */
public final class QuorumRules {
  private static final Duration WINDOW = Duration.ofMinutes(10);
  private static final Duration LONGEST_ELECTION = Duration.ofSeconds(20);
  private static final double ZXID_COUNTER_RANGE = 0x1p32;
  private static final long ZXID_COUNTER_MASK = 0xffffffffL;
  private static final int MIN_SAFE_VOTERS = 3;

  public static final List<DiagnosticRule> ALL =
      List.of(
          rule("D01", "NoQuorum", ProblemArea.QUORUM, Severity.CRITICAL)
              .withAdvice(
                  "has no quorum, so it has no leader and writes fail",
                  "Clients are disconnected and cannot read or write. Their sessions resume when"
                      + " the ensemble has a leader again",
                  "Get a majority of the voters running again; status.members shows why each"
                      + " one is down. Do not delete any PVC",
                  SuggestedCommands.PODS)
              .firesWhen(
                  ConsecutiveSamples.of(2).clearingImmediately(),
                  new OfEnsemble(QuorumRules::checkNoQuorum))
              .causing(
                  "MemberMissing", "OneFailureFromOutage", "SessionsExpiring", "ReadOnlyMember"),
          rule("D02", "DivergingViews", ProblemArea.QUORUM, Severity.CRITICAL)
              .withAdvice(
                  "has members that disagree about the leader or the membership",
                  "Clients may read different data, depending on the member that they are"
                      + " connected to",
                  "Find the member that disagrees with the majority, check that no other server"
                      + " uses its server ID, and restart that member",
                  SuggestedCommands.STATUS)
              .firesWhen(ConsecutiveSamples.of(4), new OfEnsemble(QuorumRules::checkDivergingViews))
              .causing("NoQuorum"),
          rule("D03", "OneFailureFromOutage", ProblemArea.QUORUM, Severity.WARNING)
              .withAdvice(
                  "cannot lose another voter without an outage",
                  "If one more voter fails, the ensemble loses its quorum and writes fail. Node"
                      + " drains are blocked",
                  "Repair the voters that are not synced before you change anything else",
                  SuggestedCommands.PODS)
              .firesWhen(
                  ConsecutiveSamples.of(4).criticalAfter(40).clearingImmediately(),
                  new OfEnsemble(QuorumRules::checkOneFailureFromOutage)),
          rule("D05", "LaggingMember", ProblemArea.QUORUM, Severity.WARNING)
              .withAdvice(
                  "lags behind the leader",
                  "Clients of this member read stale data, and the operator delays its next"
                      + " change to the ensemble",
                  "Check the member for a slow disk, JVM pauses and network problems",
                  SuggestedCommands.STATUS)
              .firesWhen(
                  ConsecutiveSamples.of(4),
                  ThresholdMeasure.perMember(
                          "transactions behind the leader", "", QuorumRules::transactionLag)
                      .above(500)
                      .criticalAbove(10_000)),
          rule("D06", "SyncLoops", ProblemArea.QUORUM, Severity.WARNING)
              .withAdvice(
                  "repeatedly sends full snapshots (SNAP syncs) from the leader to followers",
                  "The transfers use disk and network bandwidth, and a follower serves no clients"
                      + " while it syncs",
                  "Increase initLimit and syncLimit in spec.config while all members are synced,"
                      + " and check the network bandwidth between the members",
                  SuggestedCommands.STATUS)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE.withWindow(WINDOW),
                  ThresholdMeasure.ofLeader(
                          "SNAP syncs in 10 minutes, excluding those for restarts and backups",
                          "",
                          QuorumRules::unexpectedSnapSyncs)
                      .above(2))
              .causing("LaggingMember"),
          rule("D07", "LeaderFlapping", ProblemArea.QUORUM, Severity.WARNING)
              .withAdvice(
                  "has repeated unplanned leader elections",
                  "Each election pauses writes for seconds, and clients must reconnect",
                  "Unless nodes are being drained, check the members for JVM pauses and slow disks."
                      + " Then check for packet loss between the members, in each direction",
                  SuggestedCommands.ALL_LOGS)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE.withWindow(WINDOW),
                  ThresholdMeasure.ofEnsemble(
                          "unplanned elections in 10 minutes", "", QuorumRules::unplannedElections)
                      .above(1)
                      .criticalAbove(3))
              .causing(
                  "SessionsExpiring",
                  "OneFailureFromOutage",
                  "MemberMissing",
                  "UnrecoverableError",
                  "ConnectionChurn",
                  "EphemeralSurge"),
          rule("D08", "SlowElection", ProblemArea.QUORUM, Severity.WARNING)
              .withAdvice(
                  "took a long time to complete a leader election",
                  "Writes failed during the election",
                  "Check DNS, and look for members that do not respond",
                  SuggestedCommands.LOG)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE.withWindow(WINDOW),
                  ThresholdMeasure.perMember(
                          "average election time", "ms", QuorumRules::averageElectionTime)
                      .above(2000)
                      .criticalAbove(10_000)),
          rule("D09", "ZxidRollOver", ProblemArea.QUORUM, Severity.WARNING)
              .withAdvice(
                  "will soon step down as leader, because its 32-bit transaction counter (zxid)"
                      + " is nearly exhausted",
                  "The rollover forces a leader election at an unplanned time, which pauses"
                      + " writes for seconds",
                  "To reset the counter, restart the leader when traffic is low: kubectl annotate"
                      + " pod {pod} -n {namespace} zookeeper.quorate.dev/restart=true",
                  SuggestedCommands.STATUS)
              .firesWhen(
                  ConsecutiveSamples.FIRST_SAMPLE,
                  ThresholdMeasure.perMember("zxid counter used", "%", QuorumRules::zxidPercentUsed)
                      .asPercentage()
                      .above(80)
                      .criticalAbove(95)),
          rule("D45", "ReadOnlyMember", ProblemArea.QUORUM, Severity.CRITICAL)
              .withAdvice(
                  "cannot reach a majority of the voters and runs in read-only mode",
                  "Clients of this member cannot write, and may read stale data",
                  "Check the network between this member and the other members",
                  SuggestedCommands.LOG)
              .firesWhen(ConsecutiveSamples.of(2), new PerMember(QuorumRules::checkReadOnly)),
          rule("D46", "FewVoters", ProblemArea.QUORUM, Severity.INFO)
              .withAdvice(
                  "has too few voters, an even number of voters, or a majority of its voters on"
                      + " one node or in one zone",
                  "Clients are not affected yet, but the failure of one node or zone may stop all"
                      + " writes",
                  "Run three or five voters, each on a separate node, and spread them over three"
                      + " zones if possible",
                  SuggestedCommands.PODS)
              .firesWhen(ConsecutiveSamples.of(20), new OfEnsemble(FewVotersCheck::evaluate)),
          rule("D61", "VotersNotSpread", ProblemArea.QUORUM, Severity.WARNING)
              .withAdvice(
                  "has a majority of its voters on one node, although they were spread before",
                  "Clients are not affected yet, but the failure of that node would stop all writes",
                  "Make another node schedulable, and restart a follower on the shared node with kubectl zk"
                      + " restart --member. If its volume cannot move, replace the follower instead",
                  SuggestedCommands.PODS)
              .firesWhen(
                  ConsecutiveSamples.of(40), new OfEnsemble(FewVotersCheck::evaluateAfterSpread))
              .causing("FewVoters"));

  private QuorumRules() {}

  /**
   * Does not match while the ensemble is forming, when the operator merely cannot query the
   * members, or while the operator itself restarts a single voter, restores a backup or starts a
   * recreated ensemble.
   */
  private static Evaluation checkNoQuorum(RecentSamples samples) {
    var now = samples.latest();
    if (!now.formed() || now.quorum().canCommitWrites()) {
      return Evaluation.noMatch();
    }
    var voters =
        now.voters().stream()
            .flatMap(id -> Optional.ofNullable(now.members().get(id)).stream())
            .toList();
    if (voters.isEmpty()) {
      return Evaluation.unknown();
    }
    long down = voters.stream().filter(QuorumRules::isDown).count();
    if (down <= voters.size() - (voters.size() / 2 + 1)) {
      return Evaluation.unknown();
    }
    if (voters.stream().map(MemberSample::id).allMatch(now.restartingMembers()::contains)) {
      return Evaluation.noMatch();
    }
    return Evaluation.match(
        Severity.CRITICAL,
        "away",
        voters.stream()
            .filter(QuorumRules::isDown)
            .map(m -> m.pod() + ": " + m.health().reason())
            .collect(Collectors.joining(", ")));
  }

  /**
   * Whether the member is known not to take part in a quorum. A missing response alone is not
   * enough: the pod must be unready too. On a dead node, the container keeps its last state, and
   * only the pod's condition changes.
   */
  private static boolean isDown(MemberSample member) {
    return switch (member.observed().server()) {
      case Probed.Known<ServerFacts>(Serving serving) -> serving.mode() == ServerMode.READ_ONLY;
      case Probed.Known<ServerFacts> _ -> true;
      case Probed.Unknown<ServerFacts> _ ->
          !member.mayBeRunning()
              || member.observed().pod().stream()
                  .noneMatch(pod -> pod.ready() && pod.readiness().unreadySince().isEmpty());
    };
  }

  private static Evaluation checkDivergingViews(RecentSamples samples) {
    var serving =
        samples.latest().members().values().stream().filter(m -> m.serving().isPresent()).toList();
    if (serving.isEmpty()) {
      return Evaluation.unknown();
    }
    var leaders =
        serving.stream()
            .filter(m -> m.serving().orElseThrow().mode() == ServerMode.LEADER)
            .map(MemberSample::pod)
            .toList();
    if (leaders.size() > 1) {
      return Evaluation.match(Severity.CRITICAL, "leaders: " + String.join(", ", leaders));
    }
    // A member that is still synchronizing may have an older configuration.
    Set<String> versions = new HashSet<>();
    serving.stream()
        .map(m -> m.serving().orElseThrow())
        .filter(Serving::isInBroadcast)
        .forEach(s -> s.config().ifKnown().ifPresent(c -> versions.add(c.versionHex())));
    return Evaluation.matchIf(
        versions.size() > 1,
        Severity.CRITICAL,
        "configuration versions " + versions.stream().sorted().collect(Collectors.joining(", ")));
  }

  private static Evaluation checkOneFailureFromOutage(RecentSamples samples) {
    var now = samples.latest();
    var quorum = now.quorum();
    if (!(quorum.config() instanceof Probed.Known(var config))) {
      return Evaluation.unknown();
    }
    var unsynced =
        quorum.unsyncedVoters().stream()
            .map(now.context().resourceNames()::pod)
            .collect(Collectors.joining(", "));
    return Evaluation.matchIf(
        config.voters().size() >= MIN_SAFE_VOTERS
            && quorum.tolerableFailures() == 0
            && !isCausedByOperatorRestart(now)
            && !isOnlyUnreachableForOperator(now, config),
        Severity.WARNING,
        "%d of %d voters are synced, %d are needed; not synced: %s"
            .formatted(
                quorum.synced().size(), config.voters().size(), config.majority(), unsynced));
  }

  /** Whether the operator is restarting every unsynced voter, so that they are expected back. */
  private static boolean isCausedByOperatorRestart(EnsembleSample now) {
    return now.restartingMembers().containsAll(now.quorum().unsyncedVoters());
  }

  /**
   * Whether the leader counts every voter as synced, and the voters that do not respond to the
   * operator have ready pods.
   */
  private static boolean isOnlyUnreachableForOperator(EnsembleSample now, QuorumConfig config) {
    long followers =
        now.leader()
            .flatMap(MemberSample::serving)
            .map(QuorumView::countVotingFollowers)
            .orElse(0L);
    return followers + 1 == config.voters().size()
        && now.quorum().unsyncedVoters().stream()
            .map(now.members()::get)
            .allMatch(m ->
                m != null
                    && m.observed().server().ifKnown().isEmpty()
                    && m.observed().pod().filter(PodFacts::ready).isPresent());
  }

  private static OptionalDouble transactionLag(RecentSamples samples, MemberSample member) {
    var leader = samples.latest().leader().flatMap(MemberSample::serving);
    var own = member.serving();
    // A synced member shows a new epoch only after the first write in it.
    if (member.health().isSynced()
        && leader.filter(server -> (server.zxid() & ZXID_COUNTER_MASK) == 0).isPresent()) {
      return OptionalDouble.of(0);
    }
    // The zxid counter restarts in each epoch, so the lag is unknown if the epochs differ.
    return leader.isPresent() && own.isPresent() && leader.get().epoch() == own.get().epoch()
        ? OptionalDouble.of((double) Math.max(0, leader.get().zxid() - own.get().zxid()))
        : OptionalDouble.empty();
  }

  /**
   * Allows one SNAP sync for each member that started in the window, because a rolling restart may
   * need one per member. The leader also counts the syncs of backup pods, so syncs are ignored if
   * no member can have synced at that time. With an external voter none are ignored, because the
   * operator cannot tell when that voter synced.
   */
  private static OptionalDouble unexpectedSnapSyncs(RecentSamples samples, MemberSample leader) {
    var snapSyncs = samples.increase(leader, DiagnosticMetric.SNAP_SYNCS, WINDOW);
    long needed = samples.countMembersStartedDuring(leader, DiagnosticMetric.SNAP_SYNCS, WINDOW);
    double backups =
        samples.latest().quorum().externalVoters().isEmpty()
            ? samples.increaseWhileNoMemberSynced(leader, DiagnosticMetric.SNAP_SYNCS, WINDOW)
            : 0;
    return snapSyncs.isEmpty()
        ? snapSyncs
        : OptionalDouble.of(Math.max(0, snapSyncs.getAsDouble() - needed - backups));
  }

  /**
   * Each election starts an epoch, so the re-election of the same leader counts. Elections that the
   * operator caused do not.
   */
  private static OptionalDouble unplannedElections(RecentSamples samples) {
    return samples.elections().stream()
        .mapToDouble(all -> (double) (all - samples.plannedElections()))
        .findFirst();
  }

  /**
   * Discards impossible values. A member that got a new leader without an election reports the time
   * since its node booted, because {@code LogArchiver.followLeader} subtracts a start time that was
   * never set.
   */
  private static OptionalDouble averageElectionTime(RecentSamples samples, MemberSample member) {
    return sinceLastOutage(samples, member)
        .averageOfSequential(
            member, DiagnosticMetric.ELECTION_TIME, DiagnosticMetric.ELECTION_COUNT, WINDOW);
  }

  /**
   * ZooKeeper counts the whole wait for a majority as election time. NoQuorum or MemberMissing has
   * reported such a wait, so the samples before its end are dropped.
   */
  private static RecentSamples sinceLastOutage(RecentSamples samples, MemberSample member) {
    var past = samples.past();
    var later = member.metrics();
    for (int i = past.size() - 1; i >= 0; i--) {
      var earlier = past.get(i).members().get(member.id());
      if (earlier == null || earlier.metrics().equals(MetricValues.NONE)) {
        continue;
      }
      double millis = later.increaseOf(DiagnosticMetric.ELECTION_TIME, earlier.metrics()).orElse(0);
      double count = later.increaseOf(DiagnosticMetric.ELECTION_COUNT, earlier.metrics()).orElse(0);
      if (millis > count * LONGEST_ELECTION.toMillis()) {
        return new RecentSamples(samples.latest(), past.subList(i + 1, past.size()));
      }
      later = earlier.metrics();
    }
    return samples;
  }

  private static OptionalDouble zxidPercentUsed(RecentSamples samples, MemberSample member) {
    if (samples.latest().quorum().knownLeader().filter(member.id()::equals).isEmpty()) {
      return OptionalDouble.of(0);
    }
    return member.serving().stream()
        .mapToDouble(s -> 100 * (double) (s.zxid() & ZXID_COUNTER_MASK) / ZXID_COUNTER_RANGE)
        .findFirst();
  }

  /** With read-only mode enabled, every starting member is read-only until it finds a leader. */
  private static Evaluation checkReadOnly(RecentSamples samples, MemberSample member) {
    if (!samples.latest().formed() || samples.latest().restartingMembers().contains(member.id())) {
      return Evaluation.noMatch();
    }
    return switch (member.observed().server()) {
      case Probed.Unknown<ServerFacts> _ -> Evaluation.unknown();
      case Probed.Known<ServerFacts>(Serving serving) when serving.mode() == ServerMode.READ_ONLY ->
          Evaluation.match(Severity.CRITICAL, "the server reports read-only mode");
      case Probed.Known<ServerFacts> _ -> Evaluation.noMatch();
    };
  }
}
