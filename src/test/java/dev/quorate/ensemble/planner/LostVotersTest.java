package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two of five voters have lost their volumes, for example with their node or zone. */
class LostVotersTest {
  private static ObservedStates twoLost() {
    return ObservedStates.healthy(5).leader(2).pending(4, "no node").pending(5, "no node");
  }

  private static List<String> stepsToReplace(ObservedStates states, int... members) {
    for (int id : members) {
      states.change(id, m -> m.requests = new PodFacts.UserRequests(true, false));
    }
    return new PlannerFixture().nextSteps(Ensembles.of(5).build(), states);
  }

  private static void assertWaits(List<String> steps) {
    assertThat(steps).isNotEmpty().allMatch(step -> step.startsWith("wait for "));
  }

  @Test
  void bothLeaveBeforeAnyVolumeIsDeleted() {
    assertThat(stepsToReplace(twoLost(), 4, 5).getFirst()).startsWith("leave [4]");
    assertThat(stepsToReplace(twoLost().committed(1, 2, 3, 5), 4, 5).getFirst())
        .startsWith("leave [5]");
    assertThat(stepsToReplace(twoLost().committed(1, 2, 3), 4, 5).getFirst())
        .startsWith("delete zk-3 and its volumes");
  }

  @Test
  void voterThatIsLostDuringAJoinCanBeReplaced() {
    var joining = ObservedStates.healthy(5).leader(2).committed(1, 2, 3, 4).pending(4, "no node");
    assertThat(stepsToReplace(joining, 4).getFirst()).startsWith("leave [4]");
  }

  @Test
  void everyLostVoterNeedsARequest() {
    assertWaits(stepsToReplace(twoLost(), 1, 4));
  }

  @Test
  void votersThatMayBeRunningStay() {
    assertWaits(stepsToReplace(ObservedStates.healthy(5).leader(2).electing(4).electing(5), 4, 5));
    assertWaits(
        stepsToReplace(ObservedStates.healthy(5).leader(2).unreachable(4).unreachable(5), 4, 5));
  }

  @Test
  void noVoterLeavesWhileAThirdIsTerminating() {
    assertWaits(stepsToReplace(twoLost().terminating(1), 4, 5));
  }
}
