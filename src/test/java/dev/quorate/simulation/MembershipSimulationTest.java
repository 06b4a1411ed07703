package dev.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/**
 * Simulates members joining and leaving while the spec is edited, members fail and the operator
 * crashes. The invariants must hold at every step, and the ensemble must converge to the last spec
 * once the faults stop. For more schedules, use {@code -Dquorate.schedules=100000}.
 */
@Tag("slow")
class MembershipSimulationTest {
  private static final int SCHEDULES = Integer.getInteger("quorate.schedules", 250);
  private static final long FIRST_SEED = RandomSchedule.FIRST_SEED;

  /**
   * All members reject the new password, and one must accept it before any member can join or
   * leave.
   */
  @Test
  void invariantsHoldWhenTheSuperuserSecretIsReplaced() {
    var simOperator = new SimOperator(Set.of());
    for (long seed = FIRST_SEED; seed <= FIRST_SEED + SCHEDULES / 2; seed++) {
      assertThat(new RandomSchedule(seed, simOperator, 2).run()).isEmpty();
    }
  }

  @Test
  void invariantsHoldAndTheEnsembleConvergesInRandomSchedules() {
    var simOperator = new SimOperator(Set.of());
    long steps = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SCHEDULES; seed++) {
      var randomSchedule = new RandomSchedule(seed, simOperator);
      assertThat(randomSchedule.run()).isEmpty();
      steps += randomSchedule.steps();
    }
    LoggerFactory.getLogger(getClass()).info("{} schedules, {} moves", SCHEDULES, steps);
    assertThat(steps).isGreaterThan(10L * (SCHEDULES - 1));
  }
}
