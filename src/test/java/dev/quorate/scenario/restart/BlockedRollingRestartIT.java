package dev.quorate.scenario.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.MemberStatus;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The status reports what stops or delays a rolling restart. Healing continues, and no write is
 * lost.
 */
@Tag("roll")
class BlockedRollingRestartIT extends EnsembleTestBase {
  private static final String MISSING_IMAGE = "docker.io/library/zookeeper:3.9.7-missing";
  private static final String CHANGED_CONFIG = "config: {tickTime: \"1800\"}";

  @BeforeAll
  void setUpEnsembleUnderLoad() throws Exception {
    startEnsembleUnderLoad("stopped-roll", threeVoters(""));
  }

  @Test
  @Order(1)
  void missingImageStopsRollingRestartAtFirstMember() {
    var first = liveMembers.followers().getFirst();
    long epoch = liveMembers.epoch();
    var start = Instant.now();

    user.apply(threeVoters("image: " + MISSING_IMAGE));
    user.awaitCondition(ZK, "Stalled", "True ImageUnavailable");
    cluster.await(() -> {
      var status = user.status(ZK).orElseThrow();
      assertThat(status.rollout().member()).isEqualTo(first);
      assertThat(status.rollout().updated()).isEqualTo(1);
      assertThat(status.members()).filteredOn(MemberStatus::ready).hasSize(2);
      assertThat(user.message(ZK, "Stalled")).contains(first, MISSING_IMAGE);
    });
    var unchanged = user.status(ZK).orElseThrow().members().getLast().revision();

    applyAndAwaitReady(threeVoters(""));
    assertThat(cluster.operatorRequests().evictedSince(start)).containsExactly(first);
    assertThat(liveMembers.epoch()).isEqualTo(epoch);
    cluster.await(() ->
        assertThat(user.status(ZK).orElseThrow().members())
            .extracting(MemberStatus::revision)
            .filteredOn(Objects::nonNull)
            .containsOnly(unchanged));
  }

  @Test
  @Order(2)
  void quotaThatWouldRejectPodKeepsMemberRunningUnlessItIsOnlyFull() {
    var first = liveMembers.followers().getFirst();
    long epoch = liveMembers.epoch();
    var start = Instant.now();
    var quota = quota("pods", 2);
    quota.create();

    user.apply(threeVoters(CHANGED_CONFIG));
    user.awaitCondition(ZK, "Stalled", "True PodRefused");
    cluster.await(() -> {
      assertThat(user.message(ZK, "Stalled")).contains(first, "exceeded quota: few");
      assertThat(user.status(ZK).orElseThrow().members())
          .filteredOn(m -> m.name().equals(first))
          .extracting(MemberStatus::ready)
          .containsExactly(true);
    });
    assertThat(cluster.operatorRequests().evictedSince(start)).isEmpty();
    assertThat(liveMembers.epoch()).isEqualTo(epoch);

    var before = liveMembers.uids();
    quota("pods", 3).update();
    awaitThreeNewPods(before);
    quota.delete();
    user.awaitCondition(ZK, "Stalled", "False AsExpected");
  }

  private Resource<ResourceQuota> quota(String resource, int limit) {
    return kubernetes.resource(
        Yaml.parse(
            ResourceQuota.class,
            "{metadata: {name: few, namespace: default}, spec: {hard: {'%s': '%s'}}}",
            resource,
            Integer.toString(limit)));
  }

  /** Neither a pod nor a PVC shows this rejection. Only the StatefulSet does. */
  @Test
  @Order(3)
  void quotaThatRejectsPvcOfJoiningMemberIsReported() {
    var quota = quota("persistentvolumeclaims", 3);
    quota.create();
    user.apply(threeVoters(CHANGED_CONFIG + "\n  observers: {replicas: 1}"));
    user.awaitCondition(ZK, "Stalled", "True PodRefused");
    cluster.await(() ->
        assertThat(user.message(ZK, "Stalled")).contains("zk-observer-0", "exceeded quota: few"));

    quota.delete();
    user.awaitReady(ZK);
    applyAndAwaitReady(threeVoters(CHANGED_CONFIG));
  }

  @Test
  @Order(4)
  void changeWaitsForMaintenanceWindowEvenIfAPodIsRecreated() {
    var order = liveMembers.followersThenLeader();
    var healed = order.getFirst();
    var before = liveMembers.uids();
    long epoch = liveMembers.epoch();
    var start = Instant.now();

    user.apply(
        manifestWithWindow(
            "0 2 1 %d *".formatted(LocalDate.now(ZoneOffset.UTC).plusMonths(6).getMonthValue())));
    user.awaitCondition(ZK, "Reconciling", "True WaitingForWindow");
    kubernetes.pods().withName(healed).delete();
    cluster.await(
        "it is back", () -> !liveMembers.uids().equals(before) && liveMembers.areAllVotersSynced());
    user.awaitCondition(ZK, "Reconciling", "True WaitingForWindow");
    cluster.await(
        "all pods are ready",
        () -> user.status(ZK).orElseThrow().members().stream().allMatch(MemberStatus::ready));
    assertThat(user.status(ZK).orElseThrow().rollout().updated()).isZero();
    assertThat(cluster.operatorRequests().evictedSince(start)).isEmpty();

    var held = liveMembers.uids();
    user.apply(manifestWithWindow("* * * * *"));
    awaitThreeNewPods(held);
    assertThat(cluster.operatorRequests().evictedSince(start)).isEqualTo(order);
    assertThat(liveMembers.epoch() - epoch).as("elections").isEqualTo(1);
  }

  private static String manifestWithWindow(String window) {
    return threeVoters(
        "3.9.7",
        "config: {tickTime: \"1700\"}\n  rollout: {windows: [{schedule: \"%s\", duration: 1h}]}"
            .formatted(window));
  }
}
