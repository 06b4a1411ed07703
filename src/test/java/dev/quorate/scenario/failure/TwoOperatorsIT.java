package dev.quorate.scenario.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.OperatorStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.scenario.EnsembleFingerprint;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.OperatorJvm;
import dev.quorate.testing.OperatorMetrics;
import dev.quorate.testing.ReconcileStreak;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The operator is installed twice, each with its own Lease, and one installation is removed later.
 */
@Tag("failure")
class TwoOperatorsIT extends EnsembleTestBase {
  private static final String FIRST = "quorate-system/quorate";
  private static final String SECOND = "quorate-system/second";
  private static final int STABLE_RECONCILES = 10;

  private OperatorJvm firstOperator;
  private OperatorJvm secondOperator;

  @BeforeAll
  void startEnsembleWithFirstOperator() {
    useCluster(RunningCluster.withoutOperator("two-operators"));
    firstOperator = cluster.startOperator(RunningCluster.FAST_DIAGNOSIS);
    applyAndAwaitReady(Manifests.ensemble(ZK, 1));
    assertThat(operatorStatus()).contains(new OperatorStatus(FIRST, null, null));
  }

  @Test
  @Order(1)
  void secondOperatorStaysPassiveAndBothReportConflict() {
    secondOperator = cluster.startOperator(secondOperatorSettings());
    cluster.await(
        "the other one is named",
        () -> operatorStatus().equals(Optional.of(new OperatorStatus(FIRST, null, SECOND))));
    cluster.await("an event", () -> user.eventReasons(ZK).contains("OtherOperator"));
    assertThat(firstOperator.output()).contains(SECOND + ", also watches this cluster");
    cluster.await(
        "the second says so",
        () -> secondOperator.output().contains(FIRST + ", manages this cluster"));
  }

  /** Both operators diagnose the ensemble every second and would report different numbers. */
  @Test
  @Order(2)
  void statusIsStableWithTwoOperators() {
    var streak = new ReconcileStreak(() -> OperatorMetrics.of(firstOperator).orElseThrow());
    cluster.await(
        "no write but questions and answers",
        () -> {
          var start = Instant.now().minusSeconds(1);
          return streak.hasHeldFor(
              STABLE_RECONCILES, () -> nonStatusPatchWritesSince(start).isEmpty());
        });
  }

  private List<String> nonStatusPatchWritesSince(Instant time) {
    return cluster.operatorRequests().writesSince(time).stream()
        .filter(write -> !write.equals("patch zookeeperclusters/status zk"))
        .toList();
  }

  /** The second operator continues where the first one stopped, without disturbing any member. */
  @Test
  @Order(3)
  void secondOperatorTakesOverWhenFirstIsRemoved() throws Exception {
    var before = EnsembleFingerprint.of(cluster, ZK);
    firstOperator.signal("TERM");
    cluster.awaitAfterDiagnosisWindow(
        "the second acts",
        () -> operatorStatus().map(OperatorStatus::name).equals(Optional.of(SECOND)));
    user.apply(Manifests.ensemble(ZK, 1, "paused: true"));
    cluster.await("it is obeyed", () -> user.condition(ZK, "Paused").startsWith("True"));
    assertThat(EnsembleFingerprint.of(cluster, ZK)).isEqualTo(before);
  }

  private static Map<String, String> secondOperatorSettings() {
    return Map.of("QUORATE_LEASE_NAME", "second", "QUORATE_DIAGNOSIS_INTERVAL", "1s");
  }

  private Optional<OperatorStatus> operatorStatus() {
    return user.status(ZK).map(ZookeeperClusterStatus::operator);
  }
}
