package dev.quorate.ensemble.diagnosis;

import static dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric.LEADER_SEARCHES;
import static dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric.SNAP_SYNCS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.rule.Evaluation;
import dev.quorate.ensemble.diagnosis.rule.Severity;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The leader counts all SNAP syncs together, but only those of members can be a sync loop. */
class SyncLoopsTest {
  /** Only members 2 and 3 report metrics. Member 2 is the leader. */
  private static EnsembleSampleBuilder withoutMember1(int snapSyncs) {
    return EnsembleSampleBuilder.healthy()
        .withMetric(2, SNAP_SYNCS, snapSyncs)
        .withMetric(2, LEADER_SEARCHES, 1)
        .withMetric(3, LEADER_SEARCHES, 1);
  }

  private static EnsembleSampleBuilder sample(int snapSyncs, int searchesOfMember1) {
    return withoutMember1(snapSyncs).withMetric(1, LEADER_SEARCHES, searchesOfMember1);
  }

  private static Optional<Severity> severity(EnsembleSampleBuilder... samples) {
    return RuleEvaluations.severityOf(RuleEvaluations.evaluate("SyncLoops", List.of(samples), 0));
  }

  @Test
  void followerThatReconnectsRepeatedlyIsReported() {
    assertThat(severity(sample(1, 1), sample(4, 4))).contains(Severity.WARNING);
  }

  @Test
  void followerThatNeverCompletesItsSyncIsReported() {
    assertThat(severity(withoutMember1(1), withoutMember1(5))).contains(Severity.WARNING);
  }

  @Test
  void restartedMemberMaySyncOnce() {
    assertThat(severity(sample(1, 1), sample(4, 1).withMember(1, m -> m.restarts = 1))).isEmpty();
  }

  @Test
  void startingMemberMaySyncOnce() {
    assertThat(RuleEvaluations.evaluate("SyncLoops", withoutMember1(1), sample(4, 1), 0))
        .isEqualTo(Evaluation.noMatch());
  }

  @Test
  void allSyncsCountIfMembersDoNotReportTheirLeaderSearches() {
    var earlier = EnsembleSampleBuilder.healthy().withMetric(SNAP_SYNCS, 1);
    var now = EnsembleSampleBuilder.healthy().withMetric(SNAP_SYNCS, 4);
    assertThat(severity(earlier, now)).contains(Severity.WARNING);
  }

  @Test
  void backupsAreNotReported() {
    assertThat(severity(sample(1, 1), sample(9, 1))).isEmpty();
  }

  @Test
  void backupsBeforeAndAfterAReconnectAreNotReported() {
    assertThat(severity(sample(0, 1), sample(3, 1), sample(4, 2), sample(7, 2))).isEmpty();
  }

  @Test
  void backupsWhileAMemberDoesNotRunAreNotReported() {
    Consumer<ObservedStates> pending = states -> states.pending(1, "no node has enough memory");
    assertThat(severity(withoutMember1(1).withState(pending), withoutMember1(9).withState(pending)))
        .isEmpty();
  }

  @Test
  void backupsDoNotHideASyncLoop() {
    assertThat(severity(sample(0, 1), sample(5, 1), sample(7, 3), sample(8, 4)))
        .contains(Severity.WARNING);
  }

  @Test
  void syncsOfExternalVotersAreReported() {
    var names = Ensembles.three().names();
    var servers =
        List.of(
            names.serverLine(new MemberId(1), Role.VOTER),
            names.serverLine(new MemberId(2), Role.VOTER),
            names.serverLine(new MemberId(3), Role.VOTER),
            ServerLine.of(new MemberId(9), "vm.example.com", Role.VOTER));
    Consumer<ObservedStates> external =
        states -> states.committed(new QuorumConfig(1L << 32, servers)).externalSynced(1);
    assertThat(severity(sample(1, 1).withState(external), sample(4, 1).withState(external)))
        .contains(Severity.WARNING);
  }
}
