package dev.quorate.ensemble.planner.policy;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.ChangeSlot;
import dev.quorate.ensemble.plan.DisruptionBlocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.model.Reason;
import java.time.Instant;
import java.util.Optional;

/**
 * Blocks a disruption until the ensemble holds a {@link ChangeSlot}, which limits how many
 * ensembles the operator changes at the same time. This gate is checked last, so that an ensemble
 * requests a slot only when it can use it immediately. The ensemble that is next in the queue is
 * reconciled often. The other waiting ensembles are not, and their status message does not change
 * when a slot is passed on.
 */
public final class ChangeSlotGate {
  private ChangeSlotGate() {}

  public static Optional<DisruptionBlocker> findBlocker(
      PlanInput input, RuleResult.Disrupt disruption) {
    return findBlocker(input);
  }

  public static Optional<DisruptionBlocker> findBlocker(PlanInput input) {
    return switch (input.slot()) {
      case ChangeSlot.Granted _ -> Optional.empty();
      case ChangeSlot.Queued queued ->
          Optional.of(
              new DisruptionBlocker(
                  Blocker.of(Reason.WAITING_FOR_TURN, message(queued)),
                  queued.isNext() ? input.state().now() : Instant.MAX));
    };
  }

  private static String message(ChangeSlot.Queued slot) {
    return slot.isNext()
        ? "this cluster is next in the queue; waiting for the operator to finish changing "
            + String.join(", ", slot.holders())
        : ("queued behind other clusters; the operator changes at most %d"
                + " at a time (QUORATE_CONCURRENT_CHANGES)")
            .formatted(slot.limit());
  }
}
