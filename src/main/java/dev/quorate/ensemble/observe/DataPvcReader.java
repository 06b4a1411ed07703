package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.DataPvcFacts;
import dev.quorate.ensemble.state.RepairMark;
import dev.quorate.model.kubernetes.DataLayout;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.quorum.MemberId;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Arrays;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Converts a member's data PVC, and the records in its annotations, to {@link DataPvcFacts}. The
 * records show, for example, that the ensemble has had a quorum, that the member has left it, or
 * that a repair has started.
 */
final class DataPvcReader {
  private DataPvcReader() {}

  /**
   * @param logPvc the PVC of the member's transaction log volume, if it has one
   */
  static DataPvcFacts read(
      PersistentVolumeClaim pvc, MemberId member, Optional<PersistentVolumeClaim> logPvc) {
    var meta = pvc.getMetadata();
    var annotations = NullSafe.annotations(meta);
    return new DataPvcFacts(
        meta.getName(),
        member,
        meta.getUid(),
        new DataPvcFacts.Records(
            Optional.ofNullable(annotations.get(Labels.FORMED)),
            parseMemberIds(annotations.getOrDefault(Labels.MEMBERS, "")),
            Optional.ofNullable(annotations.get(Labels.LEFT)),
            annotations.getOrDefault(Labels.RESTORE_FROM, ""),
            Optional.ofNullable(annotations.get(Labels.JOINED_POD)),
            Optional.ofNullable(annotations.get(Labels.LAYOUT)).flatMap(DataLayout::parse),
            AccessRulesStage.parse(annotations.get(Labels.ACCESS_RULES))
                == AccessRulesStage.REQUIRED),
        isBeingDeleted(pvc) || logPvc.map(DataPvcReader::isBeingDeleted).orElse(false),
        Optional.ofNullable(annotations.get(Labels.REPAIR)).flatMap(RepairMark::parse),
        Optional.ofNullable(annotations.get(Labels.REPLACE)));
  }

  /**
   * The UID of the pod on which the user requested the replacement of this PVC; empty once the PVC
   * is being deleted.
   */
  static Optional<String> replaceRequestPodUid(PersistentVolumeClaim pvc) {
    return Optional.ofNullable(NullSafe.annotations(pvc.getMetadata()).get(Labels.REPLACE))
        .filter(_ -> !isBeingDeleted(pvc));
  }

  /**
   * A PVC that is owned by a pod counts as being deleted, because it is garbage-collected with that
   * pod.
   */
  private static boolean isBeingDeleted(PersistentVolumeClaim pvc) {
    var owners = pvc.getMetadata().getOwnerReferences();
    return pvc.getMetadata().getDeletionTimestamp() != null
        || (owners != null && owners.stream().anyMatch(o -> "Pod".equals(o.getKind())));
  }

  /** Skips invalid IDs. The record still shows that the ensemble has formed. */
  private static SortedSet<MemberId> parseMemberIds(String text) {
    SortedSet<MemberId> ids = new TreeSet<>();
    Arrays.stream(text.split(","))
        .map(String::strip)
        .filter(t -> t.matches("\\d{1,3}"))
        .map(Integer::parseInt)
        .filter(id -> id >= MemberId.MIN_VALUE && id <= MemberId.MAX_VALUE)
        .forEach(id -> ids.add(new MemberId(id)));
    return ids;
  }
}
