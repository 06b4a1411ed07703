package dev.quorate.ensemble.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.rule.Evaluation;
import dev.quorate.ensemble.diagnosis.rule.Severity;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.PerformanceProbeResult;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.quorum.Role;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.VolumeStateBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the diagnostic rules that compare no value with a threshold, and special cases of some that
 * do.
 */
class RulesWithoutThresholdTest {
  private static final String CORRUPT =
      "java.io.IOException: The accepted epoch, 2 is less than the current epoch, 3";

  /** The line as ZooKeeper 3.9.5 logs it. */
  private static final String ELECTED =
      "2026-11-22T19:27:46.101Z INFO  [QuorumPeer[myid=3](plain=127.176.83.4:2181)] Learner -"
          + " FOLLOWING - LEADER ELECTION TOOK - 12 MS";

  private static final String STARTS = "quorate: starting ZooKeeper as server.3";
  private static final String NO_NAME =
      "quorate: waiting until zk-2.zk-members.data.svc.cluster.local resolves to 10.0.0.3 (now"
          + " nothing; 60 s left)";

  private static final String NO_CHANNEL =
      "2026-11-22T15:56:08.886Z WARN  [QuorumConnectionThread-[myid=3]-3] QuorumCnxManager - Cannot"
          + " open channel to 2 at election address"
          + " zk-1.zk-members.default.svc.cluster.local/127.163.67.7:3888";

  private static Evaluation ofEnsemble(String rule, EnsembleSampleBuilder sample) {
    return RuleEvaluations.evaluate(rule, sample, 0);
  }

  private static EnsembleSampleBuilder crashed(int id, int code, String reason, String message) {
    return EnsembleSampleBuilder.healthy()
        .withMember(id, m -> m.setCrashLooping(new Exit(code, reason, message), 2));
  }

  private static String evidence(Evaluation evaluation) {
    return ((Evaluation.Match) evaluation).evidence();
  }

  @Test
  void electingMajorityIsReportedAsNoQuorum() {
    var evaluation =
        ofEnsemble(
            "NoQuorum",
            EnsembleSampleBuilder.healthy()
                .withState(s -> s.electing(2).electing(3).readyButUnreachable(1)));
    assertThat(RuleEvaluations.severityOf(evaluation)).contains(Severity.CRITICAL);
    assertThat(evidence(evaluation)).isEqualTo("zk-1: MemberElecting, zk-2: MemberElecting");
  }

  @Test
  void majorityWithoutPodsIsReportedAsNoQuorum() {
    var evaluation =
        ofEnsemble(
            "NoQuorum",
            EnsembleSampleBuilder.healthy()
                .withState(s -> s.podMissing(2).podMissing(3).electing(1)));
    assertThat(RuleEvaluations.severityOf(evaluation)).contains(Severity.CRITICAL);
  }

  @Test
  void quorumIsUnknownWhileTheMajorityIsUnreachable() {
    assertThat(
            ofEnsemble(
                "NoQuorum",
                EnsembleSampleBuilder.healthy()
                    .withState(s -> s.readyButUnreachable(2).readyButUnreachable(3))))
        .isEqualTo(Evaluation.unknown());
    assertThat(
            ofEnsemble(
                "NoQuorum",
                EnsembleSampleBuilder.healthy()
                    .withState(s -> s.electing(3).readyButUnreachable(2))))
        .isEqualTo(Evaluation.unknown());
  }

  @Test
  void formingEnsembleIsNotReportedAsNoQuorum() {
    var forming =
        EnsembleSampleBuilder.healthy().withState(s -> s.electing().withoutFormedRecord());
    assertThat(ofEnsemble("NoQuorum", forming)).isEqualTo(Evaluation.noMatch());
    assertThat(ofEnsemble("NoQuorum", EnsembleSampleBuilder.healthy()))
        .isEqualTo(Evaluation.noMatch());
  }

  @Test
  void quorumIsUnknownWhileTheVotersAreUnknown() {
    var sample =
        EnsembleSampleBuilder.healthy()
            .withState(s -> s.electing().membership(Probed.unknown("no answer")));
    assertThat(ofEnsemble("NoQuorum", sample)).isEqualTo(Evaluation.unknown());
  }

  @Test
  void twoLeadersAreReportedAsDivergingViews() {
    assertThat(
            evidence(
                ofEnsemble(
                    "DivergingViews",
                    EnsembleSampleBuilder.healthy().withState(s -> s.alsoLeads(3)))))
        .isEqualTo("leaders: zk-1, zk-2");
    assertThat(ofEnsemble("DivergingViews", EnsembleSampleBuilder.healthy()))
        .isEqualTo(Evaluation.noMatch());
    assertThat(
            ofEnsemble(
                "DivergingViews", EnsembleSampleBuilder.healthy().withState(s -> s.unreachable())))
        .isEqualTo(Evaluation.unknown());
  }

  @ParameterizedTest
  @CsvSource({"3, 0, false", "3, 1, true", "5, 1, false", "5, 2, true", "1, 0, false"})
  void oneFailureFromOutageMatchesWhenNoVoterMayFail(int voters, int down, boolean expectedMatch) {
    var sample = EnsembleSampleBuilder.healthy(voters);
    if (down > 0) {
      sample.withState(s -> s.unreachable(voters));
    }
    if (down > 1) {
      sample.withState(s -> s.unreachable(1));
    }
    var evaluation =
        RuleEvaluations.evaluate(
            "OneFailureFromOutage", EnsembleSampleBuilder.healthy(voters), sample, 0);
    assertThat(RuleEvaluations.severityOf(evaluation).isPresent()).isEqualTo(expectedMatch);
  }

  /** The operator caused the restart and is waiting for the member. */
  @Test
  void plannedRestartIsNotOneFailureFromOutage() {
    var sample =
        EnsembleSampleBuilder.healthy(3).withState(s -> s.unreachable(3)).withPlannedRestart(3);
    assertThat(
            RuleEvaluations.evaluate(
                "OneFailureFromOutage", EnsembleSampleBuilder.healthy(3), sample, 0))
        .isEqualTo(Evaluation.noMatch());

    var another =
        EnsembleSampleBuilder.healthy(3).withState(s -> s.unreachable(1)).withPlannedRestart(3);
    assertThat(
            RuleEvaluations.severityOf(
                RuleEvaluations.evaluate(
                    "OneFailureFromOutage", EnsembleSampleBuilder.healthy(3), another, 0)))
        .isPresent();
  }

  private static final PerformanceProbeResult FAILED =
      new PerformanceProbeResult.Failed("connect: no answer");
  private static final PerformanceProbeResult PASSED =
      new PerformanceProbeResult.Passed(
          Duration.ofMillis(1), Duration.ofMillis(1), Duration.ofMillis(1), Duration.ofMillis(1));

  @Test
  void threeFailedProbeRoundsOnSyncedMemberAreCritical() {
    var evaluation = RuleEvaluations.evaluate("ProbeFails", probed(FAILED, FAILED, FAILED), 1);
    assertThat(RuleEvaluations.severityOf(evaluation)).contains(Severity.CRITICAL);
    assertThat(evidence(evaluation)).endsWith("last error: connect: no answer");
  }

  @Test
  void differentProbeErrorIsTheSameProblem() {
    var other = new PerformanceProbeResult.Failed("create: NoAuth for /quorate-probe/0x1");
    assertThat(kind(probed(FAILED, FAILED, FAILED)))
        .isEqualTo(kind(probed(FAILED, FAILED, FAILED, other)));
  }

  private static String kind(EnsembleSampleBuilder sample) {
    return ((Evaluation.Match) RuleEvaluations.evaluate("ProbeFails", sample, 1)).kind();
  }

  @Test
  void fewerThanThreeFailedProbeRoundsDoNotMatch() {
    assertThat(RuleEvaluations.evaluate("ProbeFails", probed(FAILED, FAILED), 1))
        .isEqualTo(Evaluation.noMatch());
    assertThat(RuleEvaluations.evaluate("ProbeFails", probed(FAILED, FAILED, PASSED, FAILED), 1))
        .isEqualTo(Evaluation.noMatch());
    assertThat(RuleEvaluations.evaluate("ProbeFails", EnsembleSampleBuilder.healthy(), 1))
        .isEqualTo(Evaluation.noMatch());
  }

  @Test
  void failedProbeRoundsOnUnreachableMemberDoNotMatch() {
    var down = probed(FAILED, FAILED, FAILED).withState(s -> s.unreachable(1));
    assertThat(RuleEvaluations.evaluate("ProbeFails", down, 1)).isEqualTo(Evaluation.noMatch());
  }

  @Test
  void probeLatencyIsUnknownAfterTooFewRounds() {
    assertThat(RuleEvaluations.evaluate("ProbeSlow", probed(PASSED, PASSED), 1))
        .isEqualTo(Evaluation.unknown());
  }

  private static EnsembleSampleBuilder probed(PerformanceProbeResult... rounds) {
    return EnsembleSampleBuilder.healthy().withProbeRounds(1, rounds);
  }

  @Test
  void plannedElectionsAreNotLeaderFlapping() {
    assertThat(flappingSeverity(7)).contains(Severity.CRITICAL);
    assertThat(flappingSeverity(7, 5)).contains(Severity.WARNING);
    assertThat(flappingSeverity(7, 4, 6, 7)).isEmpty();
    assertThat(flappingSeverity(7, 3, 8)).as("before and after").contains(Severity.CRITICAL);
  }

  /** A restore or a recovery raises the epoch to the minutes since 1970. */
  @Test
  void epochOfANewHistoryIsOneElection() {
    long restored = ObservedStates.NOW.getEpochSecond() / 60;

    assertThat(flappingSeverityOf(3, restored)).isEmpty();
    assertThat(flappingSeverityOf(restored - 60, restored)).as("an hour after another").isEmpty();
    assertThat(flappingSeverityOf(3, restored, restored + 1)).contains(Severity.WARNING);
  }

  /** Evaluates one sample per minute. */
  private static Optional<Severity> flappingSeverityOf(long... epochs) {
    var history =
        LongStream.of(epochs)
            .mapToObj(epoch -> EnsembleSampleBuilder.healthy().withState(s -> s.epoch(epoch)))
            .toList();
    return RuleEvaluations.severityOf(RuleEvaluations.evaluate("LeaderFlapping", history, 0));
  }

  /** The epoch was 3 one minute earlier. */
  private static Optional<Severity> flappingSeverity(int epoch, long... planned) {
    var now =
        EnsembleSampleBuilder.healthy().withPlannedEpochs(planned).withState(s -> s.epoch(epoch));
    return RuleEvaluations.severityOf(ofEnsemble("LeaderFlapping", now));
  }

  @Test
  void faultToleranceIsUnknownWithoutALeader() {
    assertThat(
            ofEnsemble(
                "OneFailureFromOutage",
                EnsembleSampleBuilder.healthy().withState(s -> s.electing())))
        .isEqualTo(Evaluation.unknown());
  }

  @Test
  void unsyncedVoterIsReportedAsMissingWithItsCause() {
    var pending =
        EnsembleSampleBuilder.healthy().withState(s -> s.pending(3, "Unschedulable: 0/3 nodes"));
    assertThat(evidence(RuleEvaluations.evaluate("MemberMissing", pending, 3)))
        .isEqualTo("Unschedulable: 0/3 nodes");
    assertThat(RuleEvaluations.evaluate("MemberMissing", pending, 1))
        .isEqualTo(Evaluation.noMatch());
    assertThat(
            RuleEvaluations.evaluate(
                "MemberMissing", EnsembleSampleBuilder.healthy().withState(s -> s.electing()), 3))
        .isEqualTo(Evaluation.unknown());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "CorruptData     | 1   | Error     | java.lang.RuntimeException: Unable to run quorum server",
        "NotInPeerList   | 1   | Error     | java.lang.RuntimeException: My id 7 not in the peer list",
        "DiskFull        | 1   | Error     | java.io.IOException: No space left on device",
        "KilledForMemory | 137 | OOMKilled | killed",
        "KilledForMemory | 3   | Error     | Terminating due to java.lang.OutOfMemoryError",
        "NameUnresolved  | 44  | Error     | refused: the name does not resolve",
        "NameUnresolved  | 1   | Error     | BindException: Cannot assign requested address",
      })
  void terminationMessageSelectsTheCrashRule(String rule, int code, String reason, String message) {
    assertThat(
            RuleEvaluations.severityOf(
                RuleEvaluations.evaluate(rule, crashed(3, code, reason, message), 3)))
        .isPresent();
    assertThat(RuleEvaluations.evaluate(rule, crashed(3, code, reason, message), 1))
        .isEqualTo(Evaluation.noMatch());
    assertThat(RuleEvaluations.evaluate(rule, crashed(3, 1, "Error", "something else"), 3))
        .isEqualTo(Evaluation.noMatch());
  }

  @Test
  void earlierCrashIsIgnoredOnceTheMemberIsSynced() {
    var back = EnsembleSampleBuilder.healthy().withState(s -> s.exited(3, 1));
    assertThat(RuleEvaluations.evaluate("CorruptData", crashed(3, 1, "Error", CORRUPT), back, 3))
        .isEqualTo(Evaluation.noMatch());
  }

  /** The member restarts within seconds, and will be killed again. */
  @ParameterizedTest
  @CsvSource({"9, true", "11, false"})
  void oomKillIsReportedForTenMinutes(int minutes, boolean expectedMatch) {
    var ended = Optional.of(ObservedStates.NOW.minus(Duration.ofMinutes(minutes)));
    var back =
        EnsembleSampleBuilder.healthy()
            .withMember(3, m -> m.recordExit(new Exit(137, "OOMKilled", "", ended)));
    assertThat(
            RuleEvaluations.severityOf(RuleEvaluations.evaluate("KilledForMemory", back, 3))
                .isPresent())
        .isEqualTo(expectedMatch);
  }

  @ParameterizedTest
  @CsvSource({"384, false", "288, false", "287, true", "200, true"})
  void heapIsComparedWithTheMemoryLimitOfThePod(int limit, boolean expectedMatch) {
    var resized =
        EnsembleSampleBuilder.healthy()
            .withMember(3, m -> m.memory = Optional.of(new PodFacts.Memory(230, limit)));

    assertThat(
            RuleEvaluations.severityOf(RuleEvaluations.evaluate("MemoryLimit", resized, 3))
                .isPresent())
        .isEqualTo(expectedMatch);
  }

  @Test
  void unreachableRunningPeerIsANetworkProblem() {
    var alone =
        EnsembleSampleBuilder.healthy().withState(s -> s.electing(3)).withLog(3, NO_CHANNEL);
    assertThat(evidence(RuleEvaluations.evaluate("PeerUnreachable", alone, 3)))
        .isEqualTo("unreachable: zk-1");
    assertThat(RuleEvaluations.evaluate("PeerUnreachable", alone, 1))
        .isEqualTo(Evaluation.noMatch());
  }

  @Test
  void connectionErrorInLogIsIgnoredOnceBothMembersAreSynced() {
    assertThat(
            RuleEvaluations.evaluate(
                "PeerUnreachable", EnsembleSampleBuilder.healthy().withLog(3, NO_CHANNEL), 3))
        .isEqualTo(Evaluation.noMatch());
  }

  @Test
  void memberWaitingForItsDnsNameIsReported() {
    var waiting =
        EnsembleSampleBuilder.healthy().withState(s -> s.justStarted(3)).withLog(3, NO_NAME);
    assertThat(evidence(RuleEvaluations.evaluate("NameUnresolved", waiting, 3)))
        .isEqualTo("the name does not resolve to the member's address");
    var frozen =
        EnsembleSampleBuilder.healthy()
            .withState(s -> s.readyButUnreachable(3))
            .withLog(3, NO_NAME);
    assertThat(RuleEvaluations.evaluate("NameUnresolved", frozen, 3))
        .isEqualTo(Evaluation.noMatch());
    var started =
        EnsembleSampleBuilder.healthy()
            .withState(s -> s.justStarted(3))
            .withLog(3, NO_NAME, STARTS);
    assertThat(RuleEvaluations.evaluate("NameUnresolved", started, 3))
        .isEqualTo(Evaluation.noMatch());
  }

  @Test
  void connectionErrorBeforeTheLastElectionIsIgnored() {
    var frozen =
        EnsembleSampleBuilder.healthy()
            .withState(s -> s.readyButUnreachable(3))
            .withLog(3, NO_CHANNEL, ELECTED);
    assertThat(RuleEvaluations.evaluate("PeerUnreachable", frozen, 3))
        .isEqualTo(Evaluation.noMatch());
  }

  /** A leader logs the error at each restart of a follower, and the line stays in its log. */
  @Test
  void restartIsNotANetworkProblem() {
    assertThat(
            List.of(
                EnsembleSampleBuilder.healthy().withState(s -> s.terminating(3)),
                EnsembleSampleBuilder.healthy().withState(s -> s.terminating(2)),
                EnsembleSampleBuilder.healthy().withState(s -> s.justStarted(2))))
        .map(each -> RuleEvaluations.evaluate("PeerUnreachable", each.withLog(3, NO_CHANNEL), 3))
        .containsOnly(Evaluation.noMatch());
  }

  @Test
  void stoppedOrUnknownPeerIsNotANetworkProblem() {
    var gone =
        EnsembleSampleBuilder.healthy()
            .withState(s -> s.podMissing(2).electing(3))
            .withLog(3, NO_CHANNEL);
    assertThat(RuleEvaluations.evaluate("PeerUnreachable", gone, 3))
        .isEqualTo(Evaluation.noMatch());
    var stranger =
        EnsembleSampleBuilder.healthy()
            .withState(s -> s.electing(3))
            .withLog(3, NO_CHANNEL.replace("channel to 2", "channel to 77"));
    assertThat(RuleEvaluations.evaluate("PeerUnreachable", stranger, 3))
        .isEqualTo(Evaluation.noMatch());
  }

  @Test
  void startingAndReadOnlyMembersAreReportedAsNoQuorum() {
    var alone =
        EnsembleSampleBuilder.healthy()
            .withState(s -> s.justStarted(1).justStarted(2))
            .withFinalChange(state -> ReadOnlyStates.withReadOnlyMember(state, 3));
    assertThat(RuleEvaluations.severityOf(ofEnsemble("NoQuorum", alone)))
        .contains(Severity.CRITICAL);
  }

  @Test
  void readOnlyMemberIsCritical() {
    var alone =
        EnsembleSampleBuilder.healthy()
            .withFinalChange(state -> ReadOnlyStates.withReadOnlyMember(state, 3));
    assertThat(RuleEvaluations.severityOf(RuleEvaluations.evaluate("ReadOnlyMember", alone, 3)))
        .contains(Severity.CRITICAL);
    assertThat(RuleEvaluations.evaluate("ReadOnlyMember", alone, 1))
        .isEqualTo(Evaluation.noMatch());
    assertThat(
            RuleEvaluations.evaluate(
                "ReadOnlyMember",
                EnsembleSampleBuilder.healthy().withState(s -> s.unreachable(3)),
                3))
        .isEqualTo(Evaluation.unknown());
  }

  @ParameterizedTest
  @CsvSource({"1, true", "2, true", "3, false", "4, true", "5, false"})
  void singleVoterOrEvenNumberOfVotersIsReported(int voters, boolean expectedMatch) {
    var evaluation =
        RuleEvaluations.evaluate(
            "FewVoters",
            EnsembleSampleBuilder.healthy(voters),
            EnsembleSampleBuilder.healthy(voters),
            0);
    assertThat(RuleEvaluations.severityOf(evaluation))
        .isEqualTo(expectedMatch ? Optional.of(Severity.INFO) : Optional.empty());
  }

  @Test
  void majorityOnOneNodeOrInOneZoneIsReported() {
    var onOne =
        EnsembleSampleBuilder.healthy()
            .withMember(1, m -> m.node = "a")
            .withMember(2, m -> m.node = "a");
    assertThat(evidence(ofEnsemble("FewVoters", onOne))).isEqualTo("2 of 3 voters are on node a");
    var inOne = inZone(inZone(EnsembleSampleBuilder.healthy(), 1, "east"), 3, "east");
    assertThat(evidence(ofEnsemble("FewVoters", inOne)))
        .isEqualTo("2 of 3 voters are in zone east");
    var spread = inZone(inZone(EnsembleSampleBuilder.healthy(), 1, "east"), 3, "west");
    assertThat(ofEnsemble("FewVoters", spread)).isEqualTo(Evaluation.noMatch());
  }

  private static EnsembleSampleBuilder inZone(EnsembleSampleBuilder sample, int id, String zone) {
    return sample.withMember(id, m -> m.zone = Optional.of(zone));
  }

  @Test
  void desiredSettingThatIsNotInEffectIsDrift() {
    var drifted =
        EnsembleSampleBuilder.healthy()
            .withEffectiveSetting("tickTime", "2000")
            .withDesiredSetting("tickTime", "3000");
    assertThat(evidence(RuleEvaluations.evaluate("ConfigDrift", drifted, 1)))
        .isEqualTo("tickTime is 2000 instead of 3000");
    var same =
        EnsembleSampleBuilder.healthy()
            .withEffectiveSetting("tickTime", "3000")
            .withDesiredSetting("tickTime", "3000");
    assertThat(RuleEvaluations.evaluate("ConfigDrift", same, 1)).isEqualTo(Evaluation.noMatch());
    var unprinted =
        EnsembleSampleBuilder.healthy()
            .withEffectiveSetting("tickTime", "3000")
            .withDesiredSetting("fips-mode", "true");
    assertThat(RuleEvaluations.evaluate("ConfigDrift", unprinted, 1))
        .isEqualTo(Evaluation.noMatch());
    assertThat(
            RuleEvaluations.evaluate(
                "ConfigDrift",
                EnsembleSampleBuilder.healthy().withDesiredSetting("tickTime", "3000"),
                1))
        .isEqualTo(Evaluation.unknown());
  }

  @Test
  void mixedReleasesAndKnownBugsAreAVersionRisk() {
    assertThat(
            evidence(
                ofEnsemble(
                    "VersionRisk",
                    EnsembleSampleBuilder.healthy().withState(s -> s.version(3, "3.8.6")))))
        .isEqualTo("versions 3.8.6, 3.9.5");
    assertThat(
            evidence(
                ofEnsemble(
                    "VersionRisk",
                    EnsembleSampleBuilder.healthy().withKnownBug("3.9.5", "it is slow"))))
        .isEqualTo("3.9.5: it is slow");
    assertThat(
            ofEnsemble(
                "VersionRisk", EnsembleSampleBuilder.healthy().withKnownBug("3.9.4", "it is slow")))
        .isEqualTo(Evaluation.noMatch());
    assertThat(
            ofEnsemble(
                "VersionRisk", EnsembleSampleBuilder.healthy().withState(s -> s.unreachable())))
        .isEqualTo(Evaluation.unknown());
  }

  /** The size of ZooKeeper's own files is a lower bound of the usage. */
  @ParameterizedTest
  @CsvSource({"750, false", "760, true"})
  void volumeUsageFallsBackToZooKeeperFileSizes(int mebibytes, boolean expectedMatch) {
    var sample =
        EnsembleSampleBuilder.healthy()
            .withEffectiveSetting("dataDirSize", Long.toString((long) mebibytes << 20))
            .withEffectiveSetting("dataLogSize", "1")
            .withFinalChange(
                state -> VolumeStateBuilder.of(Role.VOTER, state).allProvisioned("1000Mi").build());
    assertThat(
            RuleEvaluations.severityOf(RuleEvaluations.evaluate("DiskFilling", sample, 1))
                .isPresent())
        .isEqualTo(expectedMatch);
  }

  @Test
  void majorityOnOneNodeIsAWarningOnlyAfterTheVotersWereSpread() {
    var sample = EnsembleSampleBuilder.healthy().withMember(1, m -> m.node = "node-2");
    assertThat(ofEnsemble("VotersNotSpread", sample)).isEqualTo(Evaluation.noMatch());
    sample.withState(states ->
        states.memberRecords(MemberRecords.parse(Map.of("spread-nodes", "1=a\n2=b\n3=c\n"))));
    assertThat(evidence(ofEnsemble("VotersNotSpread", sample)))
        .isEqualTo("2 of 3 voters are on node node-2");
    assertThat(ofEnsemble("VotersNotSpread", sample.withMember(1, m -> m.node = "a")))
        .isEqualTo(Evaluation.noMatch());
  }
}
