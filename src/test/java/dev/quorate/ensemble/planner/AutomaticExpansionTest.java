package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.state.VolumeFacts.Expansion;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.PvcSettings;
import dev.quorate.model.spec.StorageSettings;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.VolumeStateBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which PVC is expanded automatically and by how much, and that nothing blocks the expansion.
 */
class AutomaticExpansionTest {
  private static final long TEN_GIB = 10L << 30;

  private static Ensembles withMaxSize(String maxSize) {
    return Ensembles.of(3)
        .storage(
            new StorageSettings.Persistent(
                new StorageSettings.Volume(
                    "10Gi", Optional.empty(), Optional.of(maxSize), PvcSettings.NONE),
                Optional.empty(),
                Ensembles.persistent("10Gi").retention()));
  }

  private static ObservedStates healthy() {
    return ObservedStates.healthy(3).revision(PlannerFixture.revisions(Ensembles.three()).voters());
  }

  private static VolumeStateBuilder volumes(ObservedStates states) {
    return VolumeStateBuilder.of(Role.VOTER, states.build());
  }

  private static Plan plan(Ensembles ensemble, VolumeStateBuilder volumes, String... filling) {
    var pvcs = Stream.of(filling).collect(Collectors.toMap(pvc -> pvc, _ -> TEN_GIB));
    return new PlannerFixture()
        .plan(ensemble.build(), volumes.build(), new RecentObservations(pvcs, Optional.empty()));
  }

  private static List<String> expansions(Plan plan) {
    return plan.actions().stream()
        .flatMap(action ->
            action instanceof Action.AutoExpandPvc(var grow)
                ? Stream.of(grow.pvc() + " " + grow.to())
                : Stream.empty())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"100Gi, data-zk-2 20Gi", "15G, data-zk-2 15G", "10Gi,"})
  void fillingVolumeDoublesUpToMaxSize(String maxSize, String step) {
    assertThat(expansions(plan(withMaxSize(maxSize), volumes(healthy()), "data-zk-2")))
        .isEqualTo(Stream.ofNullable(step).toList());
  }

  @Test
  void noExpansionWithoutMaxSizeOrNeedOrWhilePaused() {
    assertThat(expansions(plan(Ensembles.of(3), volumes(healthy()), "data-zk-2"))).isEmpty();
    assertThat(expansions(plan(withMaxSize("1Ti"), volumes(healthy())))).isEmpty();
    assertThat(expansions(plan(withMaxSize("1Ti").paused(), volumes(healthy()), "data-zk-2")))
        .isEmpty();
  }

  @Test
  void expansionNeedsNeitherQuorumNorApproval() {
    assertThat(
            expansions(
                plan(
                    withMaxSize("1Ti").requireApproval(),
                    volumes(healthy().electing()),
                    "data-zk-2")))
        .containsExactly("data-zk-2 20Gi");
  }

  /** The warning for the 10Gi volume may still be reported when the volume already has 20Gi. */
  @Test
  void oneWarningCausesOneExpansionAndOtherVolumesFollow() {
    var expanding = volumes(healthy()).requested("data-zk-2", "20Gi");
    assertThat(expansions(plan(withMaxSize("1Ti"), expanding, "data-zk-2"))).isEmpty();
    assertThat(plan(withMaxSize("1Ti"), expanding).stage().message())
        .contains("expanding PVC data-zk-2 from 10Gi to 20Gi");
    assertThat(expansions(plan(withMaxSize("1Ti"), expanding, "data-zk-1")))
        .containsExactly("data-zk-1 20Gi");

    assertThat(
            expansions(
                plan(withMaxSize("1Ti"), expanding.provisioned("data-zk-2", "20Gi"), "data-zk-2")))
        .containsExactly("data-zk-0 20Gi");
  }

  private static List<String> alternatives(Plan plan) {
    return plan.rejectionPolicy().fallbackExpansions().stream()
        .map(g -> g.pvc() + " " + g.to())
        .toList();
  }

  @Test
  void rejectedExpansionFallsBackToSmallerStepsThenTheNextPvc() {
    var plan = plan(withMaxSize("100Gi"), volumes(healthy()), "data-zk-0", "data-zk-2");
    assertThat(expansions(plan)).containsExactly("data-zk-0 20Gi");
    assertThat(alternatives(plan))
        .startsWith("data-zk-0 15Gi", "data-zk-0 12800Mi", "data-zk-0 11520Mi", "data-zk-2 20Gi");
  }

  @Test
  void rejectedPvcLetsTheOthersExpandOneAtATime() {
    var larger = Ensembles.of(3).storage(Ensembles.persistent("20Gi"));
    assertThat(alternatives(plan(larger, volumes(healthy())))).hasSize(2);
    assertThat(alternatives(plan(larger, volumes(healthy()).requested("data-zk-2", "20Gi"))))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "10Gi, 15Gi, grow data-zk-2 to 15Gi",
    "15Gi, 100Gi, grow data-zk-2 to 15Gi",
    "15Gi, , grow data-zk-2 to 15Gi",
    "10Gi, 100Gi, wait for VolumeCannotGrow zk-2",
    "10Gi, 10Gi, wait for VolumeCannotGrow zk-2"
  })
  void infeasibleRequestIsLoweredToTheSizeInTheSpec(String size, String maxSize, String next) {
    var data =
        new StorageSettings.Volume(
            size, Optional.empty(), Optional.ofNullable(maxSize), PvcSettings.NONE);
    var storage =
        new StorageSettings.Persistent(
            data, Optional.empty(), Ensembles.persistent(size).retention());
    var stuck =
        volumes(healthy())
            .allProvisioned(size)
            .provisioned("data-zk-2", "10Gi")
            .requested("data-zk-2", "20Gi")
            .withExpansion("data-zk-2", new Expansion(Optional.empty(), Optional.empty(), true));
    assertThat(
            new PlannerFixture().nextSteps(Ensembles.of(3).storage(storage).build(), stuck.build()))
        .containsExactly(next);
  }

  @Test
  void offlineOnlyExpansionIsReportedWithTheProcedure() {
    var error = "ControllerResizeError: rpc error: code = FailedPrecondition desc = in use";
    var inUse =
        volumes(healthy())
            .requested("data-zk-2", "20Gi")
            .withExpansion("data-zk-2", new Expansion(Optional.empty(), Optional.of(error), false));
    assertThat(plan(withMaxSize("1Ti"), inUse).blockers())
        .singleElement()
        .satisfies(blocker -> {
          assertThat(blocker.reason()).isEqualTo(Reason.VOLUME_NEEDS_RESTART);
          assertThat(blocker.message()).contains("set spec.stopped to true");
        });
  }

  /** The spec in Git still says 10Gi. */
  @Test
  void volumesLargerThanTheSpecAreASteadyState() {
    var plan = plan(withMaxSize("1Ti"), volumes(healthy()).allProvisioned("40Gi"));
    assertThat(expansions(plan)).isEmpty();
    assertThat(plan.isSteadyState()).isTrue();
  }
}
