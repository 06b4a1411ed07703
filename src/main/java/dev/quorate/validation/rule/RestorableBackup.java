package dev.quorate.validation.rule;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.api.ZookeeperBackupStatus;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.model.BackupStorage;
import dev.quorate.validation.subject.Quoted;
import dev.quorate.validation.subject.Refusal;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.Optional;

/**
 * Can a running ensemble go back to a backup? Its members are stopped for it, so it has to be one
 * that was read back from where it will be looked for.
 *
 * @param name that a person has written
 * @param found the resource of that name in the ensemble's namespace
 */
public record RestorableBackup(String name, Optional<ZookeeperBackup> found) {

  /**
   * What speaks against it.
   *
   * @param field in which the name stands
   * @param cluster that says where its backups are
   */
  public Optional<Refusal> objection(String field, ZookeeperCluster cluster, Instant now) {
    var taken =
        found
            .map(resource -> resource.getStatus())
            .map(ZookeeperBackupStatus::taken)
            .flatMap(BackupStorageRules::time);
    if (taken.isEmpty()) {
      return Optional.of(
          new Refusal(
              field,
              Quoted.of(name) + " is no completed ZookeeperBackup of this namespace",
              "write one that kubectl zk backups lists; for a file that is in the storage already, make"
                  + " a ZookeeperBackup of its name, which finds it"));
    }
    var restore = cluster.getSpec().restoreFrom();
    var place = place(found.orElseThrow());
    if (!place.equals(
        BackupStorageRules.storage(
            restore.storage(), path(cluster, cluster.getMetadata().getName())))) {
      return Optional.of(
          new Refusal(
              "spec.restoreFrom.storage",
              "is not where ZookeeperBackup %s is".formatted(name),
              "write the same as in its spec.storage, with path: " + place.path()));
    }
    return Optional.ofNullable(restore.until())
        .flatMap(BackupStorageRules::time)
        .filter(until -> until.isBefore(taken.get()) || until.isAfter(now))
        .map(until ->
            new Refusal(
                "spec.restoreFrom.until",
                "%s is not between ZookeeperBackup %s, taken at %s, and now"
                    .formatted(until, name, taken.get()),
                "remove it, or choose an older backup"));
  }

  /** Whether a schedule archives the transaction log that continues a backup. */
  public static boolean archivesLogFor(ZookeeperBackupSchedule schedule, ZookeeperBackup backup) {
    var spec = schedule.getSpec();
    var cluster = backup.getSpec().clusterRef().name().strip();
    return Boolean.TRUE.equals(spec.continuous())
        && spec.clusterRef() != null
        && spec.storage() != null
        && cluster.equals(spec.clusterRef().name().strip())
        && isSameFolder(
            place(backup), BackupStorageRules.storage(spec.storage(), path(schedule, cluster)));
  }

  private static boolean isSameFolder(BackupStorage one, BackupStorage other) {
    return one.path().equals(other.path())
        && one.claim().equals(other.claim())
        && one.bucket()
            .map(BackupStorage.Bucket::name)
            .equals(other.bucket().map(BackupStorage.Bucket::name));
  }

  private static BackupStorage place(ZookeeperBackup backup) {
    return BackupStorageRules.storage(
        backup.getSpec().storage(), path(backup, backup.getSpec().clusterRef().name().strip()));
  }

  private static String path(HasMetadata resource, String cluster) {
    return resource.getMetadata().getNamespace() + "/" + cluster;
  }
}
