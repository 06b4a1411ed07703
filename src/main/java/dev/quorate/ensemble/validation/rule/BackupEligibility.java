package dev.quorate.ensemble.validation.rule;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupStatus;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.Timestamps;
import dev.quorate.model.job.RestoreSource;
import java.time.Instant;
import java.util.Optional;

/**
 * Checks whether a running ensemble can be restored in place from a backup. The restore stops all
 * members, so the backup must have been completed and read back from the same storage that the
 * restore will use.
 *
 * @param name the backup name that the user specified
 * @param backupResource the ZookeeperBackup with that name in the ensemble's namespace
 */
public record BackupEligibility(String name, Optional<ZookeeperBackup> backupResource) {

  /**
   * Returns why the backup cannot be restored, or empty if it can.
   *
   * @param field the field that contains the backup name, for the message
   * @param cluster the cluster whose {@code spec.restoreFrom} defines the storage
   * @param hasQuorum whether the ensemble is serving
   */
  public Optional<Violation> findViolation(
      String field, ZookeeperCluster cluster, boolean hasQuorum, Instant now) {
    var taken =
        backupResource
            .map(resource -> resource.getStatus())
            .map(ZookeeperBackupStatus::taken)
            .flatMap(Timestamps::parse);
    if (taken.isEmpty()) {
      return Optional.of(
          new Violation(
              field,
              MessageValues.quote(name) + " is not a completed ZookeeperBackup in this namespace",
              "use a name from kubectl zk backups. To import a backup of this ensemble from the"
                  + " backup storage, create a ZookeeperBackup with its name and"
                  + " spec.importExisting: true. A recreated"
                  + " ZookeeperCluster is a different ensemble: restore the backups of its"
                  + " predecessor into a new one, with spec.restoreFrom.backup"));
    }
    var restore = cluster.getSpec().restoreFrom();
    var storage = BackupLocations.storageOf(backupResource.orElseThrow());
    var source =
        BackupStorageRules.toBackupStorage(
            restore.storage(),
            BackupLocations.defaultPath(cluster, cluster.getMetadata().getName()));
    if (!BackupLocations.readsSameFiles(storage, source)) {
      return Optional.of(
          new Violation(
              "spec.restoreFrom.storage",
              "differs from the storage of ZookeeperBackup %s%s"
                  .formatted(
                      name,
                      findOtherEnsemble(cluster)
                          .map(other -> ", which is a backup of a different ensemble, " + other)
                          .orElse("")),
              "to restore that data, copy spec.storage from that backup, with path: "
                  + storage.path()));
    }
    if (hasQuorum && replaysWholeArchive(cluster)) {
      return Optional.of(
          new Violation(
              "spec.restoreFrom.until",
              "is Latest, so the restore would replay every write since the backup, including any that you want to undo",
              "remove that field to restore only the backup, or set it to a time"));
    }
    return Optional.ofNullable(restore.until())
        .flatMap(Timestamps::parse)
        .filter(until -> until.isBefore(taken.get()) || until.isAfter(now))
        .map(until ->
            new Violation(
                "spec.restoreFrom.until",
                "%s is in the future or before ZookeeperBackup %s, which was taken at %s"
                    .formatted(until, name, taken.get()),
                "correct or remove the target time, or choose an older backup"));
  }

  /** Returns the name of the ensemble that the backup was taken from, unless it is this one. */
  public Optional<String> findOtherEnsemble(ZookeeperCluster cluster) {
    return backupResource
        .map(backup -> backup.getSpec().clusterRef().name().strip())
        .filter(source -> !source.equals(cluster.getMetadata().getName()));
  }

  /** Whether {@code spec.restoreFrom.until} is Latest, as it may still be after a failover. */
  public static boolean replaysWholeArchive(ZookeeperCluster cluster) {
    return Optional.ofNullable(cluster.getSpec().restoreFrom().until())
        .flatMap(BackupStorageRules::parseTargetTime)
        .filter(RestoreSource.LATEST::equals)
        .isPresent();
  }
}
