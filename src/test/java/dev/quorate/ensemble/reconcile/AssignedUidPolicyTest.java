package dev.quorate.ensemble.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * On OpenShift, new ensembles use assigned user IDs, and running ensembles are not restarted to
 * switch to them.
 */
class AssignedUidPolicyTest {
  private static final Optional<Boolean> OPENSHIFT = Optional.of(true);
  private static final Optional<Boolean> NOT_OPENSHIFT = Optional.of(false);
  private static final Optional<Boolean> UNKNOWN = Optional.empty();

  private static boolean usesAssignedUids(
      Optional<Boolean> platformAssignsUids, ObservedStates states) {
    return AssignedUidPolicy.usesAssignedUids(platformAssignsUids, states.build());
  }

  private static ObservedStates recorded(boolean formed, boolean assigned) {
    return ObservedStates.healthy(3)
        .membership(
            Probed.known(
                Optional.of(
                    new RecordedMembership(
                        List.of(),
                        formed,
                        Optional.empty(),
                        false,
                        true,
                        RecordedMembership.FALLBACK_VERSION,
                        Optional.empty(),
                        Optional.empty(),
                        assigned,
                        MemberRecords.NONE,
                        AccessRulesStage.NONE))));
  }

  @Test
  void newEnsembleUsesAssignedUidsOnlyOnOpenShift() {
    assertThat(usesAssignedUids(OPENSHIFT, ObservedStates.justCreated(3))).isTrue();
    assertThat(usesAssignedUids(NOT_OPENSHIFT, ObservedStates.justCreated(3))).isFalse();
    assertThat(usesAssignedUids(UNKNOWN, ObservedStates.justCreated(3))).isFalse();
  }

  /** An earlier release set a fixed user ID, so OpenShift rejects the pods. */
  @Test
  void unformedEnsembleSwitchesToAssignedUids() {
    assertThat(usesAssignedUids(OPENSHIFT, recorded(false, false))).isTrue();
  }

  /** An administrator has allowed the ensemble to use its fixed user ID. */
  @Test
  void formedEnsembleKeepsItsSetting() {
    assertThat(usesAssignedUids(OPENSHIFT, recorded(true, false))).isFalse();
    assertThat(usesAssignedUids(OPENSHIFT, recorded(true, true))).isTrue();
    assertThat(usesAssignedUids(UNKNOWN, recorded(true, true))).isTrue();
  }

  /**
   * The ensemble's objects were restored into a Kubernetes cluster where the ZooKeeper image would
   * run as root.
   */
  @Test
  void ensembleMovedAwayFromOpenShiftGetsAFixedUid() {
    assertThat(usesAssignedUids(NOT_OPENSHIFT, recorded(true, true))).isFalse();
  }
}
