package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a series of replacements stops wherever a rolling restart would. */
class ReplacementGateTest {
  private final PlannerFixture steps = new PlannerFixture();

  private static ObservedStates replace(ObservedStates states, int... ids) {
    for (int id : ids) {
      states.change(id, m -> m.requests = new PodFacts.UserRequests(true, false));
    }
    return states;
  }

  private List<String> next(ObservedStates states) {
    return steps.nextSteps(Ensembles.three(), states);
  }

  @Test
  void stopsAtAMemberWhosePodIsNotReady() {
    assertThat(next(replace(ObservedStates.healthy(3).sidecarNotReady(1), 2, 3)))
        .containsExactly("wait for MembersNotReady zk-0");
  }

  @Test
  void memberWithoutClientsGoesFirstAndDoesNotWait() {
    var states = ObservedStates.healthy(3).sidecarNotReady(2).sidecarNotReady(3);
    assertThat(next(replace(states, 1, 2, 3)).getFirst()).startsWith("leave [3]");
  }

  @Test
  void brokenObserverIsReplacedBeforeTheMembersThatWaitForIt() {
    var states = replace(ObserversTest.threeVotersAndTwoObservers().electing(102), 1, 101, 102);
    assertThat(steps.nextSteps(Ensembles.of(3).observers(2).build(), states).getFirst())
        .startsWith("leave [102]");
  }

  @Test
  void stopsAtAMemberWithTheWrongVersion() {
    assertThat(next(replace(ObservedStates.healthy(3).version(1, "3.9.4"), 3)))
        .containsExactly("wait for VersionMismatch zk-0");
  }

  @Test
  void memberThatHasLeftRejoinsDespiteAWrongVersion() {
    var states = ObservedStates.healthy(3).committed(1, 2).replicas(3).version(1, "3.9.4");
    assertThat(next(states).getFirst()).startsWith("join server.3=");
  }

  /** Otherwise each correction that fails would cost the clients one more member. */
  @Test
  void correctedSpecIsFirstTriedOnTheMemberThatIsNotReady() {
    var states = ObservedStates.healthy(3).revision("previous").sidecarNotReady(1);
    assertThat(steps.nextStepsWithActualRevisions(Ensembles.three(), replace(states, 2, 3)))
        .singleElement()
        .asString()
        .contains("zk-0");
  }
}
