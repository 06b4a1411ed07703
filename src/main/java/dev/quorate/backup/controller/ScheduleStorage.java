package dev.quorate.backup.controller;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.ensemble.desired.object.Fingerprint;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Conditions;
import dev.quorate.runtime.resource.StatusConditions;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The storage of a schedule with a valid spec, and the evidence that it works. Any edit of {@code
 * spec.storage} or of the ensemble's name makes it a new storage, and so does a recreated PVC.
 *
 * @param pvc empty for a bucket, and if the PVC does not exist
 */
record ScheduleStorage(ZookeeperBackupSchedule schedule, Optional<PersistentVolumeClaim> pvc) {
  /** Reads the PVC, which no informer has, because it lacks the operator's labels. */
  static ScheduleStorage read(ZookeeperBackupSchedule schedule, KubernetesClient client) {
    var namespace = schedule.getMetadata().getNamespace();
    return new ScheduleStorage(
        schedule,
        pvcName(schedule).flatMap(name -> new BackupPvcPlacement(client).find(namespace, name)));
  }

  static Optional<String> pvcName(ZookeeperBackupSchedule schedule) {
    return Optional.ofNullable(schedule.getSpec().storage().claimName()).map(String::strip);
  }

  /** Returns the fingerprint in the status; null if there is none. */
  static String recordedFingerprint(ZookeeperBackupSchedule schedule) {
    return schedule.getStatus() == null ? null : schedule.getStatus().checkedStorage();
  }

  String fingerprint() {
    return Fingerprint.of(
        List.of(
            cluster().getName(),
            schedule.getSpec().storage(),
            pvc.map(claim -> claim.getMetadata().getUid()).orElse("")));
  }

  private ResourceID cluster() {
    return EnsembleLookup.clusterId(schedule, schedule.getSpec().clusterRef());
  }

  boolean isKnownToWork(Stream<ZookeeperBackup> backups) {
    return fingerprint().equals(recordedFingerprint(schedule))
        || hasArchivedWithoutRecord()
        || backups.anyMatch(this::hasStored);
  }

  /** Earlier releases recorded no fingerprint, but their log pods have used the storage. */
  private boolean hasArchivedWithoutRecord() {
    var status = schedule.getStatus();
    return status != null
        && status.checkedStorage() == null
        && StatusConditions.isReady(status.conditions(), schedule.getMetadata().getGeneration())
        && Conditions.find(status.conditions(), LogArchiveStatus.TYPE)
            .filter(Conditions::isTrue)
            .isPresent();
  }

  private boolean hasStored(ZookeeperBackup backup) {
    var spec = backup.getSpec();
    return BackupPhase.of(backup) == BackupPhase.COMPLETED
        && spec != null
        && EnsembleLookup.refersTo(cluster(), backup, spec.clusterRef())
        && schedule.getSpec().storage().equals(spec.storage())
        && pvc.map(OwnedPods::creationTime)
            .filter(ScheduledBackups.takenAt(backup)::isBefore)
            .isEmpty();
  }

  Optional<ConditionValue> findMissingPvc() {
    return pvcName(schedule)
        .filter(_ -> pvc.isEmpty())
        .map(name ->
            ConditionValue.ofFalse(
                Reason.STORAGE_UNAVAILABLE,
                "PVC %s does not exist; create it, or correct spec.storage.claimName"
                    .formatted(name)));
  }

  /** Only the pods that mount a deleted PVC keep it, and no new pod can mount it. */
  Optional<ConditionValue> findDeletion() {
    return pvc.filter(PersistentVolumeClaim::isMarkedForDeletion)
        .map(claim ->
            ConditionValue.ofFalse(
                Reason.STORAGE_TERMINATING,
                "PVC %s is being deleted, so no backup can start, and its backups can be lost as soon as no pod mounts it%s"
                    .formatted(OwnedPods.name(claim), describeRescue(claim))));
  }

  private static String describeRescue(PersistentVolumeClaim claim) {
    return Optional.ofNullable(claim.getSpec().getVolumeName())
        .map(volume ->
            "; to keep them, run this before you edit the schedule or delete its pods: "
                + ShellLine.format(
                    "kubectl patch pv %s -p %s",
                    volume, "{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}"))
        .orElse("");
  }
}
