package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how observers are added and removed, and that they block no other work. */
public class ObserversTest {
  private static final ResourceNames NAMES = Ensembles.three().names();

  private final PlannerFixture steps = new PlannerFixture();

  private static QuorumConfig withObservers(Integer... observers) {
    var servers =
        Stream.concat(Stream.of(1, 2, 3), Stream.of(observers))
            .map(MemberId::new)
            .map(id -> NAMES.serverLine(id, id.role()))
            .toList();
    return new QuorumConfig(9L << 32, servers);
  }

  public static ObservedStates threeVotersAndTwoObservers() {
    return ObservedStates.healthy(3)
        .committed(withObservers(101, 102))
        .observerReplicas(2)
        .synced(101)
        .synced(102)
        .formed();
  }

  private List<String> next(int observers, ObservedStates states) {
    return steps.nextSteps(Ensembles.of(3).observers(observers).build(), states);
  }

  @Test
  void observerJoinsAndNeverGetsAVote() {
    assertThat(next(2, ObservedStates.healthy(3))).containsExactly("make 2 pods");
    assertThat(next(2, ObservedStates.healthy(3).observerReplicas(1).syncing(101)))
        .containsExactly("wait for AddingMember zk-observer-0");
    assertThat(next(2, ObservedStates.healthy(3).observerReplicas(1).synced(101)))
        .singleElement()
        .asString()
        .startsWith(
            "join server.101=zk-observer-0.zk-members.ns.svc.cluster.local:2888:3888:observer;");
    assertThat(steps.configuredServers())
        .containsExactly("1 participant", "2 participant", "3 participant", "101 observer");
  }

  @Test
  void votersJoinBeforeObservers() {
    var both = Ensembles.of(5).observers(1).build();
    assertThat(steps.nextSteps(both, ObservedStates.healthy(3))).containsExactly("make 5 pods");
  }

  @Test
  void observerThatIsDownBlocksNothing() {
    var down =
        ObservedStates.healthy(3)
            .committed(withObservers(101))
            .observerReplicas(1)
            .podMissing(101)
            .formed();
    assertThat(next(1, down)).isEmpty();
    assertThat(steps.lastTopology().maxUnavailable()).isEqualTo(1);
  }

  @Test
  void observerOfAFollowerIsSyncedAlthoughTheLeaderDoesNotCountIt() {
    var fed =
        ObservedStates.healthy(3)
            .committed(withObservers(101))
            .observerReplicas(1)
            .synced(101)
            .leaderCountsNoNonVoters()
            .formed();
    assertThat(fed.build().quorum().observing()).containsExactly(new MemberId(101));
    assertThat(next(1, fed)).isEmpty();
  }

  @Test
  void observerIsRemovedLikeAVoter() {
    var two = threeVotersAndTwoObservers();
    assertThat(next(1, two).getFirst()).startsWith("leave [102] ");
    assertThat(next(1, two.committed(withObservers(101))))
        .containsExactly("keep 1 pods, not [102]");
    assertThat(next(0, two.committed(withObservers()).observerReplicas(1)))
        .containsExactly("keep 0 pods, not [101]");
  }

  @Test
  void repairedObserverRejoinsWhileTheRolloutIsPaused() {
    var paused = Ensembles.of(3).observers(1).rolloutPaused().build();
    var states = ObservedStates.healthy(3).observerReplicas(1).synced(101).restartRequested(1);
    assertThat(steps.nextSteps(paused, states).getFirst()).startsWith("join server.101=");
  }

  /** Returns an observer that has served, awaits a restart, and is looking for the leader. */
  private static ObservedStates electingFor(int seconds) {
    return threeVotersAndTwoObservers()
        .electing(101)
        .restartRequested(101)
        .change(
            101,
            m -> {
              m.served = true;
              m.unreadySince = Optional.of(ObservedStates.NOW.minusSeconds(seconds));
            });
  }

  @Test
  void electionDoesNotLetAnObserverRestartWithoutApproval() {
    var manual = Ensembles.of(3).observers(2).requireApproval().build();
    assertThat(steps.nextSteps(manual, electingFor(2)))
        .containsExactly("wait for WaitingForApproval");
    assertThat(steps.nextSteps(manual, electingFor(61))).containsExactly("evict zk-observer-0");
  }

  @Test
  void brokenObserverRestartsWhileTheRolloutIsPaused() {
    var paused = Ensembles.of(3).observers(2).rolloutPaused().build();
    assertThat(steps.nextSteps(paused, electingFor(2)))
        .containsExactly("wait for RolloutPaused zk-observer-0");
    assertThat(steps.nextSteps(paused, electingFor(61))).containsExactly("evict zk-observer-0");
  }

  @Test
  void containerRestartDoesNotLetAnObserverRestartWithoutApproval() {
    var manual = Ensembles.of(3).observers(2).requireApproval().build();
    var exited =
        electingFor(2)
            .crashLooping(101, 137, 1)
            .change(
                101,
                m -> {
                  m.served = false;
                  m.unreadySince = Optional.of(ObservedStates.NOW);
                });

    assertThat(steps.nextSteps(manual, exited)).containsExactly("wait for WaitingForApproval");
  }
}
