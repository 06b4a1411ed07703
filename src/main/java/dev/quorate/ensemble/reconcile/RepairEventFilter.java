package dev.quorate.ensemble.reconcile;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.status.ReconcileSummary;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Keeps the operator's own updates from being reported as repairs. An object can differ because an
 * operator of a different release, or with different settings, has written it. So a difference
 * counts only after this process has seen the objects of the ensemble up to date.
 */
final class RepairEventFilter {
  private final Set<ResourceID> seenUpToDate;

  RepairEventFilter(PerClusterState memory) {
    this.seenUpToDate = Collections.newSetFromMap(memory.newMap());
  }

  /** Returns the completed actions that may cause an event. */
  List<Action> reportableActions(ResourceID id, ReconcileSummary result) {
    if (!(result.effective() instanceof ReconcileSummary.Planned planned)) {
      return List.of();
    }
    if (isUpToDate(planned)) {
      seenUpToDate.add(id);
    }
    return planned.executionResult().done().stream()
        .filter(action -> !AcceptedSpec.isRecordedBy(action))
        .filter(action -> seenUpToDate.contains(id) || !mayBeUpgrade(action, planned.state()))
        .toList();
  }

  /** A plan without the StatefulSet, as for a paused ensemble, has not compared all objects. */
  private static boolean isUpToDate(ReconcileSummary.Planned planned) {
    var execution = planned.executionResult();
    return planned.plan().actions().stream()
            .anyMatch(action -> action instanceof Action.Apply(StatefulSet _))
        && execution.failure().isEmpty()
        && execution.done().stream().noneMatch(Action.Apply.class::isInstance);
  }

  /** The edits of a StatefulSet name their author. */
  private static boolean mayBeUpgrade(Action action, ObservedState state) {
    if (action instanceof Action.Apply(StatefulSet _)) {
      return state.statefulSets().values().stream()
          .flatMap(set -> set.edits().stream())
          .noneMatch(edit -> edit.isManual() || edit.scaled());
    }
    return action instanceof Action.Apply;
  }
}
