package dev.quorate.ensemble.planner.policy;

import dev.quorate.ensemble.desired.config.ZooCfg;
import dev.quorate.ensemble.desired.pod.KubeletProbes;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.DisruptionBlocker;
import dev.quorate.ensemble.plan.PendingStep;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.state.DataTimes;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.Role;
import java.time.Instant;
import java.util.Optional;

/**
 * Holds a change while {@code initLimit}, which also extends the startup probe, is too short for
 * the data. Members would otherwise time out during an election, a sync or a start, and repeat it
 * endlessly. The gate checks the desired values, so the change that raises them may start: the
 * followers get the new {@code initLimit} before the leader restarts.
 */
public final class TimeoutGate {
  private TimeoutGate() {}

  public static Optional<DisruptionBlocker> findBlocker(
      PlanInput input, RuleResult.Disrupt disruption) {
    var kind = PendingStep.Kind.of(disruption.action(), disruption.stage().reason());
    return DataTimes.of(input.state())
        .filter(_ -> kind != PendingStep.Kind.GROW_VOLUME)
        .flatMap(times -> checkInitLimit(input, times))
        .map(message ->
            new DisruptionBlocker(Blocker.of(Reason.TIMEOUT_TOO_SHORT, message), Instant.MAX));
  }

  private static Optional<String> checkInitLimit(PlanInput input, DataTimes times) {
    var limit =
        remainsSingleServer(input)
            ? KubeletProbes.startupTime(input.ensemble())
            : ZooCfg.initLimit(input.ensemble());
    return limit.compareTo(times.requiredInitLimit()) >= 0
        ? Optional.empty()
        : Optional.of(
            ("loading and storing the data takes more than half of the %d s allowed, so"
                    + " a start, an election or a sync could time out repeatedly; set spec.config.initLimit to %d")
                .formatted(
                    limit.toSeconds(),
                    times.recommendedInitLimit(ZooCfg.tickTime(input.ensemble()).toMillis())));
  }

  /** A single server syncs with nobody, so only its startup probe limits it. */
  private static boolean remainsSingleServer(PlanInput input) {
    return input.topology().servers().size() == 1
        && input.ensemble().voterIds().size() == 1
        && input.ensemble().desiredIds(Role.OBSERVER).isEmpty();
  }
}
