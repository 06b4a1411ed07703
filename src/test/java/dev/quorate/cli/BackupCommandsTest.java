package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.backup.RecoverCommand;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the backup commands preview their effect, and reject requests that would lose data
 * needlessly.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BackupCommandsTest {
  private ApiServerFixture served;
  private KubernetesClient client;
  private CliRunner cliRunner;

  @BeforeAll
  void createClusters(@TempDir Path folder) throws IOException {
    served =
        new ApiServerFixture()
            .withCrds()
            .withNamespace("empty")
            .withCluster("default", "other", ClusterFactsFixture.of("ready"));
    client = served.client();
    createWithStatus(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperCluster
        metadata: {name: zk, namespace: default}
        spec: {replicas: 3, storage: {data: {size: 1Gi}}, restoreFrom: {storage: {claimName: backups}}}
        status: {}
        """);
    createBackup("old", "zk", "backups", "2026-01-01T01:00:00Z");
    createBackup("new", "zk", "backups", "2026-01-02T01:00:00Z");
    createBackup("elsewhere", "zk", "archive", "2026-01-01T02:00:00Z");
    createBackup("foreign", "other", "backups", "2026-01-01T03:00:00Z");
    createWithStatus(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackup
        metadata: {name: running, namespace: default}
        spec: {clusterRef: {name: zk}, storage: {claimName: backups}}
        status: {}
        """);
    createWithStatus(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackupSchedule
        metadata: {name: nightly, namespace: default}
        spec: {clusterRef: {name: zk}, schedule: "0 1 * * *", storage: {claimName: backups}}
        status:
          lastBackup: new
          lastTaken: "2026-01-02T01:00:00Z"
          next: "2026-01-03T01:00:00Z"
          restorable:
            - {from: "2026-01-01T01:01:00Z", to: "2026-01-01T09:00:00Z"}
            - {from: "2026-01-01T09:05:00Z"}
          conditions:
            - {type: LogContinuous, status: "False", reason: LogGap, message: the archive has a gap,
               lastTransitionTime: "2026-01-01T09:05:00Z"}
        """);
    cliRunner =
        CliRunner.using(
            served.kubeconfig(folder),
            Clock.fixed(ClusterFactsFixture.NOW, ZoneOffset.UTC),
            (_, _, _, _) -> {
              throw new AssertionError("no member is asked");
            });
  }

  @AfterAll
  void closeServer() {
    served.close();
  }

  @Test
  void runningBackupIsListedWithItsProgress() {
    createWithStatus(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackup
        metadata: {name: large, namespace: default}
        spec: {clusterRef: {name: zk}, storage: {claimName: backups}}
        status:
          conditions:
          - {type: Ready, status: "False", reason: BackupRunning, message: pod large-backup is at step 2 of 5,
             lastTransitionTime: "2026-01-02T01:00:00Z"}
        """);

    assertThat(cliRunner.run("backups", "zk").out())
        .contains("\nlarge: pod large-backup is at step 2 of 5\n");
  }

  private void createBackup(String name, String cluster, String pvcName, String taken) {
    createWithStatus(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackup
        metadata: {name: %s, namespace: default}
        spec: {clusterRef: {name: %s}, storage: {claimName: %s}}
        status:
          taken: "%s"
          znodes: 1841
          size: 1.2Mi
          conditions:
          - {type: Ready, status: "True", reason: BackupCompleted, message: "", lastTransitionTime: "%4$s"}
        """
            .formatted(name, cluster, pvcName, taken));
  }

  private void createWithStatus(String yaml) {
    HasMetadata created = client.resource(yaml).create();
    HasMetadata desired = client.resource(yaml).item();
    desired.getMetadata().setResourceVersion(created.getMetadata().getResourceVersion());
    client.resource(desired).updateStatus();
  }

  private String annotation(String key) {
    var annotations =
        client
            .resources(ZookeeperCluster.class)
            .inNamespace("default")
            .withName("zk")
            .get()
            .getMetadata()
            .getAnnotations();
    return annotations == null ? null : annotations.get(key);
  }

  @Test
  void backupsOfAClusterAreListedNewestFirst() {
    var list = cliRunner.run("backups", "zk");
    assertThat(list.exitCode()).isZero();
    assertThat(list.out())
        .containsSubsequence("running", "new", "elsewhere", "old", "SCHEDULE", "nightly")
        .contains("BackupCompleted", "1841", "1.2 MiB", "2026-01-03T01:00:00Z")
        .doesNotContain("foreign");
    assertThat(cliRunner.run("backups").out()).contains("foreign", "nightly");
  }

  @Test
  void backupsAsJsonAreSortedAndStayADocumentWhenThereAreNone() throws IOException {
    var json = new ObjectMapper().readTree(cliRunner.run("backups", "zk", "-o", "json").out());
    assertThat(json.get("backups").findValuesAsText("name"))
        .containsSubsequence("new", "old")
        .doesNotContain("foreign");
    assertThat(json.at("/schedules/0/status/next").asText()).isEqualTo("2026-01-03T01:00:00Z");
    assertThat(cliRunner.run("backups", "-n", "empty", "-o", "json").out())
        .isEqualToIgnoringWhitespace("{\"backups\": [], \"schedules\": []}");
  }

  @Test
  void backupsShowsTheRestorableRangesAndTheGap() {
    assertThat(cliRunner.run("backups", "zk").out())
        .containsSubsequence(
            "RESTORABLE FROM",
            "nightly    2026-01-01T01:01:00Z   2026-01-01T09:00:00Z",
            "nightly    2026-01-01T09:05:00Z   now",
            "Warning: nightly: the archive has a gap.");
  }

  @Test
  void backupsDistinguishesNoBackupsFromUnknownCluster() {
    assertThat(cliRunner.run("backups", "-n", "empty").out())
        .startsWith("No backups found for any ensemble in namespace empty.");
    var rejected = cliRunner.run("backups", "zkk");
    assertThat(rejected.exitCode()).isEqualTo(ExitCode.ERROR);
    assertThat(rejected.err()).contains("There is no ZookeeperCluster zkk in namespace default.");
  }

  @Test
  void restorePreviewsDataLossAndChangesNothingWithoutYes() {
    var shown = cliRunner.run("restore", "zk", "--backup", "old");
    assertThat(shown.out())
        .contains(
            "taken at 2026-01-01T01:00:00Z", "All later writes are lost", "Nothing was changed");
    assertThat(annotation(Labels.RESTORE)).isNull();
    client
        .resources(ZookeeperCluster.class)
        .inNamespace("default")
        .withName("zk")
        .edit(zk -> {
          zk.getMetadata().setAnnotations(Map.of(Labels.RECOVER_FROM, "zk-1"));
          return zk;
        });
    assertThat(cliRunner.run("restore", "zk", "--backup", "old", "--yes", "--no-wait").out())
        .contains("Requested.");
    assertThat(annotation(Labels.RESTORE)).startsWith("old ");
    assertThat(annotation(Labels.RECOVER_FROM)).isNull();
  }

  @Test
  void restoreRejectsABackupThatTheOperatorWouldNotFind() {
    assertThat(cliRunner.run("restore", "zk", "--backup", "running", "--yes").err())
        .contains(
            "--backup: \"running\" is not a completed ZookeeperBackup",
            "A recreated ZookeeperCluster is a different ensemble");
    assertThat(cliRunner.run("restore", "zk", "--backup", "elsewhere", "--yes").err())
        .contains(
            "spec.restoreFrom.storage: differs from the storage of ZookeeperBackup elsewhere");
    assertThat(cliRunner.run("restore", "zk", "--backup", "foreign", "--yes").err())
        .contains("a backup of a different ensemble, other", "with path: default/other");
    assertThat(cliRunner.run("restore", "other", "--backup", "foreign", "--yes").err())
        .contains("has no spec.restoreFrom.storage");
  }

  @Test
  void backupOfAnotherEnsembleIsRestoredOnlyWithAWarning() {
    createWithStatus(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackup
        metadata: {name: staged, namespace: default}
        spec: {clusterRef: {name: staging}, storage: {claimName: backups, path: default/zk}}
        status: {taken: "2026-01-01T00:00:00Z", size: "812"}
        """);

    assertThat(cliRunner.run("restore", "zk", "--backup", "staged").out())
        .contains(
            "WARNING: staged is a backup of a different ensemble. zk will serve the data of staging.");
    assertThat(cliRunner.run("restore", "zk", "--backup", "old").out())
        .doesNotContain("different ensemble");
    assertThat(cliRunner.run("backups", "staging").out()).contains("812 B");
  }

  @Test
  void fileIsNotRestoredIntoEphemeralStorage() {
    createWithStatus(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperCluster
        metadata: {name: cache, namespace: default}
        spec: {storage: {type: Ephemeral, acknowledgeDataLoss: true}}
        status: {}
        """);

    var rejected = cliRunner.run("restore", "cache", "zk.snapshot.gz");

    assertThat(rejected.exitCode()).isEqualTo(ExitCode.ERROR);
    assertThat(rejected.err()).contains("ephemeral storage", "persistent storage");
  }

  @Test
  void recoverRejectsAnEnsembleThatHasAQuorum() {
    var rejected = cliRunner.run("recover", "other", "--yes");
    assertThat(rejected.exitCode()).isEqualTo(ExitCode.ERROR);
    assertThat(rejected.err()).contains("other has a quorum, so there is nothing to recover.");
  }

  /**
   * The member with the largest file or the highest zxid may have transactions that a later leader
   * discarded.
   */
  @Test
  void recoverOrdersMembersByEpochThenZxidLikeAnElection() {
    var behind = new RecoverCommand.DataSummary(4, 0x40000000cL, 500);
    var newest = new RecoverCommand.DataSummary(5, 0x40000000aL, 300);
    assertThat(newest).isGreaterThan(behind);
    assertThat(new RecoverCommand.DataSummary(5, 0x500000001L, 300)).isGreaterThan(newest);
  }
}
