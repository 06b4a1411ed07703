package dev.quorate.ensemble.planner;

import static dev.quorate.testing.ObservedStates.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests when the PDB allows the eviction of the next voter. */
class EvictionPauseTest {
  /** Each member has one connection. */
  private static ObservedStates withSessions(long sessions) {
    var states =
        ObservedStates.healthy(3).revision(PlannerFixture.revisions(Ensembles.three()).voters());
    var load = new Load(0, 0, 1, OptionalLong.of(sessions), 0, 5, 0, 0, OptionalLong.empty(), 0);
    return states.load(1, load).load(2, load).load(3, load);
  }

  private static ObservedStates withMemberReadySince(long sessions, int secondsAgo) {
    return withSessions(sessions)
        .change(3, member -> member.readySince = Optional.of(NOW.minusSeconds(secondsAgo)));
  }

  private static Plan plan(ObservedStates states, Instant election) {
    return new PlannerFixture()
        .plan(
            Ensembles.three(),
            states.build(),
            new RecentObservations(Map.of(), Optional.of(election)));
  }

  private static boolean blocksEvictions(ObservedStates states) {
    return plan(states, Instant.EPOCH).blocksEvictions();
  }

  /** If the PDB blocked evictions only once the voter is ready, a drain would win the race. */
  @Test
  void evictionsPauseWhileAVoterRestartsButNotOnABrokenNode() {
    assertThat(blocksEvictions(withSessions(3).podMissing(3))).isTrue();
    assertThat(blocksEvictions(withSessions(3).creating(3).podCreatedAt(3, NOW.minusSeconds(119))))
        .isTrue();
    assertThat(blocksEvictions(withSessions(3).creating(3).podCreatedAt(3, NOW.minusSeconds(121))))
        .isFalse();
  }

  @Test
  void localSessionsCountAsClients() {
    var local = new Load(0, 0, 50, OptionalLong.of(0), 0, 5, 0, 0, OptionalLong.empty(), 50);

    assertThat(blocksEvictions(withSessions(0).podMissing(3))).isFalse();
    assertThat(blocksEvictions(withSessions(0).load(1, local).podMissing(3))).isTrue();
  }

  @Test
  void pauseEndsWhenClientsHaveReconnectedOrAfterATimeout() {
    assertThat(plan(withMemberReadySince(4, 5), Instant.EPOCH).stage().message())
        .endsWith("the PDB blocks evictions until clients have reconnected");
    assertThat(blocksEvictions(withMemberReadySince(4, 5))).isTrue();
    assertThat(blocksEvictions(withMemberReadySince(3, 5))).isFalse();
    assertThat(blocksEvictions(withMemberReadySince(4, 31))).isFalse();
  }

  @Test
  void evictionsPauseAfterAnElectionIfThereAreClients() {
    assertThat(plan(withSessions(3), NOW.minusSeconds(179)).blocksEvictions()).isTrue();
    assertThat(plan(withSessions(3), NOW.minusSeconds(181)).blocksEvictions()).isFalse();
    assertThat(plan(withSessions(0), NOW).blocksEvictions()).isFalse();
  }

  @Test
  void operatorRestartsAreNotPaused() {
    var plan = plan(withSessions(3).restartRequested(3), NOW);
    assertThat(plan.actions()).anyMatch(Action.EvictPod.class::isInstance);
    assertThat(plan.blocksEvictions()).isFalse();
  }
}
