package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.ensemble.state.health.MembershipDiff;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.EnsembleOrigin;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.RecordedMemberships;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which step the planner takes towards a different number of voters, and what blocks it. */
class ScalingTest {
  private final PlannerFixture steps = new PlannerFixture();

  private Plan plan(int desired, ObservedStates states) {
    return steps.plan(Ensembles.of(desired).build(), states);
  }

  private List<String> next(int desired, ObservedStates states) {
    return steps.nextSteps(Ensembles.of(desired).build(), states);
  }

  private List<String> configuredServers() {
    return steps.configuredServers();
  }

  @Test
  void revisionDoesNotDependOnTheNumberOfMembers() {
    var revision = PlannerFixture.revisions(Ensembles.three()).voters();
    for (int voters : List.of(1, 3, 5, 7, 9)) {
      assertThat(PlannerFixture.revisions(Ensembles.of(voters).build()).voters())
          .isEqualTo(revision);
    }
  }

  @Test
  void createsTheNewPodsFirstWithoutListingTheirMembers() {
    assertThat(next(5, ObservedStates.healthy(3))).containsExactly("make 5 pods");
    assertThat(configuredServers())
        .containsExactly("1 participant", "2 participant", "3 participant");
    assertThat(steps.lastTopology().voterReplicas()).isEqualTo(3);
  }

  /** Two empty members could outvote the one that has the data. */
  @Test
  void waitsUntilTheJoinerIsSynced() {
    assertThat(next(5, ObservedStates.healthy(3).replicas(4).creating(4)))
        .containsExactly("wait for AddingMember zk-3");
    assertThat(next(5, ObservedStates.healthy(3).replicas(4).syncing(4)))
        .containsExactly("wait for AddingMember zk-3");
    assertThat(next(5, ObservedStates.healthy(3).replicas(4).lagging(4, 501)))
        .containsExactly("wait for AddingMember zk-3");
    assertThat(configuredServers())
        .containsExactly("1 participant", "2 participant", "3 participant");
  }

  @Test
  void recordsAndPromotesASyncedJoinerInOneReconciliation() {
    assertThat(next(5, ObservedStates.healthy(3).replicas(4).lagging(4, 500)))
        .containsExactly(
            "join server.4=zk-3.zk-members.ns.svc.cluster.local:2888:3888:participant;zk-3.zk-members.ns.svc.cluster.local:2181"
                + " through [127.0.1.1:2181, 127.0.1.2:2181, 127.0.1.3:2181]");
    assertThat(configuredServers())
        .containsExactly("1 participant", "2 participant", "3 participant", "4 observer");
  }

  @Test
  void doesNotRecordAJoinerWhosePodIsBeingRemoved() {
    var leaving = ObservedStates.healthy(3).synced(4);
    assertThat(next(5, leaving.replicas(4).terminating(4)))
        .containsExactly("wait for PodTerminating zk-3");
    assertThat(configuredServers())
        .containsExactly("1 participant", "2 participant", "3 participant");
    assertThat(next(5, ObservedStates.healthy(3).synced(4).replicas(3)))
        .containsExactly("make 5 pods");
    assertThat(configuredServers())
        .containsExactly("1 participant", "2 participant", "3 participant");
  }

  @Test
  void recordsTheJoinerOnThePvcsBeforeItsPromotion() {
    var actions = plan(5, ObservedStates.healthy(3).replicas(4).synced(4)).actions();
    assertThat(actions.stream().filter(a -> a instanceof Action.AnnotatePvc))
        .hasSize(3)
        .allSatisfy(a ->
            assertThat(((Action.AnnotatePvc) a).annotations())
                .containsEntry(Labels.MEMBERS, "1,2,3,4"));
    assertThat(actions).hasAtLeastOneElementOfType(Action.Reconfigure.class);
  }

  @Test
  void recordsTheJoinerInTheConfigMapBeforeItsPromotion() {
    var actions = plan(5, ObservedStates.healthy(3).replicas(4).synced(4)).actions();
    int record =
        actions.indexOf(
            actions.stream()
                .filter(a ->
                    a instanceof Action.Apply(var o)
                        && o.getMetadata().getName().equals("zk-membership"))
                .findFirst()
                .orElseThrow());
    assertThat(actions.subList(record, actions.size()))
        .hasAtLeastOneElementOfType(Action.Reconfigure.class);
  }

  @Test
  void waitsForAJoinerThatTheLeaderDoesNotCount() {
    var states = ObservedStates.healthy(3).replicas(4).synced(4).leaderCountsNoNonVoters();
    assertThat(next(5, states)).containsExactly("wait for AddingMember zk-3");
  }

  @Test
  void addsTheNextJoinerOnlyWhenEveryVoterIsSynced() {
    var four = ObservedStates.healthy(4).committed(1, 2, 3, 4).formed();
    assertThat(next(5, four)).containsExactly("make 5 pods");
    assertThat(next(5, four.electing(4))).containsExactly("wait for MemberElecting zk-3");
  }

  @Test
  void addsNoMemberWhileAVoterIsDown() {
    assertThat(next(5, ObservedStates.healthy(3).podMissing(1)))
        .containsExactly("wait for PodMissing zk-0");
    assertThat(next(5, ObservedStates.healthy(3).replicas(4).synced(4).unreachable(1)))
        .containsExactly("wait for MemberUnreachable zk-0");
  }

  @Test
  void removesAnObserverBeforeItBecomesAVoter() {
    var config =
        new QuorumConfig(
            9L << 32,
            List.of(
                line(1, Role.VOTER),
                line(2, Role.VOTER),
                line(3, Role.VOTER),
                line(4, Role.OBSERVER)));
    assertThat(next(5, ObservedStates.healthy(4).committed(config).formed()))
        .containsExactly("leave [4] through [127.0.1.1:2181, 127.0.1.2:2181, 127.0.1.3:2181]");
  }

  private static ServerLine line(int id, Role role) {
    return Ensembles.three().names().serverLine(new MemberId(id), role);
  }

  /** Otherwise the new member would start on the old disk and be stuck permanently. */
  @Test
  void waitsUntilThePreviousPvcOfTheJoinerIsDeleted() {
    assertThat(next(3, ObservedStates.healthy(1).pvcTerminating(2)))
        .containsExactly("wait for AddingMember zk-1");
  }

  @Test
  void reportsAJoinerThatExceedsTheDeadline() {
    var late =
        ObservedStates.healthy(3)
            .replicas(4)
            .syncing(4)
            .podCreatedAt(4, ObservedStates.NOW.minusSeconds(901));
    var plan = plan(5, late);
    assertThat(plan.blockers()).map(Blocker::reason).containsExactly(Reason.JOINING_TAKES_LONG);
    assertThat(plan.stage().message())
        .contains("progressDeadlineSeconds", "restore the previous spec.replicas");
  }

  @Test
  void removesAJoinerThatIsNoLongerDesired() {
    assertThat(next(3, ObservedStates.healthy(3).replicas(4).syncing(4)))
        .containsExactly("keep 3 pods, not [4]");
    assertThat(next(3, ObservedStates.healthy(3).replicas(4).synced(4)))
        .containsExactly("keep 3 pods, not [4]");
    assertThat(configuredServers())
        .containsExactly("1 participant", "2 participant", "3 participant");
  }

  /** Its promotion may have been requested with an unknown outcome. */
  @Test
  void fencesARecordedJoinerBeforeRemovingItsPod() {
    var joiner = line(4, Role.OBSERVER);
    var promised =
        ObservedStates.healthy(3)
            .replicas(4)
            .podMissing(4)
            .membership(Probed.known(Optional.of(recorded(joiner))));
    assertThat(next(3, promised))
        .containsExactly(
            "keep 3 pods, not [4], once join server.1=zk-0.zk-members.ns.svc.cluster.local:2888:3888:participant;zk-0.zk-members.ns.svc.cluster.local:2181"
                + " through [127.0.1.1:2181, 127.0.1.2:2181, 127.0.1.3:2181]");
    assertThat(configuredServers())
        .containsExactly("1 participant", "2 participant", "3 participant", "4 observer");
    next(3, promised.replicas(3));
    assertThat(configuredServers())
        .containsExactly("1 participant", "2 participant", "3 participant");
  }

  private static RecordedMembership recorded(ServerLine joiner) {
    var voters = Stream.of(1, 2, 3).map(id -> line(id, Role.VOTER));
    return RecordedMemberships.of(
        Stream.concat(voters, Stream.of(joiner)).toList(), true, Optional.empty(), false);
  }

  @Test
  void removesTheHighestFollowerFirst() {
    assertThat(next(3, ObservedStates.healthy(5)))
        .containsExactly(
            "leave [5] through [127.0.1.1:2181, 127.0.1.2:2181, 127.0.1.3:2181, 127.0.1.4:2181]");
  }

  @Test
  void removesTheLeaderLast() {
    assertThat(next(3, ObservedStates.healthy(5).leader(5)).getFirst()).startsWith("leave [4] ");
    assertThat(next(3, ObservedStates.healthy(5).leader(5).committed(1, 2, 3, 5)).getFirst())
        .startsWith("leave [5] ");
  }

  @Test
  void removesAMemberThatIsDownFirst() {
    assertThat(next(3, ObservedStates.healthy(5).leader(1).podMissing(4)).getFirst())
        .startsWith("leave [4] ");
  }

  /** Otherwise the ensemble would not recover if the member that is down stays down. */
  @Test
  void removesNoMemberWhileAnotherVoterIsDown() {
    assertThat(next(3, ObservedStates.healthy(5).podMissing(1)))
        .containsExactly("wait for PodMissing zk-0");
    assertThat(next(3, ObservedStates.healthy(5).leader(1).podMissing(4).podMissing(5)))
        .containsExactly("wait for PodMissing zk-3", "wait for PodMissing zk-4");
  }

  @Test
  void removesAPodOnlyAfterItsMemberHasLeftTheConfiguration() {
    assertThat(next(3, ObservedStates.healthy(5).committed(1, 2, 3, 4)))
        .containsExactly("keep 4 pods, not [5]");
    assertThat(steps.lastTopology().voterReplicas()).isEqualTo(5);
  }

  @Test
  void waitsForThePodBeforeTheNextMemberLeaves() {
    assertThat(next(3, ObservedStates.healthy(5).replicas(4).committed(1, 2, 3, 4).terminating(5)))
        .containsExactly("wait for PodTerminating zk-4");
  }

  @Test
  void revertsAManualScaleDownOfTheStatefulSet() {
    plan(3, ObservedStates.healthy(3).replicas(1).podMissing(2).podMissing(3).electing(1));
    assertThat(steps.lastTopology().voterReplicas()).isEqualTo(3);
  }

  /** Scaling the StatefulSet directly does not change the membership. */
  @Test
  void revertsAManualScaleUpOfTheStatefulSet() {
    assertThat(next(3, ObservedStates.healthy(3).replicas(5).creating(4).creating(5)))
        .containsExactly("keep 3 pods, not [4, 5]");
  }

  @Test
  void ignoresUnmanagedServers() {
    var unmanaged = ServerLine.of(new MemberId(7), "zk.elsewhere", Role.VOTER);
    var config =
        new QuorumConfig(
            9L << 32,
            List.of(line(1, Role.VOTER), line(2, Role.VOTER), line(3, Role.VOTER), unmanaged));
    var change = MembershipDiff.of(Role.VOTER, config, Ensembles.three());
    assertThat(change.surplus()).isEmpty();
    assertThat(change.missing()).isEmpty();
  }

  @Test
  void allowsNoEvictionWhileTheMembershipChanges() {
    plan(5, ObservedStates.healthy(3).creating(4));
    assertThat(steps.lastTopology().maxUnavailable()).isZero();
    plan(3, ObservedStates.healthy(5));
    assertThat(steps.lastTopology().maxUnavailable()).isZero();
    plan(3, ObservedStates.healthy(3));
    assertThat(steps.lastTopology().maxUnavailable()).isEqualTo(1);
  }

  @Test
  void allowsOneEvictionUntilTheFirstJoinerHasAPod() {
    plan(5, ObservedStates.healthy(3));
    assertThat(steps.lastTopology().maxUnavailable()).isEqualTo(1);
  }

  @Test
  void marksTheVolumeOfAMemberThatLeft() {
    var annotations =
        plan(3, ObservedStates.healthy(5).committed(1, 2, 3, 4)).actions().stream()
            .filter(Action.AnnotatePvc.class::isInstance)
            .map(Action.AnnotatePvc.class::cast)
            .filter(a -> a.pvc().equals("data-zk-4"))
            .map(Action.AnnotatePvc::annotations)
            .toList();
    assertThat(annotations).hasSize(1);
    assertThat(annotations.getFirst())
        .containsOnlyKeys("zookeeper.quorate.dev/left", "zookeeper.quorate.dev/layout");
  }

  @Test
  void recreatedClusterUsesTheNewestRecordWithoutMembersThatLeft() {
    var recreated =
        ObservedStates.justCreated(3)
            .pvcWithFormedRecord(1)
            .pvcMarkedAsLeft(2, "100000009")
            .pvcMarkedAsLeft(3, "100000008");
    plan(3, recreated);
    assertThat(configuredServers()).containsExactly("1 participant");
    assertThat(steps.lastTopology().formed()).isTrue();
  }

  /**
   * Its promotion may have been proposed. If its data were set aside, the others would wait for its
   * vote indefinitely.
   */
  @Test
  void recreatedClusterTreatsARejoiningMemberAsAJoiner() {
    var promoted = ObservedStates.justCreated(3).committed(1, 2);
    plan(3, promoted.pvcWithFormedRecord(1).pvcMarkedAsLeft(2, "100000000"));
    assertThat(configuredServers()).containsExactly("1 participant", "2 observer");
  }

  @Test
  void neverBootstrapsOnPvcsOfMembersThatLeft() {
    plan(
        3,
        ObservedStates.justCreated(3)
            .pvcMarkedAsLeft(2, "100000009")
            .pvcMarkedAsLeft(3, "100000008"));
    assertThat(steps.lastTopology().formed()).isTrue();
  }

  /** Planning must not fail without a leader either. */
  @Test
  void changesNothingWithoutAQuorum() {
    assertThat(next(5, ObservedStates.healthy(3).electing())).noneMatch(s -> s.startsWith("make"));
    assertThat(next(1, ObservedStates.healthy(3).electing())).noneMatch(s -> s.startsWith("leave"));
    assertThat(
            next(
                1,
                ObservedStates.healthy(3)
                    .membership(Probed.unknown("no server line"))
                    .unreachable()))
        .allMatch(s -> s.startsWith("wait"));
  }

  /** The user scaled down to one voter while the first member was being replaced. */
  @Test
  void lastVoterStaysUntilTheDesiredVoterIsSynced() {
    var last = ObservedStates.healthy(2).leader(2).committed(2);
    assertThat(next(1, last)).singleElement().asString().startsWith("join server.1=");
    assertThat(next(1, last.creating(1))).containsExactly("wait for AddingMember zk-0");
    assertThat(next(1, ObservedStates.healthy(2).leader(2)).getFirst()).startsWith("leave [2] ");
  }

  @Test
  void desiredNumberOfVotersStaysUntilTheMissingOneIsBack() {
    var replaced = ObservedStates.healthy(5).leader(2).creating(1);
    assertThat(next(3, replaced.committed(2, 3, 4, 5)).getFirst()).startsWith("leave [5] ");
    assertThat(next(3, replaced.replicas(4).podMissing(5).committed(2, 3, 4)))
        .containsExactly("wait for AddingMember zk-0");
  }

  /** The node is lost, so the pod is never reported as terminated. */
  @Test
  void stopsWaitingForAPodOnALostNodeAfterTheDeadline() {
    var lost =
        ObservedStates.healthy(5)
            .replicas(4)
            .committed(1, 2, 3, 4)
            .unreachable(5)
            .terminating(5)
            .change(5, m -> m.unreadySince = Optional.of(ObservedStates.NOW.minusSeconds(900)));
    assertThat(next(3, lost)).containsExactly("wait for PodTerminating zk-4");
    assertThat(next(3, lost.at(ObservedStates.NOW.plusSeconds(1))).getFirst())
        .startsWith("leave [4] ");
  }

  @Test
  void firstServerIdOfARunningEnsembleCannotChange() {
    var origin = new EnsembleOrigin(new ServerIdMapping(11), Optional.empty(), Optional.empty());
    var changed = Ensembles.of(3).withOrigin(origin).build();

    var plan = new PlannerFixture().plan(changed, ObservedStates.healthy(3).build());

    assertThat(plan.actions()).isEmpty();
    assertThat(plan.blockers().getFirst().message()).endsWith("set spec.firstServerId to 1");
  }
}
