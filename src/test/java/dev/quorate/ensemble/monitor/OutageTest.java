package dev.quorate.ensemble.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.status.StatusMetrics;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Plans;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OutageTest {
  private static final Instant LATER = ObservedStates.NOW.plus(Duration.ofMinutes(4));

  private Outage outage = Outage.NONE;

  @Test
  void firstStartIsPlanned() {
    assertThat(observe(ObservedStates.starting(3), Reason.QUORUM_UNKNOWN)).isEqualTo("Forming");
  }

  @Test
  void formingAgainAfterTheLossOfEphemeralDataIsAFailure() {
    observe(ObservedStates.healthy(3).electing(), Reason.NO_LEADER);

    assertThat(observe(ObservedStates.starting(3), Reason.FORMING)).isEqualTo("QuorumLost");
  }

  @Test
  void restartOfTheOnlyVoterIsPlannedForThreeMinutes() {
    restartFirstVoter();

    assertThat(observe(formed(1).podMissing(1), Reason.QUORUM_LOST)).isEqualTo("Restarting");
    assertThat(observe(formed(1).podMissing(1).at(LATER), Reason.QUORUM_LOST))
        .isEqualTo("QuorumLost");
  }

  @Test
  void restartOfOneVoterDoesNotHideTheFailureOfAnother() {
    restartFirstVoter();

    assertThat(observe(formed(3).electing().podMissing(1).podMissing(2), Reason.QUORUM_LOST))
        .isEqualTo("QuorumLost");
  }

  @Test
  void drainOfTheOnlyVoterIsPlanned() {
    observe(formed(1).terminating(1).change(1, m -> m.evicted = true), Reason.QUORUM_LOST);

    assertThat(observe(formed(1).podMissing(1), Reason.QUORUM_LOST)).isEqualTo("Restarting");
  }

  @Test
  void drainDoesNotHideAnEarlierFailure() {
    var state = formed(1).unreachable(1).terminating(1).change(1, m -> m.evicted = true);
    state.change(1, m -> m.unreadySince = Optional.of(ObservedStates.NOW));

    assertThat(observe(state.at(LATER), Reason.QUORUM_LOST)).isEqualTo("QuorumLost");
  }

  @Test
  void failedReconciliationFollowsThePollsOnceTheEnsembleHasFormed() {
    observe(ObservedStates.starting(3), Reason.FORMING);
    assertThat(outage.afterFailure(ObservedStates.starting(3).build()).reason())
        .contains("Forming");

    var serving = outage.afterFailure(formed(3).build());
    assertThat(serving.reason()).isEmpty();
    assertThat(serving.afterFailure(formed(3).electing().build()).reason())
        .contains("QuorumUnknown");
  }

  private static ObservedStates formed(int voters) {
    return ObservedStates.healthy(voters).formedInStatus(true);
  }

  private void restartFirstVoter() {
    var restart = new PlannedRestarts.Restart("evicted", ObservedStates.NOW);
    outage =
        new Outage(Optional.empty(), true, new PlannedRestarts(Map.of(new MemberId(1), restart)));
  }

  private String observe(ObservedStates state, Reason reason) {
    outage =
        outage.next(
            Plans.reconciliation(Ensembles.three(), state, reason),
            new StatusMetrics(List.of(), new TreeMap<>(), Optional.of(reason.text()), false));
    return outage.reason().orElseThrow();
  }
}
