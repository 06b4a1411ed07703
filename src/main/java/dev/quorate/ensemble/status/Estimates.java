package dev.quorate.ensemble.status;

import dev.quorate.api.EstimatesStatus;
import dev.quorate.ensemble.state.DataTimes;
import dev.quorate.ensemble.state.StableAddressFacts;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Computes {@code status.estimates}. The previous values stay until one of them is off by a
 * quarter, so that slowly growing data causes few status updates (invariant I12).
 */
final class Estimates {
  /** The time to replace a pod and to start a server without data, if the image is on the node. */
  private static final Duration POD_START = Duration.ofSeconds(6);

  private static final double TOLERANCE = 0.25;
  private static final int PAUSE_STEP_MILLIS = 100;

  private Estimates() {}

  /** Returns the previous value while the spec is invalid or no member reports its data size. */
  static Optional<EstimatesStatus> of(ConditionInput input, Optional<EstimatesStatus> previous) {
    return input
        .ensemble()
        .flatMap(ensemble -> DataTimes.of(input.state()).map(t -> compute(input, ensemble, t)))
        .filter(current -> previous.filter(old -> isClose(old, current)).isEmpty())
        .or(() -> previous);
  }

  private static EstimatesStatus compute(ConditionInput input, Ensemble ensemble, DataTimes times) {
    var restart = POD_START.plus(times.load());
    // Without other voters, nobody serves while the leader restarts.
    var pause = times.writePause().plus(ensemble.voterIds().size() == 1 ? restart : Duration.ZERO);
    return new EstimatesStatus(
        Math.round((double) pause.toMillis() / PAUSE_STEP_MILLIS) * PAUSE_STEP_MILLIS,
        restart.toSeconds(),
        POD_START.plus(times.fullSync()).toSeconds(),
        rollingRestart(input, ensemble, restart).toSeconds(),
        times.isMeasured() ? "Measured" : "DataSize");
  }

  /** The last member also waits until clients have the new address of the first one. */
  private static Duration rollingRestart(
      ConditionInput input, Ensemble ensemble, Duration restart) {
    int members = ensemble.voterIds().size() + ensemble.desiredIds(Role.OBSERVER).size();
    if (members == 1) {
      return restart;
    }
    var between =
        restart.multipliedBy(members - 2L).plusSeconds(ensemble.rollout().canarySoakSeconds());
    boolean waitsForDns =
        input.state().podNames().activeSince().isEmpty()
            && between.compareTo(StableAddressFacts.DNS_CACHE_TTL) < 0;
    return restart.multipliedBy(2).plus(waitsForDns ? StableAddressFacts.DNS_CACHE_TTL : between);
  }

  private static boolean isClose(EstimatesStatus old, EstimatesStatus current) {
    return Stream.<Function<EstimatesStatus, Long>>of(
            EstimatesStatus::writePauseMillis,
            EstimatesStatus::memberRestartSeconds,
            EstimatesStatus::memberJoinSeconds,
            EstimatesStatus::rollingRestartSeconds)
        .allMatch(field ->
            field.apply(old) != null
                && Math.abs(field.apply(current) - field.apply(old))
                    <= TOLERANCE * field.apply(old));
  }
}
