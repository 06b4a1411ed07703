package dev.quorate.scenario.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.FullMembers;
import dev.quorate.testing.Manifests;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Tests that a higher connection limit reaches the only voter after it has reached the old one. */
class FullVoterIT extends EnsembleTestBase {
  private static final String NETTY =
      "serverCnxnFactory: org.apache.zookeeper.server.NettyServerCnxnFactory";

  @BeforeAll
  void startEnsemble() {
    startEnsemble("full-voter", manifest("maxCnxns: '20'"));
  }

  private static String manifest(String config) {
    return Manifests.ensemble(ZK, 1, "config: {%s}".formatted(config));
  }

  @Test
  @Order(1)
  void removalOfMaxCnxnsIsRolledOut() throws IOException {
    assertRolledOutWhileFull(FullMembers.CLIENTS, "maxClientCnxns: '20', " + NETTY);
  }

  @Test
  @Order(2)
  void higherMaxClientCnxnsIsRolledOutWhileClientsShareTheAddressOfTheOperator()
      throws IOException {
    assertRolledOutWhileFull(FullMembers.OPERATOR, "maxClientCnxns: '40', " + NETTY);
  }

  private void assertRolledOutWhileFull(String sourceAddress, String config) throws IOException {
    var before = liveMembers.uids();
    try (var full = new FullMembers(cluster, ZK)) {
      full.fill(List.of("zk-0"), 20, sourceAddress);
      cluster.awaitReconciles(2);
      assertThat(user.condition(ZK, "QuorumAvailable")).endsWith("QuorumUnknown");

      applyAndAwaitReady(manifest(config));
    }
    assertThat(liveMembers.uids()).hasSize(1).isNotEqualTo(before);
  }
}
