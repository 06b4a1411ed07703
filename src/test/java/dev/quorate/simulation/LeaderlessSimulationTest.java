package dev.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates a rolling restart to a setting with which no server can lead, so that the last restart
 * causes an outage. After the setting is reverted, the ensemble must serve again in every order of
 * events, with one member failure and one operator crash.
 */
class LeaderlessSimulationTest {
  private static final int STATES = Integer.getInteger("quorate.states", 600);

  private final SimOperator simOperator = new SimOperator(Set.of());
  private final Transitions transitions = new Transitions(simOperator, false);

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5})
  void revertedSettingHealsAnEnsembleWithoutALeader(int voters) {
    var misconfigured = SimState.serving(voters, voters).withTemplate(SimTemplate.FOLLOWERS_ONLY);
    var leaderless = new FaultFreeRun(simOperator, transitions).finalState(misconfigured);
    assertThat(leaderless.leader()).isEmpty();
    assertThat(leaderless.outdated()).isEqualTo(MemberBitSet.NONE);

    var faultBudget = FaultBudget.NONE.faults(1).crashes(1);
    var result =
        new StateSpaceSearch(simOperator, transitions, List.of(), EnumSet.allOf(Invariant.class))
            .run(leaderless.withTemplate(0), faultBudget, STATES);
    assertThat(result.counterexample()).isEmpty();
  }

  @Test
  void onlyRecordedVoterKeepsRunningWhileAMemberThatWasJustPromotedHasNoPod() {
    var simOperator = new SimOperator(Set.of());
    var promoted =
        new FaultFreeRun(simOperator, new Transitions(simOperator, false))
            .path(SimState.serving(1, 3).withDesiredVoters(3)).stream()
                .filter(state -> state.committed().voters().count() == 2)
                .findFirst()
                .orElseThrow();
    var leaderless = PodLifecycle.removePod(promoted, 1).withOtherTemplate();

    assertThat(simOperator.reconcile(leaderless).simState().member(0).pod()).isPresent();
  }
}
