package dev.quorate.ensemble.planner.policy;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.DisruptionBlocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.model.Reason;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Optional;

/**
 * Blocks a disruption outside the maintenance windows in {@code spec.rollout.windows}. The message
 * gives the next opening as an absolute time, so that the status does not change before then.
 */
public final class MaintenanceWindowGate {
  private MaintenanceWindowGate() {}

  public static Optional<DisruptionBlocker> findBlocker(
      PlanInput input, RuleResult.Disrupt disruption) {
    var windows = input.ensemble().rollout().windows();
    Instant now = input.state().now();
    return windows.isOpen(now)
        ? Optional.empty()
        : Optional.of(findBlocker(windows.nextOpening(now)));
  }

  private static DisruptionBlocker findBlocker(Optional<ZonedDateTime> opening) {
    String message =
        opening
            .map(time -> "the next maintenance window (spec.rollout.windows) opens at " + time)
            .orElse(
                "no maintenance window in spec.rollout.windows will ever"
                    + " open; correct or remove the schedules");
    return new DisruptionBlocker(
        Blocker.of(Reason.WAITING_FOR_WINDOW, message),
        opening.map(ZonedDateTime::toInstant).orElse(Instant.MAX));
  }
}
