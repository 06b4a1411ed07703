package dev.quorate.scenario.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ProblemStatus;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.UserLogin;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.OperatorMetrics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Tests the performance probe: enabling it, a frozen member, a rolling restart, errors that only
 * clients see, and disabling it.
 */
@Tag("diagnosis")
class PerformanceProbeIT extends EnsembleTestBase {
  private static final String PROBE_ZNODE = "/quorate-probe";
  private static final List<String> PODS = List.of("zk-0", "zk-1", "zk-2");
  private static final String PROBE_ENABLED =
      "diagnosis: {performanceProbe: {enabled: true, intervalSeconds: 5},"
          + " thresholds: {ProbeSlow: 200, SlowLogDisk: 150}}";

  /**
   * Each write takes longer than the threshold for a round, but a round stays far below its
   * timeout.
   */
  private static final int SLOW_MILLIS = 300;

  private static final String CONFIG = "config: {tickTime: \"1900\", enforceQuota: \"true\"}";

  private OperatorMetrics metrics;

  @BeforeAll
  void setUpEnsemble() {
    startEnsemble("performance-probe", Manifests.ensemble(ZK, 3));
    metrics = cluster.operatorMetrics();
  }

  private void applySpec(String line) {
    user.apply(threeVoters(line));
  }

  private Map<String, Integer> rounds(String outcome) {
    Map<String, Integer> rounds = new TreeMap<>();
    PODS.forEach(pod -> rounds.put(pod, metrics.probeRounds(pod, outcome)));
    return rounds;
  }

  private void awaitMoreRounds(String outcome, int more, List<String> pods) {
    var before = rounds(outcome);
    cluster.await(
        "%d more rounds that %s through %s".formatted(more, outcome, pods),
        () ->
            pods.stream()
                .allMatch(pod -> metrics.probeRounds(pod, outcome) >= before.get(pod) + more));
  }

  private void awaitProbeCleanedUp() throws Exception {
    cluster.await(() -> {
      assertThat(liveMembers.sessionCount()).isZero();
      assertThat(liveMembers.ephemeralCount()).isZero();
    });
    var client = liveMembers.connect();
    try {
      client.sync("/");
      assertThat(client.getChildren("/", false))
          .containsExactlyInAnyOrder("quorate-probe", "zookeeper");
      assertThat(client.getChildren(PROBE_ZNODE, false)).isEmpty();
    } finally {
      client.close();
    }
  }

  @Test
  @Order(1)
  void probeIsDisabledByDefault() {
    assertThat(metrics.isProbing()).isFalse();
    cluster.await(() -> assertThat(liveMembers.sessionCount()).isZero());
  }

  @Test
  @Order(2)
  void enabledProbeUsesOneSessionPerMemberAndRestartsNoMember() {
    var before = liveMembers.uids();
    applySpec(PROBE_ENABLED);
    cluster.await("rounds", () -> rounds("passed").values().stream().allMatch(n -> n >= 2));

    assertThat(membersWithProblem("ProbeFails", _ -> true)).isEmpty();
    cluster.await(() -> {
      assertThat(PODS)
          .allSatisfy(pod -> {
            assertThat(metrics.timedProbeRequests(pod, "write")).isGreaterThanOrEqualTo(4);
            assertThat(metrics.timedProbeRequests(pod, "read")).isGreaterThanOrEqualTo(2);
            assertThat(metrics.timedProbeRequests(pod, "watch")).isGreaterThanOrEqualTo(2);
          });
      assertThat(liveMembers.sessionCount()).isEqualTo(3);
    });
    assertThat(liveMembers.uids()).isEqualTo(before);
  }

  @Test
  @Order(3)
  void frozenMemberFailsProbeWithoutBlockingOthersOrReconciliation() {
    var follower = liveMembers.followers().getFirst();
    var others = PODS.stream().filter(pod -> !pod.equals(follower)).toList();
    int reconciles = metrics.successfulReconciles();

    memberFaultInjector.freeze(follower);
    awaitMoreRounds("failed", 2, List.of(follower));
    awaitMoreRounds("passed", 2, others);
    assertThat(membersWithProblem("ProbeFails", _ -> true)).doesNotContainAnyElementsOf(others);
    cluster.await("the loop goes on", () -> metrics.successfulReconciles() > reconciles);

    memberFaultInjector.thaw(follower);
    awaitMoreRounds("passed", 2, PODS);
    user.awaitReady(ZK);
  }

  @Test
  @Order(4)
  void rollingRestartWithProbeCausesOneElection(TestReporter reporter) {
    assertRollingRestart(
        "with the probe", () -> applySpec(CONFIG + "\n  " + PROBE_ENABLED), reporter);
    awaitMoreRounds("passed", 2, PODS);
  }

  @Test
  @Order(5)
  void pausedClusterIsNotProbed() throws Exception {
    applySpec(CONFIG + "\n  paused: true\n  " + PROBE_ENABLED);
    cluster.await("no numbers", () -> !metrics.isProbing());
    awaitProbeCleanedUp();

    applySpec(CONFIG + "\n  " + PROBE_ENABLED);
    cluster.await("rounds", () -> rounds("passed").values().stream().allMatch(n -> n >= 1));
  }

  @Test
  @Order(6)
  void operatorClosesProbeSessionsOnShutdown() throws Exception {
    cluster.operator().signal("TERM");
    Eventually.awaitExitCode(cluster.operator());
    awaitProbeCleanedUp();

    cluster.startOperator(RunningCluster.FAST_DIAGNOSIS);
    metrics = cluster.operatorMetrics();
    cluster.await("rounds", () -> rounds("passed").values().stream().allMatch(n -> n >= 1));
  }

  /** According to their own reports, all members are serving normally. */
  @Test
  @Order(7)
  void errorVisibleOnlyToClientsIsReportedAsProblem() throws Exception {
    var limit = new StatsTrack();
    limit.setCountHardLimit(1);
    var client = UserLogin.superuser(cluster).connect(cluster).client();
    try {
      create(client, Quotas.quotaPath(PROBE_ZNODE), new byte[0]);
      create(client, Quotas.limitPath(PROBE_ZNODE), limit.getStatsBytes());
      create(client, Quotas.statPath(PROBE_ZNODE), new StatsTrack().getStatsBytes());
      cluster.await("the quota failure is reported", () -> membersFailingOnQuota().equals(PODS));

      ZKUtil.deleteRecursive(client, Quotas.quotaPath(PROBE_ZNODE));
      cluster.await("it is over", () -> membersFailingOnQuota().isEmpty());
    } finally {
      client.close();
    }
  }

  private static void create(ZooKeeper client, String path, byte[] data) throws Exception {
    client.create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
  }

  private List<String> membersFailingOnQuota() {
    return membersWithProblem("ProbeFails", p -> p.message().contains("Quota"));
  }

  private List<String> membersWithProblem(String rule, Predicate<ProblemStatus> filter) {
    return user.status(ZK).orElseThrow().problems().stream()
        .filter(p -> p.rule().equals(rule))
        .filter(filter)
        .map(ProblemStatus::member)
        .sorted()
        .toList();
  }

  @Test
  @Order(8)
  void slowDisksAreReportedAsCauseOfSlowProbeOnAllMembers() {
    awaitMoreRounds("passed", 1, PODS);
    cluster.await(() -> assertThat(slowMembers()).isEmpty());

    memberFaultInjector.delayDisks(SLOW_MILLIS, PODS.toArray(String[]::new));
    cluster.await(
        "slow disks are reported as the cause", () -> membersSlowBecauseOfDisks().equals(PODS));

    memberFaultInjector.delayDisks(0, PODS.toArray(String[]::new));
    cluster.await("it is over", () -> slowMembers().isEmpty());
  }

  private List<String> slowMembers() {
    return membersWithProblem("ProbeSlow", _ -> true);
  }

  private List<String> membersSlowBecauseOfDisks() {
    return membersWithProblem("ProbeSlow", p -> "SlowLogDisk".equals(p.causedBy()));
  }

  @Test
  @Order(9)
  void disabledProbeLeavesOnlyItsParentZnode() throws Exception {
    applySpec(CONFIG);
    cluster.await("no numbers", () -> !metrics.isProbing());
    awaitProbeCleanedUp();
  }
}
