package dev.quorate.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.GrayFault;
import dev.quorate.e2e.PodDeletionRecorder;
import dev.quorate.e2e.SlowlyTerminatingPod;
import dev.quorate.e2e.WorkersTestBase;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.MemberModes;
import dev.quorate.testing.StatusHistory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** Placement, node drains and a partial network partition on three worker nodes. */
class ThreeNodesE2E extends WorkersTestBase {
  private static final String NAMESPACE = "e2e-three-nodes";

  @BeforeAll
  void install() throws Exception {
    setUpInNamespace(NAMESPACE);
    startEnsembleOn("standard");
  }

  @AfterEach
  void repairNodes() {
    cluster.uncordon(WORKERS);
    WORKERS.forEach(node -> worker("connect", node));
  }

  @Test
  @Order(1)
  void membersAreSpreadOverNodesAndZones() {
    assertThat(zk.nodes())
        .extracting(node ->
            cluster
                .client()
                .nodes()
                .withName(node)
                .get()
                .getMetadata()
                .getLabels()
                .get("topology.kubernetes.io/zone"))
        .containsExactlyInAnyOrder("zone-1", "zone-2", "zone-3");
  }

  @Test
  @Order(2)
  void votersAreSpreadAgainAfterNodesAreDrainedInTurn(TestReporter reporter) throws Exception {
    assertOneMemberAtATime(reporter, () -> WORKERS.forEach(node -> drain(List.of(node))));

    assertThat(zk.nodes()).hasSize(2);

    var leader = zk.leader();
    var before = zk.uids();
    underLoad(
        reporter,
        _ ->
            Eventually.holdsAfterDiagnosisWindow(
                "each worker has a voter",
                () -> zk.nodes().containsAll(WORKERS),
                () -> zk.message("Ready")));
    assertThat(zk.leader()).isEqualTo(leader);
    assertThat(zk.uids()).filteredOn(before::contains).hasSize(2);
  }

  @Test
  @Order(3)
  void twoNodesAreDrainedAtOnce(TestReporter reporter) throws Exception {
    spreadMembers();

    assertOneMemberAtATime(
        reporter, () -> drain(List.of(nodeOf(zk.leader()), nodeOf(zk.followers().getFirst()))));
  }

  /** Evicts all pods, the operator's too, with one concurrent command per node. */
  private void drain(List<String> nodes) {
    cluster.cordon(nodes);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      nodes.stream()
          .map(node ->
              CompletableFuture.runAsync(
                  () -> cluster.kubectl("drain", node, "--delete-emptydir-data", "--timeout=5m"),
                  threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
    cluster.uncordon(nodes);
  }

  private void assertOneMemberAtATime(TestReporter reporter, Runnable drains) throws Exception {
    try (var deletions = new PodDeletionRecorder(zk)) {
      underLoad(reporter, _ -> drains.run());
      assertThat(deletions.othersReady())
          .as("pods that were ready when one was evicted")
          .hasSizeGreaterThan(1)
          .containsOnly(2L);
    }
  }

  @Test
  @Order(4)
  void pausedChangeIsNotAppliedWhenAServerCrashes(TestReporter reporter) throws Exception {
    var member = zk.followers().getFirst();
    var before = zk.uids();
    underLoad(
        reporter,
        _ -> {
          zk.patchSpec("{\"rollout\":{\"paused\":true},\"config\":{\"maxClientCnxns\":\"70\"}}");
          await(() ->
              assertThat(kubectl("get", "zkc/zk", "-o=jsonpath={.status.blocked}"))
                  .contains("RolloutPaused"));
          var running = zk.podFingerprints();

          GrayFault.findServerProcess(zk.addresses().get(member)).destroyForcibly();

          await(() -> assertThat(zk.podFingerprints()).isNotEqualTo(running));
          await(() -> assertThat(zk.followers()).contains(member));
          assertThat(zk.uids()).isEqualTo(before);
          try (var _ = new SlowlyTerminatingPod(cluster, NAMESPACE, member)) {
            zk.patchSpec("{\"rollout\":null}");
          }
        });
    assertThat(zk.uids()).doesNotContainAnyElementsOf(before);
  }

  @Test
  @Order(5)
  void rollingRestartKeepsTheQuorumWhileTwoFollowersCannotReachEachOther(TestReporter reporter)
      throws Exception {
    spreadMembers();
    var leader = zk.leader();
    var followers = zk.followers();
    var nodes = followers.stream().map(this::nodeOf).toList();
    // On one of these nodes, the operator would miss a member and restart none.
    cluster.cordon(nodes);
    env.operator().restart();
    cluster.uncordon(nodes);
    // A restarted member returns to its node, because the other nodes have one.
    worker("separate", nodes.getFirst(), nodes.getLast());

    underLoad(
        reporter,
        clients -> {
          try (var history = new StatusHistory(zk.resource())) {
            kubectl("annotate", "zkc", "zk", Labels.RESTART_AT + "=1");
            awaitDoctor(reporter, "PeerUnreachable", "every other voter");
            reporter.publishEntry("Ready", zk.message("Ready"));
            awaitMoreWrites(clients);
            assertThat(zk.modes())
                .as("%s still leads", leader)
                .containsExactlyInAnyOrder("leader", "follower", MemberModes.NONE);
            assertThat(history.transitionsOf("QuorumAvailable"))
                .allMatch(state -> state.startsWith("True"));
          }
          repairNodes();
          await(() ->
              assertThat(
                      kubectl(
                          "get",
                          "pods",
                          "-o=jsonpath={.items[*].metadata.annotations.zookeeper\\.quorate\\.dev/restart-at}"))
                  .isEqualTo("1 1 1"));
        });
  }
}
