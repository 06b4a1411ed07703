package dev.quorate.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.SlowlyTerminatingPod;
import dev.quorate.e2e.TestBucket;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.model.kubernetes.Labels;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * Makes requests at the wrong moment, on a real node with client load and slowly terminating pods.
 * No request may cost data, and none may get lost.
 */
@Tag("node")
class MistakesUnderLoadE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-mistakes-under-load";

  @BeforeAll
  void install() throws Exception {
    startEnsembleUnderLoad(NAMESPACE);
  }

  @Test
  @Order(1)
  void restartRequestSurvivesTheReplacementOfTheStatefulSet() {
    var pods = zk.uids();
    var statefulSet = uidOf("sts/zk");
    zk.patchSpec("{\"rollout\":{\"paused\":true}}");
    zk.awaitReconciliation();
    kubectl("rollout", "restart", "sts/zk");

    zk.patchSpec("{\"storage\":{\"data\":{\"labels\":{\"team\":\"orders\"}}}}");
    await("a new StatefulSet", () -> isReplaced("sts/zk", statefulSet));
    assertThat(zk.uids()).isEqualTo(pods);

    try (var _ = new SlowlyTerminatingPod(cluster, NAMESPACE, zk.followers().getFirst())) {
      zk.patchSpec("{\"rollout\":null}");
    }
    await("every member has restarted", () -> Collections.disjoint(zk.uids(), pods));
    zk.awaitReady();
  }

  @Test
  @Order(2)
  void scaleDownToATerminatingPvcWaitsAndItsRemedyWorks(TestReporter reporter) {
    var pods = zk.podFingerprints();
    var pvc = uidOf("pvc/data-zk-0");
    kubectl("delete", "pvc", "data-zk-0", "--wait=false");
    awaitStatusMessage("zkc/zk", "a PVC is being deleted");

    scale(1);
    awaitStatusMessage("zkc/zk", "would leave the data only on terminating PVCs");
    reporter.publishEntry("Reconciling", zk.message("Reconciling"));
    assertThat(zk.podFingerprints()).isEqualTo(pods);

    scale(3);
    try (var _ = new SlowlyTerminatingPod(cluster, NAMESPACE, "zk-0")) {
      kubectl("annotate", "pod", "zk-0", Labels.REPLACE + "=true");
    }
    await("a new PVC", () -> isReplaced("pvc/data-zk-0", pvc));
    zk.awaitReady();
  }

  /** The kubelet reports an exit when it terminates the pod, although no server ran in it. */
  @Test
  @Order(3)
  void previousManifestWithdrawsAVersionWithoutAnImage() throws Exception {
    var previous = TestEnvironment.threeMemberManifest();
    var images = memberImages();
    var pods = zk.uids();

    zk.apply(previous + "  version: \"3.9.66\"\n");
    await(() ->
        assertThat(kubectl("get", "pods", "-o=jsonpath={..waiting.reason}"))
            .containsAnyOf("ErrImagePull", "ImagePullBackOff"));
    zk.apply(previous);

    await(() -> assertThat(memberImages()).isEqualTo(images));
    zk.awaitReady();
    assertThat(memberImages()).isEqualTo(images);
    assertThat(zk.uids()).filteredOn(pods::contains).hasSize(2);
  }

  @Test
  @Order(4)
  void noAcknowledgedWriteAndNoSessionWasLost(TestReporter reporter) throws Exception {
    assertThat(load.assertGuaranteesKept(reporter).acknowledged()).isGreaterThan(100);
  }

  /**
   * The manual reconfiguration imitates one that the operator has not yet recorded. Two of the
   * three recorded voters then run, but one of them has left, so there is no quorum.
   */
  @Test
  @Order(5)
  void outageDuringAScaleDownDoesNotReleaseAHeldChange(TestReporter reporter) {
    var template = kubectl("get", "sts/zk", "-o=jsonpath={.spec.template}");
    var nodes = zk.nodes();
    zk.patchSpec(
        "{\"paused\":true,\"rollout\":{\"paused\":true},\"config\":{\"maxClientCnxns\":\"70\"}}");
    await(() -> assertThat(zk.condition("Paused")).startsWith("True"));
    // The shell loses its connection if zk-2 is the leader, so the exit code means nothing.
    CliRunner.using(cluster.kubeconfig())
        .run("shell", "zk", "-n", NAMESPACE, "--superuser", "reconfig", "-remove", "3");
    cluster.cordon(nodes);
    try {
      zk.deletePod("zk-0");
      kubectl("wait", "--for=condition=Ready=false", "--timeout=5m", "pod/zk-1", "pod/zk-2");
      // If all voters were running, the operator would release the change after one minute.
      var overdue = Instant.now().plusSeconds(75);
      zk.patchSpec("{\"paused\":false}");
      await("the election is overdue", () -> Instant.now().isAfter(overdue));

      reporter.publishEntry("Ready", zk.message("Ready"));
      assertThat(kubectl("get", "sts/zk", "-o=jsonpath={.spec.template}")).isEqualTo(template);
      assertThat(zk.message("Ready")).contains("a change is held back");
    } finally {
      cluster.uncordon(nodes);
      zk.patchSpec("{\"rollout\":null,\"config\":null}");
    }
    zk.awaitReady();
  }

  @Test
  @Order(6)
  void unstoredWritesSurviveTheRecreationOfTheEnsemble(@TempDir Path folder) throws Exception {
    try (var bucket = new TestBucket(env, folder)) {
      startLogArchive(bucket);
      var baseBackup = bucket.backups().getFirst().name();
      bucket.stopServer();
      kubectlZk("shell", "zk", "create", "/last-write");

      recreateEnsembleWithoutItsData();
      awaitStatusMessage("zkschedule/log", "pod log-log may have the only copy");
      bucket.resumeServer();
      kubectl("wait", "--for=delete", "--timeout=5m", "pod/log-log");

      kubectl("delete", "zkschedule/log");
      zk.delete();
      zk.deleteVolumes();
      zk.apply(
          TestEnvironment.threeMemberManifest()
              + "  restoreFrom: {backup: %s, until: Latest, storage: %s}\n"
                  .formatted(baseBackup, bucket.storageSpec()));
      zk.awaitReady();
      try (var client = env.newClient("zk-client")) {
        assertThat(client.getChildren().forPath("/")).contains("last-write");
      }
    }
  }

  private void startLogArchive(TestBucket bucket) {
    zk.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackupSchedule
        metadata: {name: log}
        spec: {clusterRef: {name: zk}, schedule: '@yearly', continuous: true, storage: %s}
        """
            .formatted(bucket.storageSpec()));
    kubectl("wait", "--for=condition=LogStored", "--timeout=5m", "zkschedule/log");
    // The schedule's first backup must not be running when the test stops the storage.
    awaitStatusMessage("zkschedule/log", "the latest backup is");
  }

  private void recreateEnsembleWithoutItsData() throws Exception {
    try (var _ = new SlowlyTerminatingPod(cluster, NAMESPACE, zk.leader())) {
      zk.delete();
    }
    zk.deleteVolumes();
    zk.apply(TestEnvironment.threeMemberManifest());
    zk.awaitReady();
  }

  private void awaitStatusMessage(String resource, String text) {
    await(() ->
        assertThat(kubectl("get", resource, "-o=jsonpath={.status..message}")).contains(text));
  }

  private String memberImages() {
    return kubectl("get", "pods", "-l", Labels.ROLE, "-o=jsonpath={..spec.containers[*].image}");
  }

  private void scale(int voters) {
    kubectl("scale", "zkc/zk", "--replicas=" + voters);
  }

  private String uidOf(String object) {
    return kubectl("get", object, "--ignore-not-found", "-o=jsonpath={.metadata.uid}");
  }

  private boolean isReplaced(String object, String earlierUid) {
    return !List.of("", earlierUid).contains(uidOf(object));
  }
}
