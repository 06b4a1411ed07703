package dev.quorate.ensemble.planner.recovery;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.spec.Ensemble;
import java.util.Optional;

/**
 * Explains a recovery whose surviving member finds no node. A StatefulSet also starts all lower
 * ordinals, and with a required anti-affinity, one of those pods can take the only node on which
 * the survivor's volume is available.
 */
public final class UnscheduledSurvivor {
  private UnscheduledSurvivor() {}

  /** Returns a notice, which holds no action back. */
  public static Optional<Blocker> findNotice(Ensemble ensemble, ObservedState state) {
    var scheduled =
        state.pods().filter(pod -> pod.placement().node().isPresent()).map(PodFacts::name).toList();
    return ensemble
        .requests()
        .newHistory()
        .filter(request -> request.backup().isEmpty() && !state.quorum().isAvailable())
        .filter(request -> NewHistoryProgress.hasStarted(request, state))
        .flatMap(request -> state.member(request.member()).pod())
        .filter(survivor -> !scheduled.isEmpty() && !scheduled.contains(survivor.name()))
        .map(survivor ->
            Blocker.of(
                Reason.RECOVERING,
                survivor.name(),
                "the pod is not scheduled, and %s may have taken its node or zone; see docs/how-to/disaster-recovery.md"
                    .formatted(String.join(" or ", scheduled))));
  }
}
