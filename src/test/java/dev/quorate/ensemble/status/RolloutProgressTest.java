package dev.quorate.ensemble.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.RolloutStatus;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import org.junit.jupiter.api.Test;

class RolloutProgressTest {
  private static RolloutStatus rolloutOf(Ensemble ensemble) {
    var summary = ReconcileSummaries.planned(ensemble, ObservedStates.healthy(3));
    return new StatusComputer().compute(null, 1, summary, ObservedStates.NOW).rollout();
  }

  @Test
  void statusHasTheRevisionOfTheObserversOnlyIfThereAreAny() {
    assertThat(rolloutOf(Ensembles.of(3).observers(1).build()).observerRevision())
        .isEqualTo(ObservedStates.REVISION);
    assertThat(rolloutOf(Ensembles.three()).observerRevision()).isNull();
  }
}
