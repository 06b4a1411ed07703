package dev.quorate.scenario.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.Manifests;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Observers join, are killed, recover and leave under client load. No voter is affected. */
@Tag("membership")
class ObserversIT extends EnsembleTestBase {
  private static final List<String> OBSERVERS = List.of("zk-observer-0", "zk-observer-1");

  private long epoch;

  @BeforeAll
  void setUpEnsembleUnderLoad() throws Exception {
    startEnsembleUnderLoad("observers", Manifests.ensemble(ZK, 3));
    epoch = liveMembers.epoch();
  }

  private static String manifest(int voters, int observers) {
    return Manifests.ensemble(ZK, voters, "observers: {replicas: %d}".formatted(observers));
  }

  @Test
  @Order(1)
  void observersJoin() {
    applyAndAwaitReady(manifest(3, 2));
    awaitThreeVotersAndObservers();
    assertThat(user.status(ZK).orElseThrow().ready()).isEqualTo("3/3");
  }

  private void awaitThreeVotersAndObservers() {
    cluster.await(() -> {
      assertThat(OBSERVERS).allMatch(pod -> liveMembers.mode(pod).equals("observer"));
      assertThat(liveMembers.voters()).containsExactly(1, 2, 3);
    });
  }

  @Test
  @Order(2)
  void killedObserversRecoverWithoutElection() {
    liveMembers.kill(OBSERVERS);
    cluster.await("both restart", () -> liveMembers.restarts() == 2);
    cluster.await(
        "both observe",
        () -> OBSERVERS.stream().allMatch(p -> liveMembers.mode(p).equals("observer")));
    user.awaitReady(ZK);
    assertThat(liveMembers.epoch()).isEqualTo(epoch);
  }

  @Test
  @Order(3)
  void votersScaleUpAndDownWhileObserversRun() {
    applyAndAwaitReady(manifest(5, 2));
    cluster.await(() -> assertThat(liveMembers.voters()).containsExactly(1, 2, 3, 4, 5));
    applyAndAwaitReady(manifest(3, 2));
    awaitThreeVotersAndObservers();
  }

  @Test
  @Order(4)
  void observersLeave() {
    applyAndAwaitReady(manifest(3, 0));
    cluster.await(
        "their pods are gone", () -> liveMembers.pods().equals(List.of("zk-0", "zk-1", "zk-2")));
    user.awaitCondition(ZK, "MembershipInSync", "True MembershipInSync");
  }
}
