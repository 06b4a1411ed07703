package dev.quorate.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.NodeTestBase;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.ReportedStatus;
import dev.quorate.testing.StatusHistory;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Adds, removes, replaces and repairs members on a real node under client load. */
@Tag("node")
class ScalingE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-scaling";

  @BeforeAll
  void install() throws Exception {
    startEnsembleUnderLoad(NAMESPACE);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 7, 5, 3, 1, 3})
  @Order(1)
  void ensembleScalesToDesiredSize(int voters, TestReporter reporter) {
    var start = Instant.now();
    scale(voters);
    zk.awaitReady();
    awaitPods(voters);
    reporter.publishEntry("scale to Ready", formatElapsed(start));
    reporter.publishEntry("longest write gap", load.longestWriteGap(start).toMillis() + " ms");
  }

  private void scale(int voters) {
    kubectl("scale", "zkc/zk", "--replicas=" + voters);
  }

  /** A removed member no longer serves, but its pod may take a moment to terminate. */
  private void awaitPods(int voters) {
    var expectedPods = IntStream.range(0, voters).mapToObj(i -> "zk-" + i).toList();
    await(
        "no other pods than " + expectedPods,
        () -> List.copyOf(zk.addresses().keySet()).equals(expectedPods));
  }

  /**
   * A drain that starts while the last member joins must wait until the membership is as desired.
   */
  @Test
  @Order(2)
  void evictionsWaitWhileMembersJoin() {
    var follower = zk.followers().getFirst();
    scale(5);
    await("the last joiner", () -> zk.addresses().containsKey("zk-4"));
    var before = zk.podFingerprints();
    assertThat(zk.evict(follower).text())
        .contains("Cannot evict pod as it would violate the pod's disruption budget");
    await("it may go", () -> zk.evict(follower).exitCode() == 0);
    // The PDB is written before the status.
    zk.awaitCondition("MembershipInSync", "True MembershipInSync");
    await("another pod", () -> !zk.podFingerprints().containsAll(before));
    zk.awaitReady();
    awaitPods(5);
    scale(3);
    zk.awaitReady();
    awaitPods(3);
  }

  /** The pods of zk-5 and zk-6 hold the quota, and Kubernetes rejects the pod of zk-4. */
  @Test
  @Order(3)
  void smallerScaleUpFinishesUnderAFullQuota() {
    scale(7);
    await("the last queued pod", () -> kubectl("get", "pods").contains("zk-6"));
    zk.patchSpec("{\"paused\":true}");
    await(() -> assertThat(zk.condition("Paused")).startsWith("True"));
    kubectl("create", "quota", "five", "--hard=pods=5");
    try {
      kubectl("delete", "pod", "zk-4");

      zk.patchSpec("{\"paused\":false,\"replicas\":5}");

      zk.awaitReady();
      awaitPods(5);
      assertThat(kubectl("get", "events")).contains("zk-5 has not joined, and is no longer needed");
    } finally {
      kubectl("delete", "quota", "five");
    }
    scale(3);
    zk.awaitReady();
    awaitPods(3);
  }

  @Test
  @Order(4)
  void followerThatLosesPodAndPvcIsRepaired(TestReporter reporter) {
    var victim = zk.followers().getFirst();
    var oldUid = pvcUid(victim);
    var start = Instant.now();
    try (var history = new StatusHistory(zk.resource())) {
      kubectl("delete", "pvc", "data-" + victim, "--wait=false");
      kubectl("delete", "pod", victim, "--wait=false");
      awaitNewPvc(victim, oldUid);
      zk.awaitReady();
      reporter.publishEntry("loss to Ready", formatElapsed(start));
      await(() ->
          assertThat(history.statuses())
              .anyMatch(status ->
                  ReportedStatus.condition(status, "Degraded").startsWith("True")
                      && ReportedStatus.message(status, "Ready").contains(victim)));
    }
    assertThat(kubectl("logs", victim)).contains("joins as an observer");
    awaitPods(3);
  }

  private Optional<String> pvcUid(String member) {
    var pvcs = cluster.client().persistentVolumeClaims().inNamespace(NAMESPACE);
    return Optional.ofNullable(pvcs.withName("data-" + member).get())
        .map(pvc -> pvc.getMetadata().getUid());
  }

  private void awaitNewPvc(String member, Optional<String> oldUid) {
    await("another volume", () -> pvcUid(member).isPresent() && !pvcUid(member).equals(oldUid));
  }

  @Test
  @Order(5)
  void replacedFollowerVotesOnNewVolume(TestReporter reporter) {
    var victim = zk.followers().getFirst();
    var oldUid = pvcUid(victim);
    var start = Instant.now();
    kubectl("annotate", "pod", victim, Labels.REPLACE + "=true");
    awaitNewPvc(victim, oldUid);
    zk.awaitReady();
    reporter.publishEntry("annotation to Ready", formatElapsed(start));
    reporter.publishEntry("longest write gap", load.longestWriteGap(start).toMillis() + " ms");
    assertThat(zk.followers()).contains(victim);
    awaitPods(3);
  }

  /** The container keeps restarting until the operator detects the cause. */
  @Test
  @Order(6)
  void followerWithCorruptDataSetsItAsideAndVotesAgain(TestReporter reporter) {
    var victim = zk.followers().getFirst();
    var volume = pvcUid(victim);
    var before = setAsideFolders(victim);
    var start = Instant.now();
    zk.corruptDataOf(victim);
    await("its data is set aside", () -> !before.containsAll(setAsideFolders(victim)));
    zk.awaitReady();
    reporter.publishEntry("corruption to Ready", formatElapsed(start));
    assertThat(zk.followers()).contains(victim);
    assertThat(pvcUid(victim)).isEqualTo(volume);
    await(() -> assertThat(kubectl("get", "events")).contains("RepairingMember"));
  }

  /** Returns an empty list while the container is not running. */
  private List<String> setAsideFolders(String member) {
    var listing = cluster.tryKubectl("", "-n", NAMESPACE, "exec", member, "--", "ls", "/data");
    return listing.text().lines().filter(name -> name.startsWith("set-aside-")).toList();
  }

  @Test
  @Order(7)
  void scalingToEvenNumberIsRejected() {
    var rejected = cluster.tryKubectl("", "-n", NAMESPACE, "scale", "zkc/zk", "--replicas=4");
    assertThat(rejected.exitCode()).isNotZero();
    assertThat(rejected.text()).contains("spec.replicas", "use 3 or 5");
  }

  @Test
  @Order(8)
  void noAcknowledgedWriteAndNoSessionWasLost(TestReporter reporter) throws Exception {
    var result = load.assertGuaranteesKept(reporter);
    assertThat(result.acknowledged()).isGreaterThan(100);
  }
}
