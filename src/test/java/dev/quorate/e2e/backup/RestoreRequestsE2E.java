package dev.quorate.e2e.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperRestore;
import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.SlowlyTerminatingPod;
import dev.quorate.e2e.TestBucket;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.KubernetesBackupTool;
import dev.quorate.testing.StatusHistory;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Restores that the user does not want any more lose no write of three members under load. The last
 * test shows what a wanted restore reports.
 */
@Tag("node")
class RestoreRequestsE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-restore-requests";
  private static final String STORAGE = "{claimName: backups, keySecretName: backup-key}";
  private static final String WRONG_KEY = "fedcba9876543210".repeat(4);

  @AutoClose private CuratorFramework client;
  private Instant targetTime;
  private List<String> pods;

  @BeforeAll
  void archiveUnderLoad() throws Exception {
    startEnsembleUnderLoad(NAMESPACE);
    client = env.newClient("zk-client");
    client.create().creatingParentsIfNeeded().forPath("/app/a", "old".getBytes(UTF_8));
    setKey("backup-key", TestBucket.KEY);
    // Restores have their own Secret, or the log pod would encrypt files with the wrong key.
    setKey("restore-key", TestBucket.KEY);
    zk.apply(
        """
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: backups}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        """);
    apply("ZookeeperBackupSchedule", "log", "schedule: '@yearly', continuous: true,");
    kubectl("wait", "--for=condition=LogStored", "--timeout=5m", "zkschedule/log");
    // The first minute of an archive is not a valid target time.
    targetTime = Instant.now().plusSeconds(61);
    apply("ZookeeperBackup", "good", "");
    kubectl("wait", "--for=condition=Ready", "--timeout=5m", "zkbackup/good");
    zk.patchSpec(
        "{\"restoreFrom\": {\"storage\": {\"claimName\": \"backups\", \"keySecretName\": \"restore-key\"}}}");
    zk.awaitReady();
    await("the target time", () -> Instant.now().isAfter(targetTime));
    client.create().forPath("/app/later");
    pods = zk.podFingerprints();
  }

  private void apply(String kind, String name, String fields) {
    zk.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: %s
        metadata: {name: %s}
        spec: {clusterRef: {name: zk}, %s storage: %s}
        """
            .formatted(kind, name, fields, STORAGE));
  }

  private void setKey(String secret, String key) {
    zk.apply(
        "apiVersion: v1\nkind: Secret\nmetadata: {name: %s}\nstringData: {key: %s}\n"
            .formatted(secret, key));
  }

  private CliRunner.Output run(TestReporter reporter, String line) {
    var output =
        CliRunner.using(cluster.kubeconfig())
            .run(
                Stream.concat(Stream.of(line.split(" ", -1)), Stream.of("-n", NAMESPACE))
                    .toArray(String[]::new));
    reporter.publishEntry(
        line, "exit %d%n%s%s".formatted(output.exitCode(), output.out(), output.err()));
    return output;
  }

  private void assertNothingWasRestored() throws Exception {
    zk.awaitReady();
    assertThat(zk.podFingerprints()).isEqualTo(pods);
    assertThat(client.checkExists().forPath("/app/later")).isNotNull();
  }

  @Test
  @Order(1)
  void withdrawnRestoreDoesNotRunWhenItsCauseIsFixed(TestReporter reporter) throws Exception {
    setKey("restore-key", WRONG_KEY);
    run(reporter, "restore zk --backup good --yes --no-wait");
    zk.awaitMessage("Stalled", "cannot be restored");
    run(reporter, "doctor zk");

    assertThat(run(reporter, "restore zk --backup good --yes").err()).contains("withdrawn");

    setKey("restore-key", TestBucket.KEY);
    await("no trial pod", () -> !kubectl("get", "pods").contains("zk-restore-trial"));
    assertThat(zk.resource().get().getMetadata().getAnnotations())
        .doesNotContainKey(Labels.RESTORE);
    assertNothingWasRestored();
  }

  @Test
  @Order(2)
  void subtreeRestoreThatAQuotaRejectsDoesNotRunLater(TestReporter reporter) throws Exception {
    kubectl("create", "quota", "full", "--hard=pods=1");
    await(
        "the quota",
        () -> kubectl("get", "quota", "full", "-o", "jsonpath={.status.used}").contains("pods"));

    var restore = run(reporter, "restore zk --path /app --until %s --yes".formatted(targetTime));

    kubectl("delete", "quota", "full");
    assertThat(restore.err()).contains("cannot finish", "withdrawn");
    assertThat(kubectl("get", "zkrestore", "-o", "name")).isBlank();
    assertNothingWasRestored();
  }

  @Test
  @Order(3)
  void recreatedSubtreeRestoreKeepsNewerWrites(TestReporter reporter) throws Exception {
    client.setData().forPath("/app/a", "damaged".getBytes(UTF_8));
    var first =
        run(reporter, "restore zk --path /app --until %s --replace --yes".formatted(targetTime));
    assertThat(first.exitCode()).isZero();
    assertThat(client.getData().forPath("/app/a")).asString(UTF_8).isEqualTo("old");
    client.setData().forPath("/app/a", "new".getBytes(UTF_8));
    client.create().forPath("/app/later");
    var restores = cluster.client().resources(ZookeeperRestore.class).inNamespace(NAMESPACE);
    var saved = KubernetesBackupTool.prepareForRestore(restores.list().getItems().getFirst());
    saved.setStatus(null);
    kubectl("delete", "zkrestore", "--all");

    restores.resource(saved).create();

    kubectl("wait", "--for=condition=Ready", "--timeout=5m", "zkrestore", "--all");
    reporter.publishEntry(
        "the copy", kubectl("get", "zkrestore", "-o", "jsonpath={.items[0].status}"));
    assertThat(client.getData().forPath("/app/a")).asString(UTF_8).isEqualTo("new");
    assertNothingWasRestored();
  }

  @Test
  @Order(4)
  void latestThatIsLeftFromAFailoverIsRejected(TestReporter reporter) throws Exception {
    zk.patchSpec("{\"restoreFrom\": {\"until\": \"Latest\"}}");
    zk.awaitReady();

    assertThat(run(reporter, "restore zk --backup good --yes").err()).contains("is Latest");

    assertNothingWasRestored();
    try (ClientLoad finished = load) {
      load = null;
      finished.assertGuaranteesKept(reporter);
    }
  }

  @Test
  @Order(5)
  void wantedRestoreReportsItsStepsAndItsLastTransaction(TestReporter reporter) throws Exception {
    zk.patchSpec("{\"restoreFrom\": {\"until\": \"%s\"}}".formatted(targetTime));
    zk.awaitReady();
    try (var history = new StatusHistory(zk.resource());
        var _ = new SlowlyTerminatingPod(cluster, NAMESPACE, "zk-1")) {
      var restore = run(reporter, "restore zk --backup good --yes --wait");

      assertThat(restore.out())
          .as(restore.err())
          .containsPattern("up to transaction 0x\\w+, written at ");
      assertThat(history.statuses().toString())
          .contains("step 2 of 4", "step 3 of 4", "step 4 of 4")
          .doesNotContain("check the network", "in use on another node");
    }
    run(reporter, "status zk");
    var events = kubectl("get", "events", "--field-selector=involvedObject.kind=ZookeeperCluster");
    reporter.publishEntry("events", events);
    assertThat(events).contains("RestoreCompleted").doesNotContain("QuorumLost", "NoLeader");
    assertThat(client.getChildren().forPath("/app")).containsExactly("a");
  }
}
