package dev.quorate.ensemble.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.model.Reason;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Plans;
import dev.quorate.testing.TlsSecrets;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RepeatedActionTrackerTest {
  private static final ResourceID ZK = new ResourceID("zk", "ns");
  private static final Action PRUNE = new Action.Prune("ConfigMap", "zk-old", "1");
  private static final Action OTHER = new Action.Prune("ConfigMap", "zk-older", "2");

  private final AtomicInteger staleCacheReports = new AtomicInteger();
  private long now;
  private Duration reconcileTime = Duration.ZERO;
  private final ObservedStates observed = ObservedStates.healthy(3);
  private final PerClusterState memory = new PerClusterState();
  private final RepeatedActionTracker tracker =
      new RepeatedActionTracker(memory, () -> now, staleCacheReports::incrementAndGet);

  @Test
  void writeThatTakesEffectIsNotARepeat() {
    assertThat(track(performed(PRUNE))).isZero();
    assertThat(track(performed(OTHER))).isZero();
    assertThat(track(ExecutionResult.none())).isZero();
    assertThat(track(performed(PRUNE))).isZero();
    assertThat(staleCacheReports).hasValue(0);
  }

  @Test
  void repeatedSuccessfulWriteReportsStaleCaches() {
    assertThat(track(performed(PRUNE))).isZero();
    assertThat(track(performed(PRUNE, OTHER))).isEqualTo(Duration.ofSeconds(1));
    assertThat(track(performed(OTHER, PRUNE))).isEqualTo(Duration.ofSeconds(2));
    assertThat(track(performed(PRUNE))).isEqualTo(Duration.ofSeconds(3));
    assertThat(staleCacheReports).hasValue(0);
    assertThat(track(performed(PRUNE))).isEqualTo(RepeatedActionTracker.STALE_CACHE_THRESHOLD);
    assertThat(staleCacheReports).hasValue(1);
  }

  @Test
  void repeatedSituationChangedFailureReportsStaleCaches() {
    for (int attempt = 0; attempt < 5; attempt++) {
      track(failed(Reason.SITUATION_CHANGED));
    }
    assertThat(staleCacheReports).hasValue(1);
  }

  @Test
  void repeatedUnknownOutcomeDoesNotReportStaleCaches() {
    for (int attempt = 0; attempt < 9; attempt++) {
      track(failed(Reason.OUTCOME_UNKNOWN));
    }
    assertThat(track(failed(Reason.OUTCOME_UNKNOWN))).isEqualTo(Duration.ofSeconds(9));
    assertThat(staleCacheReports).hasValue(0);
  }

  /**
   * For example, a quota is raised after a while. Only from the first successful write on can a
   * cache update be expected.
   */
  @Test
  void staleCacheTimerStartsWithTheFirstSuccessfulWrite() {
    for (int attempt = 0; attempt < 9; attempt++) {
      track(failed(Reason.API_REFUSED));
    }
    for (int attempt = 0; attempt < 4; attempt++) {
      track(performed(PRUNE));
    }
    assertThat(staleCacheReports).hasValue(0);
    track(performed(PRUNE));
    assertThat(staleCacheReports).hasValue(1);
  }

  /** The second reconciliation read the caches right after the first write. */
  @Test
  void slowReconciliationDoesNotReportStaleCaches() {
    track(performed(PRUNE));
    reconcileTime = Duration.ofSeconds(8);
    track(performed(PRUNE));
    assertThat(staleCacheReports).hasValue(0);

    track(performed(PRUNE));
    assertThat(staleCacheReports).hasValue(1);
  }

  @Test
  void stepThatIsSkippedForAnExpiredObservationDoesNotReportStaleCaches() {
    reconcileTime = Duration.ofSeconds(11);
    for (int attempt = 0; attempt < 5; attempt++) {
      track(failed(Reason.SITUATION_CHANGED));
    }
    assertThat(staleCacheReports).hasValue(0);
  }

  @Test
  void conflictsWhileTheCachesKeepChangingDoNotReportStaleCaches() {
    for (int attempt = 0; attempt < 9; attempt++) {
      TlsSecrets.addTo(observed, Ensembles.three(), "secret-" + attempt);
      track(failed(Reason.SITUATION_CHANGED));
    }
    assertThat(staleCacheReports).hasValue(0);
  }

  @Test
  void stateOfADeletedClusterIsDropped() {
    track(performed(PRUNE));
    memory.forget(ZK);
    assertThat(track(performed(PRUNE))).isZero();
  }

  /** Records one reconciliation and advances the clock by a second. */
  private Duration track(ExecutionResult executionResult) {
    tracker.onReconcileStart(ZK);
    now += reconcileTime.toNanos();
    var repeated = tracker.track(ZK, reconcileResult(executionResult));
    now += Duration.ofSeconds(1).toNanos();
    return repeated;
  }

  private static ExecutionResult performed(Action... actions) {
    return new ExecutionResult(List.of(actions), Optional.empty());
  }

  private static ExecutionResult failed(Reason reason) {
    return new ExecutionResult(
        List.of(), Optional.of(new ExecutionResult.Failure(PRUNE, reason, "why")));
  }

  private ReconcileSummary reconcileResult(ExecutionResult executionResult) {
    return Plans.reconciliation(
        Ensembles.three(), observed, Plans.of(Reason.FORMING), executionResult);
  }
}
