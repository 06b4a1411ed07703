package dev.quorate.backup.controller;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.backup.task.BackupTask;
import dev.quorate.backup.task.BackupTask.Mode;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;

/** Tells a ZookeeperBackup that takes a backup from one that refers to stored files. */
final class BackupOrigin {
  private static final String VELERO_RESTORE_LABEL = "velero.io/restore-name";
  private static final Comparator<ZookeeperBackup> OLDEST_FIRST =
      Comparator.<ZookeeperBackup, Instant>comparing(OwnedPods::creationTime)
          .thenComparing(OwnedPods::name);

  private BackupOrigin() {}

  /** Describes the resource for its pod. */
  static BackupTask.Resource toTaskResource(ZookeeperBackup backup) {
    return new BackupTask.Resource(
        backup.getMetadata().getUid(), OwnedPods.creationTime(backup), mode(backup));
  }

  static boolean takesBackup(ZookeeperBackup backup) {
    return mode(backup) == Mode.TAKE;
  }

  /**
   * Returns whether a restored resource must wait for an earlier one. Velero may restore hundreds,
   * and each pod needs a member's resources and downloads a whole backup.
   */
  static boolean awaitsItsTurn(ZookeeperBackup backup, Stream<ZookeeperBackup> all) {
    var namespace = backup.getMetadata().getNamespace();
    return mode(backup) == Mode.REATTACH
        && all.filter(other -> other.getMetadata().getNamespace().equals(namespace))
            .filter(other -> mode(other) == Mode.REATTACH && !BackupPhase.of(other).isFinished())
            .filter(other -> isForSameEnsemble(other, backup))
            .anyMatch(other -> OLDEST_FIRST.compare(other, backup) < 0);
  }

  private static boolean isForSameEnsemble(ZookeeperBackup other, ZookeeperBackup backup) {
    return other.getSpec() != null
        && Objects.equals(other.getSpec().clusterRef(), backup.getSpec().clusterRef());
  }

  /** Velero restores a resource with a new UID, and by default without its status. */
  private static Mode mode(ZookeeperBackup backup) {
    var labels = backup.getMetadata().getLabels();
    if (labels != null && labels.containsKey(VELERO_RESTORE_LABEL)) {
      return Mode.REATTACH;
    }
    var spec = backup.getSpec();
    return spec != null && Boolean.TRUE.equals(spec.importExisting()) ? Mode.IMPORT : Mode.TAKE;
  }
}
