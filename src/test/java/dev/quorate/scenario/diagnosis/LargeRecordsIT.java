package dev.quorate.scenario.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.api.ProblemStatus;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests records that exceed {@code jute.maxbuffer}. The transaction that closes a session lists all
 * of its ephemeral znodes, however many there are.
 */
@Tag("diagnosis")
@SuppressWarnings("try") // ZooKeeper.close() declares InterruptedException
class LargeRecordsIT extends EnsembleTestBase {
  private static final int BATCHES = 12;
  private static final int PER_BATCH = 1000;
  private static final String ADVICE = "jute.maxbuffer to 3145728";

  /** ZooKeeper's default limit. */
  private static final String LOW_LIMIT = "config: {jute.maxbuffer.extrasize: \"1048575\"}";

  @BeforeAll
  void startOperator() {
    useCluster(RunningCluster.withoutOperator("large-records"));
    cluster.startOperator(RunningCluster.FAST_DIAGNOSIS);
  }

  @Test
  @Order(1)
  void outageAtZooKeeperDefaultLimitIsDiagnosedAndAdviceFixesIt() throws Exception {
    applyAndAwaitReady(threeVoters(LOW_LIMIT));
    closeSessionWithManyEphemerals();

    cluster.await(() ->
        assertThat(findProblem("NoQuorum").map(ProblemStatus::causedBy))
            .contains("RecordTooLarge"));
    assertThat(findProblem("RecordTooLarge").orElseThrow().toString()).contains(ADVICE);

    assertThat(liveMembers.restarts()).isZero();
    applyAdviceAndAwaitQuorum();
    assertThat(liveMembers.ephemeralCount()).isZero();
  }

  /** A new cluster on old volumes does not know the limit with which their data was written. */
  @Test
  @Order(2)
  void oversizedZnodeInSnapshotGetsSameDiagnosis() throws Exception {
    try (var client = connect()) {
      client.create("/large", new byte[3_000_000], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
    String follower = liveMembers.followers().getFirst();
    memberFaultInjector.replaceOnEmptyDisk(follower);
    cluster.await("a member that has only a snapshot", liveMembers::areAllVotersSynced);
    user.awaitReady(ZK);
    user.delete(ZK);

    user.apply(threeVoters(LOW_LIMIT));

    cluster.await(() ->
        assertThat(memberMessages())
            .hasSize(3)
            .allMatch(m -> m.contains(ADVICE))
            .anyMatch(m -> m.contains("problem reading snap file")));
    cluster.await("the diagnosis", () -> findProblem("RecordTooLarge").isPresent());
    applyAdviceAndAwaitQuorum();
  }

  private void applyAdviceAndAwaitQuorum() {
    assertThat(user.status(ZK).orElseThrow().toString())
        .doesNotContain("CorruptData", "damaged", "replace=true");
    user.apply(threeVoters("config: {jute.maxbuffer: \"3145728\"}"));
    cluster.awaitAfterDiagnosisWindow("a quorum", () -> user.isReady(ZK) && liveMembers.allServe());
  }

  private List<String> memberMessages() {
    return user.status(ZK).stream()
        .flatMap(status -> Stream.ofNullable(status.members()).flatMap(List::stream))
        .map(member -> String.valueOf(member.message()))
        .toList();
  }

  @Test
  @Order(3)
  void operatorDefaultsKeepLeaderAndStillLimitRequestSize() throws Exception {
    var pods = liveMembers.uids();
    user.apply(threeVoters(""));
    awaitThreeNewPods(pods);
    var before = liveMembers.takeFingerprint();

    closeSessionWithManyEphemerals();

    try (var client = connect()) {
      client.create("/after", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      assertThatThrownBy(() -> client.setData("/after", new byte[1_100_000], -1))
          .isInstanceOf(KeeperException.ConnectionLossException.class);
    }
    cluster.await(() -> assertThat(liveMembers.ephemeralCount()).isZero());
    assertThat(liveMembers.takeFingerprint()).isEqualTo(before);
  }

  private void closeSessionWithManyEphemerals() throws Exception {
    try (var client = connect()) {
      if (client.exists("/locks", false) == null) {
        client.create("/locks", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      }
      for (int batch = 0; batch < BATCHES; batch++) {
        client.multi(
            IntStream.range(batch * PER_BATCH, (batch + 1) * PER_BATCH)
                .mapToObj(i ->
                    Op.create(
                        "/locks/%0213d".formatted(i),
                        new byte[0],
                        Ids.OPEN_ACL_UNSAFE,
                        CreateMode.EPHEMERAL))
                .toList());
      }
    }
  }

  private ZooKeeper connect() throws IOException {
    return new ZooKeeper(
        liveMembers.addresses().get(liveMembers.awaitLeader()) + ":2181", 30_000, _ -> {});
  }
}
