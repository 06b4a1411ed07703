package dev.quorate.model.spec;

import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.MemberId;
import java.util.Map;
import java.util.Optional;

/**
 * A user's request to start a new history (one lineage of the ensemble's data): the ensemble
 * discards the data of the majority and continues from one member's data (disaster recovery) or
 * from a backup (in-place restore).
 *
 * @param member the member whose data becomes authoritative; all other members copy it
 * @param marker identifies the request, from the annotation value. Each marker is processed only
 *     once, whatever happens later
 * @param backup the backup to restore to that member first; empty for a recovery after a permanent
 *     loss of the majority, in which the member keeps its own data
 */
public record NewHistoryRequest(MemberId member, String marker, Optional<RestoreSource> backup) {

  /**
   * Returns the marker of a history that starts from a backup. No member name has this prefix, so
   * it cannot equal a recovery marker.
   */
  public static String restoreMarker(String annotation) {
    return "restore " + annotation;
  }

  /** Whether these annotations of the cluster resource still make this request. */
  public boolean isMadeBy(Map<String, String> annotations) {
    return marker.equals(
        backup.isPresent()
            ? restoreMarker(annotations.getOrDefault(Labels.RESTORE, ""))
            : annotations.get(Labels.RECOVER_FROM));
  }
}
