package dev.quorate.ensemble.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.EstimatesStatus;
import dev.quorate.testing.ObservedStates;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EstimatesTest {
  private static final int MILLION = 1_000_000;

  private static EstimatesStatus estimate(ObservedStates states, Optional<EstimatesStatus> before) {
    var input = ConditionInput.of(ReconcileSummaries.threeVoters(states), true);
    return Estimates.of(input, before).orElseThrow();
  }

  private static EstimatesStatus estimate(ObservedStates states) {
    return estimate(states, Optional.empty());
  }

  private static ObservedStates withData(int znodes, int snapshotMillis, int loadMillis) {
    return ObservedStates.healthy(3).data(znodes, snapshotMillis, loadMillis);
  }

  @Test
  void measuredTimesDetermineTheEstimates() {
    assertThat(estimate(withData(MILLION, 9000, 30_000)))
        .isEqualTo(new EstimatesStatus(9600L, 36L, 45L, 108L, "Measured"));
  }

  /** The only snapshot is from the first election, when the ensemble was empty. */
  @Test
  void measurementOfMuchLessDataIsIgnored() {
    var estimates = estimate(withData(MILLION, 2, 50));
    assertThat(estimates.source()).isEqualTo("DataSize");
    assertThat(estimates.writePauseMillis()).isBetween(2000L, 4000L);
  }

  @Test
  void smallChangeKeepsTheStatusAndALargeOneUpdatesIt() {
    var first = estimate(withData(MILLION, 3000, 4000));
    assertThat(estimate(withData(MILLION + 50_000, 3300, 4200), Optional.of(first)))
        .isSameAs(first);
    assertThat(estimate(withData(2 * MILLION, 6000, 8000), Optional.of(first)).writePauseMillis())
        .isEqualTo(6600);
  }

  @Test
  void estimatesStayDuringAnElection() {
    var first = estimate(withData(MILLION, 3000, 4000));
    assertThat(estimate(ObservedStates.healthy(3).electing(), Optional.of(first))).isSameAs(first);
  }

  /** An idle ensemble is reconciled in full only if this view of its state changes. */
  @Test
  void onlyLargeGrowthCountsAsAChangeOfTheState() {
    var before = withData(MILLION, 3000, 4000).build().withoutVolatileFields();
    assertThat(withData(MILLION + 1000, 3100, 4000).build().withoutVolatileFields())
        .isEqualTo(before);
    assertThat(withData(3 * MILLION / 2, 3000, 4000).build().withoutVolatileFields())
        .isNotEqualTo(before);
  }
}
