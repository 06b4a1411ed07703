package dev.quorate.scenario.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.load.BulkWrites;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.MemberCounters;
import dev.quorate.testing.MemberModes;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * A member that receives a full snapshot while clients write counts digest mismatches although its
 * data is correct. The diagnosis must not report that as a problem.
 */
@Tag("diagnosis")
class FullSnapshotIT extends EnsembleTestBase {
  private static final String RULE = "DataDivergence";
  private static final int ZNODES = 40_000;
  private static final int RECONCILES = 8;
  private static final int ATTEMPTS = 3;

  @Test
  void digestMismatchesAfterFullSnapshotAreNotReportedAsDivergence(TestReporter reporter)
      throws Exception {
    startEnsembleWithFastDiagnosis("full-snapshot", Manifests.ensemble(ZK, 3));
    var leader = liveMembers.addresses().get(liveMembers.awaitLeader());
    var victim = liveMembers.followers().getLast();
    try (var reported = new ProblemRecorder(user, ZK);
        var writes = BulkWrites.start(leader + ":2181", ZNODES, 0)) {
      long mismatches = 0;
      for (int i = 0; i < ATTEMPTS && mismatches == 0; i++) {
        replace(victim);
        mismatches =
            MemberCounters.read(
                liveMembers.addresses().get(victim), DiagnosticMetric.DIGEST_MISMATCHES);
      }
      assertThat(mismatches).as("mismatches that the new member counted").isPositive();
      long before = writes.acknowledged();
      cluster.await("several digests", () -> writes.acknowledged() > before + 500);
      writes.stop();

      var leaderDigests = digests(leader);
      var victimDigests = digests(liveMembers.addresses().get(victim));
      reporter.publishEntry(
          "after the snapshot",
          "%d mismatches counted, %d of %d recorded digests differ from the leader's"
              .formatted(
                  mismatches,
                  victimDigests.stream().filter(digest -> !leaderDigests.contains(digest)).count(),
                  victimDigests.size()));
      assertThat(leaderDigests).contains(victimDigests.getLast());
      cluster.awaitThroughout(
          RECONCILES, "no divergence is reported", () -> findProblem(RULE).isEmpty());
      assertThat(reported.firstReport(RULE)).isEmpty();
    }
  }

  private void replace(String pod) {
    var before = liveMembers.uids();
    user.annotatePod(pod, Labels.REPLACE, "true");
    cluster.await(() -> assertThat(liveMembers.uids()).hasSize(3).isNotEqualTo(before));
    user.awaitReady(ZK);
  }

  private static List<String> digests(String address) {
    return MemberModes.query(address, FourLetterCommand.HASH).lines().toList();
  }
}
