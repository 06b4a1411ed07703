package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.VolumeStateBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests when a pod is restarted to resize its file system. */
class FileSystemResizeTest {
  private static final Instant NOW = ObservedStates.NOW;
  private static final Instant LONG_AGO = NOW.minus(Duration.ofMinutes(5));

  private final Planner planner =
      new Planner(
          (ensemble, topology) -> Renderings.of(ensemble, topology, MemberScripts.fromClasspath()),
          new ReconcileIntervals(Duration.ofSeconds(10), Duration.ofSeconds(1)));

  private List<String> next(int voters, ObservedState state) {
    var plan = planner.plan(ensemble(voters), state);
    return Stream.concat(
            plan.actions().stream().filter(Action::isDisruptive).map(Action::toString),
            plan.blockers().stream()
                .map(b -> "wait for %s %s".formatted(b.reason(), b.member().orElse(""))))
        .toList();
  }

  private static Ensemble ensemble(int voters) {
    return Ensembles.of(voters).storage(Ensembles.persistent("20Gi")).build();
  }

  /** Returns healthy pods, of which zk-0 was created before its volume was expanded. */
  private static ObservedStates pods(int voters) {
    var revision = PlannerFixture.revisions(Ensembles.of(voters).build()).voters();
    return ObservedStates.healthy(voters)
        .revision(revision)
        .podCreatedAt(1, LONG_AGO.minusSeconds(60));
  }

  private static VolumeStateBuilder expanded(ObservedStates pods, Instant since) {
    return VolumeStateBuilder.of(Role.VOTER, pods.build())
        .requested("data-zk-0", "20Gi")
        .waitsForNodeSince("data-zk-0", since);
  }

  @Test
  void waitsForAnOnlineResize() {
    assertThat(next(3, expanded(pods(3), NOW.minusSeconds(119)).build()))
        .containsExactly("wait for GrowingVolumes zk-0");
  }

  @Test
  void restartsThePodIfThereIsNoOnlineResize() {
    assertThat(next(3, expanded(pods(3), LONG_AGO).build()))
        .singleElement()
        .asString()
        .startsWith("EvictPod[member=1, pod=zk-0, uid=uid-of-zk-0, resourceVersion=100");
  }

  @Test
  void doesNotRestartTheOnlyVoter() {
    assertThat(next(1, expanded(pods(1), LONG_AGO).build()))
        .containsExactly("wait for VolumeNeedsRestart zk-0");
  }

  @Test
  void doesNotRestartWhileAnotherVoterIsNotSynced() {
    assertThat(
            next(3, expanded(pods(3).syncing(3), LONG_AGO).requested("data-zk-2", "20Gi").build()))
        .containsExactly("wait for MemberSyncing zk-2");
  }

  @Test
  void waitsForARecentlyCreatedPod() {
    assertThat(next(3, expanded(pods(3).podCreatedAt(1, NOW.minusSeconds(30)), LONG_AGO).build()))
        .containsExactly("wait for GrowingVolumes zk-0");
  }

  @Test
  void doesNotRestartThePodTwice() {
    var restarted = pods(3).podCreatedAt(1, LONG_AGO.plusSeconds(60));
    assertThat(next(3, expanded(restarted, LONG_AGO).build()))
        .containsExactly("wait for VolumeResizeError zk-0");
  }

  @Test
  void pausedRolloutHoldsTheRestart() {
    var paused = Ensembles.of(3).storage(Ensembles.persistent("20Gi")).rolloutPaused().build();
    var plan = planner.plan(paused, expanded(pods(3), LONG_AGO).build());
    assertThat(plan.actions()).noneMatch(Action::isDisruptive);
    assertThat(plan.blockers().getFirst().message()).contains("spec.rollout.paused");
  }

  @Test
  void doesNotRestartWhileAnotherPodIsNotReady() {
    assertThat(next(3, expanded(pods(3).sidecarNotReady(3), LONG_AGO).build()))
        .containsExactly("wait for MembersNotReady zk-2");
  }
}
