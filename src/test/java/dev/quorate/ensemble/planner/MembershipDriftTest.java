package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests how the planner handles external changes to the membership, and what blocks their
 * correction.
 */
class MembershipDriftTest {
  private static final ResourceNames NAMES = Ensembles.three().names();
  private static final ServerLine UNMANAGED =
      ServerLine.of(new MemberId(7), "zk.elsewhere", Role.VOTER);
  private static final String WAITS_FOR_UNMANAGED = "wait for VoterNotSynced server.7";

  private final PlannerFixture steps = new PlannerFixture();

  private List<String> next(ObservedStates states) {
    return next(3, states);
  }

  private List<String> next(int desired, ObservedStates states) {
    return steps.nextSteps(Ensembles.of(desired).build(), states);
  }

  private static ServerLine managedLine(int id) {
    return NAMES.serverLine(new MemberId(id), new MemberId(id).role());
  }

  private static ServerLine managedLine(int id, Role role) {
    return NAMES.serverLine(new MemberId(id), role);
  }

  private static ServerLine withClientPort(int id, int port) {
    var line = managedLine(id);
    return new ServerLine(line.id(), line.host(), 2888, 3888, line.role(), line.host(), port);
  }

  private static ServerLine withPeerPorts(int id, int quorumPort, int electionPort) {
    var line = managedLine(id);
    return new ServerLine(
        line.id(), line.host(), quorumPort, electionPort, line.role(), line.host(), 2181);
  }

  /**
   * Returns managed servers 1 to {@code voters}, with {@code others} replacing or extending them.
   */
  private static QuorumConfig committed(int voters, ServerLine... others) {
    List<ServerLine> lines = new ArrayList<>(List.of(others));
    Stream.iterate(1, id -> id + 1)
        .limit(voters)
        .filter(id -> lines.stream().noneMatch(line -> line.id().value() == id))
        .forEach(id -> lines.add(managedLine(id)));
    return new QuorumConfig(9L << 32, lines);
  }

  private static ObservedStates healthy(int voters, ServerLine... others) {
    return ObservedStates.healthy(voters).committed(committed(voters, others)).formed();
  }

  private static String joins(ServerLine line, String contacts) {
    return "join %s through %s".formatted(line.render(), contacts);
  }

  @Test
  void externallyRemovedMemberRejoins() {
    var states = ObservedStates.healthy(3).committed(1, 2);
    assertThat(next(states).getFirst()).startsWith("join " + managedLine(3).render());
    assertThat(next(ObservedStates.healthy(3).committed(1, 2).syncing(3)))
        .containsExactly("wait for AddingMember zk-2");
  }

  @Test
  void externallyRemovedMembersRejoinOneAtATime() {
    var states = ObservedStates.healthy(5).leader(1).committed(1);
    assertThat(next(5, states))
        .hasSize(1)
        .first()
        .asString()
        .startsWith("join " + managedLine(2).render());
  }

  @Test
  void voterDemotedToObserverIsRemovedBeforeItRejoins() {
    var observer = managedLine(3, Role.OBSERVER);
    assertThat(next(healthy(3, observer)))
        .containsExactly("leave [3] through [127.0.1.1:2181, 127.0.1.2:2181]");
    assertThat(next(healthy(5, observer).electing(1))).noneMatch(s -> s.startsWith("leave"));
  }

  @Test
  void observerPromotedToVoterIsRemoved() {
    var ensemble = Ensembles.of(3).observers(1).build();
    var states = healthy(3, managedLine(101, Role.VOTER)).observerReplicas(1).synced(101);
    assertThat(steps.nextSteps(ensemble, states))
        .containsExactly("leave [101] through [127.0.1.1:2181, 127.0.1.2:2181, 127.0.1.3:2181]");
  }

  @Test
  void observerPromotedToVoterIsRemovedEvenIfDown() {
    var ensemble = Ensembles.of(3).observers(1).build();
    var down = healthy(3, managedLine(101, Role.VOTER)).observerReplicas(1).podMissing(101);
    assertThat(steps.nextSteps(ensemble, down).getFirst()).startsWith("leave [101] ");
    assertThat(steps.nextSteps(ensemble, down.electing(1))).noneMatch(s -> s.startsWith("leave"));
  }

  @Test
  void noClientPortIsAddedIfOtherServerLinesHaveNone() {
    var first = managedLine(1).withoutClientPorts();
    var second = managedLine(2).withoutClientPorts();
    var third = managedLine(3).withoutClientPorts();
    assertThat(next(healthy(3, first, second, third))).isEmpty();
    assertThat(next(ObservedStates.healthy(3).committed(committed(2, first, second))).getFirst())
        .startsWith("join " + third.render() + " through");
    assertThat(next(healthy(3, first, second)).getFirst())
        .startsWith("join " + third.render() + " through");
  }

  @Test
  void wrongAddressesAreCorrected() {
    for (var wrong :
        List.of(
            withClientPort(1, 2191),
            managedLine(1).withoutClientPorts(),
            withPeerPorts(1, 2999, 3888),
            withPeerPorts(1, 2888, 3999),
            ServerLine.of(new MemberId(1), "10.0.0.7", Role.VOTER))) {
      assertThat(next(healthy(3, wrong)))
          .containsExactly(joins(managedLine(1), "[127.0.1.2:2181, 127.0.1.3:2181]"));
    }
  }

  @Test
  void addressesAreCorrectedOneAtATimeWithTheLeaderLast() {
    var both = healthy(3, withPeerPorts(1, 2999, 3888), withPeerPorts(2, 2999, 3888)).leader(1);
    assertThat(next(both))
        .containsExactly(joins(managedLine(2), "[127.0.1.1:2181, 127.0.1.3:2181]"));
    var leader = healthy(3, withPeerPorts(1, 2999, 3888)).leader(1);
    assertThat(next(leader))
        .containsExactly(joins(managedLine(1), "[127.0.1.2:2181, 127.0.1.3:2181]"));
  }

  @Test
  void addressCorrectionWaitsWhileAnotherVoterIsDown() {
    assertThat(next(healthy(3, withPeerPorts(1, 2999, 3888)).electing(3)))
        .containsExactly("wait for MemberElecting zk-2");
  }

  @Test
  void addressOfTheOnlyUnreachableMemberIsCorrected() {
    assertThat(next(healthy(3, withClientPort(1, 2191)).unreachable(1)))
        .containsExactly(joins(managedLine(1), "[127.0.1.2:2181, 127.0.1.3:2181]"));
    assertThat(next(healthy(5, withClientPort(1, 2191)).unreachable(1).unreachable(2)))
        .containsExactly("wait for MemberUnreachable zk-0", "wait for MemberUnreachable zk-1");
  }

  @Test
  void singleVoterGetsOnlyItsClientAddressCorrected() {
    assertThat(next(1, healthy(1, withPeerPorts(1, 2999, 3888)))).isEmpty();
    assertThat(
            next(
                1,
                healthy(
                    1,
                    new ServerLine(
                        new MemberId(1),
                        managedLine(1).host(),
                        2888,
                        3888,
                        Role.VOTER,
                        "0.0.0.0",
                        2181))))
        .containsExactly(joins(managedLine(1), "[127.0.1.1:2181]"));
  }

  @Test
  void addressOfASurplusMemberIsCorrectedBeforeRemoval() {
    var elsewhere = ServerLine.of(new MemberId(4), "10.0.0.7", Role.VOTER);
    assertThat(next(3, healthy(4, elsewhere)).getFirst())
        .startsWith("join " + managedLine(4).render());
  }

  @Test
  void unmanagedServerIsReportedAndNotChanged() {
    var states = healthy(3, UNMANAGED).externalSynced(1);
    assertThat(next(states)).containsExactly("wait for ForeignMember");
    var plan = steps.plan(Ensembles.three(), states);
    assertThat(plan.stage().reason()).isEqualTo(Reason.FOREIGN_MEMBER);
    assertThat(plan.stage().message()).contains(UNMANAGED.render(), "zk-superuser", "-remove 7");
    assertThat(plan.health()).doesNotContainKey(UNMANAGED.id());
  }

  @Test
  void unmanagedServerGetsNoPodAndNoPvcRecord() {
    var actions =
        steps.plan(Ensembles.three(), healthy(3, UNMANAGED).withoutFormedRecord()).actions();
    assertThat(steps.lastTopology().voterReplicas()).isEqualTo(3);
    assertThat(steps.configuredServers()).contains("7 participant");
    assertThat(actions.stream().filter(Action.AnnotatePvc.class::isInstance))
        .hasSize(3)
        .allSatisfy(a ->
            assertThat(((Action.AnnotatePvc) a).annotations())
                .containsEntry(Labels.MEMBERS, "1,2,3"));
  }

  @Test
  void syncedUnmanagedVoterBlocksNothing() {
    assertThat(next(3, healthy(5, UNMANAGED).externalSynced(1)).getFirst())
        .startsWith("leave [5] ");
    assertThat(
            next(healthy(3, UNMANAGED, withPeerPorts(1, 2999, 3888)).externalSynced(1)).getFirst())
        .startsWith("join " + managedLine(1).render());
  }

  /** The leader counts a follower as soon as it starts to send it data. */
  @Test
  void syncingUnmanagedVoterBlocksDisruptionsAlthoughTheLeaderCountsIt() {
    var copying = healthy(5, UNMANAGED).externalSynced(1).externalFollows(7, Probed.known(false));
    assertThat(next(3, copying)).containsExactly(WAITS_FOR_UNMANAGED);
    assertThat(steps.plan(Ensembles.three(), copying).stage().message())
        .contains("the server does not follow the leader yet", "5 of 6 voters synced");
  }

  @Test
  void unreachableUnmanagedVoterBlocksDisruptionsAndReportsARemedy() {
    var silent =
        healthy(5, UNMANAGED)
            .externalSynced(1)
            .externalFollows(7, Probed.unknown("srvr to zk.elsewhere:2181: connection refused"));
    assertThat(next(3, silent)).containsExactly(WAITS_FOR_UNMANAGED);
    assertThat(steps.plan(Ensembles.three(), silent).stage().message())
        .contains(
            "(srvr to zk.elsewhere:2181: connection refused)",
            "allow the operator to reach its client port, and add srvr to its 4lw.commands.whitelist");
  }

  @Test
  void unmanagedVoterThatIsDownBlocksDisruptions() {
    assertThat(next(3, healthy(5, UNMANAGED))).containsExactly(WAITS_FOR_UNMANAGED);
    assertThat(next(healthy(3, UNMANAGED, withPeerPorts(1, 2999, 3888))))
        .containsExactly(WAITS_FOR_UNMANAGED);
    var promoted =
        healthy(3, UNMANAGED, managedLine(101, Role.VOTER)).observerReplicas(1).synced(101);
    assertThat(steps.nextSteps(Ensembles.of(3).observers(1).build(), promoted))
        .containsExactly(WAITS_FOR_UNMANAGED);
  }

  @Test
  void managedMembersAreHealedWhileAnUnmanagedVoterIsDown() {
    var takenOut =
        ObservedStates.healthy(3)
            .committed(
                new QuorumConfig(9L << 32, List.of(managedLine(1), managedLine(2), UNMANAGED)));
    assertThat(next(takenOut).getFirst()).startsWith("join " + managedLine(3).render());
    assertThat(next(healthy(3, UNMANAGED, managedLine(3, Role.OBSERVER))).getFirst())
        .startsWith("leave [3] ");
    assertThat(next(healthy(3, UNMANAGED, withClientPort(1, 2191))).getFirst())
        .startsWith("join " + managedLine(1).render());
    assertThat(next(healthy(5, UNMANAGED).podFailed(3, "evicted")).getFirst())
        .isEqualTo("delete zk-2");
  }

  @Test
  void faultToleranceCountsAllCommittedVoters() {
    var quorum = healthy(3, UNMANAGED).build().quorum();
    assertThat(quorum.tolerableFailures()).isZero();
    assertThat(quorum.unsyncedExternalVoters()).containsExactly(UNMANAGED.id());
    assertThat(healthy(3, UNMANAGED).externalSynced(1).build().quorum().tolerableFailures())
        .isEqualTo(1);
  }

  @Test
  void pdbDoesNotRelyOnAnUnmanagedVoter() {
    next(healthy(3, UNMANAGED).externalSynced(1));
    assertThat(steps.lastTopology().maxUnavailable()).isZero();
    next(5, healthy(5, UNMANAGED).externalSynced(1));
    assertThat(steps.lastTopology().maxUnavailable()).isEqualTo(1);
  }

  @Test
  void noPodIsCreatedWithTheIdOfAnUnmanagedServer() {
    var four = ServerLine.of(new MemberId(4), "zk.elsewhere", Role.VOTER);
    assertThat(next(5, healthy(3, four).externalSynced(1)))
        .containsExactly("wait for ForeignMember zk-3");
  }

  @Test
  void unmanagedObserverWithADesiredIdIsNotRemoved() {
    var observer = ServerLine.of(new MemberId(4), "zk.elsewhere", Role.OBSERVER);
    assertThat(next(5, healthy(3, observer))).containsExactly("wait for ForeignMember zk-3");
  }

  @Test
  void podWithTheIdOfAnUnmanagedServerIsKept() {
    var four = ServerLine.of(new MemberId(4), "zk.elsewhere", Role.VOTER);
    assertThat(next(3, healthy(3, four).externalSynced(1).replicas(5).creating(4).creating(5)))
        .containsExactly("keep 4 pods, not [5]");
  }

  /** Any pod that terminated would come back with a version that cannot parse the configuration. */
  @Test
  void versionThatCannotParseAServerLineIsNotRolledOut() {
    var unmanagedLine = "server.7=zk.elsewhere:2888:3888:participant;zk.elsewhere:2181";
    var line = ServerLine.parse(unmanagedLine + ";zk.elsewhere:2281").orElseThrow();
    var states = healthy(3, line).externalSynced(1).revision("old");
    var back = steps.planWithActualRevisions(Ensembles.of(3).version("3.9.6").build(), states);

    assertThat(back.actions()).isEmpty();
    assertThat(back.blockers())
        .singleElement()
        .satisfies(b ->
            assertThat(b.message())
                .contains(line.render(), "reconfig -add " + unmanagedLine + ";"));
    assertThat(
            steps.nextStepsWithActualRevisions(Ensembles.of(3).version("3.10.0").build(), states))
        .containsExactly("evict zk-0");
  }

  @Test
  void driftIsNotCorrectedWhilePausedOrWithoutAQuorum() {
    var states = healthy(3, withPeerPorts(1, 2999, 3888));
    assertThat(steps.nextSteps(Ensembles.of(3).paused().build(), states)).isEmpty();
    assertThat(next(states.electing())).noneMatch(s -> s.startsWith("join"));
  }
}
