package dev.quorate.planner;

import dev.quorate.facts.LiveObject;
import dev.quorate.facts.ObservedState;
import dev.quorate.model.Names;
import dev.quorate.model.Reason;
import dev.quorate.model.Topology;
import dev.quorate.plan.Blocker;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reports objects that the operator would correct if it were not paused, and that do harm
 * meanwhile. A paused operator writes nothing, because you may have edited them on purpose.
 */
final class PausedHazards {
  private PausedHazards() {}

  static Stream<Blocker> of(Names names, ObservedState state, Optional<Topology> topology) {
    boolean mayEvict = topology.filter(decided -> decided.maxUnavailable() > 0).isPresent();
    var closed =
        state.object("PodDisruptionBudget", names.disruptionBudget()).stream()
            .filter(budget -> mayEvict && budget.has(LiveObject.Flag.BLOCKS_EVICTIONS))
            .map(budget -> closedBudget(names, budget));
    var deleting =
        Stream.of(names.voters(), names.observers())
            .flatMap(name -> state.object("StatefulSet", name).stream())
            .filter(set -> set.managed() && set.has(LiveObject.Flag.DELETES_CLAIMS_WHEN_SCALED))
            .map(set -> deletingSet(names, set));
    return Stream.concat(closed, deleting);
  }

  private static Blocker closedBudget(Names names, LiveObject budget) {
    return Blocker.of(
        Reason.EVICTION_REFUSED,
        ("PodDisruptionBudget %s has maxUnavailable: 0 and blocks node drains and upgrades; set"
                + " spec.paused to false, or run: kubectl patch pdb %s -n %s --type=merge -p"
                + " '{\"spec\":{\"maxUnavailable\":1}}'")
            .formatted(budget.name(), budget.name(), names.namespace()));
  }

  private static Blocker deletingSet(Names names, LiveObject set) {
    return Blocker.of(
        Reason.PAUSED,
        ("StatefulSet %s has whenScaled: Delete, so scaling it down deletes PVCs; set spec.paused"
                + " to false, or run: kubectl patch sts %s -n %s -p"
                + " '{\"spec\":{\"persistentVolumeClaimRetentionPolicy\":{\"whenScaled\":\"Retain\"}}}'")
            .formatted(set.name(), set.name(), names.namespace()));
  }
}
