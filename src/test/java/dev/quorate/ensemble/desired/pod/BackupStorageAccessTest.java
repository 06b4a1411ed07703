package dev.quorate.ensemble.desired.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.BackupStorageSpec;
import dev.quorate.api.ProxySpec;
import dev.quorate.api.S3Spec;
import dev.quorate.ensemble.validation.rule.BackupStorageRules;
import dev.quorate.model.BackupStorage;
import dev.quorate.model.S3SecretKey;
import dev.quorate.model.job.StorageLocation;
import dev.quorate.model.job.TaskJson;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.KeyToPath;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the volumes and environment variables that give a pod access to the backup storage. */
class BackupStorageAccessTest {
  private static BackupStorage bucket(String endpoint, Boolean forcePathStyle, String secret) {
    var bucket = new S3Spec("backups", null, endpoint, forcePathStyle, secret, null, null);
    return BackupStorageRules.toBackupStorage(
        new BackupStorageSpec(bucket, null, null, null, null, null, null), "ns/zk");
  }

  private static StorageLocation.InS3 location(BackupStorage storage) {
    return (StorageLocation.InS3) BackupStorageAccess.location(storage);
  }

  @Test
  void allKnownKeysOfTheS3SecretAreMountedAndNoOthers() {
    var storage = bucket("https://minio", null, "store");
    var secret = BackupStorageAccess.volumes(storage).getFirst().getSecret();

    assertThat(secret.getSecretName()).isEqualTo("store");
    assertThat(secret.getItems())
        .extracting(KeyToPath::getKey)
        .containsExactlyElementsOf(Stream.of(S3SecretKey.values()).map(S3SecretKey::key).toList());
    assertThat(BackupStorageAccess.mounts(storage).getFirst().getMountPath())
        .isEqualTo(location(storage).secret());
  }

  @Test
  void kmsKeyReachesThePodWithoutSurroundingSpace() {
    var bucket = new S3Spec("backups", null, null, null, null, " alias/zk\n", null);
    var storage =
        BackupStorageRules.toBackupStorage(
            new BackupStorageSpec(bucket, null, null, null, null, null, null), "ns/zk");

    assertThat(location(storage).kmsKeyId()).isEqualTo("alias/zk");
  }

  private static BackupStorage behindProxy(String secret) {
    var proxy = new ProxySpec(" http://proxy:3128\n", secret);
    var bucket = new S3Spec("backups", null, null, null, null, null, proxy);
    return BackupStorageRules.toBackupStorage(
        new BackupStorageSpec(bucket, null, null, null, null, null, null), "ns/zk");
  }

  /** A proxy variable would also apply to other requests, and any other key could be a password. */
  @Test
  void podGetsOnlyTheProxyKeysOfTheProxySecret() {
    var storage = behindProxy("login");
    var secret = BackupStorageAccess.volumes(storage).getFirst().getSecret();
    var mount = BackupStorageAccess.mounts(storage).getFirst();

    assertThat(secret.getSecretName()).isEqualTo("login");
    assertThat(secret.getItems())
        .extracting(KeyToPath::getKey)
        .containsExactly("PROXY_URL", "PROXY_USERNAME", "PROXY_PASSWORD", "PROXY_CA");
    assertThat(location(storage).proxy())
        .isEqualTo(new StorageLocation.Proxy("http://proxy:3128", mount.getMountPath()));
    assertThat(BackupStorageAccess.environment(location(storage), storage))
        .extracting(EnvVar::getName)
        .containsExactly("QUORATE_BACKUP_TASK", "PROXY_URL");
  }

  @Test
  void proxyWithoutASecretNeedsNoVolume() {
    assertThat(BackupStorageAccess.volumes(behindProxy(null))).isEmpty();
    assertThat(location(behindProxy(null)).proxy())
        .isEqualTo(new StorageLocation.Proxy("http://proxy:3128", null));
  }

  @Test
  void podWithoutAnS3SecretGetsNoCredentials() {
    var storage = bucket(null, null, null);
    assertThat(BackupStorageAccess.volumes(storage)).isEmpty();
    assertThat(BackupStorageAccess.environment(location(storage), storage))
        .noneMatch(v -> v.getName().startsWith("AWS_"));
  }

  @Test
  void taskJsonContainsNoKubernetesVariableReference() {
    var location = location(bucket("https://minio/$(AWS_SECRET_ACCESS_KEY)", null, "store"));
    var text = TaskJson.write(location);
    assertThat(text).doesNotContain("$");
    assertThat(TaskJson.read(text, StorageLocation.InS3.class)).isEqualTo(location);
  }

  @ParameterizedTest
  @CsvSource({
    "https://minio,, true",
    ",, false",
    "https://oss-eu-central-1.aliyuncs.com, false, false"
  })
  void customEndpointUsesPathStyleUnlessDisabled(
      String endpoint, Boolean forcePathStyle, boolean expectedPathStyle) {
    assertThat(location(bucket(endpoint, forcePathStyle, null)).pathStyle())
        .isEqualTo(expectedPathStyle);
  }
}
