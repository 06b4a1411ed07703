package dev.quorate.ensemble.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Plans;
import dev.quorate.testing.RestoreTrials;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests for how long a member that the operator has evicted counts as restarting. */
class PlannedRestartsTest {
  private static final MemberId THIRD = new MemberId(3);

  private static ReconcileSummary.Planned reconcileResult(ObservedStates states) {
    return Plans.reconciliation(Ensembles.three(), states, Reason.ENSEMBLE_READY);
  }

  private static PlannedRestarts afterEviction(String uid) {
    var result = reconcileResult(ObservedStates.healthy(3));
    var eviction = new Action.EvictPod(THIRD, "zk-2", uid, "1", false, false, "it is outdated");
    return PlannedRestarts.NONE.update(
        new ReconcileSummary.Planned(
            result.validated(),
            result.state(),
            result.plan(),
            new ExecutionResult(List.of(eviction), Optional.empty())));
  }

  private static String currentPodUid() {
    return ObservedStates.healthy(3).build().member(THIRD).pod().orElseThrow().uid();
  }

  @Test
  void restartLastsUntilTheNewPodIsSynced() {
    var restarts = afterEviction(currentPodUid());
    assertThat(restarts.restartingAt(ObservedStates.NOW)).containsExactly(THIRD);
    assertThat(
            restarts
                .update(reconcileResult(ObservedStates.healthy(3)))
                .restartingAt(ObservedStates.NOW))
        .as("the pod that was evicted still serves")
        .containsExactly(THIRD);
    assertThat(
            afterEviction("former")
                .update(reconcileResult(ObservedStates.healthy(3).unreachable(3)))
                .restartingAt(ObservedStates.NOW))
        .as("the next one does not serve yet")
        .containsExactly(THIRD);

    assertThat(
            afterEviction("former").update(reconcileResult(ObservedStates.healthy(3))).inProgress())
        .isEmpty();
  }

  @Test
  void restartOfAnObserverEndsWhenItObservesAgain() {
    var restart = new PlannedRestarts.Restart("former", ObservedStates.NOW);
    var restarts =
        new PlannedRestarts(Map.of(ServerIdMapping.DEFAULT.idOf(Role.OBSERVER, 0), restart));
    var servers =
        Stream.of(1, 2, 3, 101)
            .map(MemberId::new)
            .map(id -> Ensembles.three().names().serverLine(id, id.role()))
            .toList();
    var states =
        ObservedStates.healthy(3)
            .committed(new QuorumConfig(1, servers))
            .observerReplicas(1)
            .synced(101);

    assertThat(restarts.update(reconcileResult(states)).inProgress()).isEmpty();
  }

  @Test
  void restoreCountsAsAPlannedRestartButRecoveryDoesNot() {
    var stopped = ObservedStates.healthy(3).podMissing(1).podMissing(2).podMissing(3);
    var restore = Plans.reconciliation(RestoreTrials.of("nightly"), stopped, Reason.RECOVERING);
    assertThat(PlannedRestarts.NONE.update(restore).restartingAt(ObservedStates.NOW)).hasSize(3);
    assertThat(
            PlannedRestarts.NONE
                .update(restore)
                .update(reconcileResult(ObservedStates.healthy(3)))
                .inProgress())
        .isEmpty();

    var recovery =
        Plans.reconciliation(Ensembles.of(3).recoverFrom(1).build(), stopped, Reason.RECOVERING);
    assertThat(PlannedRestarts.NONE.update(recovery).inProgress()).isEmpty();
  }

  @Test
  void restartExpiresAfterTheMaximumDuration() {
    var restarts = afterEviction(currentPodUid());
    assertThat(restarts.restartingAt(ObservedStates.NOW.plus(PlannedRestarts.MAX_DURATION)))
        .containsExactly(THIRD);
    assertThat(
            restarts.restartingAt(
                ObservedStates.NOW.plus(PlannedRestarts.MAX_DURATION).plusSeconds(1)))
        .isEmpty();
  }
}
