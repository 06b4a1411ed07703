package dev.quorate.ensemble.validation.rule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperCluster;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An in-place restore must read the files of the named backup, but may access them differently. */
class BackupEligibilityTest {
  private static final String BACKUP =
      """
      apiVersion: zookeeper.quorate.dev/v1beta1
      kind: ZookeeperBackup
      metadata: {name: nightly, namespace: ns}
      spec: {clusterRef: {name: zk}, storage: {s3: {bucket: backups, kmsKeyId: alias/zk}, pod: {serviceAccountName: backups}}}
      status: {taken: "2026-01-01T00:00:00Z"}
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "true  | s3: {bucket: backups}",
        "true  | s3: {bucket: backups, secretName: read-only}, pod: {labels: {team: ops}}",
        "false | s3: {bucket: others}",
        "false | s3: {bucket: backups, endpoint: 'https://minio'}",
        "false | s3: {bucket: backups}, path: other",
        "true  | s3: {bucket: backups}, keySecretName: key"
      })
  void onlyTheLocationMustMatch(boolean isEligible, String storage) {
    assertEligibility(isEligible, BACKUP, storage);
  }

  @ParameterizedTest
  @CsvSource({"true, key", "true, all-keys", "false, null"})
  void encryptedBackupNeedsAKeyFromAnySecret(boolean isEligible, String secret) {
    assertEligibility(
        isEligible,
        BACKUP.replace("pod:", "keySecretName: key, pod:"),
        "s3: {bucket: backups}, keySecretName: " + secret);
  }

  private static void assertEligibility(boolean isEligible, String backupYaml, String storage) {
    var backup = Serialization.unmarshal(backupYaml, ZookeeperBackup.class);
    var yaml =
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperCluster
        metadata: {name: zk, namespace: ns}
        spec: {restoreFrom: {storage: {%s}}}
        """
            .formatted(storage);
    var cluster = Serialization.unmarshal(yaml, ZookeeperCluster.class);

    var violation =
        new BackupEligibility("nightly", Optional.of(backup))
            .findViolation("backup", cluster, true, Instant.MAX);

    assertThat(violation.isEmpty()).as("%s", violation).isEqualTo(isEligible);
  }
}
