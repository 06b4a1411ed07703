package dev.quorate.ensemble.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.sample.DiagnosisContext;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.EnsembleSample;
import dev.quorate.ensemble.diagnosis.sample.MetricValues;
import dev.quorate.ensemble.diagnosis.sample.ServerReport;
import dev.quorate.ensemble.diagnosis.sample.Thresholds;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.zookeeper.fourletter.HashReport;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DigestCheckSchedulerTest {
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(15);

  private final Map<MemberId, HashReport> digests = new HashMap<>();
  private Instant now = ObservedStates.NOW;
  private DigestCheckScheduler scheduler = DigestCheckScheduler.INITIAL;
  private int digestQueries;
  private int transactions;
  private long written;
  private double mismatches;
  private boolean commits = true;

  private Map<MemberId, HashReport> digests() {
    digestQueries++;
    return digests;
  }

  private void commit() {
    transactions++;
    written += commits ? 1 : 0;
  }

  private void setDigests(long... results) {
    long zxid = (ObservedStates.EPOCH << 32) + 1007 + written;
    for (int i = 0; i < results.length; i++) {
      digests.put(new MemberId(i + 1), new HashReport(new TreeMap<>(Map.of(zxid, results[i]))));
    }
  }

  private void takeSamples(int times) {
    var diagnosisContext =
        new DiagnosisContext(
            Ensembles.three().names(), Map.of(), Thresholds.defaults(), Map.of(), false);
    for (int i = 0; i < times; i++) {
      var states = ObservedStates.healthy(3).at(now);
      List.of(1, 2, 3).forEach(id -> states.lagging(id, -written).leader(2));
      var counted =
          new ServerReport(
              MetricValues.of(Map.of(DiagnosticMetric.DIGEST_MISMATCHES, mismatches)),
              Optional.empty());
      var sample =
          EnsembleSample.of(diagnosisContext, states.build(), Map.of(new MemberId(3), counted));
      scheduler = scheduler.next(sample, this::digests, this::commit);
      now = now.plus(SAMPLE_INTERVAL);
    }
  }

  @Test
  void equalMembersAreComparedEveryFiveMinutes() {
    setDigests(1, 1, 1);
    takeSamples(41);
    assertThat(digestQueries).isEqualTo(3);
    assertThat(transactions).isZero();
  }

  @Test
  void oneTransactionExplainsMismatchesOnAnIdleEnsemble() {
    mismatches = 7;
    takeSamples(41);
    assertThat(transactions).isEqualTo(1);
    assertThat(scheduler.comparison().toResult(Probed.unknown("not needed")).cleared()).hasSize(3);
  }

  @Test
  void failedTransactionIsRetriedEveryFiveMinutes() {
    mismatches = 7;
    commits = false;
    takeSamples(41);
    assertThat(transactions).isEqualTo(2);
    assertThat(scheduler.comparison().divergent()).isEmpty();
  }

  @Test
  void divergedMembersAreComparedInEverySampleUntilTheyMatch() {
    takeSamples(20);
    written += 128;
    setDigests(1, 2, 1);
    takeSamples(3);
    assertThat(digestQueries).isEqualTo(4);
    assertThat(scheduler.comparison().divergent()).containsOnlyKeys(new MemberId(2));
    written += 128;
    setDigests(1, 1, 1);
    takeSamples(2);
    assertThat(digestQueries).isEqualTo(5);
    assertThat(scheduler.comparison().divergent()).isEmpty();
  }
}
