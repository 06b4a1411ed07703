package dev.quorate.scenario.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.Manifests;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scales an ensemble up and down under client load. The last tests check the total cost. */
class ScalingIT extends EnsembleTestBase {

  private int size = 3;
  private int changes;
  private int leadersRemoved;
  private long firstEpoch;

  @BeforeAll
  void setUpEnsembleUnderLoad() throws Exception {
    startEnsembleUnderLoad("scaling", Manifests.ensemble(ZK, size));
    firstEpoch = liveMembers.epoch();
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 3, 1, 3})
  @Order(1)
  void ensembleScalesToDesiredSize(int desiredVoters, TestReporter reporter) {
    boolean leaderLeaves = ordinal(liveMembers.awaitLeader()) >= desiredVoters;
    var start = Instant.now();
    applyAndAwaitReady(Manifests.ensemble(ZK, desiredVoters));

    awaitVoters(desiredVoters);
    reporter.publishEntry(
        "edit to Ready", Duration.between(start, Instant.now()).toMillis() + " ms");
    reporter.publishEntry("longest write gap", load.longestWriteGap(start).toMillis() + " ms");
    changes += Math.abs(desiredVoters - size);
    leadersRemoved += leaderLeaves ? 1 : 0;
    size = desiredVoters;
  }

  private static int ordinal(String pod) {
    return Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1));
  }

  /**
   * Changing several members at once, or changing pods before the configuration, would lose the
   * quorum.
   */
  @Test
  @Order(3)
  void eachAddedOrRemovedMemberCausesOneReconfig() {
    assertThat(liveMembers.configVersions("zk-0")).hasSize(1 + changes);
  }

  @Test
  @Order(4)
  void onlyRemovingTheLeaderCausesAnElection() {
    assertThat(liveMembers.epoch() - firstEpoch).isEqualTo(leadersRemoved);
  }

  /**
   * Otherwise, scaling to 1, 3, 1 and 3 members would fail with "My id not in the peer list" at
   * every start.
   */
  @Test
  @Order(5)
  void dataOfRemovedMemberIsSetAsideWhenItRejoins() {
    assertThat(liveMembers.startDecisions("zk-1").getLast())
        .startsWith("server.2 joins as an observer: ");
    assertThat(liveMembers.log("zk-1")).filteredOn(line -> line.contains("set aside")).isNotEmpty();
  }
}
