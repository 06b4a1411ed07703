package dev.quorate.ensemble.validation.rule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.BackupStorageSpec;
import dev.quorate.backup.task.StorageCheckTask;
import dev.quorate.ensemble.desired.pod.BackupStorageAccess;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.job.BackupStorage;
import dev.quorate.model.job.TaskJson;
import dev.quorate.testing.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which Azure and Google storages are accepted, and what their pods get. */
class CloudStorageRulesTest {
  private static final String AZURE = "azure: {account: acme, container: backups";

  private static BackupStorageSpec spec(String fields) {
    return Yaml.parse(BackupStorageSpec.class, "{%s}", fields);
  }

  private static List<String> violations(String fields) {
    var report = new ValidationReport();
    BackupStorageRules.check("storage", spec(fields), report);
    BackupStorageRules.checkTokenRecipient("storage", spec(fields), Set.of("allowed.test"), report);
    return report.violations().stream().map(violation -> violation.message()).toList();
  }

  private static BackupStorage storage(String fields) {
    return BackupStorageRules.toBackupStorage(spec(fields), "ns/zk");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        AZURE + "}",
        AZURE + ", endpoint: 'HTTPS://Acme.blob.core.usgovcloudapi.net:443/'}",
        AZURE + ", endpoint: 'https://acme.z12.blob.storage.azure.net'}",
        AZURE + ", endpoint: 'https://allowed.test:8443/acme'}",
        AZURE + ", endpoint: 'http://azurite:10000/acme', secretName: azure}",
        "gcs: {bucket: zk_backups.example.com}",
        "gcs: {bucket: backups, endpoint: 'https://storage.europe-west3.rep.googleapis.com'}",
        "gcs: {bucket: backups, endpoint: 'https://storage-private.p.googleapis.com'}",
        "gcs: {bucket: storage, endpoint: 'http://gcs:4443/storage/v1/', secretName: gcs}"
      })
  void accepts(String fields) {
    assertThat(violations(fields)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          azure: {account: Acme-1, container: backups}                                   | azure.account   | lowercase
          azure: {account: acme, container: backups/zk}                                  | azure.container | path field
          azure: {account: acme, container: a--b}                                        | azure.container | single hyphens
          azure: {account: acme, container: backups, endpoint: 'https://a/backups'}      | azure.endpoint  | without the container
          azure: {account: acme, container: backups, endpoint: 'https://a/?sig=hunter2'} | azure.endpoint  | without a SAS token
          azure: {account: acme, container: backups, proxy: {url: 'proxy:3128'}}         | azure.proxy.url | http://
          gcs: {bucket: 'gs://backups'}                                                  | gcs.bucket      | without gs://
          gcs: {bucket: backups, endpoint: 'https://storage.googleapis.com/backups'}     | gcs.endpoint    | without the bucket
          gcs: {bucket: backups, endpoint: 'https://a..b'}                               | gcs.endpoint    | not the URL
          gcs: {bucket: backups, secretName: ns/gcs}                                     | gcs.secretName  | object name
          gcs: {bucket: backups, endpoint: 'http://storage.googleapis.com'}              | gcs.endpoint    | without TLS
          gcs: {bucket: backups, endpoint: 'http://allowed.test'}                        | gcs.endpoint    | without TLS
          """)
  void rejects(String fields, String field, String text) {
    assertThat(violations(fields))
        .singleElement()
        .asString()
        .startsWith("storage." + field + ": ")
        .contains(text)
        .doesNotContain("hunter2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "example.test",
        "a.allowed.test",
        "acme.blob.core.windows.net.example.test",
        "acme.web.core.windows.net",
        "storage.googleapis.com.example.test",
        "example.test/a.blob.core.windows.net",
        "www.googleapis.com"
      })
  void tokenGoesToNoOtherHost(String host) {
    for (var section : List.of(AZURE, "gcs: {bucket: backups")) {
      assertThat(violations("%s, endpoint: 'https://%s'}".formatted(section, host)))
          .singleElement()
          .asString()
          .contains("QUORATE_STORAGE_TOKEN_HOSTS");
    }
  }

  @Test
  void onlyOneLocationIsAllowed() {
    assertThat(violations(AZURE + "}, gcs: {bucket: backups}"))
        .singleElement()
        .asString()
        .contains("exactly one");
  }

  @Test
  void spacesAndDefaultEndpointsNameTheSameStorage() {
    assertThat(
            storage(
                "azure: {account: ' acme', container: 'backups ', endpoint: 'https://acme.blob.core.windows.net/'}"))
        .isEqualTo(storage(AZURE + "}"));
    assertThat(
            storage(
                "gcs: {bucket: ' backups', endpoint: 'https://storage.googleapis.com/storage/v1/'}"))
        .isEqualTo(storage("gcs: {bucket: backups}"));
    assertThat(storage("gcs: {bucket: backups}").hasSameFilesAs(storage("s3: {bucket: backups}")))
        .isFalse();
  }

  @Test
  void onlyAzurePodsWithoutASecretGetTheLabelOfTheWebhook() {
    assertThat(storage(AZURE + "}, pod: {labels: {team: shop}}").identity().labels())
        .isEqualTo(Map.of("team", "shop", "azure.workload.identity/use", "true"));
    assertThat(storage(AZURE + ", secretName: azure}").identity().labels()).isEmpty();
    assertThat(storage("gcs: {bucket: backups}").identity().labels()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        AZURE + "}",
        "gcs: {bucket: backups, secretName: gcs, proxy: {url: 'http://proxy:3128'}}"
      })
  void podReadsTheTaskThatTheOperatorWrites(String fields) {
    var task = new StorageCheckTask(BackupStorageAccess.location(storage(fields)));

    assertThat(TaskJson.read(TaskJson.write(task), StorageCheckTask.class)).isEqualTo(task);
  }
}
