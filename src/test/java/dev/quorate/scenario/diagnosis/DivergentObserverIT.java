package dev.quorate.scenario.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.load.BulkWrites;
import dev.quorate.testing.MemberCounters;
import dev.quorate.testing.SessionProbe;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The operator rebuilds a divergent observer, and leaves a member alone that only lags behind. */
@Tag("diagnosis")
class DivergentObserverIT extends EnsembleTestBase {
  private static final String OBSERVER = "zk-observer-0";
  private static final String RULE = "DataDivergence";

  @BeforeAll
  void start() {
    startEnsembleWithFastDiagnosis("divergent-observer", threeVoters("observers: {replicas: 1}"));
  }

  private long znodes(String pod) {
    return MemberCounters.read(liveMembers.addresses().get(pod), DiagnosticMetric.ZNODES);
  }

  @Test
  @Order(1)
  void observerIsRebuiltFromTheLeader() {
    long epoch = liveMembers.epoch();
    memberFaultInjector.replaceOnDivergentData(OBSERVER);
    user.awaitEvents(ZK, "RepairingMember");
    cluster.await("the problem is cleared", () -> findProblem(RULE).isEmpty());
    user.awaitReady(ZK);

    assertThat(znodes(OBSERVER)).isEqualTo(znodes(liveMembers.awaitLeader()));
    assertThat(SessionProbe.isRejected(liveMembers.addresses().get(OBSERVER))).isFalse();
    assertThat(liveMembers.epoch()).isEqualTo(epoch);
  }

  @Test
  @Order(2)
  void laggingMembersUnderHeavyLoadAreNotQuarantined() throws Exception {
    var before = liveMembers.uids();
    var leader = liveMembers.addresses().get(liveMembers.awaitLeader());
    var lagging = List.of(liveMembers.followers().getFirst(), OBSERVER);
    try (var reported = new ProblemRecorder(user, ZK);
        var writes = BulkWrites.start(leader + ":2181", 10_000, 0)) {
      for (int round = 0; round < 3; round++) {
        lagging.forEach(memberFaultInjector::freeze);
        long frozenAt = writes.acknowledged();
        cluster.await("a backlog", () -> writes.acknowledged() > frozenAt + 3000);
        lagging.forEach(memberFaultInjector::thaw);
        cluster.awaitThroughout(3, "no pod is replaced", () -> liveMembers.uids().equals(before));
      }
      writes.stop();
      user.awaitReady(ZK);

      assertThat(reported.firstReport(RULE)).isEmpty();
      assertThat(user.eventReasons(ZK)).doesNotContain("DataInDoubt");
      assertThat(liveMembers.uids()).isEqualTo(before);
    }
  }
}
