package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.RestoreTrials;
import dev.quorate.testing.VolumeStateBuilder;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests the disk space check after the trial pod has read a backup. */
class RestoreSpaceCheckTest {
  private static final Ensemble RESTORE_REQUESTED = RestoreTrials.DESIRED;
  private static final long GIB = 1L << 30;

  private final PlannerFixture steps = new PlannerFixture();

  private static ObservedState state(ObservedStates states, OptionalLong backup, String volumes) {
    for (int id = 1; id <= 3; id++) {
      states.load(
          id, new Load(1, 1, 1, OptionalLong.empty(), 0, 9, 1, 1, OptionalLong.of(2 * GIB), 0));
    }
    states
        .revision(PlannerFixture.revisions(RESTORE_REQUESTED).voters())
        .object(RestoreTrials.passed(RESTORE_REQUESTED, backup));
    return VolumeStateBuilder.of(Role.VOTER, states.build()).allProvisioned(volumes).build();
  }

  private static ObservedState serving(long backup, String volumes) {
    return state(ObservedStates.healthy(3), OptionalLong.of(backup), volumes);
  }

  @Test
  void membersDoNotStopForABackupThatDoesNotFit() {
    var plan = steps.plan(RESTORE_REQUESTED, serving(9 * GIB, "10Gi"));
    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    assertThat(plan.blockers())
        .singleElement()
        .asString()
        .contains(
            "BackupTooLarge",
            "needs 9216Mi in addition to 2048Mi",
            "data-zk-0 has a capacity of 10Gi",
            "spec.storage.data.size to 13Gi or more");

    assertThat(steps.nextSteps(RESTORE_REQUESTED, serving(7 * GIB, "10Gi")))
        .containsExactly("stop zk");
  }

  /** The volumes of some drivers are plain directories without a size limit. */
  @Test
  void capacityIsIgnoredIfTheVolumeAlreadyHoldsMore() {
    assertThat(steps.nextSteps(RESTORE_REQUESTED, serving(4 * GIB, "1Gi")))
        .containsExactly("stop zk");
  }

  @Test
  void unknownBackupSizeIsReported() {
    var unknown = state(ObservedStates.healthy(3), OptionalLong.empty(), "5Gi");
    assertThat(steps.plan(RESTORE_REQUESTED, unknown).actions())
        .anySatisfy(action ->
            assertThat(action.toString())
                .contains("could not check whether the volumes have enough free space"));
  }

  /** The restore itself frees what it can, and then reports how much space is missing. */
  @Test
  void ensembleWithoutAQuorumRestoresRegardlessOfSpace() {
    var lost = ObservedStates.healthy(3).electing().podMissing(1).podMissing(3);
    assertThat(steps.nextSteps(RESTORE_REQUESTED, state(lost, OptionalLong.of(9 * GIB), "5Gi")))
        .containsExactly("stop zk");
  }
}
