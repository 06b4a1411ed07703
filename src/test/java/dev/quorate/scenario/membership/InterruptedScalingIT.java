package dev.quorate.scenario.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.LiveMembers;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.StatusSampler;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.ReportedStatus;
import dev.quorate.testing.StatusHistory;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Changes the number of voters under client load while the previous change is still in progress.
 * The ensemble must always reach the latest spec, with at most one voter unavailable at any time.
 */
@Tag("membership")
class InterruptedScalingIT extends EnsembleTestBase {

  /** An additional line of {@code spec.storage}. */
  private static final String DELETE_WHEN_SCALED = "  retention: {whenScaled: Delete}";

  private static final String HOLD_FINALIZER = "scenario/hold";

  @AutoClose private StatusSampler statusSampler;

  @BeforeAll
  void killOperatorDuringBootstrap() throws Exception {
    useCluster(RunningCluster.withOperator("change-of-mind"));
    user.apply(Manifests.ensemble(ZK, 1));
    cluster.await("a pod", () -> !liveMembers.pods().isEmpty());
    cluster.operator().close();
    user.apply(Manifests.ensemble(ZK, 3));
    cluster.startOperator();
    user.awaitReady(ZK);
    startLoad();
    statusSampler = StatusSampler.of(cluster, ZK);
  }

  /** This holds even if the operator dies before it has recorded that the ensemble formed. */
  @Test
  @Order(1)
  void editBeforeFirstQuorumIsApplied() {
    awaitVoters(3);
  }

  /**
   * The steps are states, not status messages, because the operator does not write short-lived
   * messages.
   */
  static Stream<Arguments> steps() {
    return Stream.of(
        step(5, "the joiner has a pod", now -> now.pods().contains("zk-3")),
        step(5, "the joiner follows", now -> now.mode("zk-3").equals("follower")),
        step(5, "the joiner has a vote", now -> now.voters().contains(4)),
        step(1, "a voter has left", now -> now.voters().size() < 3),
        step(1, "its pod is deleted", now -> now.pods().size() < 3));
  }

  private static Arguments step(int desiredVoters, String name, Predicate<LiveMembers> reached) {
    return Arguments.of(desiredVoters, Named.of(name, reached));
  }

  /**
   * A corrected spec is applied whatever has failed and however long the operation has been stuck.
   */
  @ParameterizedTest
  @MethodSource("steps")
  @Order(2)
  void scalingCanBeRevertedAtEveryStep(int desiredVoters, Predicate<LiveMembers> step) {
    user.apply(Manifests.ensemble(ZK, desiredVoters));
    cluster.await("the step is reached", () -> step.test(liveMembers));
    user.apply(Manifests.ensemble(ZK, 3));
    user.awaitReady(ZK);
    awaitVoters(3);
  }

  private void awaitStep(StatusHistory history, String step) {
    cluster.await(() ->
        assertThat(history.statuses())
            .extracting(status -> ReportedStatus.message(status, "Ready"))
            .anyMatch(message -> message.contains(step)));
  }

  /**
   * The new member must neither start on the volume that is being deleted nor wait indefinitely.
   */
  @Test
  @Order(3)
  void scaleUpWaitsUntilOldPvcIsDeleted() {
    var oldUid = addFinalizerToPvc();
    try (var history = new StatusHistory(user.resource(ZK))) {
      applyAndAwaitReady(Manifests.ensemble(ZK, 1, DELETE_WHEN_SCALED));
      cluster.await(() -> assertThat(pvc().get().getMetadata().getDeletionTimestamp()).isNotNull());
      user.apply(threeVoters(DELETE_WHEN_SCALED));
      awaitStep(history, "waiting for the deletion of the old PVC of zk-2 to finish");
    }
    assertThat(liveMembers.pods()).doesNotContain("zk-2");
    pvc()
        .edit(c -> {
          c.getMetadata().setFinalizers(List.of());
          return c;
        });
    user.awaitReady(ZK);
    awaitVoters(3);
    assertThat(pvc().get().getMetadata().getUid()).isNotEqualTo(oldUid);
  }

  /** Simulates a volume that is slow to unmount. */
  private String addFinalizerToPvc() {
    return pvc()
        .edit(c -> {
          c.getMetadata().getFinalizers().add(HOLD_FINALIZER);
          return c;
        })
        .getMetadata()
        .getUid();
  }

  private Resource<PersistentVolumeClaim> pvc() {
    return kubernetes.persistentVolumeClaims().withName("data-zk-2");
  }

  /** A large change is made in single steps, each of which keeps the quorum. */
  @Test
  @Order(4)
  void scalingFromFiveToOneRemovesVotersOneAtATime() {
    applyAndAwaitReady(Manifests.ensemble(ZK, 5));
    statusSampler.awaitSample("five members", statusSample -> statusSample.modes().size() == 5);
    int versions = liveMembers.configVersions("zk-0").size();
    applyAndAwaitReady(Manifests.ensemble(ZK, 1));
    awaitVoters(1);
    assertThat(liveMembers.configVersions("zk-0")).hasSize(versions + 4);
  }

  @Test
  @Order(6)
  void atMostOneVoterWasEverUnavailable() {
    assertThat(statusSampler.samples()).isNotEmpty().allMatch(m -> m.unsyncedVoters() <= 1);
  }
}
