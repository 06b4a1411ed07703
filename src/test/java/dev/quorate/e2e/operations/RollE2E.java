package dev.quorate.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.PodDeletionRecorder;
import dev.quorate.e2e.SlowlyTerminatingPod;
import dev.quorate.model.kubernetes.Labels;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** Tests rolling restarts on a real node under client load. */
@Tag("node")
class RollE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-roll";
  private static final String POD_LABEL_POLICY = "src/test/resources/e2e/required-pod-label.yaml";

  @BeforeAll
  void install() throws Exception {
    startEnsembleUnderLoad(NAMESPACE);
  }

  /** Asserts that every pod is recreated once, each while the other two are ready. */
  private void assertRollingRestart(String description, Runnable change, TestReporter reporter) {
    var leader = zk.leader();
    var before = zk.uids();
    var start = Instant.now();
    try (var deletions = new PodDeletionRecorder(zk)) {
      change.run();
      awaitThreeNewPods(before);
      await(() -> assertThat(deletions.othersReady()).containsExactly(2L, 2L, 2L));
    }
    assertThat(zk.leader()).isNotEqualTo(leader);
    reporter.publishEntry(description, load.formatTimings(start));
  }

  private void awaitThreeNewPods(List<String> before) {
    await(
        "three new pods",
        () -> zk.uids().size() == 3 && zk.uids().stream().noneMatch(before::contains));
    zk.awaitReady();
  }

  private void rolloutRestartAndAwaitFirstMember() {
    var before = zk.uids();
    kubectl("rollout", "restart", "statefulset/zk");
    await("a member restarts", () -> !zk.uids().equals(before));
  }

  @Test
  @Order(1)
  void configurationChangeRestartsEveryMemberWhileLeaderTerminatesSlowly(TestReporter reporter) {
    try (var _ = new SlowlyTerminatingPod(cluster, NAMESPACE, zk.leader())) {
      assertRollingRestart(
          "configuration", () -> zk.patchSpec("{\"config\":{\"tickTime\":\"1900\"}}"), reporter);
    }
    assertThat(kubectl("get", "events")).doesNotContain("PeerUnreachable");
  }

  @Test
  @Order(1)
  void cliWaitsUntilEachKindOfRequestIsFinished() {
    var cliRunner = CliRunner.using(cluster.kubeconfig());
    var before = zk.uids();
    kubectl("rollout", "restart", "statefulset/zk");
    assertThat(cliRunner.run("wait", "zk", "-n", NAMESPACE).exitCode()).isZero();
    assertThat(zk.uids()).hasSize(3).doesNotContainAnyElementsOf(before);

    var pvcs = kubectl("get", "pvc/data-zk-0", "-o", "jsonpath={.metadata.uid}");
    var replace =
        cliRunner.run("replace", "zk", "-n", NAMESPACE, "--member", "zk-0", "--yes", "--wait");
    assertThat(replace.exitCode()).as(replace.out() + replace.err()).isZero();
    assertThat(kubectl("get", "pvc/data-zk-0", "-o", "jsonpath={.metadata.uid}"))
        .isNotEqualTo(pvcs);
    assertThat(zk.resource().get().getStatus().quorum().synced()).isEqualTo(3);
  }

  /** The garbage collector must update each pod before the StatefulSet can be replaced. */
  @Test
  @Order(1)
  void labelThatANewPolicyRequiresReachesPodsAndPvcTemplates(TestReporter reporter) {
    try (var _ = new SlowlyTerminatingPod(cluster, NAMESPACE, zk.leader())) {
      cluster.kubectl("apply", "-f", POD_LABEL_POLICY);
      await(() ->
          assertThatThrownBy(() -> kubectl("annotate", "pod/zk-0", "a=b", "--dry-run=server"))
              .hasMessageContaining("the label team is required"));
      assertRollingRestart(
          "a required label",
          () -> zk.patchSpec("{\"commonMetadata\":{\"labels\":{\"team\":\"data\"}}}"),
          reporter);
    } finally {
      cluster.kubectl("delete", "-f", POD_LABEL_POLICY);
    }
    var pvcLabel = "jsonpath={.spec.volumeClaimTemplates[0].metadata.labels.team}";
    assertThat(kubectl("get", "statefulset/zk", "-o", pvcLabel)).isEqualTo("data");
  }

  @Test
  @Order(2)
  void upgradeAndDowngradeRestartEveryMember(TestReporter reporter) {
    assertRollingRestart("3.9.7 to 3.9.6", () -> zk.patchSpec("{\"version\":\"3.9.6\"}"), reporter);
    awaitVersion("3.9.6");
    assertRollingRestart("3.9.6 to 3.9.7", () -> zk.patchSpec("{\"version\":\"3.9.7\"}"), reporter);
    awaitVersion("3.9.7");
  }

  private void awaitVersion(String version) {
    await(() -> assertThat(zk.resource().get().getStatus().version()).isEqualTo(version));
  }

  @Test
  @Order(3)
  void rolloutRestartCompletesWhileOperatorIsReplaced(TestReporter reporter) {
    assertRollingRestart(
        "rollout restart with new operators",
        () -> {
          rolloutRestartAndAwaitFirstMember();
          env.operator().restart();
        },
        reporter);
  }

  @Test
  @Order(4)
  void missingImageStopsAtFirstMemberAndHealsAfterCorrection() {
    var first = zk.followers().getFirst();
    var before = zk.uids();
    zk.patchSpec("{\"image\":\"zookeeper:no-such-tag\"}");
    zk.awaitCondition("Stalled", "True ImageUnavailable");
    zk.awaitMessage("Stalled", first, "no-such-tag");
    zk.patchSpec("{\"image\":null}");
    zk.awaitReady();
    assertThat(zk.uids()).filteredOn(before::contains).as("never touched").hasSize(2);
  }

  @Test
  @Order(4)
  void podThatPodSecurityRejectsCostsNoMember() {
    var before = zk.podFingerprints();
    zk.patchSpec("{\"pod\":{\"securityContext\":{\"runAsUser\":1000,\"fsGroup\":1000}}}");
    zk.awaitCondition("Stalled", "True PodRefused");
    zk.awaitMessage("Stalled", "violates PodSecurity");
    zk.awaitMessage("SpecWarnings", "spec.pod.securityContext");
    assertThat(zk.podFingerprints()).isEqualTo(before);

    zk.patchSpec("{\"pod\":{\"securityContext\":null}}");
    zk.awaitReady();
    assertThat(zk.podFingerprints()).isEqualTo(before);
  }

  @Test
  @Order(4)
  void restartWaitsForOverdrawnQuotaAndContinuesWhenItIsExactlyFull() {
    var before = zk.uids();
    kubectl("create", "quota", "few", "--hard=pods=2");
    await(() -> assertThat(kubectl("get", "quota/few")).contains("pods: 3/2"));
    kubectl("annotate", "pod", zk.followers().getFirst(), Labels.RESTART + "=true");
    zk.awaitMessage("Stalled", "exceeded quota: few");
    assertThat(zk.uids()).isEqualTo(before);

    kubectl("patch", "quota/few", "-p", "{\"spec\":{\"hard\":{\"pods\":3}}}");
    await("a new pod", () -> zk.uids().size() == 3 && !zk.uids().equals(before));
    zk.awaitReady();
    kubectl("delete", "quota/few");
  }

  /**
   * The node is uncordoned as soon as the drain has started, so it stands in for the other nodes
   * that members would move to.
   */
  @Test
  @Order(5)
  void drainDuringRollingRestartEvictsNoSecondVoter() throws Exception {
    var before = zk.uids();
    var nodes = zk.nodes();
    var drain = new FutureTask<>(() -> zk.drain(nodes, "10m"));
    try (var deletions = new PodDeletionRecorder(zk)) {
      rolloutRestartAndAwaitFirstMember();
      Thread.startVirtualThread(drain);
      try {
        await("the drain begins", () -> cluster.isCordoned(nodes.getFirst()));
      } finally {
        cluster.uncordon(nodes);
      }
      var drained = drain.get();
      assertThat(drained.exitCode()).as(drained.text()).isZero();
      awaitThreeNewPods(before);
      Set<Long> readyCounts = new TreeSet<>(deletions.othersReady());
      assertThat(readyCounts).as(drained.text()).containsExactly(2L);
    }
  }

  /**
   * No event tells the operator that a window has opened. It must notice that from the time alone.
   */
  @Test
  @Order(6)
  void changeWaitsForMaintenanceWindowAndThenForCanary(TestReporter reporter) {
    var opens = ZonedDateTime.now(ZoneOffset.UTC).plusSeconds(75).truncatedTo(ChronoUnit.MINUTES);
    assertRollingRestart(
        "a window that opens, and a canary",
        () ->
            zk.patchSpec(
                """
                {"config": {"tickTime": "1800"}, "rollout": {"canarySoakSeconds": 10, "windows": [
                  {"schedule": "%d %d * * *", "duration": "1h"}]}}
                """
                    .formatted(opens.getMinute(), opens.getHour())),
        reporter);
    assertThat(zk.podCreationTimes()).allMatch(pod -> !pod.isBefore(opens.toInstant()));
    await(() ->
        assertThat(kubectl("get", "events"))
            .contains("WaitingForWindow", "CanarySoaking", "CanaryPassed")
            .contains(opens.format(DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm"))));
    zk.patchSpec("{\"rollout\": null}");
    zk.awaitReady();
  }

  /** Pausing and resuming proves that the operator has reconciled. */
  @Test
  @Order(7)
  void cordonedNodeTriggersNoRestart() {
    var before = zk.podFingerprints();
    var nodes = zk.nodes();
    cluster.cordon(nodes);
    try {
      zk.patchSpec("{\"paused\":true}");
      zk.awaitCondition("Paused", "True Paused");
      zk.patchSpec("{\"paused\":null}");
      zk.awaitCondition("Paused", "False AsExpected");
      zk.awaitReady();
      assertThat(zk.podFingerprints()).isEqualTo(before);
    } finally {
      cluster.uncordon(nodes);
    }
  }

  @Test
  @Order(8)
  void noAcknowledgedWriteAndNoSessionWasLost(TestReporter reporter) throws Exception {
    load.assertGuaranteesKept(reporter);
  }
}
