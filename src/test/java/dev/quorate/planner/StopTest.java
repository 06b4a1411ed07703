package dev.quorate.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.Storage;
import dev.quorate.plan.Action;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An ensemble that is stopped keeps all that it needs to wake. */
class StopTest {
  private static Ensembles thrifty() {
    var retention = new Storage.Retention(Storage.Policy.RETAIN, Storage.Policy.DELETE);
    return Ensembles.of(3)
        .storage(
            new Storage.Persistent(
                Ensembles.persistent("10Gi").data(), Optional.empty(), retention));
  }

  private static ObservedStates withoutPods() {
    return ObservedStates.healthy(3).replicas(0).podMissing(1).podMissing(2).podMissing(3);
  }

  /**
   * How many pods each write of the StatefulSet asks for, and what becomes of the others' claims.
   */
  private static List<String> sets(Ensembles ensemble, ObservedStates states) {
    return new PlannedSteps()
        .plan(ensemble.build(), states.build()).actions().stream()
            .flatMap(action ->
                switch (action) {
                  case Action.Apply(StatefulSet set) -> Stream.of(set);
                  case Action.StopMembers stop -> Stream.of(stop.set());
                  default -> Stream.empty();
                })
            .map(set ->
                set.getSpec().getReplicas()
                    + " "
                    + set.getSpec().getPersistentVolumeClaimRetentionPolicy().getWhenScaled())
            .toList();
  }

  /** I10: Kubernetes would delete the claims of all that it scales away. */
  @Test
  void noClaimGoesWithThePodOfAMemberThatHasNotLeft() {
    assertThat(sets(thrifty().stopped(), ObservedStates.healthy(3)))
        .containsExactly("3 Retain", "0 Retain");
    assertThat(sets(thrifty().stopped(), ObservedStates.healthy(3).replicas(0).terminating(1)))
        .containsExactly("0 Retain");
    assertThat(
            sets(
                thrifty().recoverFrom(1),
                ObservedStates.healthy(3).electing(1).podMissing(2).podMissing(3)))
        .containsExactly("3 Retain", "0 Retain");
  }

  @Test
  void pdbOpensWhenTheLastPodIsGoneAndClosesBeforeTheMembersWake() {
    var steps = new PlannedSteps();
    var stopped = thrifty().stopped().build();
    var ending = ObservedStates.healthy(3).replicas(0).podMissing(1).podMissing(2).terminating(3);
    assertThat(steps.plan(stopped, ending).refusesEvictions()).isTrue();
    assertThat(steps.plan(stopped, withoutPods()).refusesEvictions()).isFalse();
    assertThat(steps.plan(thrifty().build(), withoutPods()).refusesEvictions()).isTrue();
  }

  @Test
  void itWakesAsItWasWhateverIsWantedByThen() {
    assertThat(sets(thrifty().stopped(), withoutPods())).containsExactly("0 Retain");
    assertThat(sets(thrifty(), withoutPods())).containsExactly("3 Retain");
    assertThat(sets(Ensembles.of(1), withoutPods())).containsExactly("3 Retain");
  }
}
