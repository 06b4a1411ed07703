package dev.quorate.scenario.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ProblemStatus;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.SessionProbe;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One member has data that no client wrote. The diagnosis must report that member, even when it is
 * the leader and the others find that they differ from it: replacing the others would lose the real
 * data. The operator must keep clients away from it, without risking the quorum.
 */
@Tag("diagnosis")
class DataDivergenceIT extends EnsembleTestBase {
  private static final String RULE = "DataDivergence";

  /** Members record the digest of every 128th transaction. */
  private static final int WRITES_FOR_SEVERAL_DIGESTS = 300;

  private static final int RECONCILES = 5;

  private String victim;

  @BeforeAll
  void startEnsembleWithData() throws Exception {
    startEnsembleWithFastDiagnosis("divergence", threeVoters("config: {snapshotSizeFactor: -1}"));
    write();
    victim = liveMembers.followers().getLast();
  }

  private void write() throws Exception {
    var client = liveMembers.connect();
    try {
      for (int i = 0; i < WRITES_FOR_SEVERAL_DIGESTS; i++) {
        client.create("/n-", new byte[8], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
      }
    } finally {
      client.close();
    }
  }

  private List<String> reportedMembers() {
    return user.status(ZK).orElseThrow().problems().stream()
        .filter(problem -> problem.rule().equals(RULE))
        .map(ProblemStatus::member)
        .toList();
  }

  private void awaitQuarantineOf(String pod) {
    cluster.await(() -> {
      assertThat(liveMembers.followers()).contains(pod);
      assertThat(SessionProbe.isRejected(liveMembers.addresses().get(pod)))
          .as("rejects sessions")
          .isTrue();
      assertThat(user.condition(ZK, "Ready")).isEqualTo("False DataDiverged");
      assertThat(reportedMembers()).containsExactly(pod);
    });
  }

  @Test
  @Order(0)
  void followerWithDivergentDataIsReportedAndGetsNoClients() throws Exception {
    memberFaultInjector.replaceOnDivergentData(victim);
    awaitQuarantineOf(victim);
    write();
    assertThat(user.message(ZK, "Ready")).contains(victim, Labels.REPLACE);
  }

  @Test
  @Order(1)
  void quarantineSurvivesAnOperatorRestart() {
    var before = liveMembers.uids();
    cluster.operator().close();
    cluster.startOperator(RunningCluster.FAST_DIAGNOSIS);
    cluster.awaitThroughout(
        RECONCILES, "no pod is replaced", () -> liveMembers.uids().equals(before));
    awaitQuarantineOf(victim);
  }

  @Test
  @Order(2)
  void quarantinedVoterKeepsTheQuorumButDoesNotStayTheLeader() throws Exception {
    var leader = keepLeaderDown();
    cluster.awaitThroughout(
        RECONCILES,
        "it is not restarted",
        () -> liveMembers.leader().filter(victim::equals).isPresent());
    write();

    memberFaultInjector.resumeDns(leader);
    awaitQuarantineOf(victim);
  }

  /** Returns the previous leader. Its new pod waits for its DNS name. */
  private String keepLeaderDown() {
    var leader = liveMembers.awaitLeader();
    memberFaultInjector.suspendDns(leader);
    memberFaultInjector.deletePod(leader);
    cluster.await("it leads", () -> liveMembers.leader().filter(victim::equals).isPresent());
    return leader;
  }

  /** With a negative snapshotSizeFactor, a voter that misses over 500 writes needs a snapshot. */
  @Test
  @Order(3)
  void quarantinedLeaderDoesNotSeedAReturningVoter() throws Exception {
    var returning = keepLeaderDown();
    write();
    write();
    memberFaultInjector.resumeDns(returning);
    cluster.await(() ->
        assertThat(liveMembers.log(victim))
            .anyMatch(line -> line.contains("Not sending a snapshot")));

    memberFaultInjector.deletePod(victim);
    awaitQuarantineOf(victim);
  }

  @Test
  @Order(4)
  void noMemberIsReportedAfterDivergentMemberIsReplaced() throws Exception {
    user.annotatePod(victim, Labels.REPLACE, "true");
    cluster.await("nobody is named", () -> reportedMembers().isEmpty());
    user.awaitReady(ZK);
    write();
    cluster.awaitThroughout(RECONCILES, "nobody is", () -> reportedMembers().isEmpty());
    cluster.await(() ->
        assertThat(user.status(ZK).orElseThrow().problems())
            .as(
                "the operator's own actions are not reported as problems; leaders: %s",
                user.leaderHistory(ZK))
            .extracting(ProblemStatus::rule)
            .isSubsetOf("FewVoters", "LeaderFlapping"));
    assertThat(user.leaderHistory(ZK))
        .as("LeaderFlapping counts the leaders that the earlier tests have deleted")
        .filteredOn(election -> election.contains("pod was deleted"))
        .hasSize(3);
  }

  @Test
  @Order(5)
  void additionalZnodeIsDetectedWithoutWrites() throws Exception {
    var follower = liveMembers.followers().getFirst();
    memberFaultInjector.replaceOnDivergentData(follower);
    cluster.await("it is named", () -> reportedMembers().equals(List.of(follower)));
    user.annotatePod(follower, Labels.REPLACE, "true");
    cluster.await("nobody is named", () -> reportedMembers().isEmpty());
    user.awaitReady(ZK);
  }

  /**
   * The only transactions happened before the operator started, and are too few to record a digest.
   */
  @Test
  @Order(6)
  void differentValueIsDetectedOnIdleEnsemble() throws Exception {
    var follower = liveMembers.followers().getFirst();
    var before = liveMembers.uids();
    cluster.operator().close();
    memberFaultInjector.replaceOnDivergentValue(follower);
    cluster.await(() -> assertThat(liveMembers.uids()).hasSize(3).isNotEqualTo(before));
    cluster.await("it follows", () -> liveMembers.followers().contains(follower));
    var client = liveMembers.connect();
    client.setData("/n-0000000000", new byte[1], -1);
    client.close();
    cluster.startOperator(RunningCluster.FAST_DIAGNOSIS);
    cluster.await("it is named", () -> reportedMembers().equals(List.of(follower)));
  }
}
