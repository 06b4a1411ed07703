package dev.quorate.ensemble.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.plan.ChangeSlot;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.planner.Planner;
import dev.quorate.ensemble.planner.ReconcileIntervals;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.ensemble.status.StatusComputer;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.MaintenanceWindow;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Renderings;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests for how long a cluster that is being changed keeps its change slot. */
class ChangeSlotPolicyTest {
  private static final String OLD_REVISION = "gfr7t5bwxk";

  private final Planner planner =
      new Planner(
          (ensemble, topology) -> Renderings.of(ensemble, topology, MemberScripts.fromClasspath()),
          new ReconcileIntervals(Duration.ofSeconds(10), Duration.ofSeconds(1)));
  private final StatusComputer statusComputer = new StatusComputer();

  private ReconcileSummary.Planned reconcileResult(Ensemble ensemble, ObservedStates states) {
    var state = states.build();
    return new ReconcileSummary.Planned(
        new ValidationResult.Valid(ensemble, List.of(), List.of()),
        state,
        planner.plan(ensemble, state, ChangeSlot.granted(), RecentObservations.NONE),
        ExecutionResult.none());
  }

  private ZookeeperClusterStatus computeStatus(
      ZookeeperClusterStatus before, ReconcileSummary result) {
    return statusComputer.compute(before, 1, result, result.state().now());
  }

  private boolean keepsSlot(Ensemble ensemble, ObservedStates states) {
    var result = reconcileResult(ensemble, states);
    return ChangeSlotPolicy.keepsSlot(result, computeStatus(null, result));
  }

  private boolean keepsSlot(ObservedStates states) {
    return keepsSlot(Ensembles.three(), states);
  }

  private static ObservedStates outdated() {
    return ObservedStates.healthy(3).revision(OLD_REVISION);
  }

  @Test
  void slotIsKeptDuringARollingRestart() {
    assertThat(keepsSlot(outdated())).isTrue();
    assertThat(keepsSlot(outdated().terminating(1))).isTrue();
    assertThat(keepsSlot(outdated().creating(1))).isTrue();
    assertThat(keepsSlot(outdated().syncing(1))).isTrue();
  }

  @Test
  void slotIsKeptDuringScaling() {
    var five = Ensembles.of(5).build();
    assertThat(keepsSlot(five, ObservedStates.healthy(3))).isTrue();
    assertThat(keepsSlot(five, ObservedStates.healthy(3).replicas(4).creating(4))).isTrue();
    assertThat(keepsSlot(ObservedStates.healthy(5))).isTrue();
  }

  @Test
  void slotIsReleasedWhileWaitingForTheUser() {
    assertThat(keepsSlot(Ensembles.of(3).paused().build(), outdated())).isFalse();
    assertThat(keepsSlot(Ensembles.of(3).rolloutPaused().build(), outdated())).isFalse();
    assertThat(keepsSlot(Ensembles.of(3).requireApproval().build(), outdated())).isFalse();
  }

  @Test
  void slotIsReleasedWhileWaitingForAMaintenanceWindow() {
    var tomorrow = new MaintenanceWindow("0 9 * * *", Duration.ofHours(1), ZoneOffset.UTC);
    assertThat(keepsSlot(Ensembles.of(3).windows(tomorrow).build(), outdated())).isFalse();
  }

  /**
   * Releasing the slot immediately would let an image that cannot be pulled break one member of
   * every cluster.
   */
  @Test
  void stalledClusterKeepsItsSlotUntilTheProgressDeadline() {
    var three = Ensembles.three();
    var broken = reconcileResult(three, outdated().imageUnavailable(1, "not found"));
    var status = computeStatus(null, broken);
    assertThat(ChangeSlotPolicy.keepsSlot(broken, status)).isTrue();

    var deadline = Duration.ofSeconds(three.rollout().progressDeadlineSeconds());
    var later =
        reconcileResult(
            three,
            outdated()
                .imageUnavailable(1, "not found")
                .at(ObservedStates.NOW.plus(deadline).plusSeconds(2)));
    assertThat(ChangeSlotPolicy.keepsSlot(later, computeStatus(status, later))).isFalse();
  }
}
