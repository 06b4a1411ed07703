package dev.quorate.ensemble.planner.volume;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.health.FormationState;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reports the deleted PVCs of a stopped ensemble. No pod delays their deletion, and no member
 * reports the loss before the next start.
 */
public final class MissingPvcs {

  private MissingPvcs() {}

  /** Returns a notice for each such PVC. The notices hold no action back. */
  public static List<Blocker> findNotices(Ensemble ensemble, ObservedState state) {
    if (!ensemble.requests().stopped() || !FormationState.of(state).isFormed()) {
      return List.of();
    }
    return state.recordedServers().stream()
        .filter(ensemble.names()::isManaged)
        .map(ServerLine::id)
        .flatMap(id -> findNotices(id, ensemble, state))
        .toList();
  }

  private static Stream<Blocker> findNotices(MemberId id, Ensemble ensemble, ObservedState state) {
    return state.statefulSet(id.role()).stream()
        .flatMap(set -> set.claimTemplates().stream())
        .map(template -> ensemble.names().pvc(template.getMetadata().getName(), id))
        .filter(pvc -> state.findObject("PersistentVolumeClaim", pvc).isEmpty())
        .map(pvc ->
            Blocker.of(
                Reason.OBJECT_MISSING,
                ensemble.names().pod(id),
                ("PVC %s does not exist; restore it before you start the ensemble, or this member"
                        + " needs a quorum of the other voters to get its data back")
                    .formatted(pvc)));
  }
}
