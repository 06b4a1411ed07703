package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.SuperuserFacts;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedMemberBuilder;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pod with ephemeral storage loses its data in a restart, so another voter must have a copy. */
class EphemeralRestartTest {
  private final PlannerFixture steps = new PlannerFixture();

  private List<String> nextSteps(int desiredVoters, int runningVoters) {
    return steps.nextStepsWithActualRevisions(ephemeral(desiredVoters), outdated(runningVoters));
  }

  private static Ensemble ephemeral(int voters) {
    return Ensembles.of(voters).ephemeral().build();
  }

  private static ObservedStates outdated(int voters) {
    return ObservedStates.healthy(voters).pvcTemplates().revision("outdated");
  }

  @Test
  void onlyVoterIsNotRestarted() {
    assertThat(nextSteps(1, 1)).containsExactly("wait for RestartWouldLoseData zk-0");
  }

  @Test
  void scalingUpComesBeforeTheRestart() {
    assertThat(nextSteps(3, 1)).containsExactly("make 3 pods");
  }

  @Test
  void oneOfThreeVotersIsRestarted() {
    assertThat(nextSteps(3, 3)).singleElement().asString().startsWith("evict");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void crashingVotersKeepTheirPodsWithoutAQuorum(int voters) {
    var states = outdated(voters);
    IntStream.rangeClosed(1, voters).forEach(id -> states.crashLooping(id, 1, 9));

    assertThat(
            steps.nextStepsWithActualRevisions(
                ephemeral(voters), states.at(ObservedStates.NOW.plusSeconds(600))))
        .isNotEmpty()
        .allMatch(step -> step.startsWith("wait for"));
  }

  @Test
  void crashingVoterIsReplacedIfTheOthersHaveAQuorum() {
    var states = outdated(3).crashLooping(1, 1, 9);

    assertThat(steps.nextStepsWithActualRevisions(ephemeral(3), states))
        .containsExactly("delete zk-0");
  }

  @Test
  void onlyVoterIsNotRestartedForANewSuperuserPassword() {
    var rejected = new SuperuserFacts(true, List.of(), new TreeSet<>(List.of(new MemberId(1))));
    var states = ObservedStates.healthy(1).pvcTemplates().superuser(rejected);

    assertThat(steps.nextSteps(ephemeral(1), states))
        .containsExactly("wait for RestartWouldLoseData zk-0");
  }

  @Test
  void statusExplainsWhyACrashingVoterKeepsItsPod() {
    var states = outdated(1).crashLooping(1, 1, 9).at(ObservedStates.NOW.plusSeconds(600));

    assertThat(steps.planWithActualRevisions(ephemeral(1), states).stage().message())
        .contains("does not replace outdated pods (zk-0)", "ephemeral data");
    states.revision(PlannerFixture.revisions(ephemeral(1)).voters());
    assertThat(steps.planWithActualRevisions(ephemeral(1), states).stage().message())
        .doesNotContain("does not replace");
  }

  /** After a container restart, the server can serve before the kubelet's next startup probe. */
  @Test
  void onlyVoterKeepsItsPodIfItServesBeforeItsStartupProbePasses() {
    var states =
        outdated(2)
            .committed(1)
            .electing(2)
            .change(1, ObservedMemberBuilder::setStartupProbePending);
    states.revision(2, PlannerFixture.revisions(ephemeral(3)).voters());

    assertThat(steps.nextStepsWithActualRevisions(ephemeral(3), states))
        .containsExactly("wait for AddingMember zk-1");
  }
}
