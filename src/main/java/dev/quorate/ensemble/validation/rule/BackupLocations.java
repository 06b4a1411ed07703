package dev.quorate.ensemble.validation.rule;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.model.BackupStorage;
import io.fabric8.kubernetes.api.model.HasMetadata;

/** Compares where backups and schedules store their files, including the default path. */
public final class BackupLocations {
  private BackupLocations() {}

  /** Whether a schedule archives the transaction log that continues a backup. */
  public static boolean archivesLogFor(ZookeeperBackupSchedule schedule, ZookeeperBackup backup) {
    var spec = schedule.getSpec();
    var cluster = backup.getSpec().clusterRef().name().strip();
    return Boolean.TRUE.equals(spec.continuous())
        && spec.clusterRef() != null
        && spec.storage() != null
        && cluster.equals(spec.clusterRef().name().strip())
        && isSameLocation(
            storageOf(backup),
            BackupStorageRules.toBackupStorage(spec.storage(), defaultPath(schedule, cluster)));
  }

  private static boolean isSameLocation(BackupStorage one, BackupStorage other) {
    return one.path().equals(other.path())
        && one.pvcName().equals(other.pvcName())
        && one.bucket()
            .map(BackupStorage.Bucket::name)
            .equals(other.bucket().map(BackupStorage.Bucket::name));
  }

  /** Ignores the credentials and the identity, because a restore may need different ones. */
  static boolean readsSameFiles(BackupStorage one, BackupStorage other) {
    return isSameLocation(one, other)
        && one.keySecret().equals(other.keySecret())
        && one.bucket()
            .flatMap(BackupStorage.Bucket::endpoint)
            .equals(other.bucket().flatMap(BackupStorage.Bucket::endpoint));
  }

  static BackupStorage storageOf(ZookeeperBackup backup) {
    return BackupStorageRules.toBackupStorage(
        backup.getSpec().storage(),
        defaultPath(backup, backup.getSpec().clusterRef().name().strip()));
  }

  static String defaultPath(HasMetadata resource, String cluster) {
    return resource.getMetadata().getNamespace() + "/" + cluster;
  }
}
