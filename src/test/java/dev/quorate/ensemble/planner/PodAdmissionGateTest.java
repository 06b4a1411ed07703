package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.AdmissionResults;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PodReplacement;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.RestoreTrials;
import org.junit.jupiter.api.Test;

/** Tests which steps wait while the API server would reject a member's new pod. */
class PodAdmissionGateTest {
  private static final Ensemble THREE = Ensembles.three();
  private static final AdmissionResults REJECTED =
      AdmissionResults.NONE.withPodRejection(Blocker.of(Reason.POD_REFUSED, "no"));

  private final PlannerFixture steps = new PlannerFixture();

  private static ObservedStates healthy(int voters) {
    return ObservedStates.healthy(voters).revision(PlannerFixture.revisions(THREE).voters());
  }

  private void assertHeld(Ensemble ensemble, ObservedStates states, String step) {
    var state = states.build();
    assertThat(steps.nextSteps(ensemble, state).getFirst()).startsWith(step);
    assertThat(PodReplacement.findMember(steps.plan(ensemble, state), state)).isPresent();
    assertThat(steps.nextSteps(ensemble, state, REJECTED)).containsExactly("wait for PodRefused");
    assertThat(steps.lastTopology().maxUnavailable()).isEqualTo(1);
  }

  private void assertNotHeld(Ensemble ensemble, ObservedStates states, String step) {
    var state = states.build();
    assertThat(PodReplacement.findMember(steps.plan(ensemble, state), state)).isEmpty();
    assertThat(steps.nextSteps(ensemble, state, REJECTED).getFirst()).startsWith(step);
  }

  @Test
  void rollingRestartWaits() {
    assertHeld(THREE, healthy(3).revision("gfr7t5bwxk"), "evict zk-0");
  }

  @Test
  void requestedRestartWaits() {
    var requested = healthy(3).change(3, m -> m.requests = new PodFacts.UserRequests(false, true));
    assertHeld(THREE, requested, "evict zk-2");
  }

  @Test
  void replacementWaitsBeforeTheMemberLeaves() {
    var requested = healthy(3).change(3, m -> m.requests = new PodFacts.UserRequests(true, false));
    assertHeld(THREE, requested, "leave [3]");
  }

  @Test
  void restoreWaitsOnlyWhileAVoterServes() {
    var restore = RestoreTrials.DESIRED;
    assertHeld(restore, healthy(3).object(RestoreTrials.passed(restore)), "stop zk");
    assertNotHeld(restore, healthy(3).electing().object(RestoreTrials.passed(restore)), "stop zk");
  }

  @Test
  void repairsAndRemovalsDoNotWait() {
    assertNotHeld(THREE, healthy(3).podFailed(3, "Evicted"), "delete zk-2");
    assertNotHeld(THREE, healthy(5), "leave [5]");
  }

  @Test
  void steadyStateNeedsNoDryRun() {
    var state = healthy(3).build();
    assertThat(PodReplacement.findMember(steps.plan(THREE, state), state)).isEmpty();
  }
}
