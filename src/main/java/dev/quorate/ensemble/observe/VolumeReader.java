package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.VolumeFacts;
import dev.quorate.ensemble.state.VolumeFacts.Expansion;
import dev.quorate.model.kubernetes.PvcOrigin;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.spec.PvcSettings;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimCondition;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the requested size, the capacity and the volume expansion status of a PVC. */
final class VolumeReader {
  private static final String STORAGE = "storage";
  private static final String VELERO_RESTORE_LABEL = "velero.io/restore-name";
  private static final String FILE_SYSTEM_RESIZE_PENDING = "FileSystemResizePending";
  private static final Set<String> RESIZE_ERRORS =
      Set.of("ControllerResizeError", "NodeResizeError");
  private static final Set<String> INFEASIBLE_STATUSES =
      Set.of("ControllerResizeInfeasible", "NodeResizeInfeasible");

  private VolumeReader() {}

  static VolumeFacts read(PersistentVolumeClaim pvc, MemberId member, String template) {
    var meta = pvc.getMetadata();
    var status = Optional.ofNullable(pvc.getStatus());
    return new VolumeFacts(
        member,
        template,
        meta.getName(),
        meta.getUid(),
        meta.getResourceVersion(),
        Optional.ofNullable(pvc.getSpec().getStorageClassName()),
        pvc.getSpec().getResources().getRequests().get(STORAGE),
        status.map(PersistentVolumeClaimStatus::getCapacity).map(VolumeReader::size),
        status.map(VolumeReader::readExpansion).orElseGet(Expansion::none),
        PvcSettings.of(pvc),
        PvcOrigin.of(pvc).filter(_ -> waitsForEmptyVolume(pvc) && !pvc.isMarkedForDeletion()));
  }

  /**
   * Kubernetes sets the volume name when it binds a PVC, and never removes it. Velero restores a
   * PVC without that name, and fills its volume later.
   */
  private static boolean waitsForEmptyVolume(PersistentVolumeClaim pvc) {
    var spec = pvc.getSpec();
    return NullSafe.text(spec.getVolumeName()).isEmpty()
        && spec.getDataSource() == null
        && spec.getDataSourceRef() == null
        && spec.getSelector() == null
        && !NullSafe.labels(pvc.getMetadata()).containsKey(VELERO_RESTORE_LABEL);
  }

  private static Quantity size(Map<String, Quantity> capacity) {
    return capacity.get(STORAGE);
  }

  private static Expansion readExpansion(PersistentVolumeClaimStatus status) {
    var conditions =
        status.getConditions().stream().filter(c -> "True".equals(c.getStatus())).toList();
    return new Expansion(
        conditions.stream()
            .filter(c -> FILE_SYSTEM_RESIZE_PENDING.equals(c.getType()))
            .flatMap(VolumeReader::transitionTime)
            .findFirst(),
        conditions.stream()
            .filter(c -> RESIZE_ERRORS.contains(c.getType()))
            .map(VolumeReader::describe)
            .findFirst(),
        Optional.ofNullable(status.getAllocatedResourceStatuses())
            .map(statuses -> statuses.get(STORAGE))
            .filter(INFEASIBLE_STATUSES::contains)
            .isPresent());
  }

  private static Stream<Instant> transitionTime(PersistentVolumeClaimCondition condition) {
    return Stream.ofNullable(condition.getLastTransitionTime()).map(Instant::parse);
  }

  private static String describe(PersistentVolumeClaimCondition condition) {
    return condition.getMessage() == null
        ? condition.getType()
        : condition.getType() + ": " + condition.getMessage();
  }
}
