package dev.quorate.e2e.failure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.e2e.TestBucket;
import dev.quorate.e2e.WorkersTestBase;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.Yaml;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * The node of a member dies, and its pod stays terminating. The tests follow the section
 * "Terminating" of the troubleshooting guide.
 */
class NodeFailureE2E extends WorkersTestBase {
  private static final String NAMESPACE = "e2e-node-failure";
  private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";

  private ServerProcessWatch servers;

  @BeforeAll
  void install() throws Exception {
    setUpInNamespace(NAMESPACE);
    startEnsembleOn("standard");
  }

  @BeforeEach
  void watchServers() {
    spreadMembers();
    servers = new ServerProcessWatch(NAMESPACE);
  }

  @AfterEach
  void noServerIdWasUsedTwice() {
    servers.close();
    for (var node : WORKERS) {
      worker("power-on", node);
      cluster.tryKubectl("", "taint", "node", node, OUT_OF_SERVICE + "-");
    }
    cluster.kubectl("wait", "--for=condition=Ready", "--timeout=4m", "nodes", "--all");
    assertThat(servers.highestCounts()).isEqualTo(Map.of("zk-0", 1L, "zk-1", 1L, "zk-2", 1L));
  }

  @Test
  @Order(1)
  void nodeOfAFollowerLosesItsNetworkAndReturns(TestReporter reporter) throws Exception {
    var member = zk.followers().getFirst();
    var node = nodeOf(member);

    underLoad(
        reporter,
        clients -> {
          failNode("disconnect", member, clients, reporter);
          assertThat(servers.count())
              .as("the server that Kubernetes cannot see")
              .containsEntry(member, 1L);
          worker("connect", node);
        });
  }

  @Test
  @Order(2)
  void nodeOfTheLeaderLosesPowerAndReturns(TestReporter reporter) throws Exception {
    var member = zk.leader();
    var node = nodeOf(member);

    underLoad(
        reporter,
        clients -> {
          failNode("power-off", member, clients, reporter);
          worker("power-on", node);
        });
  }

  @Test
  @Order(3)
  void leaderMovesWithItsVolumeIfItsNodeNeverReturns(TestReporter reporter) throws Exception {
    var member = zk.leader();
    var node = nodeOf(member);
    var volume = volumeOf(member);

    underLoad(
        reporter,
        clients -> {
          failNode("power-off", member, clients, reporter);
          markOutOfService(node);
        });

    assertThat(nodeOf(member)).isNotEqualTo(node);
    assertThat(volumeOf(member)).isEqualTo(volume);
  }

  @Test
  @Order(4)
  void restoreStopsNoMemberWhileANodeIsLost(TestReporter reporter, @TempDir Path folder)
      throws Exception {
    var member = zk.followers().getFirst();
    var node = nodeOf(member);
    try (var bucket = new TestBucket(env, folder);
        var client = env.newClient("zk-client")) {
      client.create().creatingParentsIfNeeded().forPath("/app/before");
      zk.apply(
          """
          apiVersion: zookeeper.quorate.dev/v1beta1
          kind: ZookeeperBackup
          metadata: {name: good}
          spec: {clusterRef: {name: zk}, storage: %s}
          """
              .formatted(bucket.storageSpec()));
      kubectl("wait", "--for=condition=Ready", "--timeout=5m", "zkbackup/good");
      zk.patchSpec(
          Yaml.parse(JsonNode.class, "restoreFrom: {storage: %s}", bucket.storageSpec())
              .toString());
      zk.awaitReady();
      client.create().forPath("/app/after");

      try (var clients = ClientLoad.start(zk::addresses)) {
        failNode("power-off", member, clients, reporter);
        kubectlZk("restore", "zk", "--backup", "good", "--yes", "--no-wait");
        await(() ->
            assertThat(kubectl("get", "zkc/zk", "-o=jsonpath={.status.blocked}"))
                .contains("the restore waits for " + member));
        awaitMoreWrites(clients);
      }
      worker("power-on", node);

      await(() -> assertThat(kubectl("get", "events")).contains("RestoreCompleted"));
      zk.awaitReady();
      assertThat(client.getChildren().forPath("/app")).containsExactly("before");
    }
  }

  @Test
  @Order(5)
  void followerWithALocalVolumeIsReplacedIfItsNodeNeverReturns(TestReporter reporter)
      throws Exception {
    startEnsembleOn("local");
    var member = zk.followers().getFirst();
    var node = nodeOf(member);
    var volume = volumeOf(member);

    underLoad(
        reporter,
        clients -> {
          failNode("power-off", member, clients, reporter);
          markOutOfService(node);
          zk.awaitMessage("Ready", member, "Unschedulable");
          reporter.publishEntry("Ready", zk.message("Ready"));
          kubectl("annotate", "pod", member, Labels.REPLACE + "=true");
        });

    assertThat(volumeOf(member)).isNotEqualTo(volume);
  }

  private void failNode(String fault, String member, ClientLoad clients, TestReporter reporter) {
    var node = nodeOf(member);
    worker(fault, node);
    zk.awaitMessage("Ready", member, "being deleted", node);
    reporter.publishEntry("Ready", zk.message("Ready"));
    awaitMoreWrites(clients);
    assertThat(zk.condition("QuorumAvailable")).startsWith("True");
  }

  private void markOutOfService(String node) {
    cluster.kubectl("taint", "node", node, OUT_OF_SERVICE + "=nodeshutdown:NoExecute");
  }

  private String volumeOf(String member) {
    return kubectl("get", "pvc", "data-" + member, "-o=jsonpath={.spec.volumeName}");
  }
}
