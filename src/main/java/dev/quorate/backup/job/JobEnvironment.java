package dev.quorate.backup.job;

import dev.quorate.backup.format.MountedSecret;
import dev.quorate.backup.storage.BackupKey;
import dev.quorate.backup.task.BackupTask;
import dev.quorate.backup.task.StorageCheckTask;
import dev.quorate.backup.task.SubtreeTask;
import dev.quorate.model.job.BackupEnvVar;
import dev.quorate.model.job.BackupStorage;
import dev.quorate.model.job.RestoreParameters;
import dev.quorate.model.job.RestoreTask;
import dev.quorate.model.job.SecretMounts;
import dev.quorate.model.job.TaskJson;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the task, the pod address and the encryption key that the operator passes to a backup, log
 * archive or restore container in environment variables.
 */
public record JobEnvironment(Map<String, String> variables) {

  private Optional<String> find(BackupEnvVar name) {
    return Optional.ofNullable(variables.get(name.variableName())).filter(text -> !text.isEmpty());
  }

  private String get(BackupEnvVar name) {
    return find(name)
        .orElseThrow(
            () -> new IllegalStateException(name.variableName() + " is not set in this pod"));
  }

  /** Returns the address at which members can reach this pod. */
  public String address() {
    return get(BackupEnvVar.ADDRESS);
  }

  /**
   * Returns the backup encryption key; empty if none is configured.
   *
   * @throws IOException if the key is invalid
   */
  public Optional<BackupKey> key() throws IOException {
    var directory = find(BackupEnvVar.KEY_SECRET);
    var text =
        directory.isPresent()
            ? readKey(Path.of(directory.get()))
            : variables.get(BackupEnvVar.KEY.variableName());
    // An empty text is an invalid key, and must not turn off the encryption.
    return text == null ? Optional.empty() : Optional.of(BackupKey.parse(text));
  }

  /** Reads the file each time, because a log pod outlives a key. */
  private static String readKey(Path directory) throws IOException {
    var secret = new MountedSecret(directory, "the Secret in keySecretName");
    return secret
        .find(BackupStorage.ENCRYPTION_KEY_ENTRY)
        .orElseThrow(() ->
            new IOException(
                "%s does not exist, or has no value for %s; create or correct it"
                    .formatted(secret.description(), BackupStorage.ENCRYPTION_KEY_ENTRY)));
  }

  /** Returns the Secrets of the backup storage that this container mounts. */
  public SecretMounts secrets() {
    return find(BackupEnvVar.SECRETS)
        .map(text -> TaskJson.read(text, SecretMounts.class))
        .orElse(new SecretMounts(List.of()));
  }

  /**
   * Returns the clock for a {@link #backupTask}: the node's clock, corrected if it is behind the
   * operator's.
   */
  public InstantSource clock(InstantSource nodeClock) {
    return new PodClock(nodeClock, backupTask().ordered(), System.nanoTime());
  }

  /** Returns the task of a pod that takes a backup or archives the transaction log. */
  public BackupTask backupTask() {
    return TaskJson.read(get(BackupEnvVar.TASK), BackupTask.class);
  }

  /** Returns the task of a pod that only reads a backup. */
  public RestoreParameters restoreRequest() {
    return TaskJson.read(get(BackupEnvVar.TASK), RestoreParameters.class);
  }

  /** Returns the task of a pod that checks a storage. */
  public StorageCheckTask storageCheckTask() {
    return TaskJson.read(get(BackupEnvVar.TASK), StorageCheckTask.class);
  }

  /** Returns the task of a pod that restores a subtree. */
  public SubtreeTask subtreeTask() {
    return TaskJson.read(get(BackupEnvVar.TASK), SubtreeTask.class);
  }

  /** Returns the task of a member that restores a backup. */
  public RestoreTask restoreTask() {
    return TaskJson.read(get(BackupEnvVar.TASK), RestoreTask.class);
  }

  /**
   * The clock of a backup pod: the node's clock, unless that is behind the operator's. A backup
   * with too early a timestamp would be mistaken for the data of an earlier point in time.
   *
   * @param podCreatedAt when the operator created the pod
   * @param startNanos the {@link System#nanoTime} of any moment after that
   */
  private record PodClock(InstantSource nodeClock, Instant podCreatedAt, long startNanos)
      implements InstantSource {
    @Override
    public Instant instant() {
      var nodeTime = nodeClock.instant();
      var earliest = podCreatedAt.plusNanos(System.nanoTime() - startNanos);
      return nodeTime.isBefore(earliest) ? earliest : nodeTime;
    }
  }
}
