package dev.quorate.scenario.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.RolloutStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.ReportedStatus;
import dev.quorate.testing.StatusHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Tests canary rollouts under client load: the first follower with a new revision must stay healthy
 * before other members restart.
 */
@Tag("roll")
class CanaryIT extends EnsembleTestBase {
  private static final Duration SOAK = Duration.ofSeconds(12);

  /** Long enough that everything the test does to the canary happens during the soak. */
  private static final Duration ENDLESS_SOAK = Duration.ofHours(1);

  private static final String REGRESSED = "True CanaryRegressed";

  @BeforeAll
  void setUpEnsembleUnderLoad() throws Exception {
    startEnsembleUnderLoad("canary", manifest(2000, SOAK));
  }

  private static String manifest(int tickTime, Duration soak) {
    var config = "config: {tickTime: \"%d\"}".formatted(tickTime);
    var rollout = "rollout: {canarySoakSeconds: %d}".formatted(soak.toSeconds());
    return threeVoters(config + "\n  " + rollout);
  }

  private void awaitSoak() {
    cluster.await(() ->
        assertThat(user.status(ZK).orElseThrow().rollout().reason()).isEqualTo("CanarySoaking"));
  }

  private Instant readySince(String pod) {
    var status = kubernetes.pods().withName(pod).get().getStatus();
    return status.getConditions().stream()
        .filter(c -> c.getType().equals("Ready"))
        .map(c -> Instant.parse(c.getLastTransitionTime()))
        .findFirst()
        .orElseThrow();
  }

  @Test
  @Order(1)
  void rolloutContinuesAfterCanaryPassesSoak(TestReporter reporter) {
    var order = liveMembers.followersThenLeader();
    var before = liveMembers.uids();
    long epoch = liveMembers.epoch();
    var start = Instant.now();

    Instant ready;
    try (var history = new StatusHistory(user.resource(ZK))) {
      user.apply(manifest(1900, SOAK));
      cluster.await(() ->
          assertThat(history.statuses())
              .extracting(ZookeeperClusterStatus::rollout)
              .filteredOn(Objects::nonNull)
              .extracting(RolloutStatus::reason)
              .contains("CanarySoaking"));
      ready = readySince(order.getFirst());
      awaitThreeNewPods(before);
      assertThat(history.statuses())
          .extracting(status -> ReportedStatus.message(status, "Stalled"))
          .as("only how fast it is may have been worse for a while")
          .noneMatch(message -> message.contains("container restarts"))
          .noneMatch(message -> message.contains("leader elections"));
    }

    var nextEviction = cluster.operatorRequests().firstTime("create pods/eviction " + order.get(1));
    assertThat(nextEviction).isAfterOrEqualTo(ready.plus(SOAK));
    assertThat(cluster.operatorRequests().evictedSince(start)).isEqualTo(order);
    assertThat(liveMembers.epoch() - epoch).as("elections").isEqualTo(1);
    user.awaitEvents(ZK, "CanarySoaking", "CanaryPassed", "RolloutCompleted");
    reporter.publishEntry(
        "from the end of the soak to the next restart",
        Duration.between(ready.plus(SOAK), nextEviction).toMillis() + " ms");
  }

  @Test
  @Order(2)
  void crashedCanaryBlocksRolloutAndRevertHealsItFirst() throws Exception {
    var order = liveMembers.followersThenLeader();
    var canary = order.getFirst();
    long epoch = liveMembers.epoch();
    var start = Instant.now();

    user.apply(manifest(1800, ENDLESS_SOAK));
    awaitSoak();
    liveMembers.kill(List.of(canary));
    user.awaitCondition(ZK, "Stalled", REGRESSED);
    cluster.await(() ->
        assertThat(user.message(ZK, "Stalled")).contains("container restarts: 1 on " + canary));
    user.awaitEvents(ZK, "CanaryRegressed");
    cluster.operator().signal("KILL");
    var newOperator = cluster.startOperator();
    cluster.await("another operator acts", () -> newOperator.output().contains("LeaseAcquired"));
    user.apply(manifest(1800, SOAK));
    var end = readySince(canary).plus(SOAK);
    cluster.await("the soak would be over", () -> Instant.now().isAfter(end));
    cluster.awaitThroughout(
        3,
        "it is held, by another operator as well",
        () ->
            cluster.operatorRequests().evictedSince(start).equals(List.of(canary))
                && user.condition(ZK, "Stalled").equals(REGRESSED));

    applyAndAwaitReady(manifest(1900, SOAK));
    assertThat(cluster.operatorRequests().evictedSince(start)).containsExactly(canary);
    assertThat(liveMembers.epoch()).isEqualTo(epoch);
  }

  @Test
  @Order(3)
  void canaryThatLosesLeaderBlocksRolloutUntilUserAcceptsIt() {
    var order = liveMembers.followersThenLeader();
    var canary = order.getFirst();
    var before = liveMembers.uids();
    long epoch = liveMembers.epoch();
    var start = Instant.now();

    user.apply(manifest(1700, ENDLESS_SOAK));
    awaitSoak();
    memberFaultInjector.freeze(canary);
    cluster.await("the leader misses it", () -> liveMembers.unsyncedVoters() == 1);
    memberFaultInjector.thaw(canary);
    user.awaitCondition(ZK, "Stalled", REGRESSED);
    cluster.await(() ->
        assertThat(user.message(ZK, "Stalled"))
            .contains("leader elections: 2 on " + canary, "kubectl annotate pod " + canary));
    assertThat(cluster.operatorRequests().evictedSince(start)).containsExactly(canary);

    user.annotatePod(canary, Labels.CANARY, Labels.ACCEPTED);
    awaitThreeNewPods(before);
    user.awaitEvents(ZK, "CanaryAccepted");
    assertThat(cluster.operatorRequests().evictedSince(start)).isEqualTo(order);
    assertThat(liveMembers.epoch() - epoch).as("elections").isEqualTo(1);
  }
}
