package dev.quorate.runtime.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.monitor.ClusterMeters;
import dev.quorate.ensemble.monitor.PerformanceProbeMeters;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.state.CaFacts.RotationStep;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.ensemble.status.ReconcileSummaries;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Plans;
import dev.quorate.testing.TlsFactsBuilder;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/**
 * Checks that a scrape has exactly the names, types and help texts that {@link Metric} declares.
 */
class MetricTest {

  @Test
  void scrapeContainsExactlyTheDeclaredMetrics() {
    var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    recordEverything(registry);
    List<String> scraped =
        registry
            .scrape()
            .lines()
            .filter(line -> line.startsWith("# ") && !line.contains("_seconds_max"))
            .toList();
    List<String> declared =
        Arrays.stream(Metric.values())
            .flatMap(m ->
                List.of(
                    "# HELP " + m.family() + " " + m.help(),
                    "# TYPE " + m.family() + " " + m.type().name().toLowerCase(Locale.ROOT))
                    .stream())
            .toList();
    assertThat(scraped).containsExactlyInAnyOrderElementsOf(declared);
  }

  private static ReconcileSummary duringCaRotation() {
    var ensemble = Ensembles.of(3).tls(true).build();
    var certificates = TlsFactsBuilder.of(ensemble).caFacts(RotationStep.INTRODUCED).build();
    return ReconcileSummaries.planned(
        ensemble, ObservedStates.healthy(3).tls(TlsStage.REQUIRED).certificates(certificates));
  }

  private static void recordEverything(PrometheusMeterRegistry registry) {
    var loop = new OperatorMeters(registry);
    loop.recordSuccess(Duration.ofMillis(3));
    loop.recordFailure(Duration.ofMillis(3));
    loop.recordRequeue();
    loop.forController("zookeeperuser").recordFailure(Duration.ofMillis(3));
    loop.recordApiRequest("get", "200");
    loop.recordNotification("sent");
    for (Metric gauge :
        List.of(
            Metric.LEADING,
            Metric.CONTROLLER_RUNNING,
            Metric.RECONCILE_QUEUE,
            Metric.WATCHDOG_STRANDED,
            Metric.CHANGING_CLUSTERS,
            Metric.CHANGING_CLUSTERS_LIMIT,
            Metric.CLUSTERS_ELSEWHERE,
            Metric.NAMESPACE_MISSING,
            Metric.NOTIFICATIONS_WAITING)) {
      loop.registerGauge(gauge, () -> 0);
    }
    var clusters = new ClusterMeters(InstantSource.system());
    registry.getPrometheusRegistry().register(clusters);
    clusters.record(
        "orders",
        "zk",
        ObservedStates.healthy(3)
            .tls(TlsStage.REQUIRED)
            .certificates(TlsFactsBuilder.of(Ensembles.three()).build())
            .load(1, new Load(1, 2, 3, OptionalLong.empty(), 4, 5, 6, 7, OptionalLong.empty(), 0))
            .build(),
        Plans.of(Reason.HEALING, Blocker.of(Reason.VOTER_NOT_SYNCED, "zk-1")));
    clusters.recordCaRotation("orders", "zk", duringCaRotation());
    clusters.recordElection("orders", "zk", true);
    clusters.recordElection("orders", "old", true);
    clusters.recordDeletion("orders", "old");
    clusters.recordProblems("orders", "zk", Map.of("SlowLogDisk", 1));
    clusters.recordAdvisories("orders", "zk", Map.of("CVE-2026-79993", true));
    clusters
        .backups()
        .record(
            "ns",
            "nightly",
            new BackupMeters.ScheduleValues(
                "zk", Instant.EPOCH, false, Optional.of(false), Optional.of(Instant.EPOCH)));
    clusters
        .backups()
        .recordCheck(
            "ns", "drill", new BackupMeters.CheckValues("zk", Optional.of(Instant.EPOCH), false));
    clusters.probe().register(new PerformanceProbeMeters.MemberKey("orders", "zk", "zk-0"));
    clusters.recordActions(
        "orders",
        "zk",
        new ExecutionResult(
            List.of(
                new Action.DeletePod(
                    new MemberId(3), "zk-2", "u", "7", Reason.POD_FAILED, "evicted")),
            Optional.empty()));
  }
}
