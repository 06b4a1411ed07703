package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.state.DataComparisonResult;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/**
 * Tests how a change of the pod template, or a restart request, is rolled out to a running
 * ensemble.
 */
class RollingRestartTest {
  private static final String OLD = "gfr7t5bwxk";

  private final PlannerFixture steps = new PlannerFixture();

  private static String desiredRevision(Ensemble ensemble) {
    return PlannerFixture.revisions(ensemble).voters();
  }

  /** Three voters with 2 as the leader. All except the given ones run an older revision. */
  private static ObservedStates outdatedExcept(Ensemble ensemble, Integer... updated) {
    var states = ObservedStates.healthy(3).revision(OLD);
    List.of(updated).forEach(id -> states.revisionOfPod(id, desiredRevision(ensemble)));
    return states;
  }

  private List<String> next(Ensemble ensemble, ObservedStates states) {
    return steps.nextStepsWithActualRevisions(ensemble, states);
  }

  private List<String> next(Integer... updated) {
    return next(Ensembles.three(), outdatedExcept(Ensembles.three(), updated));
  }

  /** Sets the member's ready time and its number of outstanding requests. */
  private static ObservedStates withLoad(
      ObservedStates states, int id, Instant readySince, long outstanding) {
    return states.change(
        id,
        m -> {
          m.readySince = Optional.of(readySince);
          m.load =
              Probed.known(
                  new Load(
                      0, 0, 9, OptionalLong.of(9), outstanding, 5, 0, 0, OptionalLong.empty(), 0));
        });
  }

  // Restart order

  @Test
  void restartsFollowersBeforeTheLeader() {
    assertThat(next()).containsExactly("evict zk-0");
    assertThat(next(1)).containsExactly("evict zk-2");
    assertThat(next(1, 3)).containsExactly("evict zk-1");
    assertThat(next(1, 2, 3)).isEmpty();
  }

  @Test
  void restartsOnlyFollowersIfTheLeaderIsUpToDate() {
    assertThat(next(2)).containsExactly("evict zk-0");
    assertThat(next(2, 1)).containsExactly("evict zk-2");
  }

  @Test
  void restartsObserversBeforeVoters() {
    var states = ObserversTest.threeVotersAndTwoObservers().revision(OLD);
    assertThat(next(Ensembles.of(3).observers(2).build(), states))
        .containsExactly("evict zk-observer-0");
  }

  @Test
  void doesNotEvictATerminatingObserverAgain() {
    var states = ObserversTest.threeVotersAndTwoObservers().revision(OLD);
    states.terminating(101).electing(101);
    assertThat(next(Ensembles.of(3).observers(2).build(), states))
        .containsExactly("wait for PodTerminating zk-observer-0");
  }

  @Test
  void treatsAPodWithoutARevisionAsOutdated() {
    var states =
        outdatedExcept(Ensembles.three(), 1, 2, 3).change(3, m -> m.revision = Optional.empty());
    assertThat(next(Ensembles.three(), states)).containsExactly("evict zk-2");
  }

  // Safety checks

  @Test
  void restartsNoMemberWhileAVoterIsDown() {
    for (int down : List.of(1, 2, 3)) {
      assertThat(
              next(
                  Ensembles.three(),
                  outdatedExcept(Ensembles.three()).leader(down % 3 + 1).podMissing(down)))
          .noneMatch(step -> step.startsWith("evict"));
    }
  }

  @Test
  void waitsForTheMemberThatWasRestarted() {
    var three = Ensembles.three();
    assertThat(next(three, outdatedExcept(three).terminating(1)))
        .containsExactly("wait for PodTerminating zk-0");
    assertThat(next(three, outdatedExcept(three, 1).creating(1)))
        .containsExactly("wait for PodStarting zk-0");
    assertThat(next(three, outdatedExcept(three, 1).syncing(1)))
        .containsExactly("wait for MemberSyncing zk-0");
    assertThat(next(three, outdatedExcept(three, 1).podNotReady(1)))
        .containsExactly("wait for MembersNotReady zk-0");
  }

  @Test
  void waitsForOutstandingRequestsUntilATimeout() {
    var three = Ensembles.three();
    var now = ObservedStates.NOW;
    assertThat(
            next(
                three,
                withLoad(
                    withLoad(outdatedExcept(three, 1), 1, now.minusSeconds(5), 3), 2, now, 101)))
        .contains("wait for ClientsSettling zk-1");
    assertThat(
            next(three, withLoad(settled(outdatedExcept(three, 1)), 1, now.minusSeconds(5), 100)))
        .containsExactly("evict zk-2");
    assertThat(next(three, withLoad(outdatedExcept(three, 1), 1, now.minusSeconds(31), 999)))
        .containsExactly("evict zk-2");
  }

  /** Each of the three members has nine clients. */
  @Test
  void waitsForSessionsToReconnectUntilATimeout() {
    var three = Ensembles.three();
    var justNow = ObservedStates.NOW.minusSeconds(5);
    assertThat(next(three, withSessions(settled(outdatedExcept(three, 1)), justNow, 28)))
        .contains("wait for ClientsSettling");
    assertThat(next(three, withSessions(settled(outdatedExcept(three, 1)), justNow, 27)))
        .containsExactly("evict zk-2");
    assertThat(
            next(
                three,
                withSessions(settled(outdatedExcept(three, 1)), justNow.minusSeconds(26), 28)))
        .containsExactly("evict zk-2");
  }

  /** A JVM caches an address for 30 s, so one member must have kept its address for that long. */
  @Test
  void waitsWhileClientsMayHaveOnlyStaleAddressesCached() {
    var three = Ensembles.three();
    var now = ObservedStates.NOW;
    var second = withLoad(settled(outdatedExcept(three, 1, 3)), 1, now.minusSeconds(29), 0);
    assertThat(next(three, withLoad(second, 3, now.minusSeconds(20), 0)))
        .containsExactly("wait for ClientsSettling");
    assertThat(next(three, withLoad(second, 3, now.minusSeconds(31), 0)))
        .containsExactly("evict zk-1");
  }

  /** A long election makes all members unready, but changes no address. */
  @Test
  void doesNotWaitAgainForAnAddressThatClientsAlreadyKnow() {
    var three = Ensembles.three();
    var now = ObservedStates.NOW;
    var justNow = now.minusSeconds(20);
    var state =
        withLoad(withLoad(settled(outdatedExcept(three, 1, 3)), 1, justNow, 0), 3, justNow, 0)
            .build();

    assertThat(steps.nextSteps(three, state, firstReady(now.minusSeconds(29))))
        .containsExactly("wait for ClientsSettling");
    assertThat(steps.nextSteps(three, state, firstReady(now.minusSeconds(31))))
        .containsExactly("evict zk-1");
  }

  private static RecentObservations firstReady(Instant time) {
    return new RecentObservations(
        Map.of(), Optional.empty(), DataComparisonResult.NONE, Map.of(new MemberId(1), time));
  }

  @Test
  void waitsForTheNewAddressOfAPodThatAnotherContainerKeepsUnready() {
    var three = Ensembles.three();
    var justNow = ObservedStates.NOW.minusSeconds(20);
    var states =
        withLoad(settled(outdatedExcept(three, 1, 3)), 1, justNow, 0)
            .change(
                3,
                member -> {
                  member.readySince = Optional.empty();
                  member.runningSince = Optional.of(justNow);
                });

    assertThat(next(three, states)).containsExactly("wait for ClientsSettling");
  }

  private static ObservedStates withSessions(ObservedStates states, Instant readySince, long all) {
    return states.change(
        1,
        m -> {
          m.readySince = Optional.of(readySince);
          m.load =
              Probed.known(
                  new Load(0, 0, 9, OptionalLong.of(all), 0, 5, 0, 0, OptionalLong.empty(), 0));
        });
  }

  @Test
  void treatsAnUnknownLoadAsTooHigh() {
    var three = Ensembles.three();
    assertThat(next(three, withLoad(outdatedExcept(three, 1), 1, ObservedStates.NOW, 0)))
        .contains("wait for ClientsSettling zk-1");
  }

  private static ObservedStates settled(ObservedStates states) {
    List.of(1, 2, 3).forEach(id -> withLoad(states, id, ObservedStates.NOW.minusSeconds(60), 0));
    return states;
  }

  @Test
  void stopsWhenAnObserverDoesNotComeBack() {
    var ensemble = Ensembles.of(3).observers(2).build();
    var revisions = PlannerFixture.revisions(ensemble);
    var states =
        ObserversTest.threeVotersAndTwoObservers()
            .revision(OLD)
            .revisionOfPod(101, revisions.observers().orElseThrow())
            .crashLooping(101, 1, 3);
    assertThat(next(ensemble, states)).containsExactly("wait for CrashLoop zk-observer-0");
  }

  @Test
  void restartsABrokenOutdatedObserverImmediately() {
    var ensemble = Ensembles.of(3).observers(2).build();
    var states = ObserversTest.threeVotersAndTwoObservers().revision(OLD).crashLooping(102, 1, 3);
    assertThat(next(ensemble, states)).containsExactly("evict zk-observer-1");
  }

  @Test
  void restartOfTheOnlyVoterIsMarkedAsAnOutage() {
    var one = Ensembles.of(1).build();
    var plan = steps.planWithActualRevisions(one, ObservedStates.healthy(1).revision(OLD));
    assertThat(plan.actions())
        .filteredOn(Action::isDisruptive)
        .singleElement()
        .isInstanceOfSatisfying(
            Action.EvictPod.class, evict -> assertThat(evict.outage()).isTrue());
  }

  @Test
  void letsTheThirdVoterJoinBeforeOneOfTwoRestarts() {
    var states = ObservedStates.healthy(3).committed(1, 2).podMissing(3).replicas(2).revision(OLD);
    assertThat(next(Ensembles.three(), states.leader(2).podMissing(3)))
        .containsExactly("make 3 pods");
  }

  // One edit with several kinds of change

  @Test
  void removesBeforeItRestartsAndRestartsBeforeItAdds() {
    var five = ObservedStates.healthy(5).revision(OLD);
    assertThat(next(Ensembles.three(), five)).singleElement().asString().startsWith("leave [5]");
    var three = ObservedStates.healthy(3).revision(OLD);
    assertThat(next(Ensembles.of(5).build(), three)).containsExactly("evict zk-0");
    assertThat(steps.lastTopology().maxUnavailable()).isEqualTo(1);
  }

  @Test
  void finishesAJoinInProgressBeforeAnyRestart() {
    var states = ObservedStates.healthy(4).committed(1, 2, 3).revision(OLD);
    assertThat(next(Ensembles.of(5).build(), states.leader(2).synced(4)))
        .singleElement()
        .asString()
        .startsWith("join server.4=");
  }

  // Restart requests

  @Test
  void restartsMembersOnRequest() {
    var three = Ensembles.three();
    var states = outdatedExcept(three, 1, 2, 3);
    assertThat(next(three, states.restartRequested(3))).containsExactly("evict zk-2");
    assertThat(next(three, states.restartRequested(2))).containsExactly("evict zk-2");
    assertThat(next(three, states.restartRequested(1))).containsExactly("evict zk-0");
  }

  // Correcting a stuck rollout

  @Test
  void replacesAnOutdatedPodThatNeverServedIfTheOthersAreSynced() {
    var three = Ensembles.three();
    assertThat(next(three, outdatedExcept(three, 2, 3).justStarted(1)))
        .containsExactly("delete zk-0");
    assertThat(next(three, outdatedExcept(three, 2, 3).electing(1))).containsExactly("delete zk-0");
  }

  @Test
  void keepsAPodThatHasServedOnTheOldRevision() {
    var three = Ensembles.three();
    assertThat(next(three, outdatedExcept(three, 2, 3).electing(1).change(1, m -> m.served = true)))
        .containsExactly("wait for MemberElecting zk-0");
    assertThat(next(three, outdatedExcept(three, 2, 3).readyButUnreachable(1)))
        .containsExactly("wait for MemberUnreachable zk-0");
  }

  @Test
  void withoutAQuorumTheNewTemplateMustHaveProvenItself() {
    var three = Ensembles.three();
    var unproven = outdatedExcept(three).electing();
    assertThat(next(three, unproven)).noneMatch(step -> step.startsWith("delete"));
    var proven = outdatedExcept(three, 3).electing().podMissing(2).change(3, m -> m.served = true);
    assertThat(next(three, proven)).containsExactly("delete zk-0");
  }

  @Test
  void leftoverObserverPvcDoesNotProveTheNewTemplate() {
    var three = Ensembles.three();
    assertThat(next(three, outdatedExcept(three).electing().emptyPvc(101)))
        .noneMatch(step -> step.startsWith("delete"));
  }

  // Paused rollout

  @Test
  void restartsNoMemberWhileTheRolloutIsPaused() {
    var paused = Ensembles.of(3).rolloutPaused().build();
    assertThat(next(paused, outdatedExcept(paused, 1)))
        .containsExactly("wait for RolloutPaused zk-2");
    var reason = steps.planWithActualRevisions(paused, outdatedExcept(paused, 1)).stage().reason();
    assertThat(reason).isEqualTo(Reason.RESTARTING_MEMBERS);
  }

  @Test
  void pausedRolloutSaysThatNewMembersWaitToo() {
    var states = ObservedStates.healthy(3).restartRequested(1);

    assertThat(steps.plan(Ensembles.of(5).rolloutPaused().build(), states).stage().message())
        .contains("spec.rollout.paused is true", "new members join after the rolling restart");
    assertThat(steps.plan(Ensembles.of(3).rolloutPaused().build(), states).stage().message())
        .doesNotContain("new members");
  }

  /** Clients that list only the voters cannot use the address of an observer. */
  @Test
  void observerDoesNotEndTheWaitForDnsCaches() {
    var states = ObserversTest.threeVotersAndTwoObservers().restartRequested(2);
    List.of(2, 101, 102)
        .forEach(id -> withLoad(states, id, ObservedStates.NOW.minusSeconds(99), 0));
    List.of(1, 3).forEach(id -> withLoad(states, id, ObservedStates.NOW.minusSeconds(20), 0));
    assertThat(steps.nextSteps(Ensembles.of(3).observers(2).build(), states))
        .containsExactly("wait for ClientsSettling");
  }
}
