package dev.quorate.scenario.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.process.ZooKeeperProcess;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.MemberModes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A voter outside the Kubernetes cluster does not have the data yet, although the leader counts it
 * as synced.
 */
@Tag("membership")
class ExternalVoterIT extends EnsembleTestBase {
  private static final int ID = 7;

  /**
   * The leader sends three messages before a server starts serving. The second one contains the
   * data.
   */
  private static final Duration MESSAGE_DELAY = Duration.ofSeconds(4);

  @TempDir private static Path folder;
  @AutoClose private ManualReconfigClient manualReconfigClient;
  @AutoClose private ZooKeeperProcess externalServer;

  @BeforeEach
  void startEnsembleWithExternalVoter() throws Exception {
    startEnsemble("foreign", Manifests.ensemble(ZK, 3, "memberTls: false"));
    manualReconfigClient = ManualReconfigClient.connect(cluster, ZK);
    var network = liveMembers.addresses().firstEntry().getValue().replaceFirst("[0-9]+$", "");
    externalServer =
        BareEnsemble.joiner(
            folder,
            ID,
            network + "250",
            Stream.of(1, 2, 3)
                .map(manualReconfigClient::managedServerLine)
                .map(ServerLine::render)
                .toList());
    startExternalServer();
    cluster.await("it follows", this::isExternalServerFollowing);
    manualReconfigClient.addOrUpdate(
        ServerLine.of(new MemberId(ID), externalServer.host(), Role.VOTER));
    user.awaitCondition(ZK, "MembershipInSync", "False ForeignMember");
    cluster.await(() -> assertThat(quorumSummary()).isEqualTo("4/4, may lose 1"));
  }

  private void startExternalServer() {
    externalServer.start("-Djdk.net.hosts.file=" + cluster.local().kubelet().files().hostsFile());
  }

  private boolean isExternalServerFollowing() {
    return MemberModes.modeAt(externalServer.host()).equals("follower");
  }

  private String quorumSummary() {
    return user.status(ZK).orElseThrow().quorum().summary();
  }

  @Test
  void scaleDownWaitsWhileExternalVoterSyncsAlthoughLeaderCountsIt() throws Exception {
    var leader = liveMembers.awaitLeader();
    externalServer.kill();
    externalServer.wipeData();
    cluster.await(() -> assertThat(quorumSummary()).isEqualTo("3/4, may lose 0"));
    user.apply(Manifests.ensemble(ZK, 1, "memberTls: false"));

    try (var _ = memberFaultInjector.slowLink(leader, MESSAGE_DELAY)) {
      startExternalServer();
      cluster.await(
          "the leader counts it while it copies",
          () -> leaderCountsAllVoters() && !isExternalServerFollowing());
      cluster.await(
          "it follows",
          () -> {
            boolean hasLeft = hasAnyVoterLeft();
            boolean follows = isExternalServerFollowing();
            assertThat(hasLeft && !follows).as("two voters are missing").isFalse();
            return follows;
          });
      memberFaultInjector.resumeDns(leader);
    }

    cluster.await("one leaves now", this::hasAnyVoterLeft);
  }

  private boolean hasAnyVoterLeft() {
    int voters = liveMembers.voters().size();
    return voters > 0 && voters < 4;
  }

  private boolean leaderCountsAllVoters() {
    return liveMembers.leader().isPresent() && liveMembers.unsyncedVoters() == 0;
  }
}
