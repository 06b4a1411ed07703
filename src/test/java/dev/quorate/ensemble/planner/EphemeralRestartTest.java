package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.StorageSettings;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A pod with ephemeral storage loses its data in a restart, so another voter must have a copy. */
class EphemeralRestartTest {
  private final PlannerFixture steps = new PlannerFixture();

  private List<String> nextSteps(int desiredVoters, int runningVoters) {
    return steps.nextStepsWithActualRevisions(
        Ensembles.of(desiredVoters).storage(new StorageSettings.Ephemeral()).build(),
        ObservedStates.healthy(runningVoters).pvcTemplates().revision("outdated"));
  }

  @Test
  void onlyVoterIsNotRestarted() {
    assertThat(nextSteps(1, 1)).containsExactly("wait for RestartWouldLoseData zk-0");
  }

  @Test
  void scalingUpComesBeforeTheRestart() {
    assertThat(nextSteps(3, 1)).containsExactly("make 2 pods");
  }

  @Test
  void oneOfThreeVotersIsRestarted() {
    assertThat(nextSteps(3, 3)).singleElement().asString().startsWith("evict");
  }
}
