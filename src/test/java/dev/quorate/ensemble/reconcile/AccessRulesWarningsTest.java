package dev.quorate.ensemble.reconcile;

import static dev.quorate.model.quorum.AccessRulesStage.NONE;
import static dev.quorate.model.quorum.AccessRulesStage.REQUIRED;
import static dev.quorate.model.quorum.AccessRulesStage.WANTED;
import static dev.quorate.testing.AccessRulesStates.notEnforcing;
import static dev.quorate.testing.AccessRulesStates.recorded;
import static dev.quorate.testing.AccessRulesStates.withOldPods;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.validation.context.SpecWarning;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the warnings of an ensemble that needs access rules. */
class AccessRulesWarningsTest {
  private static List<String> fields(
      Ensembles ensemble, AccessRulesStage stage, ObservedStates states) {
    return AccessRulesWarnings.of(ensemble.build(), recorded(stage, states).build()).stream()
        .map(SpecWarning::field)
        .toList();
  }

  @Test
  void onlyRestartsThatTheOperatorDoesNotPerformCauseAWarning() {
    var single = withOldPods(ObservedStates.healthy(1), 1);

    assertThat(fields(Ensembles.of(1), WANTED, single)).containsExactly("spec.replicas");
    assertThat(fields(Ensembles.of(1), NONE, single)).isEmpty();
    assertThat(fields(Ensembles.of(3), WANTED, single)).isEmpty();
    assertThat(fields(Ensembles.of(3), WANTED, withOldPods(ObservedStates.healthy(3), 1)))
        .isEmpty();
  }

  @Test
  void imageThatCannotEnforceCausesAWarning() {
    assertThat(fields(Ensembles.of(3), WANTED, notEnforcing(ObservedStates.healthy(3), 1)))
        .containsExactly("spec.image");
  }

  @Test
  void readOnlyModeCausesAWarningOnlyWithAccessRules() {
    var ensemble = Ensembles.of(3).config("readonlymode.enabled", "true");

    assertThat(fields(ensemble, REQUIRED, ObservedStates.healthy(3)))
        .containsExactly("spec.config.readonlymode.enabled");
    assertThat(fields(ensemble, NONE, ObservedStates.healthy(3))).isEmpty();
  }
}
