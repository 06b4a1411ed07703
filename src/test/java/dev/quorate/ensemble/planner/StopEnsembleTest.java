package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.RetentionPolicy;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.model.spec.StorageSettings;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that a stopped ensemble keeps everything that it needs to resume. */
class StopEnsembleTest {
  private static Ensembles deletingPvcsWhenScaled() {
    var retention = new StorageSettings.Retention(RetentionPolicy.RETAIN, RetentionPolicy.DELETE);
    return Ensembles.of(3)
        .storage(
            new StorageSettings.Persistent(
                Ensembles.persistent("10Gi").data(), Optional.empty(), retention));
  }

  private static ObservedStates withoutPods() {
    return ObservedStates.healthy(3).replicas(0).podMissing(1).podMissing(2).podMissing(3);
  }

  /** Returns the replica count and the whenScaled policy of each write of the StatefulSet. */
  private static List<String> statefulSetWrites(Ensembles ensemble, ObservedStates states) {
    return new PlannerFixture()
        .plan(ensemble.build(), states.build()).actions().stream()
            .flatMap(action ->
                switch (action) {
                  case Action.Apply(StatefulSet set) -> Stream.of(set);
                  case Action.StopMembers stop -> Stream.of(stop.statefulSet());
                  default -> Stream.empty();
                })
            .map(set ->
                set.getSpec().getReplicas()
                    + " "
                    + set.getSpec().getPersistentVolumeClaimRetentionPolicy().getWhenScaled())
            .toList();
  }

  /**
   * Kubernetes would delete the PVCs of all pods that it scales down, but a volume may be deleted
   * only after its member has left (invariant I10).
   */
  @Test
  void stoppingMembersRetainsTheirPvcs() {
    assertThat(statefulSetWrites(deletingPvcsWhenScaled().stopped(), ObservedStates.healthy(3)))
        .containsExactly("3 Retain", "0 Retain");
    assertThat(
            statefulSetWrites(
                deletingPvcsWhenScaled().stopped(),
                ObservedStates.healthy(3).replicas(0).terminating(1)))
        .containsExactly("0 Retain");
    assertThat(
            statefulSetWrites(
                deletingPvcsWhenScaled().recoverFrom(1),
                ObservedStates.healthy(3).electing(1).podMissing(2).podMissing(3)))
        .containsExactly("3 Retain", "0 Retain");
  }

  @Test
  void pdbAllowsEvictionsOnlyWhileFullyStopped() {
    var steps = new PlannerFixture();
    var stopped = deletingPvcsWhenScaled().stopped().build();
    var terminating =
        ObservedStates.healthy(3).replicas(0).podMissing(1).podMissing(2).terminating(3);
    assertThat(steps.plan(stopped, terminating).blocksEvictions()).isTrue();
    assertThat(steps.plan(stopped, withoutPods()).blocksEvictions()).isFalse();
    assertThat(steps.plan(deletingPvcsWhenScaled().build(), withoutPods()).blocksEvictions())
        .isTrue();
  }

  @Test
  void ensembleResumesWithItsPreviousSize() {
    assertThat(statefulSetWrites(deletingPvcsWhenScaled().stopped(), withoutPods()))
        .containsExactly("0 Retain");
    assertThat(statefulSetWrites(deletingPvcsWhenScaled(), withoutPods()))
        .containsExactly("3 Retain");
    assertThat(statefulSetWrites(Ensembles.of(1), withoutPods())).containsExactly("3 Retain");
  }
}
