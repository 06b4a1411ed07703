package dev.quorate.ensemble.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.rule.Evaluation;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.testing.ObservedStates;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GrayFailuresTest {
  private static final String LOST_LEADER = "INFO  [QuorumPeer[myid=3]] shutdown Follower";
  private static final String ELECTING = "WARN  [QuorumPeer[myid=3]] PeerState set to LOOKING";

  /** Member 3 has served before, and stopped serving the given number of seconds ago. */
  private static EnsembleSampleBuilder droppedOut(int seconds) {
    return EnsembleSampleBuilder.healthy()
        .withState(s -> s.electing(3))
        .withMember(
            3,
            m -> {
              m.served = true;
              m.unreadySince = Optional.of(ObservedStates.NOW.minusSeconds(seconds));
            });
  }

  private static EnsembleSampleBuilder startedAndNeverServed(int seconds) {
    return EnsembleSampleBuilder.healthy()
        .withState(s -> s.electing(3))
        .withMember(
            3,
            m -> {
              m.served = false;
              m.runningSince = Optional.of(ObservedStates.NOW.minusSeconds(seconds));
            });
  }

  private static EnsembleSampleBuilder withCounters(int applied, int flushes) {
    return EnsembleSampleBuilder.healthy()
        .withMetric(DiagnosticMetric.APPLIED_WRITES, applied)
        .withMetric(DiagnosticMetric.LOG_FLUSHES, flushes);
  }

  @Test
  void partitionIsDetectedWithoutLogEvidence() {
    assertThat(RuleEvaluations.evaluate("PeerUnreachable", droppedOut(11), 3))
        .isInstanceOfSatisfying(
            Evaluation.Match.class,
            match -> assertThat(match.evidence()).endsWith("not connected to the leader zk-1"));
    assertThat(RuleEvaluations.evaluate("PeerUnreachable", startedAndNeverServed(61), 3))
        .isInstanceOf(Evaluation.Match.class);
  }

  @Test
  void electionOrRestartIsNotAPartition() {
    assertThat(RuleEvaluations.evaluate("PeerUnreachable", droppedOut(5), 3))
        .isEqualTo(Evaluation.noMatch());
    assertThat(RuleEvaluations.evaluate("PeerUnreachable", startedAndNeverServed(40), 3))
        .isEqualTo(Evaluation.noMatch());
  }

  @Test
  void followerReceivingASnapshotIsNotPartitioned() {
    var countedByTheLeader = droppedOut(300).withState(s -> s.externalSynced(1));
    assertThat(RuleEvaluations.evaluate("PeerUnreachable", countedByTheLeader, 3))
        .isEqualTo(Evaluation.noMatch());
  }

  @Test
  void followerThatNeverStartsAnElectionHasAHungDisk() {
    var hung = droppedOut(11).withLog(3, LOST_LEADER);
    assertThat(RuleEvaluations.evaluate("DiskHangs", hung, 3)).isInstanceOf(Evaluation.Match.class);
    assertThat(RuleEvaluations.evaluate("PeerUnreachable", hung, 3))
        .isEqualTo(Evaluation.noMatch());
    var partitioned = droppedOut(11).withLog(3, LOST_LEADER, ELECTING);
    assertThat(RuleEvaluations.evaluate("DiskHangs", partitioned, 3))
        .isEqualTo(Evaluation.noMatch());
  }

  @Test
  void readOnlyVolumeIsNotMistakenForANetworkProblem() {
    String failure =
        "java.io.FileNotFoundException: /data/version-2/acceptedEpoch.tmp (Read-only file system)";
    var readOnly = droppedOut(11).withLog(3, failure, LOST_LEADER, ELECTING);
    assertThat(RuleEvaluations.evaluate("DiskHangs", readOnly, 3))
        .isInstanceOf(Evaluation.Match.class);
    assertThat(RuleEvaluations.evaluate("PeerUnreachable", readOnly, 3))
        .isEqualTo(Evaluation.noMatch());
    var repaired = droppedOut(11).withLog(3, failure, "Peer state changed: following - broadcast");
    assertThat(RuleEvaluations.evaluate("DiskHangs", repaired, 3)).isEqualTo(Evaluation.noMatch());
  }

  @Test
  void memberThatAppliesWritesWithoutFlushingHasAHungDisk() {
    assertThat(
            RuleEvaluations.evaluate("DiskHangs", withCounters(100, 90), withCounters(200, 90), 2))
        .isInstanceOf(Evaluation.Match.class);
  }

  @Test
  void idleOrSlowDiskIsNotHung() {
    assertThat(
            RuleEvaluations.evaluate("DiskHangs", withCounters(100, 90), withCounters(101, 90), 2))
        .isEqualTo(Evaluation.noMatch());
    assertThat(
            RuleEvaluations.evaluate("DiskHangs", withCounters(100, 90), withCounters(200, 91), 2))
        .isEqualTo(Evaluation.noMatch());
  }
}
