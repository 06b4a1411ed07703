package dev.quorate.ensemble.desired.pod;

import dev.quorate.ensemble.desired.object.PodParts;
import dev.quorate.model.BackupStorage;
import dev.quorate.model.BackupStorageType;
import dev.quorate.model.ProxySecretKey;
import dev.quorate.model.S3SecretKey;
import dev.quorate.model.job.BackupEnvVar;
import dev.quorate.model.job.StorageLocation;
import dev.quorate.model.job.TaskJson;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvFromSourceBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the volumes, mounts and environment variables that give a container access to the backup
 * storage (a PVC or object storage) and to the encryption key.
 */
public final class BackupStorageAccess {
  private static final String VOLUME = "quorate-backups";
  private static final String MOUNT_PATH = "/quorate/backups";

  private static final String SECRET_VOLUME = "quorate-store";
  private static final String SECRET_MOUNT_PATH = "/quorate/store";
  private static final String PROXY_VOLUME = "quorate-proxy";
  private static final String PROXY_MOUNT_PATH = "/quorate/proxy";

  private static final String KEY_VOLUME = "quorate-key";
  private static final String KEY_MOUNT_PATH = "/quorate/key";

  /**
   * These keys are also injected as environment variables, so that a pod whose Secret lacks one
   * fails to start with a clear message.
   */
  private static final List<S3SecretKey> REQUIRED_S3_KEYS =
      List.of(S3SecretKey.ACCESS_KEY_ID, S3SecretKey.SECRET_ACCESS_KEY);

  private BackupStorageAccess() {}

  private static EnvVar envVar(BackupEnvVar name, String value) {
    return PodParts.envVar(name.variableName(), value);
  }

  /** Returns the location of the backups as seen from inside the container. */
  public static StorageLocation location(BackupStorage storage) {
    return switch (storage.type()) {
      case BackupStorageType.Pvc _ -> StorageLocation.onPvc(storage.path(), MOUNT_PATH);
      case BackupStorageType.S3 s3 ->
          StorageLocation.inS3(storage.path(), s3, SECRET_MOUNT_PATH, PROXY_MOUNT_PATH);
      case BackupStorageType.Cloud cloud ->
          StorageLocation.inCloud(storage.path(), cloud, SECRET_MOUNT_PATH, PROXY_MOUNT_PATH);
    };
  }

  /**
   * Returns the Secret of an Azure or Google storage as a source of variables. The program ignores
   * them, but the pod then waits for a missing Secret and names it, whichever entries it needs.
   */
  public static List<EnvFromSource> requiredSecrets(BackupStorage storage) {
    return storage.type() instanceof BackupStorageType.Cloud cloud
        ? cloud.secret().map(BackupStorageAccess::withUnusedPrefix).stream().toList()
        : List.of();
  }

  private static EnvFromSource withUnusedPrefix(String secret) {
    return new EnvFromSourceBuilder()
        .withPrefix("QUORATE_STORAGE_")
        .withNewSecretRef(secret, null)
        .build();
  }

  /** Returns the variables with the task and with the values from Secrets. */
  public static List<EnvVar> environment(Record task, BackupStorage storage) {
    var env = new ArrayList<EnvVar>();
    env.add(envVar(BackupEnvVar.TASK, TaskJson.write(task)));
    secretName(storage)
        .filter(_ -> storage.type() instanceof BackupStorageType.S3)
        .ifPresent(secret ->
            REQUIRED_S3_KEYS.forEach(key -> env.add(secretEnvVar(key.key(), secret, key.key()))));
    storage
        .keySecret()
        .ifPresent(secret ->
            env.add(
                secretEnvVar(
                    BackupEnvVar.KEY.variableName(), secret, BackupStorage.ENCRYPTION_KEY_ENTRY)));
    // A pod whose Secret is missing then fails to start with a message that names the Secret.
    var proxyUrl = ProxySecretKey.URL.key();
    proxySecretName(storage).ifPresent(secret -> env.add(secretEnvVar(proxyUrl, secret, proxyUrl)));
    return env;
  }

  private static EnvVar secretEnvVar(String variable, String secret, String key) {
    return new EnvVarBuilder()
        .withName(variable)
        .withNewValueFrom()
        .withNewSecretKeyRef(key, secret, null)
        .endValueFrom()
        .build();
  }

  private static Optional<String> secretName(BackupStorage storage) {
    return switch (storage.type()) {
      case BackupStorageType.Pvc _ -> Optional.empty();
      case BackupStorageType.S3 s3 -> s3.secret();
      case BackupStorageType.Cloud cloud -> cloud.secret();
    };
  }

  private static Optional<String> proxySecretName(BackupStorage storage) {
    return switch (storage.type()) {
      case BackupStorageType.Pvc _ -> Optional.empty();
      case BackupStorageType.S3 s3 -> s3.proxy().flatMap(BackupStorageType.Proxy::secret);
      case BackupStorageType.Cloud cloud -> cloud.proxy().flatMap(BackupStorageType.Proxy::secret);
    };
  }

  public static List<VolumeMount> mounts(BackupStorage storage) {
    var pvc = storage.pvcName().map(_ -> PodParts.mount(VOLUME, MOUNT_PATH));
    var secret =
        secretName(storage).map(_ -> PodParts.readOnlyMount(SECRET_VOLUME, SECRET_MOUNT_PATH));
    var proxy =
        proxySecretName(storage).map(_ -> PodParts.readOnlyMount(PROXY_VOLUME, PROXY_MOUNT_PATH));
    return Stream.of(pvc, secret, proxy).flatMap(Optional::stream).toList();
  }

  public static List<Volume> volumes(BackupStorage storage) {
    var pvc =
        storage
            .pvcName()
            .map(name ->
                new VolumeBuilder()
                    .withName(VOLUME)
                    .withNewPersistentVolumeClaim(name, null)
                    .build());
    var secret = secretName(storage).map(name -> secretVolume(name, storage.type()));
    var proxy = proxySecretName(storage).map(BackupStorageAccess::proxySecretVolume);
    return Stream.of(pvc, secret, proxy).flatMap(Optional::stream).toList();
  }

  /** Also mounts the encryption key as a file, so that a long-running pod sees a rotated key. */
  public static PodBuilder withKeyAsFile(PodBuilder pod, String secret) {
    var keys = List.of(BackupStorage.ENCRYPTION_KEY_ENTRY);
    return pod.editSpec()
        .addToVolumes(PodParts.optionalSecretVolume(KEY_VOLUME, secret, keys))
        .editFirstContainer()
        .addToEnv(envVar(BackupEnvVar.KEY_SECRET, KEY_MOUNT_PATH))
        .addToVolumeMounts(PodParts.readOnlyMount(KEY_VOLUME, KEY_MOUNT_PATH))
        .endContainer()
        .endSpec();
  }

  /**
   * The volume is optional, because a missing environment variable gives a clearer error than a
   * missing volume.
   */
  private static Volume secretVolume(String secret, BackupStorageType type) {
    var keys =
        type instanceof BackupStorageType.Cloud cloud
            ? cloud.vendor().secretKeys()
            : Stream.of(S3SecretKey.values()).map(S3SecretKey::key).toList();
    return PodParts.optionalSecretVolume(SECRET_VOLUME, secret, keys);
  }

  private static Volume proxySecretVolume(String secret) {
    var keys = Stream.of(ProxySecretKey.values()).map(ProxySecretKey::key).toList();
    return PodParts.optionalSecretVolume(PROXY_VOLUME, secret, keys);
  }
}
