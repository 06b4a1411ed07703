package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.VolumeStateBuilder;
import org.junit.jupiter.api.Test;

/** Tests that no change starts while a timeout is too short for the amount of data. */
class TimeoutGateTest {
  private static final Ensemble DEFAULT_LIMIT = Ensembles.three();
  private static final Ensemble LONG_LIMIT = Ensembles.of(3).config("initLimit", "60").build();
  private static final String WAIT = "wait for TimeoutTooShort";

  private final PlannerFixture planner = new PlannerFixture();

  /** The members need 12 s to load their data, and 8 s to write a snapshot. */
  private static ObservedStates large() {
    return ObservedStates.healthy(3).data(3_000_000, 8000, 12_000);
  }

  private static ObservedStates withReplaceRequest(ObservedStates states) {
    return states.change(3, m -> m.requests = new PodFacts.UserRequests(true, false));
  }

  @Test
  void rollingRestartWaitsAndNamesTheValueToSet() {
    var plan = planner.planWithActualRevisions(DEFAULT_LIMIT, large().revision("outdated"));
    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    assertThat(plan.blockers().getFirst().message()).endsWith("set spec.config.initLimit to 40");
  }

  @Test
  void scalingAndReplacementWait() {
    assertThat(planner.nextSteps(Ensembles.of(5).build(), large())).containsExactly(WAIT);
    assertThat(planner.nextSteps(DEFAULT_LIMIT, withReplaceRequest(large()))).containsExactly(WAIT);
  }

  @Test
  void changeThatRaisesTheLimitStarts() {
    assertThat(planner.nextStepsWithActualRevisions(LONG_LIMIT, large().revision("outdated")))
        .singleElement()
        .asString()
        .startsWith("evict");
  }

  @Test
  void replacementDoesNotSyncFromALeaderThatStillHasTheShortLimit() {
    assertThat(
            planner.nextStepsWithActualRevisions(
                LONG_LIMIT, withReplaceRequest(large()).revision("outdated")))
        .singleElement()
        .asString()
        .startsWith("evict");
  }

  @Test
  void memberThatIsDownIsReplacedWithoutWaitingForARollingRestart() {
    var states = withReplaceRequest(large()).unreachable(3).revision("outdated");
    assertThat(planner.nextStepsWithActualRevisions(LONG_LIMIT, states))
        .first()
        .asString()
        .startsWith("leave");
  }

  @Test
  void onlyVoterRestartsRegardless() {
    var alone = ObservedStates.healthy(1).data(3_000_000, 8000, 12_000).revision("outdated");
    assertThat(planner.nextStepsWithActualRevisions(Ensembles.of(1).build(), alone))
        .containsExactly("evict zk-0");
  }

  @Test
  void failedPodIsReplacedRegardless() {
    assertThat(planner.nextSteps(DEFAULT_LIMIT, large().podFailed(3, "Evicted")))
        .singleElement()
        .asString()
        .startsWith("delete");
  }

  @Test
  void stallOfASmallEnsembleHoldsNothing() {
    var stalled = ObservedStates.healthy(3).data(1000, 60_000, 60_000).revision("outdated");
    assertThat(planner.nextStepsWithActualRevisions(DEFAULT_LIMIT, stalled))
        .isNotEmpty()
        .doesNotContain(WAIT);
  }

  @Test
  void onlyVoterWaitsIfItsStartupProbeIsTooShort() {
    var slow = ObservedStates.healthy(1).data(10_000_000, 30_000, 400_000).revision("outdated");
    var blockers = planner.planWithActualRevisions(Ensembles.of(1).build(), slow).blockers();
    assertThat(blockers.getFirst().message()).endsWith("set spec.config.initLimit to 860");

    var raised = Ensembles.of(1).config("initLimit", "860").build();
    assertThat(planner.nextStepsWithActualRevisions(raised, slow)).containsExactly("evict zk-0");
  }

  @Test
  void volumeIsExpandedWhileARollingRestartWaits() {
    var larger = Ensembles.of(3).storage(Ensembles.persistent("20Gi")).build();
    var state = VolumeStateBuilder.of(Role.VOTER, large().revision("outdated").build()).build();

    assertThat(planner.nextSteps(DEFAULT_LIMIT, state)).containsExactly(WAIT);
    assertThat(planner.nextSteps(larger, state)).containsExactly("grow data-zk-0 to 20Gi");
  }
}
