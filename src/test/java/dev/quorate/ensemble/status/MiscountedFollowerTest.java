package dev.quorate.ensemble.status;

import static dev.quorate.testing.ObservedStates.healthy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.ObservedStates;
import org.junit.jupiter.api.Test;

/** Tests the events when the leader and a follower answer at different moments of a restart. */
class MiscountedFollowerTest {
  private final ReconcileSequence serving =
      ReconcileSequence.startingAfter(ReconcileSummaries.threeVoters(healthy(3).leader(3)));
  private final ObservedStates miscounted = healthy(3).leader(3).leaderMissesAFollower();

  /** The leader has answered just before that member joined. */
  @Test
  void returningMemberCausesNoWarning() {
    var restarting =
        ReconcileSequence.startingAfter(
            ReconcileSummaries.threeVoters(healthy(3).leader(3).electing(2)));

    assertThat(restarting.reconcile(miscounted).headlines())
        .noneMatch(headline -> headline.startsWith("Warning"));
  }

  @Test
  void electionThatTheStoppingLeaderHasNotSeenCausesNoWarning() {
    var stopping = healthy(3).leader(3).electing(1).terminating(3);

    assertThat(serving.reconcile(stopping).headlines())
        .noneMatch(headline -> headline.startsWith("Warning"));
  }

  @Test
  void followerThatIsLateForANewLeaderCausesNoWarning() {
    assertThat(serving.reconcile(healthy(3).leader(2).electing(1)).headlines())
        .noneMatch(headline -> headline.startsWith("Warning"));
  }

  @Test
  void leaderThatIsCutOffCausesAWarning() {
    assertThat(serving.reconcile(healthy(3).leader(2).electing(3)).headlines())
        .contains("Warning VoterNotSynced zk-2");
  }

  @Test
  void unexplainedCountCausesAWarning() {
    assertThat(serving.reconcile(miscounted).headlines()).contains("Warning VoterNotSynced zk-0");
  }
}
