package dev.quorate.ensemble.desired.pod;

import dev.quorate.ensemble.desired.object.PodParts;
import dev.quorate.model.job.BackupEnvVar;
import dev.quorate.model.job.BackupStorage;
import dev.quorate.model.job.BackupStorageType;
import dev.quorate.model.job.ProxySecretKey;
import dev.quorate.model.job.S3SecretKey;
import dev.quorate.model.job.SecretMounts;
import dev.quorate.model.job.StorageLocation;
import dev.quorate.model.job.TaskJson;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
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
   * A Secret with its volume. No entry becomes an environment variable, because the kubelet cannot
   * start a container with a value that is not UTF-8.
   */
  private record SecretVolume(String name, SecretMounts.Mount mount) {
    SecretVolume(String name, String directory, String secret, List<String> entries) {
      this(name, new SecretMounts.Mount(secret, directory, entries));
    }

    /** It is optional, because some entries are. The program reports a missing Secret. */
    Volume volume() {
      return PodParts.optionalSecretVolume(name, mount.secret(), mount.entries());
    }
  }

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

  /** Returns the variables with the task and with the places of the Secrets. */
  public static List<EnvVar> environment(Record task, BackupStorage storage) {
    var env = new ArrayList<EnvVar>();
    env.add(envVar(BackupEnvVar.TASK, TaskJson.write(task)));
    var mounts = secretVolumes(storage).stream().map(SecretVolume::mount).toList();
    if (!mounts.isEmpty()) {
      env.add(envVar(BackupEnvVar.SECRETS, TaskJson.write(new SecretMounts(mounts))));
    }
    if (storage.keySecret().isPresent()) {
      env.add(envVar(BackupEnvVar.KEY_SECRET, KEY_MOUNT_PATH));
    }
    return env;
  }

  private static List<SecretVolume> secretVolumes(BackupStorage storage) {
    var storageKeys =
        storage.type() instanceof BackupStorageType.Cloud cloud
            ? cloud.vendor().secretKeys()
            : Stream.of(S3SecretKey.values()).map(S3SecretKey::key).toList();
    var proxyKeys = Stream.of(ProxySecretKey.values()).map(ProxySecretKey::key).toList();
    var encryptionKeys = List.of(BackupStorage.ENCRYPTION_KEY_ENTRY);
    return Stream.of(
            secretName(storage)
                .map(secret ->
                    new SecretVolume(SECRET_VOLUME, SECRET_MOUNT_PATH, secret, storageKeys)),
            proxySecretName(storage)
                .map(secret -> new SecretVolume(PROXY_VOLUME, PROXY_MOUNT_PATH, secret, proxyKeys)),
            storage
                .keySecret()
                .map(
                    secret -> new SecretVolume(KEY_VOLUME, KEY_MOUNT_PATH, secret, encryptionKeys)))
        .flatMap(Optional::stream)
        .toList();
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
    var secrets =
        secretVolumes(storage).stream()
            .map(secret -> PodParts.readOnlyMount(secret.name(), secret.mount().directory()));
    return Stream.concat(pvc.stream(), secrets).toList();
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
    return Stream.concat(pvc.stream(), secretVolumes(storage).stream().map(SecretVolume::volume))
        .toList();
  }

  /**
   * Returns the Secret with a pod's encryption key. Early releases passed it only as a variable.
   */
  public static Optional<String> findKeySecret(PodSpec pod) {
    var mounted =
        pod.getVolumes().stream()
            .filter(volume -> volume.getName().equals(KEY_VOLUME))
            .map(volume -> volume.getSecret().getSecretName());
    var injected =
        pod.getContainers().stream()
            .flatMap(container -> container.getEnv().stream())
            .filter(variable -> variable.getName().equals(BackupEnvVar.KEY.variableName()))
            .map(variable -> variable.getValueFrom().getSecretKeyRef().getName());
    return Stream.concat(mounted, injected).findFirst();
  }
}
