package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.quorate.cli.bench.ClusterStatusGate;
import dev.quorate.cli.cluster.OperatorHealth;
import dev.quorate.cli.cluster.PodSummary;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which states of the cluster's status and pods block a benchmark. */
class ClusterStatusGateTest {
  private static final OperatorHealth HEALTHY_OPERATOR = new OperatorHealth(List.of(), List.of());

  private static ClusterFactsFixture healthyCluster() {
    return ClusterFactsFixture.of("ready").healthy();
  }

  private static List<String> blockersOf(ClusterFactsFixture clusterFactsFixture) {
    return ClusterStatusGate.findBlockers(clusterFactsFixture.facts(), HEALTHY_OPERATOR);
  }

  @Test
  void healthyEnsembleHasNoBlockers() {
    assertThat(blockersOf(healthyCluster())).isEmpty();
  }

  @Test
  void healthySingleMemberEnsembleHasNoBlockers() {
    assertThat(blockersOf(ClusterFactsFixture.of("ready-alone").withPod("zk-0", 0))).isEmpty();
  }

  @Test
  void specWarningsDoNotBlockLoad() {
    assertThat(blockersOf(ClusterFactsFixture.of("warnings").healthy())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "Ready, False",
    "QuorumAvailable, Unknown",
    "Degraded, True",
    "MembershipInSync, False",
    "UpToDate, False",
    "Paused, True",
    "Reconciling, True",
    "Stalled, True",
    "DiagnosisClear, Unknown"
  })
  void unhealthyConditionBlocksLoad(String type, String status) {
    assertThat(blockersOf(healthyCluster().withCondition(type, status, "Because")))
        .containsExactly("%s is %s: Because".formatted(type, status));
  }

  @Test
  void missingConditionBlocksLoad() {
    assertThat(blockersOf(healthyCluster().withoutCondition("Degraded")))
        .containsExactly("the status has no condition Degraded");
  }

  @Test
  void inactiveOperatorBlocksLoad() {
    assertThat(
            ClusterStatusGate.findBlockers(
                healthyCluster().facts(),
                new OperatorHealth(List.of("No operator acts."), List.of())))
        .containsExactly("No operator acts.");
  }

  @Test
  void unknownOperatorHealthBlocksLoad() {
    assertThat(
            ClusterStatusGate.findBlockers(
                healthyCluster().facts(),
                new OperatorHealth(List.of(), List.of("Whether an operator runs is not known."))))
        .containsExactly("Whether an operator runs is not known.");
  }

  @Test
  void missingStatusBlocksLoad() {
    assertThat(blockersOf(ClusterFactsFixture.withoutStatus()))
        .containsExactly("the operator has not written a status yet");
  }

  @Test
  void unobservedGenerationBlocksLoad() {
    assertThat(blockersOf(healthyCluster().withGeneration(5)))
        .containsExactly(
            "the operator has not reconciled the latest spec change"
                + " (status is at generation 4, spec at generation 5)");
  }

  @Test
  void clusterDeletionBlocksLoad() {
    assertThat(blockersOf(healthyCluster().deleted())).containsExactly("zk is being deleted");
  }

  @ParameterizedTest
  @CsvSource({"Warning, Warning SlowDisk (zk-1)", "Critical, Critical SlowDisk (zk-1)"})
  void warningOrCriticalProblemBlocksLoad(String level, String expected) {
    assertThat(blockersOf(healthyCluster().withProblem(problem(level)))).containsExactly(expected);
  }

  @Test
  void infoProblemDoesNotBlockLoad() {
    assertThat(blockersOf(healthyCluster().withProblem(problem("Info")))).isEmpty();
  }

  private static String problem(String level) {
    return "{rule: SlowDisk, level: %s, member: zk-1, message: slow}".formatted(level);
  }

  @Test
  void waitingOperatorBlocksLoad() {
    assertThat(
            blockersOf(
                healthyCluster()
                    .withStatusField(
                        "blocked", "[{reason: PodMissing, member: zk-2, message: m}]")))
        .containsExactly("the operator is waiting: PodMissing (zk-2), m");
  }

  @Test
  void outdatedMembersBlockLoad() {
    assertThat(
            blockersOf(healthyCluster().withStatusField("/rollout", "updated", IntNode.valueOf(2))))
        .containsExactly("2 of 3 members run the current configuration");
  }

  @Test
  void memberInRolloutBlocksLoad() {
    assertThat(
            blockersOf(
                healthyCluster().withStatusField("/rollout", "member", TextNode.valueOf("zk-1"))))
        .containsExactly("zk-1 is being updated");
  }

  @Test
  void missingRolloutStatusBlocksLoad() {
    assertThat(blockersOf(healthyCluster().withStatusField("", "rollout", NullNode.instance)))
        .containsExactly("the status does not show whether a rollout is in progress");
  }

  @Test
  void unsyncedVoterBlocksLoad() {
    assertThat(
            blockersOf(healthyCluster().withStatusField("/quorum", "synced", IntNode.valueOf(2))))
        .containsExactly("2 of 3 voters are synced");
  }

  @Test
  void missingLeaderBlocksLoad() {
    assertThat(blockersOf(healthyCluster().withStatusField("/quorum", "leader", NullNode.instance)))
        .containsExactly("the status shows no leader");
  }

  @Test
  void syncingMemberBlocksLoad() {
    assertThat(
            blockersOf(
                healthyCluster()
                    .withStatusField("/members/2", "state", TextNode.valueOf("Syncing"))))
        .containsExactly("zk-2 is Syncing");
  }

  @Test
  void unreadablePodsBlockLoad() {
    assertThat(blockersOf(healthyCluster().withPodsUnknown("Permission denied")))
        .containsExactly("the pods cannot be listed: Permission denied");
  }

  @Test
  void missingPodBlocksLoad() {
    assertThat(blockersOf(healthyCluster().withoutPod("zk-1"))).containsExactly("zk-1 has no pod");
  }

  @Test
  void crashLoopingPodBlocksLoad() {
    var pod =
        new PodSummary(
            "zk-1",
            Optional.empty(),
            "CrashLoopBackOff",
            false,
            2,
            "node-a",
            Optional.empty(),
            false,
            false,
            Optional.empty());
    assertThat(blockersOf(healthyCluster().withPod(pod)))
        .containsExactly("pod zk-1 is not ready: CrashLoopBackOff, 2 restarts");
  }

  @Test
  void unreadyPodBlocksLoad() {
    var pod =
        new PodSummary(
            "zk-1",
            Optional.empty(),
            PodSummary.RUNNING,
            false,
            0,
            "node-a",
            Optional.empty(),
            false,
            false,
            Optional.empty());
    assertThat(blockersOf(healthyCluster().withPod(pod)))
        .containsExactly("pod zk-1 is not ready: Running, not ready");
  }

  @Test
  void podMissingFromTheStatusBlocksLoad() {
    assertThat(blockersOf(healthyCluster().withPod("zk-3", 0)))
        .containsExactly("the status does not list zk-3");
  }
}
