package dev.quorate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Manifest;
import dev.quorate.testing.StatusHistory;
import dev.quorate.testing.ToldStatus;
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
 * The number of voters is edited while the last edit is still being followed, under client load. It
 * always ends as the latest one says, and on the way no more than one voter is ever missed.
 */
@Tag("membership")
class ChangeOfMindIT extends EnsembleStory {

  /** One more line of spec.storage. */
  private static final String GONE_WHEN_SCALED = "  retention: {whenScaled: Delete}";

  private static final String HOLD = "scenario/hold";

  @AutoClose private Witness witness;

  @BeforeAll
  void theOperatorDiesWhileAnEnsembleForms() throws Exception {
    playsIn(RunningCluster.withOperator("change-of-mind"));
    user.apply(Manifest.ensemble(ZK, 1));
    cluster.await("a pod", () -> !members.pods().isEmpty());
    cluster.operator().close();
    user.apply(Manifest.ensemble(ZK, 3));
    cluster.startOperator();
    user.awaitReady(ZK);
    startLoad();
    witness = Witness.of(cluster, ZK);
  }

  /** Even when the operator dies before it has recorded the formation. */
  @Test
  @Order(1)
  void anEditFromBeforeTheFirstQuorumIsFollowed() {
    awaitVoters(3);
  }

  /** States, not status messages: the operator does not write a message that passes quickly. */
  static Stream<Arguments> steps() {
    return Stream.of(
        step(5, "the joiner has a pod", now -> now.pods().contains("zk-3")),
        step(5, "the joiner follows", now -> now.mode("zk-3").equals("follower")),
        step(5, "the joiner has a vote", now -> now.voters().contains(4)),
        step(1, "a voter has left", now -> now.voters().size() < 3),
        step(1, "its pod is deleted", now -> now.pods().size() < 3));
  }

  private static Arguments step(int wanted, String name, Predicate<Members> reached) {
    return Arguments.of(wanted, Named.of(name, reached));
  }

  /** A correction is applied whatever has failed, and however long nothing has moved. */
  @ParameterizedTest
  @MethodSource("steps")
  @Order(2)
  void takenBackAtEveryStep(int wanted, Predicate<Members> step) {
    user.apply(Manifest.ensemble(ZK, wanted));
    cluster.await("the step is reached", () -> step.test(members));
    user.apply(Manifest.ensemble(ZK, 3));
    user.awaitReady(ZK);
    awaitVoters(3);
  }

  private void awaitStep(StatusHistory history, String step) {
    cluster.await(() ->
        assertThat(history.all())
            .extracting(status -> ToldStatus.message(status, "Ready"))
            .anyMatch(message -> message.contains(step)));
  }

  /** The new member must not begin on the volume that is on its way out, nor wait for ever. */
  @Test
  @Order(3)
  void downAndUpAgainBeforeTheOldClaimIsGone() {
    var old = hold();
    try (var history = new StatusHistory(user.resource(ZK))) {
      becomes(Manifest.ensemble(ZK, 1, GONE_WHEN_SCALED));
      cluster.await(
          () -> assertThat(claim().get().getMetadata().getDeletionTimestamp()).isNotNull());
      user.apply(threeVoters(GONE_WHEN_SCALED));
      awaitStep(
          history, "the volume that zk-2 had before is being deleted; waiting until it is gone");
    }
    assertThat(members.pods()).doesNotContain("zk-2");
    claim()
        .edit(c -> {
          c.getMetadata().setFinalizers(List.of());
          return c;
        });
    user.awaitReady(ZK);
    awaitVoters(3);
    assertThat(claim().get().getMetadata().getUid()).isNotEqualTo(old);
  }

  /** As a volume that takes its time to be unmounted. */
  private String hold() {
    return claim()
        .edit(c -> {
          c.getMetadata().getFinalizers().add(HOLD);
          return c;
        })
        .getMetadata()
        .getUid();
  }

  private Resource<PersistentVolumeClaim> claim() {
    return kubernetes.persistentVolumeClaims().withName("data-zk-2");
  }

  /** A jump goes in steps, each with a quorum. */
  @Test
  @Order(4)
  void fiveBecomeOneInOneEdit() {
    becomes(Manifest.ensemble(ZK, 5));
    witness.awaitSight("five members", moment -> moment.modes().size() == 5);
    int versions = members.configVersions("zk-0").size();
    becomes(Manifest.ensemble(ZK, 1));
    awaitVoters(1);
    assertThat(members.configVersions("zk-0")).hasSize(versions + 4);
  }

  @Test
  @Order(6)
  void theLeaderNeverMissedMoreThanOneVoter() {
    assertThat(witness.moments()).isNotEmpty().allMatch(m -> m.votersAway() <= 1);
  }
}
