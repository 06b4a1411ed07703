package dev.quorate.ensemble.desired.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.BackupStorageSpec;
import dev.quorate.api.ProxySpec;
import dev.quorate.api.S3Spec;
import dev.quorate.ensemble.validation.rule.BackupStorageRules;
import dev.quorate.model.job.BackupStorage;
import dev.quorate.model.job.S3SecretKey;
import dev.quorate.model.job.StorageLocation;
import dev.quorate.model.job.TaskJson;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
  }

  /** The kubelet cannot start a container if the value of a variable is not UTF-8. */
  @Test
  void secretsAreMountedAndNoEntryBecomesAVariable() {
    var proxy = new ProxySpec("http://proxy:3128", "login");
    var bucket = new S3Spec("backups", null, null, null, "store", null, proxy);
    var storage =
        BackupStorageRules.toBackupStorage(
            new BackupStorageSpec(bucket, null, null, null, null, "key", null), "ns/zk");

    assertThat(BackupStorageAccess.environment(location(storage), storage))
        .extracting(EnvVar::getValueFrom)
        .containsOnlyNulls();
    assertThat(BackupStorageAccess.volumes(storage))
        .extracting(volume -> volume.getSecret().getSecretName())
        .containsExactly("store", "login", "key");
  }

  /** A log pod of an earlier release keeps archiving only if its successor has the same key. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "volumes: [{name: quorate-key, secret: {secretName: key}}]",
        "containers: [{env: [{name: QUORATE_BACKUP_KEY, valueFrom: {secretKeyRef: {name: key}}}]}]"
      })
  void keySecretIsFoundInThePodsOfEveryRelease(String spec) {
    assertThat(BackupStorageAccess.findKeySecret(Serialization.unmarshal(spec, PodSpec.class)))
        .contains("key");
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
