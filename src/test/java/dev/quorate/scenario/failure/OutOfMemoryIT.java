package dev.quorate.scenario.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.scenario.EnsembleTestBase;
import java.util.stream.Collectors;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The data grows until all members run out of heap, and the user then adds memory. */
@Tag("failure")
class OutOfMemoryIT extends EnsembleTestBase {
  private static final byte[] VALUE = new byte[100_000];

  /** More than fits into the heap. */
  private static final int MAX_ZNODES = 2000;

  private int acknowledged;

  @BeforeAll
  void start() {
    startEnsembleWithFastDiagnosis("out-of-memory", threeVoters(""));
  }

  private CuratorFramework connect() throws InterruptedException {
    var servers =
        liveMembers.addresses().values().stream()
            .map(address -> address + ":2181")
            .collect(Collectors.joining(","));
    var client = CuratorFrameworkFactory.newClient(servers, new RetryNTimes(0, 0));
    client.start();
    client.blockUntilConnected();
    return client;
  }

  private void createZnodesUpTo(int count) throws Exception {
    try (var client = connect()) {
      for (; acknowledged < count; acknowledged++) {
        client
            .create()
            .orSetData()
            .creatingParentsIfNeeded()
            .forPath("/data/" + acknowledged, VALUE);
      }
    }
  }

  @Test
  @Order(1)
  void growthIsReportedWhileEveryMemberStillRuns() throws Exception {
    createZnodesUpTo(200);
    cluster.await(() ->
        assertThat(findProblem("HeapFilling").orElseThrow().message())
            .contains("recommended memory: 1Gi"));
    assertThat(liveMembers.restarts()).isZero();

    var sizing = CliRunner.using(cluster.local().kubeconfig()).run("sizing", ZK, "-n", "default");
    assertThat(sizing.out()).as(sizing.err()).containsPattern("spec.jvm.heap +96Mi +614Mi");
  }

  @Test
  @Order(2)
  void membersThatCannotLoadTheDataAreReportedAndKeepIt() {
    cluster.await(
        "the ensemble has stopped for lack of memory",
        () -> {
          if (liveMembers.modes().contains("leader")) {
            fillUntilTheConnectionIsLost();
          }
          return findProblem("KilledForMemory").isPresent()
              && user.condition(ZK, "QuorumAvailable").startsWith("False");
        });
  }

  private void fillUntilTheConnectionIsLost() throws Exception {
    try {
      createZnodesUpTo(MAX_ZNODES);
    } catch (KeeperException.ConnectionLossException _) {
      return;
    }
    throw new IllegalStateException("the members did not run out of memory");
  }

  @Test
  @Order(3)
  void moreMemoryBringsBackEveryAcknowledgedWrite() throws Exception {
    var pods = liveMembers.uids();
    user.apply(threeVoters("").replace("96Mi", "512Mi").replace("256Mi", "1Gi"));
    awaitThreeNewPods(pods);

    try (var client = connect()) {
      assertThat(client.checkExists().forPath("/data").getNumChildren())
          .isBetween(acknowledged, acknowledged + 1);
    }
    assertThat(user.eventReasons(ZK)).doesNotContain("DiskWiped", "RepairingMember");
  }
}
