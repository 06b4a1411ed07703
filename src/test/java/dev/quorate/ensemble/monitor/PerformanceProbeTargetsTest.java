package dev.quorate.ensemble.monitor;

import static dev.quorate.testing.ObservedStates.healthy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.SuperuserFacts;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Plans;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests which members the performance probe may probe. */
class PerformanceProbeTargetsTest {
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private static Ensembles ensembleWithProbe(int voters) {
    return Ensembles.of(voters).withProbeInterval(INTERVAL);
  }

  private static Optional<PerformanceProbeTargets> targetsOf(
      Ensembles ensemble, ObservedStates states) {
    return PerformanceProbeTargets.of(
        Plans.reconciliation(ensemble.build(), states, Reason.ENSEMBLE_READY));
  }

  @Test
  void allMembersAreTargetsAndAMemberWithoutAPodHasNoAddress() {
    var targets = targetsOf(ensembleWithProbe(3), healthy(3).podMissing(2)).orElseThrow();

    assertThat(targets.interval()).isEqualTo(INTERVAL);
    assertThat(targets.members()).containsOnlyKeys("zk-0", "zk-1", "zk-2");
    assertThat(targets.members().get("zk-1")).isEmpty();
    assertThat(targets.members().get("zk-2").orElseThrow()).matches("[0-9.]+:2181");
  }

  @Test
  void noTargetsUnlessTheProbeIsEnabledAndTheOperatorMayWrite() {
    assertThat(targetsOf(Ensembles.of(3), healthy(3))).isEmpty();
    assertThat(targetsOf(ensembleWithProbe(3).paused(), healthy(3))).isEmpty();
    assertThat(targetsOf(ensembleWithProbe(3), healthy(3).formedInStatus(false))).isEmpty();
    assertThat(targetsOf(ensembleWithProbe(3), healthy(3).superuser(SuperuserFacts.ABSENT)))
        .isEmpty();
    assertThat(
            PerformanceProbeTargets.of(
                Plans.reconciliation(
                    ensembleWithProbe(3).build(), healthy(3), Reason.NAME_CONFLICT)))
        .isEmpty();
    var invalid = new ValidationResult.Invalid(List.of());
    assertThat(
            PerformanceProbeTargets.of(
                new ReconcileSummary.InvalidSpec(
                    Ensembles.three().names(), invalid, healthy(3).build(), Optional.empty())))
        .isEmpty();
  }

  @Test
  void memberThatRejectsTheSuperuserPasswordIsSkipped() {
    var rejecting = new SuperuserFacts(true, List.of(), new TreeSet<>(List.of(new MemberId(1))));

    assertThat(
            targetsOf(ensembleWithProbe(3), healthy(3).superuser(rejecting))
                .orElseThrow()
                .members())
        .containsOnlyKeys("zk-1", "zk-2");
  }

  @Test
  void onlyConfiguredMembersAreTargetsUnlessTheConfigurationIsUnknown() {
    assertThat(
            targetsOf(ensembleWithProbe(5), healthy(5).committed(1, 2, 3)).orElseThrow().members())
        .containsOnlyKeys("zk-0", "zk-1", "zk-2");
    assertThat(targetsOf(ensembleWithProbe(3), healthy(3).unreachable()).orElseThrow().members())
        .hasSize(3);
  }
}
