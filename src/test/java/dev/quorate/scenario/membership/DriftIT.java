package dev.quorate.scenario.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.Manifests;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes the dynamic configuration without the operator's knowledge, under client load. */
@Tag("membership")
class DriftIT extends EnsembleTestBase {
  private static final String IN_SYNC = "MembershipInSync";

  /** Has an unused address in this cluster's own network. */
  private ServerLine externalServer;

  @AutoClose private ManualReconfigClient manualReconfigClient;

  @BeforeAll
  void setUpEnsembleUnderLoad() throws Exception {
    startEnsembleUnderLoad("drift", Manifests.ensemble(ZK, 3));
    manualReconfigClient = ManualReconfigClient.connect(cluster, ZK);
    var network = liveMembers.addresses().firstEntry().getValue().replaceFirst("[0-9]+$", "");
    externalServer = ServerLine.of(new MemberId(7), network + "250", Role.VOTER);
  }

  private static int idOf(String pod) {
    return Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1)) + 1;
  }

  private int followerId() {
    return idOf(liveMembers.followers().getFirst());
  }

  private int leaderId() {
    return idOf(liveMembers.awaitLeader());
  }

  private List<ServerLine> managedServerLines() {
    return Stream.of(1, 2, 3).map(manualReconfigClient::managedServerLine).toList();
  }

  /**
   * Makes the change, then waits until a newer configuration version has restored the managed
   * members and the event has been recorded.
   */
  private void assertRepairs(String eventReason, Runnable change) {
    long before = manualReconfigClient.committedConfig().version();
    change.run();
    cluster.await("ours is as it was", () -> isRestoredAfter(before));
    cluster.await("the event is recorded", () -> user.eventReasons(ZK).contains(eventReason));
    cluster.await(
        "all is well",
        () -> user.isReady(ZK) && user.condition(ZK, IN_SYNC).equals("True MembershipInSync"));
    cluster.await(() ->
        assertThat(liveMembers.modes())
            .containsExactlyInAnyOrder("follower", "follower", "leader"));
  }

  private boolean isRestoredAfter(long before) {
    var current = manualReconfigClient.committedConfig();
    return current.version() > before && current.servers().equals(managedServerLines());
  }

  @Test
  @Order(1)
  void removedMemberIsAddedAgain() {
    assertRepairs("MemberAdded", () -> manualReconfigClient.remove(followerId()));
  }

  @Test
  @Order(2)
  void demotedVoterIsPromotedAgain() {
    assertRepairs(
        "MemberAdded", () -> manualReconfigClient.change(followerId(), DriftIT::asObserver));
  }

  @Test
  @Order(3)
  void changedClientPortIsRestored() {
    assertRepairs(
        "MembershipRepaired",
        () -> manualReconfigClient.change(followerId(), line -> withPorts(line, 2888, 2191)));
  }

  @Test
  @Order(4)
  void changedQuorumPortOfLeaderIsRestored() {
    assertRepairs(
        "MembershipRepaired",
        () -> manualReconfigClient.change(leaderId(), line -> withPorts(line, 2999, 2181)));
  }

  private static ServerLine withPorts(ServerLine line, int quorumPort, int clientPort) {
    return new ServerLine(
        line.id(), line.host(), quorumPort, 3888, line.role(), line.host(), clientPort);
  }

  @Test
  @Order(5)
  void externalVoterIsReportedAndNotRemoved() {
    manualReconfigClient.addOrUpdate(externalServer);
    user.awaitCondition(ZK, IN_SYNC, "False ForeignMember");
    cluster.await(() -> {
      assertThat(user.message(ZK, IN_SYNC))
          .contains("server.7=" + externalServer.host(), "reconfig -remove 7");
      var status = user.status(ZK).orElseThrow();
      assertThat(status.quorum().summary()).isEqualTo("3/4, may lose 0");
      assertThat(status.members()).hasSize(3);
      assertThat(user.conditions(ZK))
          .contains("Degraded=True VoterNotSynced", "Ready=False VoterNotSynced");
    });
  }

  @Test
  @Order(6)
  void managedMembersAreHealedWhileExternalVoterIsDown() {
    manualReconfigClient.remove(followerId());
    cluster.await(
        "three of ours are committed again",
        () ->
            manualReconfigClient
                .committedConfig()
                .servers()
                .equals(
                    Stream.concat(managedServerLines().stream(), Stream.of(externalServer))
                        .toList()));
  }

  @Test
  @Order(7)
  void scaleDownWaitsWhileExternalVoterIsDown() {
    user.apply(Manifests.ensemble(ZK, 1));
    cluster.await(
        "it waits",
        () ->
            user.status(ZK).orElseThrow().blocked().stream()
                    .anyMatch(
                        b -> b.reason().equals("VoterNotSynced") && b.member().equals("server.7"))
                && user.condition(ZK, IN_SYNC).equals("False RemovingMember"));
    cluster.await(() -> assertThat(liveMembers.voters()).containsExactly(1, 2, 3, 7));
    assertThat(liveMembers.pods()).containsExactly("zk-0", "zk-1", "zk-2");
    user.apply(Manifests.ensemble(ZK, 3));
  }

  @Test
  @Order(8)
  void ensembleIsReadyAfterUserRemovesExternalVoter() {
    manualReconfigClient.remove(7);
    user.awaitReady(ZK);
    assertThat(manualReconfigClient.committedConfig().servers()).isEqualTo(managedServerLines());
  }

  @Test
  @Order(9)
  void externalObserverIsReportedAndDoesNotBlockRepairs() {
    manualReconfigClient.addOrUpdate(asObserver(externalServer));
    user.awaitCondition(ZK, "Stalled", "True ForeignMember");
    manualReconfigClient.change(followerId(), line -> withPorts(line, 2999, 2181));
    cluster.await(
        "ours is put right",
        () ->
            manualReconfigClient
                .committedConfig()
                .servers()
                .equals(
                    Stream.concat(
                            managedServerLines().stream(), Stream.of(asObserver(externalServer)))
                        .toList()));
    user.awaitCondition(ZK, "Degraded", "False AsExpected");
    manualReconfigClient.remove(7);
    user.awaitReady(ZK);
  }

  @Test
  @Order(10)
  void noMemberWasRestarted() {
    assertThat(liveMembers.restarts()).isZero();
  }

  private static ServerLine asObserver(ServerLine line) {
    return new ServerLine(
        line.id(),
        line.host(),
        line.quorumPort(),
        line.electionPort(),
        Role.OBSERVER,
        line.client(),
        line.secureClient());
  }
}
