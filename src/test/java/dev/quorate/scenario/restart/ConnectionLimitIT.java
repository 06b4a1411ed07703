package dev.quorate.scenario.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.FullMembers;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.MemberModes;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** Tests that a higher connection limit is rolled out to voters that have reached the old one. */
@Tag("roll")
class ConnectionLimitIT extends EnsembleTestBase {
  @BeforeAll
  void startEnsemble() {
    startEnsemble("connection-limit", manifest(20));
  }

  private static String manifest(int limit) {
    return Manifests.ensemble(ZK, 3, "config: {maxCnxns: '%d'}".formatted(limit));
  }

  /** Two voters are full, so neither could restart if the other had to stay as it is. */
  @Test
  @Order(1)
  void higherLimitReachesFullFollowers(TestReporter reporter) throws IOException {
    var followers = liveMembers.followers();
    try (var full = new FullMembers(cluster, ZK)) {
      assertRollingRestart(
          "full followers",
          () -> {
            full.fill(followers, 20, FullMembers.CLIENTS);
            user.apply(manifest(30));
          },
          reporter);
    }
  }

  @Test
  @Order(2)
  void higherLimitReachesAFullLeader(TestReporter reporter) throws IOException {
    var leader = liveMembers.awaitLeader();
    try (var full = new FullMembers(cluster, ZK)) {
      assertRollingRestart(
          "full leader",
          () -> {
            full.fill(List.of(leader), 30, FullMembers.CLIENTS);
            assertThat(user.message(ZK, "QuorumAvailable")).doesNotContain("check the network");
            user.apply(manifest(40));
          },
          reporter);
    }
  }

  /** The manual prescribes this wherever the operator cannot check the voters. */
  @Test
  @Order(3)
  void stopAndStartAppliesAChangeThatFullMembersBlock() throws IOException {
    var before = liveMembers.uids();
    String changed = manifest(40).replace("maxCnxns", "syncLimit: '7', maxCnxns");
    try (var full = new FullMembers(cluster, ZK)) {
      full.fill(liveMembers.followersThenLeader(), 40, FullMembers.CLIENTS);
      user.apply(changed);
      cluster.awaitThroughout(3, "no member restarts", () -> liveMembers.uids().equals(before));

      user.apply(changed + "  stopped: true\n");
      cluster.await("all pods are gone", () -> liveMembers.pods().isEmpty());
      applyAndAwaitReady(changed + "  stopped: false\n");
    }
    assertThat(liveMembers.addresses().values())
        .hasSize(3)
        .allMatch(
            address -> MemberModes.query(address, FourLetterCommand.CONF).contains("syncLimit=7"));
  }
}
