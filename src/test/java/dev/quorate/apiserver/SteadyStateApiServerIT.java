package dev.quorate.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.apiserver.AuditLog.Request;
import dev.quorate.testing.Eventually;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Uses the audit log to check which requests an idle operator sends to a real API server. To run it
 * for ten minutes with twenty ensembles:
 *
 * <pre>
 * ./mvnw -Papiserver verify -Dit.test=SteadyStateApiServerIT -Dquorate.rest.seconds=600 -Dquorate.rest.ensembles=20
 * </pre>
 */
@Tag("apiserver")
class SteadyStateApiServerIT {
  /** The operator reconciles each ensemble once per second. */
  private static final int RECONCILES = Integer.getInteger("quorate.rest.seconds", 30);

  private static final int ENSEMBLES = Integer.getInteger("quorate.rest.ensembles", 1);

  @Test
  void idleOperatorSendsOnlyWatchListAndLeaseRequests(TestReporter reporter) {
    try (var cluster = ControlPlaneCluster.start()) {
      // An operator that does not find its own pod looks for it every minute.
      cluster.createOperatorPod();
      cluster.startOperator();
      var ensembles = startEnsembles(cluster);
      ensembles.forEach(ControlPlaneEnsemble::awaitNoMoreWrites);
      var startTime = Instant.now();

      int targetCount = cluster.operatorMetrics().successfulReconciles() + RECONCILES * ENSEMBLES;
      while (cluster.operatorMetrics().successfulReconciles() < targetCount) {
        int reconciles = cluster.operatorMetrics().successfulReconciles();
        Eventually.holds(
            "another reconciliation",
            () -> cluster.operatorMetrics().successfulReconciles() > reconciles);
        assertThat(unexpectedRequestsSince(cluster, startTime)).isEmpty();
      }

      var counts = new TreeMap<>(counts(cluster, startTime));
      reporter.publishEntry(
          "%d ensembles, %d reconciliations of each".formatted(ENSEMBLES, RECONCILES),
          counts.toString());
      assertThat(counts).containsKey("update leases");
    }
  }

  private static List<ControlPlaneEnsemble> startEnsembles(ControlPlaneCluster cluster) {
    List<ControlPlaneEnsemble> ensembles =
        IntStream.range(0, ENSEMBLES)
            .mapToObj(i -> new ControlPlaneEnsemble(cluster, "zk" + i))
            .toList();
    for (var ensemble : ensembles) {
      ensemble.apply(1, "");
      ensemble.awaitReady();
      ensemble.awaitDiagnosisComplete();
    }
    return ensembles;
  }

  private static Stream<Request> requestsSince(ControlPlaneCluster cluster, Instant time) {
    return cluster.operatorRequests().stream().filter(r -> r.time().isAfter(time));
  }

  private static Stream<Request> unexpectedRequestsSince(
      ControlPlaneCluster cluster, Instant time) {
    return requestsSince(cluster, time)
        .filter(r -> !List.of("watch", "list").contains(r.verb()))
        .filter(r -> !r.resource().equals("leases"));
  }

  private static Map<String, Long> counts(ControlPlaneCluster cluster, Instant time) {
    Function<Request, String> verbAndResource = r -> r.verb() + " " + r.resource();
    return requestsSince(cluster, time)
        .collect(Collectors.groupingBy(verbAndResource, Collectors.counting()));
  }
}
