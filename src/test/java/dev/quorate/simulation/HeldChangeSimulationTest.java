package dev.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.simulation.SimState.Option;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Deletes pods at any moment while a change is held back, and checks that they return without it
 * (I17). To replay a failure, use {@code -Dquorate.seed=N -Dquorate.schedules=1}.
 */
class HeldChangeSimulationTest {
  private static final int SCHEDULES = Integer.getInteger("quorate.schedules", 250) / 25;
  private static final long FIRST_SEED = RandomSchedule.FIRST_SEED;

  private final SimOperator simOperator = new SimOperator(Set.of());

  static List<Option> holds() {
    return SimState.HOLDS;
  }

  @ParameterizedTest
  @MethodSource("holds")
  void deletedPodsReturnWithoutTheChangeUntilTheHoldEnds(Option hold) {
    for (long seed = FIRST_SEED; seed <= FIRST_SEED + SCHEDULES; seed++) {
      assertThat(new RandomSchedule(seed, simOperator).runWithHeldChange(hold)).isEmpty();
    }
  }

  /**
   * In these schedules, a voter has left, and the quorum is lost before the operator records that.
   * The member that has left seems to complete a majority that finds no leader.
   */
  @ParameterizedTest
  @CsvSource({"126, AWAITS_APPROVAL", "408, ROLLOUT_PAUSED"})
  void outageDuringAScaleDownDoesNotReleaseTheChange(int seed, Option hold) {
    assertThat(new RandomSchedule(seed, simOperator).runWithHeldChange(hold)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"AWAITS_APPROVAL", "WINDOW_CLOSED", "ROLLOUT_PAUSED", "NO_CHANGE_SLOT"})
  void correctedSpecEndsAnOutageDespiteTheHold(Option hold) {
    var run = new FaultFreeRun(simOperator, new Transitions(simOperator, false));
    for (int voters : List.of(1, 3)) {
      var leaderless =
          run.finalState(SimState.serving(voters, voters).withTemplate(SimTemplate.FOLLOWERS_ONLY));
      assertThat(leaderless.leader()).isEmpty();

      assertThat(run.finalState(leaderless.with(hold, true).withTemplate(0)).leader()).isPresent();
    }
  }
}
