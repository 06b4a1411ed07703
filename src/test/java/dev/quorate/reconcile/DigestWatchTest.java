package dev.quorate.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.diagnosis.sample.EnsembleSample;
import dev.quorate.diagnosis.sample.Figure;
import dev.quorate.diagnosis.sample.Figures;
import dev.quorate.diagnosis.sample.ServerReport;
import dev.quorate.diagnosis.sample.Setup;
import dev.quorate.diagnosis.sample.Thresholds;
import dev.quorate.model.MemberId;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.zookeeper.HashReport;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DigestWatchTest {
  private static final Duration LOOK = Duration.ofSeconds(15);

  private final Map<MemberId, HashReport> digests = new HashMap<>();
  private Instant now = ObservedStates.NOW;
  private DigestWatch watch = DigestWatch.NOTHING;
  private int asked;
  private int transactions;
  private long written;
  private double mismatches;
  private boolean commits = true;

  private Map<MemberId, HashReport> digests() {
    asked++;
    return digests;
  }

  private void commit() {
    transactions++;
    written += commits ? 1 : 0;
  }

  private void all(long... results) {
    long zxid = (ObservedStates.EPOCH << 32) + 1007 + written;
    for (int i = 0; i < results.length; i++) {
      digests.put(new MemberId(i + 1), new HashReport(new TreeMap<>(Map.of(zxid, results[i]))));
    }
  }

  private void looks(int times) {
    var setup = new Setup(Ensembles.three().names(), Map.of(), Thresholds.shipped(), Map.of());
    for (int i = 0; i < times; i++) {
      var states = ObservedStates.healthy(3).at(now);
      List.of(1, 2, 3).forEach(id -> states.behind(id, -written).leader(2));
      var counted =
          new ServerReport(
              Figures.of(Map.of(Figure.DIGEST_MISMATCHES, mismatches)), Optional.empty());
      var sample = EnsembleSample.of(setup, states.build(), Map.of(new MemberId(3), counted));
      watch = watch.next(sample, this::digests, this::commit);
      now = now.plus(LOOK);
    }
  }

  @Test
  void membersThatAreTheSameAreComparedEveryFiveMinutes() {
    all(1, 1, 1);
    looks(41);
    assertThat(asked).isEqualTo(3);
    assertThat(transactions).isZero();
  }

  @Test
  void oneTransactionExplainsMismatchesOnAnIdleEnsemble() {
    mismatches = 7;
    looks(41);
    assertThat(transactions).isEqualTo(1);
    assertThat(watch.comparison().result().cleared()).hasSize(3);
  }

  @Test
  void aTransactionThatFailsIsRepeatedEveryFiveMinutes() {
    mismatches = 7;
    commits = false;
    looks(41);
    assertThat(transactions).isEqualTo(2);
    assertThat(watch.comparison().others()).isEmpty();
  }

  @Test
  void membersThatDifferAreComparedUntilTheyDoNot() {
    looks(20);
    written += 128;
    all(1, 2, 1);
    looks(3);
    assertThat(asked).isEqualTo(4);
    assertThat(watch.comparison().others()).containsOnlyKeys(new MemberId(2));
    written += 128;
    all(1, 1, 1);
    looks(2);
    assertThat(asked).isEqualTo(5);
    assertThat(watch.comparison().others()).isEmpty();
  }
}
