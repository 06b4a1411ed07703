package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.RestoreTrials;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A new ensemble restores its backup with one voter. The next two need no approval. */
class RestoredEnsembleTest {
  private static final List<String> WAITING = List.of("wait for WaitingForApproval");

  private final PlannerFixture steps = new PlannerFixture();

  @Test
  void secondVoterNeedsNoApproval() {
    steps.plan(restoring(3), ObservedStates.justCreated(1));

    assertThat(nextSteps(restoring(3), ObservedStates.healthy(1))).containsExactly("make 3 pods");
  }

  @Test
  void removingRestoreFromDoesNotEndTheExemption() {
    steps.plan(restoring(3), ObservedStates.justCreated(1));

    assertThat(nextSteps(Ensembles.of(3).requireApproval().build(), ObservedStates.healthy(1)))
        .containsExactly("make 3 pods");
  }

  @Test
  void laterScaleUpNeedsApproval() {
    steps.plan(restoring(1), ObservedStates.justCreated(1));
    nextSteps(restoring(1), ObservedStates.healthy(1));

    assertThat(nextSteps(restoring(3), ObservedStates.healthy(1))).isEqualTo(WAITING);
  }

  @Test
  void exemptionAppliesOnlyOnce() {
    steps.plan(restoring(3), ObservedStates.justCreated(1));
    nextSteps(restoring(3), ObservedStates.healthy(3));

    assertThat(nextSteps(restoring(3), ObservedStates.healthy(1))).isEqualTo(WAITING);
  }

  /** It also holds back restarts, which may be what the second voter needs. */
  @Test
  void exemptionEndsAfterAnHour() {
    steps.plan(restoring(3), ObservedStates.justCreated(1));
    var state =
        ObservedStates.healthy(1)
            .change(1, member -> member.setHealthySince(ObservedStates.NOW))
            .at(ObservedStates.NOW.plusSeconds(3601));

    assertThat(nextSteps(restoring(3), state)).isEqualTo(WAITING);
  }

  /** Plans with the record that the previous plan has written. */
  private List<String> nextSteps(Ensemble ensemble, ObservedStates states) {
    var previous = steps.lastTopology();
    var recorded =
        new RecordedMembership(
            states.build().recordedServers(),
            previous.formed(),
            Optional.empty(),
            previous.data().awaitsSecondVoter(),
            false,
            ensemble.version(),
            Optional.empty(),
            Optional.empty(),
            false,
            MemberRecords.NONE,
            AccessRulesStage.NONE);
    return steps.nextSteps(ensemble, states.membership(Probed.known(Optional.of(recorded))));
  }

  private static Ensemble restoring(int voters) {
    return Ensembles.of(voters).restore(RestoreTrials.source("nightly")).requireApproval().build();
  }
}
