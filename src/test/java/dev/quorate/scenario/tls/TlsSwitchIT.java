package dev.quorate.scenario.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.controllers.PodDelays;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Switches a running ensemble to TLS and back under client load, with pods that are slow to
 * terminate and to start. Each member restarts once per stage.
 */
@Tag("roll")
class TlsSwitchIT extends EnsembleTestBase {
  private static final String TLS = "tls: {clients: Accepted}";
  private static final String PLAINTEXT = "memberTls: false";
  private static final long SEED = Long.getLong("quorate.seed", 44);

  @BeforeAll
  void setUpEnsembleUnderLoad() throws Exception {
    var delays = PodDelays.upTo(Duration.ofSeconds(4), SEED);
    useCluster(RunningCluster.withSlowPods("tls-switch", delays));
    applyAndAwaitReady(threeVoters("3.8.8", PLAINTEXT));
    startLoad();
  }

  /** Each stage takes one rolling restart with one election. */
  private void assertTlsSwitch(
      String description,
      String manifest,
      int stages,
      String expectedCondition,
      TestReporter reporter) {
    long epoch = liveMembers.epoch();
    var start = Instant.now();
    user.apply(manifest);
    for (int stage = 1; stage <= stages; stage++) {
      int restarts = stage * 3;
      cluster.await(() ->
          assertThat(cluster.operatorRequests().successfulEvictionsSince(start))
              .isGreaterThanOrEqualTo(restarts));
    }
    cluster.await(() -> assertThat(user.condition(ZK, "Encrypted")).isEqualTo(expectedCondition));
    user.awaitReady(ZK);
    assertThat(liveMembers.epoch() - epoch).as("elections").isEqualTo(stages);
    assertThat(cluster.operatorRequests().successfulEvictionsSince(start))
        .as("restarts")
        .isEqualTo(stages * 3L);
    reporter.publishEntry(description, load.formatTimings(start));
  }

  @Test
  @Order(1)
  void ensembleSwitchesToTls(TestReporter reporter) throws Exception {
    assertTlsSwitch("members to TLS", threeVoters("3.8.8", ""), 3, "True AsExpected", reporter);
    assertTlsSwitch("clients to TLS", threeVoters("3.8.8", TLS), 1, "True AsExpected", reporter);
    assertClientsOfBothMinorVersionsConnect("3.8.8");
  }

  /** ZooKeeper 3.8 and 3.9 have different default TLS protocols. */
  private void assertClientsOfBothMinorVersionsConnect(String serverVersion) throws Exception {
    for (var client : List.of("3.8.8", "3.9.7")) {
      for (int port : List.of(ServerLine.TLS_CLIENT_PORT, ServerLine.CLIENT_PORT)) {
        var znode = "/%s-%s-%d".formatted(serverVersion, client, port);
        assertThat(new ZooKeeperShell(cluster, client).create("zk-0", port, znode))
            .contains("Created " + znode);
      }
    }
  }

  @Test
  @Order(2)
  void encryptedEnsembleIsUpgraded(TestReporter reporter) throws Exception {
    assertRollingRestart("3.8.8 to 3.9.7", () -> user.apply(threeVoters("3.9.7", TLS)), reporter);
    assertClientsOfBothMinorVersionsConnect("3.9.7");
  }

  @Test
  @Order(3)
  void ensembleSwitchesBackToPlaintext(TestReporter reporter) {
    assertTlsSwitch(
        "clients to plaintext", threeVoters("3.9.7", ""), 2, "True AsExpected", reporter);
    assertTlsSwitch("members to plaintext", threeVoters("3.9.7", PLAINTEXT), 3, "", reporter);
  }
}
