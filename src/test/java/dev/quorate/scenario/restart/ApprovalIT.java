package dev.quorate.scenario.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.PlanStatus;
import dev.quorate.api.StepStatus;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.EnsembleTestBase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests manual approval: a user sees the plan for a change before it is carried out, and approves
 * exactly that plan.
 */
@Tag("roll")
class ApprovalIT extends EnsembleTestBase {

  @BeforeAll
  void startEnsembleWithManualApproval() throws Exception {
    startEnsemble("approval", manifest(2000));
  }

  private static String manifest(int tickTime) {
    return threeVoters(
        "config: {tickTime: \"%d\"}\n  rollout: {approval: Manual}".formatted(tickTime));
  }

  private Optional<PlanStatus> plan() {
    return user.status(ZK).flatMap(status -> Optional.ofNullable(status.plan()));
  }

  private PlanStatus awaitPlan(String approval) {
    cluster.await(
        "a plan that is " + approval,
        () -> plan().filter(p -> p.approval().equals(approval)).isPresent());
    return plan().orElseThrow();
  }

  private static List<String> subjects(PlanStatus plan) {
    return plan.steps().stream().map(StepStatus::subject).toList();
  }

  @Test
  @Order(1)
  void changeIsPublishedAsPlanAndACrashDoesNotApplyIt() {
    var order = liveMembers.followersThenLeader();
    var start = Instant.now();

    user.apply(manifest(1900));
    var plan = awaitPlan("Waiting");

    assertThat(plan.steps()).extracting(StepStatus::action).containsOnly("Restart");
    assertThat(subjects(plan)).isEqualTo(order);
    assertThat(plan.steps().getLast().quorum()).endsWith("causes one leader election");
    user.awaitCondition(ZK, "Ready", "False WaitingForApproval");
    cluster.await(() -> assertThat(user.message(ZK, "Ready")).contains("approve=" + plan.hash()));
    user.awaitEvents(ZK, "PlanPublished");

    var pods = liveMembers.uids();
    liveMembers.kill(List.of(order.getFirst()));
    cluster.await(
        "the container has restarted",
        () ->
            kubernetes.pods().list().getItems().stream()
                .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
                .anyMatch(container -> container.getRestartCount() > 0 && container.getReady()));
    assertThat(liveMembers.uids()).isEqualTo(pods);
    assertThat(cluster.operatorRequests().evictedSince(start)).isEmpty();
    awaitPlan("Waiting");
  }

  @Test
  @Order(2)
  void oneApprovalCoversWholeRollingRestart() {
    var plan = plan().orElseThrow();
    long epoch = liveMembers.epoch();
    var start = Instant.now();

    user.annotate(ZK, Labels.APPROVE, plan.hash());
    user.awaitReady(ZK);

    assertThat(cluster.operatorRequests().evictedSince(start)).isEqualTo(subjects(plan));
    assertThat(liveMembers.epoch() - epoch).as("elections").isEqualTo(1);
    cluster.await(() -> assertThat(plan()).isEmpty());
    user.awaitEvents(ZK, "PlanApproved", "RolloutCompleted");
    assertThat(user.eventReasons(ZK)).doesNotContain("ApprovalOutdated");
  }

  @Test
  @Order(3)
  void editDuringRolloutRequiresNewApproval() {
    user.apply(manifest(1800));
    var first = awaitPlan("Waiting");
    assertThat(user.eventReasons(ZK)).doesNotContain("ApprovalOutdated");
    var follower = first.steps().getFirst().subject();
    var start = Instant.now();
    user.annotate(ZK, Labels.APPROVE, first.hash());
    cluster.await(
        "the first restart", () -> !cluster.operatorRequests().evictedSince(start).isEmpty());

    user.apply(manifest(1700));
    cluster.await(
        "another plan",
        () ->
            liveMembers.areAllVotersSynced()
                && liveMembers.pods().size() == 3
                && plan().filter(p -> !p.hash().equals(first.hash())).isPresent());
    var second = awaitPlan("Outdated");
    assertThat(cluster.operatorRequests().evictedSince(start)).containsExactly(follower);
    user.awaitEvents(ZK, "ApprovalOutdated");

    user.annotate(ZK, Labels.APPROVE, second.hash());
    user.awaitReady(ZK);
    cluster.await(() -> assertThat(plan()).isEmpty());
  }
}
