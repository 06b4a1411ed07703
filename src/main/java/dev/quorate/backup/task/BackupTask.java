package dev.quorate.backup.task;

import dev.quorate.model.job.StorageLocation;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The parameters that the operator passes as JSON to a pod that takes a backup or archives the
 * transaction log.
 *
 * @param name the name of the backup
 * @param cluster the {@code ZookeeperCluster} to back up, as {@code namespace/name}
 * @param uid the UID of that resource
 * @param history the ID of the ensemble's history (one lineage of its data); null until a recovery
 *     or in-place restore starts a new one
 * @param schedule the schedule that the backup belongs to; null for an on-demand backup
 * @param servers the server lines of the dynamic configuration, {@code server.1=…}
 * @param settings the members' {@code zoo.cfg} settings
 * @param keep which older backups of the schedule to retain; null to retain all
 * @param ordered when the operator created the pod, by the operator's clock
 * @param resource the ZookeeperBackup; null for a log archiver, and in the pods of earlier releases
 */
public record BackupTask(
    String name,
    String cluster,
    String uid,
    String history,
    String schedule,
    List<String> servers,
    Map<String, String> settings,
    StorageLocation place,
    RetentionLimits keep,
    Instant ordered,
    Resource resource) {
  /**
   * The setting with the path of a JAAS file, if members require a SASL login from other servers.
   */
  public static final String JAAS_FILE_SETTING = "jaasFile";

  /** The setting that is present if the only voter may return from a restart with TLS. */
  public static final String FOLLOWS_TO_TLS_SETTING = "followsToTls";

  /**
   * Retains the {@code last} newest backups, and all backups of the last {@code days} days.
   *
   * @param continuousSchedules the schedules that may need the log archive; null if unknown
   */
  public record RetentionLimits(int last, int days, List<String> continuousSchedules) {}

  /** The ZookeeperBackup for which a pod runs. */
  public record Resource(String uid, Instant created, Mode mode) {}

  /** How a ZookeeperBackup gets its files. */
  public enum Mode {
    /** It takes a new backup. */
    TAKE,
    /** It imports a stored backup of the ensemble. */
    IMPORT,
    /** Velero has restored it, so its files may be those of an ensemble with an earlier UID. */
    REATTACH
  }

  /**
   * Returns a copy without the fields whose change does not require a new pod. The pod learns the
   * current members from the leader.
   */
  public BackupTask withoutVolatileFields() {
    return new BackupTask(
        name, cluster, uid, history, schedule, List.of(), settings, place, keep, null, null);
  }
}
