package dev.quorate.ensemble.planner.recovery;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.spec.Ensemble;
import java.util.List;

/**
 * Delays a restore that replays the archive into a recreated ensemble, while the log pod of the
 * deleted one runs. That pod may have writes that are not in the archive yet.
 */
public final class KeptLogPodCheck {
  private KeptLogPodCheck() {}

  /** Returns one blocker for each such pod. They are observed only before members are created. */
  public static List<Blocker> findBlockers(
      Ensemble ensemble, ObservedState state, boolean isFormed) {
    if (isFormed || ensemble.requests().restore().filter(RestoreSource::replaysLog).isEmpty()) {
      return List.of();
    }
    var namespace = ensemble.names().namespace();
    return state.objects().stream()
        .filter(object -> object.has(LiveObject.Flag.ARCHIVES_LOG))
        .map(LiveObject::name)
        .map(pod ->
            Blocker.of(
                Reason.RESTORE_PENDING,
                "the restore waits until pod %s has stored the last writes of the deleted ensemble; to check for upload errors, run %s. To restore without those writes, delete that pod"
                    .formatted(pod, ShellLine.format("kubectl logs %s -n %s", pod, namespace))))
        .toList();
  }
}
