package dev.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.quorum.MemberId;
import org.junit.jupiter.api.Test;

/**
 * Checks that the builders produce the states that their names describe, because other tests rely
 * on that.
 */
class ObservedStatesTest {
  private static final MemberId ONE = new MemberId(1);
  private static final MemberId TWO = new MemberId(2);
  private static final MemberId THREE = new MemberId(3);

  @Test
  void healthyEnsembleHasLeaderTwoAndAllVotersSynced() {
    var quorum = ObservedStates.healthy(3).build().quorum();

    assertThat(quorum.knownLeader()).contains(TWO);
    assertThat(quorum.synced()).containsExactly(ONE, TWO, THREE);
    assertThat(quorum.areAllVotersSynced()).isTrue();
  }

  @Test
  void healthySingleVoterEnsembleIsFullySynced() {
    assertThat(ObservedStates.healthy(1).build().quorum().areAllVotersSynced()).isTrue();
  }

  @Test
  void unreachableMemberIsNotSynced() {
    var quorum = ObservedStates.healthy(3).unreachable(1).build().quorum();

    assertThat(quorum.isAvailable()).isTrue();
    assertThat(quorum.unsyncedVoters()).containsExactly(ONE);
    assertThat(quorum.tolerableFailures()).isZero();
  }

  @Test
  void syncingMemberIsNotSynced() {
    assertThat(ObservedStates.healthy(3).syncing(3).build().quorum().unsyncedVoters())
        .containsExactly(THREE);
  }

  @Test
  void leaderIsUnknownWithoutMajority() {
    var quorum = ObservedStates.healthy(3).unreachable(1).unreachable(3).build().quorum();

    assertThat(quorum.leader()).isInstanceOf(Probed.Unknown.class);
  }

  @Test
  void twoLeadersCountAsNoLeader() {
    assertThat(ObservedStates.healthy(3).alsoLeads(3).build().quorum().knownLeader()).isEmpty();
  }
}
