package dev.quorate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.diagnosis.sample.Figure;
import dev.quorate.model.Labels;
import dev.quorate.scenario.load.BulkWrites;
import dev.quorate.testing.Manifest;
import dev.quorate.testing.MemberFigures;
import dev.quorate.testing.MemberModes;
import dev.quorate.zookeeper.Word;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * A member receives a full snapshot while clients write. It counts digest mismatches although its
 * data is right, and that is no problem.
 */
@Tag("diagnosis")
class FullSnapshotIT extends EnsembleStory {
  private static final String RULE = "DataDivergence";
  private static final int ZNODES = 40_000;
  private static final int LOOKS = 8;
  private static final int ATTEMPTS = 3;

  @Test
  void mismatchesFromASnapshotAreNoDivergence(TestReporter reporter) throws Exception {
    beginExamined("full-snapshot", Manifest.ensemble(ZK, 3));
    var leader = members.addresses().get(members.awaitLeader());
    var victim = members.followers().getLast();
    try (var told = new ProblemsTold(user, ZK);
        var writes = BulkWrites.on(leader + ":2181", ZNODES, 0)) {
      long mismatches = 0;
      for (int i = 0; i < ATTEMPTS && mismatches == 0; i++) {
        replace(victim);
        mismatches = MemberFigures.at(members.addresses().get(victim), Figure.DIGEST_MISMATCHES);
      }
      assertThat(mismatches).as("mismatches that the new member counted").isPositive();
      long before = writes.acknowledged();
      cluster.await("several digests", () -> writes.acknowledged() > before + 500);
      writes.stop();

      var ofLeader = digests(leader);
      var ofVictim = digests(members.addresses().get(victim));
      reporter.publishEntry(
          "after the snapshot",
          "%d mismatches counted, %d of %d recorded digests differ from the leader's"
              .formatted(
                  mismatches,
                  ofVictim.stream().filter(digest -> !ofLeader.contains(digest)).count(),
                  ofVictim.size()));
      assertThat(ofLeader).contains(ofVictim.getLast());
      cluster.awaitThroughout(LOOKS, "no divergence is reported", () -> problem(RULE).isEmpty());
      assertThat(told.first(RULE)).isEmpty();
    }
  }

  private void replace(String pod) {
    var before = members.uids();
    user.annotatePod(pod, Labels.REPLACE, "true");
    cluster.await(() -> assertThat(members.uids()).hasSize(3).isNotEqualTo(before));
    user.awaitReady(ZK);
  }

  private static List<String> digests(String address) {
    return MemberModes.ask(address, Word.HASH).lines().toList();
  }
}
