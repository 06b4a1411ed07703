package dev.quorate.ensemble.validation.rule;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.model.job.BackupStorage;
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
        && storageOf(backup)
            .hasSameFilesAs(
                BackupStorageRules.toBackupStorage(spec.storage(), defaultPath(schedule, cluster)));
  }

  /** A restore may need other credentials, another identity, and the keys of later segments. */
  static boolean readsSameFiles(BackupStorage backup, BackupStorage restore) {
    return backup.path().equals(restore.path())
        && backup.type().id().equals(restore.type().id())
        && (backup.keySecret().isEmpty() || restore.keySecret().isPresent());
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
