package dev.quorate.scenario.backup;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.BlockedStatus;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.CliRunner;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.KubernetesBackupTool;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.StatusHistory;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A request that discards data runs at most once, and only while it is wanted (invariant I14). The
 * znode {@code /later} is not in the backup, so it disappears with every restore.
 */
@Tag("storage")
class DestructiveRequestsIT extends EnsembleTestBase {
  private static final String STORAGE = "{claimName: backups, keySecretName: backup-key}";
  private static final String KEY = "0123456789abcdef".repeat(4);
  private static final String WRONG_KEY = "fedcba9876543210".repeat(4);

  private CliRunner cli;

  @BeforeAll
  void backUp() throws Exception {
    useCluster(RunningCluster.withoutOperator("destructive-requests"));
    cluster.startOperator(RunningCluster.FAST_DIAGNOSIS);
    cli = CliRunner.using(cluster.local().kubeconfig());
    applyAndAwaitReady(Manifests.ensemble(ZK, 1));
    applyAndAwaitReady(manifest("", ""));
    setKey(KEY);
    user.apply(Manifests.BACKUP_PVC);
    user.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackup
        metadata: {name: good, namespace: default}
        spec: {clusterRef: {name: zk}, storage: %s}
        """
            .formatted(STORAGE));
    cluster.await(
        () -> assertThat(cli.run("backups", ZK).out()).containsPattern("good .*Completed"));
  }

  private static String manifest(String until, String extraSpecLine) {
    return Manifests.ensemble(
        ZK, 1, "restoreFrom: {%s storage: %s}\n  %s".formatted(until, STORAGE, extraSpecLine));
  }

  private void setKey(String key) {
    user.apply(
        """
        apiVersion: v1
        kind: Secret
        metadata: {name: backup-key, namespace: default}
        stringData: {key: %s}
        """
            .formatted(key));
  }

  private List<String> znodes() throws Exception {
    var client = liveMembers.connect();
    try {
      return client.getChildren("/", false);
    } finally {
      client.close();
    }
  }

  /** Runs the steps, and asserts that the member was not stopped and has kept a recent write. */
  private void assertLosesNothing(Runnable steps) throws Exception {
    user.awaitReady(ZK);
    if (!znodes().contains("later")) {
      var client = liveMembers.connect();
      client.create("/later", new byte[0], OPEN_ACL_UNSAFE, PERSISTENT);
      client.close();
    }
    var pods = liveMembers.uids();
    steps.run();
    cluster.awaitReconciles(3);
    user.awaitReady(ZK);
    assertThat(liveMembers.uids()).isEqualTo(pods);
    assertThat(znodes()).contains("later");
  }

  private Map<String, String> annotations() {
    return Objects.requireNonNullElse(
        user.resource(ZK).get().getMetadata().getAnnotations(), Map.of());
  }

  private void awaitBlocker(String reason) {
    cluster.await(() ->
        assertThat(user.status(ZK).orElseThrow().blocked())
            .extracting(BlockedStatus::reason)
            .contains(reason));
  }

  /** Makes all writes to the object look two hours old. */
  private static void backdate(Resource<? extends HasMetadata> resource) {
    var time = Instant.now().minus(Duration.ofHours(2)).truncatedTo(ChronoUnit.SECONDS).toString();
    resource.accept(
        object -> object.getMetadata().getManagedFields().forEach(entry -> entry.setTime(time)));
  }

  @Test
  @Order(1)
  void withdrawalDoesNotReinstateTheEarlierRequest() throws Exception {
    assertLosesNothing(() -> {
      setKey(WRONG_KEY);
      user.annotate(ZK, Labels.RESTORE, "good first");
      awaitBlocker("BackupUnreadable");

      var repeated = cli.run("restore", ZK, "--backup", "good", "--yes");

      setKey(KEY);
      assertThat(repeated.err()).contains("withdrawn");
      assertThat(annotations()).doesNotContainKey(Labels.RESTORE);
    });
  }

  @Test
  @Order(2)
  void canceledRequestStaysCanceledWhenGitAppliesItAgain() throws Exception {
    assertLosesNothing(() -> {
      user.annotate(ZK, Labels.RESTORE, "good first");
      awaitBlocker("RequestExpired");
    });
  }

  @Test
  @Order(3)
  void requestOfAPausedEnsembleIsShownWithTheCommandThatCancelsIt() throws Exception {
    assertLosesNothing(() -> {
      user.apply(manifest("", "paused: true"));
      assertThat(cli.run("restore", ZK, "--backup", "good", "--yes").exitCode()).isZero();
      var cancel = "kubectl annotate zkc zk -n default zookeeper.quorate.dev/restore-";
      cluster.await(() -> {
        assertThat(cli.run("status", ZK).out().replaceAll("\\s+", " ")).contains(cancel);
        assertThat(cli.run("doctor", ZK).out().replaceAll("\\s+", " ")).contains(cancel);
      });
      user.removeAnnotation(ZK, Labels.RESTORE);
      user.apply(manifest("", ""));
    });
  }

  @Test
  @Order(4)
  void requestsExpireWhileTheOperatorIsDown() throws Exception {
    var pod = kubernetes.pods().inNamespace("default").withName("zk-0");
    assertLosesNothing(() -> {
      cluster.operator().signal("KILL");
      user.annotate(ZK, Labels.RESTORE, "good forgotten");
      user.annotatePod("zk-0", Labels.REPLACE, "true");
      backdate(user.resource(ZK));
      backdate(pod);

      cluster.startOperator(RunningCluster.FAST_DIAGNOSIS);

      awaitBlocker("RequestExpired");
      user.awaitEvents(ZK, "RequestExpired");
    });
    assertThat(pod.get().getMetadata().getAnnotations()).containsEntry(Labels.REPLACE, "false");
  }

  @Test
  @Order(5)
  void servingEnsembleIsNotRestoredToTheEndOfItsArchive() throws Exception {
    assertLosesNothing(() -> {
      user.apply(manifest("until: Latest,", ""));

      var restore = cli.run("restore", ZK, "--backup", "good", "--yes");

      user.apply(manifest("", ""));
      assertThat(restore.exitCode()).as(restore.out()).isEqualTo(2);
      assertThat(restore.err()).contains("spec.restoreFrom.until", "Latest");
    });
  }

  @Test
  @Order(6)
  void restoreReportsItsStepsAndItsResult() throws Exception {
    var backup =
        kubernetes.resources(ZookeeperBackup.class).inNamespace("default").withName("good").get();
    user.awaitReady(ZK);
    try (var history = new StatusHistory(user.resource(ZK))) {
      var restore = cli.run("restore", ZK, "--backup", "good", "--yes", "--wait");

      assertThat(history.statuses().toString())
          .doesNotContain("check the network", "too few of", "in use on another node")
          .contains("step 2 of 4", "step 3 of 4");
      assertThat(List.of(restore.out(), user.message(ZK, "Restored")))
          .as(restore.err())
          .allSatisfy(text ->
              assertThat(text).contains(backup.getStatus().zxid(), backup.getStatus().taken()));
    }
    user.awaitEvents(ZK, "RestoreCompleted");
    assertThat(user.eventReasons(ZK)).doesNotContain("QuorumLost", "NoLeader", "QuorumUnknown");
    assertThat(znodes()).doesNotContain("later");
  }

  /** The data is intact, so a restore would lose the writes since the backup without need. */
  @Test
  @Order(7)
  void onlyVoterWithAnEmptyEpochFileIsRecovered() throws Exception {
    assertLosesNothing(() -> {});
    var finishedRestore = annotations().get(Labels.RESTORE);
    var volume = cluster.local().kubelet().volumeDirectory("default", "data-zk-0");
    Files.writeString(volume.resolve("version-2/currentEpoch"), "");
    liveMembers.kill(List.of("zk-0"));
    cluster.await("the diagnosis", () -> findProblem("CorruptData").isPresent());
    assertThat(findProblem("CorruptData").orElseThrow().message()).contains("kubectl zk recover");

    var recovery = cli.run("recover", ZK, "--yes");

    assertThat(recovery.exitCode()).as(recovery.err()).isZero();
    user.awaitReady(ZK);
    assertThat(znodes()).contains("later");

    assertLosesNothing(() -> {
      user.removeAnnotation(ZK, Labels.RECOVER_FROM);
      user.annotate(ZK, Labels.RESTORE, finishedRestore);
    });
  }

  @Test
  @Order(8)
  void recreatedResourceDoesNotRepeatItsRequest() throws Exception {
    var saved = KubernetesBackupTool.prepareForRestore(user.resource(ZK).get());
    saved.getMetadata().setAnnotations(Map.of(Labels.RECOVER_FROM, "zk-0 saved"));
    saved.setStatus(null);
    // With restoreFrom, no member would start on the retained PVC.
    saved.setSpec(Yaml.parse(ZookeeperCluster.class, Manifests.ensemble(ZK, 1, "")).getSpec());
    user.delete(ZK);

    kubernetes.resource(saved).create();

    awaitBlocker("RequestExpired");
    assertLosesNothing(() -> {});
    assertThat(kubernetes.configMaps().withName("zk-membership").get().getData())
        .doesNotContainKey("history");
  }

  /** A stopped ensemble has no trial, so the wrong key keeps the first member loading. */
  @Test
  @Order(9)
  void restoreThatIsWithdrawnAfterItsStartIsCompleted() throws Exception {
    assertLosesNothing(() -> setKey(WRONG_KEY));
    var pod = kubernetes.pods().inNamespace("default").withName("zk-0");
    user.apply(manifest("", "stopped: true"));
    cluster.await("the member to stop", () -> pod.get() == null);
    user.annotate(ZK, Labels.RESTORE, "good withdrawn");
    user.apply(manifest("", ""));
    cluster.await("the pod that restores", () -> pod.get() != null);

    user.removeAnnotation(ZK, Labels.RESTORE);
    cluster.await(() ->
        assertThat(user.status(ZK).orElseThrow().blocked())
            .extracting(BlockedStatus::message)
            .anyMatch(message -> message.contains("the operator completes it")));
    setKey(KEY);
    pod.delete();

    user.awaitReady(ZK);
    assertThat(znodes()).doesNotContain("later");
  }
}
