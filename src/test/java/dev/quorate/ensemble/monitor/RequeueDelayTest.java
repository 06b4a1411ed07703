package dev.quorate.ensemble.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.ensemble.status.StatusComputer;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.model.Reason;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Plans;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequeueDelayTest {
  private static final Duration PLAN_DELAY = Duration.ofSeconds(1);
  private static final Duration MAX_DELAY = Duration.ofSeconds(10);
  private static final RequeueDelay REQUEUE_DELAY = new RequeueDelay(MAX_DELAY, () -> 0);
  private static final ExecutionResult REJECTED = failed(Reason.API_REFUSED);

  private Instant now = ObservedStates.NOW;
  private ZookeeperClusterStatus status;

  @Test
  void successfulReconcileUsesThePlansDelay() {
    assertThat(delaysFor(5, ExecutionResult.none())).containsOnly(PLAN_DELAY);
  }

  @Test
  void repeatedlyRejectedWriteBacksOff() {
    assertThat(delaysFor(7, REJECTED))
        .extracting(Duration::toSeconds)
        .containsExactly(1L, 1L, 2L, 4L, 8L, 10L, 10L);
  }

  @Test
  void successResetsTheBackoff() {
    delaysFor(6, REJECTED);
    delaysFor(1, ExecutionResult.none());
    assertThat(delaysFor(1, REJECTED)).containsExactly(PLAN_DELAY);
  }

  @Test
  void changedSituationCausesNoBackoff() {
    assertThat(delaysFor(9, failed(Reason.SITUATION_CHANGED))).containsOnly(PLAN_DELAY);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "1, 1", "3, 3", "10, 10", "60, 10"})
  void repeatedActionWaitsAsLongAsItHasBeenRepeated(long repeated, long seconds) {
    var result = reconcileResult(ExecutionResult.none());
    assertThat(
            REQUEUE_DELAY.compute(result, computeStatus(result), Duration.ofSeconds(repeated), 1))
        .isEqualTo(Duration.ofSeconds(seconds));
  }

  @Test
  void unparsableTimestampCausesNoBackoff() {
    var written = Serialization.asJson(computeStatus(reconcileResult(REJECTED)));
    assertThat(written).contains(now.toString());
    status =
        Serialization.unmarshal(
            written.replace(now.toString(), "yesterday"), ZookeeperClusterStatus.class);
    now = now.plusSeconds(60);
    var result = reconcileResult(REJECTED);
    assertThat(REQUEUE_DELAY.compute(result, computeStatus(result), Duration.ZERO, 1))
        .isEqualTo(PLAN_DELAY);
  }

  @ParameterizedTest
  @CsvSource({"1, 10", "333, 10", "500, 15", "1000, 30", "5000, 30"})
  void idleDelayGrowsWithTheClusterCount(int clusterCount, long seconds) {
    assertThat(idleDelay(() -> 0, clusterCount)).isEqualTo(Duration.ofSeconds(seconds));
  }

  @Test
  void jitterShortensTheIdleDelayByUpToTenPercent() {
    assertThat(idleDelay(() -> 0.5, 1000)).isEqualTo(Duration.ofMillis(28_500));
    assertThat(idleDelay(() -> 1, 1000)).isEqualTo(Duration.ofSeconds(27));
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "33, 1", "100, 3", "1000, 30"})
  void delayOfLongBlockedClustersGrowsWithTheClusterCount(int clusters, long seconds) {
    assertThat(delayWhileBlocked(clusters, ExecutionResult.none(), "zk-0")).isEqualTo(PLAN_DELAY);
    now = now.plus(RequeueDelay.LONG_BLOCK_THRESHOLD).plusSeconds(1);
    assertThat(delayWhileBlocked(clusters, ExecutionResult.none(), "zk-0"))
        .isEqualTo(Duration.ofSeconds(seconds));
  }

  @Test
  void clusterThatMakesProgressKeepsThePlansDelay() {
    delayWhileBlocked(1000, ExecutionResult.none(), "zk-0");
    now = now.plusSeconds(3600);
    var done = new ExecutionResult(List.of(new Action.CreateSuperuser()), Optional.empty());
    assertThat(delayWhileBlocked(1000, done, "zk-0")).isEqualTo(PLAN_DELAY);
    assertThat(delayWhileBlocked(1000, ExecutionResult.none(), "zk-0", "zk-1"))
        .isEqualTo(PLAN_DELAY);
    assertThat(delayWhileBlocked(1000, ExecutionResult.none())).isEqualTo(PLAN_DELAY);
  }

  @Test
  void pausedClustersUseTheIdleDelay() {
    var result = reconcileResult(plan(Reason.PAUSED, MAX_DELAY), ExecutionResult.none());
    assertThat(REQUEUE_DELAY.compute(result, computeStatus(result), Duration.ZERO, 1000))
        .isEqualTo(RequeueDelay.MAX_IDLE_DELAY);
  }

  private Duration delayWhileBlocked(
      int clusters, ExecutionResult executionResult, String... members) {
    var blockers =
        Stream.of(members)
            .map(member -> Blocker.of(Reason.VOLUME_UNAVAILABLE, member, "later"))
            .toArray(Blocker[]::new);
    var result =
        reconcileResult(Plans.of(Reason.FORMING, PLAN_DELAY, List.of(), blockers), executionResult);
    status = computeStatus(result);
    return REQUEUE_DELAY.compute(result, status, Duration.ZERO, clusters);
  }

  private Duration idleDelay(DoubleSupplier random, int clusterCount) {
    var result =
        reconcileResult(
            plan(Reason.ENSEMBLE_READY, Duration.ofSeconds(10)), ExecutionResult.none());
    return new RequeueDelay(MAX_DELAY, random)
        .compute(result, computeStatus(result), Duration.ZERO, clusterCount);
  }

  @Test
  void invalidSpecUsesTheMaximumDelay() {
    var result =
        new ReconcileSummary.InvalidSpec(
            Ensembles.three().names(),
            new ValidationResult.Invalid(List.of()),
            ObservedStates.healthy(3).build(),
            Optional.empty());
    assertThat(REQUEUE_DELAY.compute(result, computeStatus(result), Duration.ZERO, 1))
        .isEqualTo(MAX_DELAY);
    assertThat(REQUEUE_DELAY.compute(result, computeStatus(result), Duration.ZERO, 1000))
        .isEqualTo(RequeueDelay.MAX_IDLE_DELAY);
  }

  /** Runs this many reconciliations, each after the previous delay, and returns the delays. */
  private List<Duration> delaysFor(int count, ExecutionResult executionResult) {
    List<Duration> delays = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      var result = reconcileResult(executionResult);
      status = computeStatus(result);
      delays.add(REQUEUE_DELAY.compute(result, status, Duration.ZERO, 1));
      now = now.plus(delays.getLast());
    }
    return delays;
  }

  private ZookeeperClusterStatus computeStatus(ReconcileSummary result) {
    return new StatusComputer().compute(status, 1, result, now);
  }

  private ReconcileSummary reconcileResult(ExecutionResult executionResult) {
    return reconcileResult(plan(Reason.FORMING, PLAN_DELAY), executionResult);
  }

  private ReconcileSummary reconcileResult(Plan plan, ExecutionResult executionResult) {
    return Plans.reconciliation(
        Ensembles.three(), ObservedStates.healthy(3).at(now), plan, executionResult);
  }

  private static Plan plan(Reason stage, Duration requeueDelay) {
    return Plans.of(stage, requeueDelay, List.of());
  }

  private static ExecutionResult failed(Reason reason) {
    return new ExecutionResult(
        List.of(),
        Optional.of(new ExecutionResult.Failure(new Action.CreateSuperuser(), reason, "quota")));
  }
}
