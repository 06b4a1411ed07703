package dev.quorate.ensemble.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.DiagnosticRules;
import dev.quorate.ensemble.diagnosis.rule.DiagnosticRule;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.state.CertificateFacts;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.ensemble.status.StatusMetrics;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.runtime.metrics.Metric;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Plans;
import dev.quorate.testing.TlsFactsBuilder;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterMetersTest {
  private static final Load LOAD =
      new Load(1.5, 20, 12, OptionalLong.empty(), 3, 4711, 100, 90, OptionalLong.empty(), 0);
  private static final Action.DeletePod DELETION =
      new Action.DeletePod(new MemberId(3), "zk-2", "u", "7", Reason.POD_FAILED, "evicted");

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private Instant now = ObservedStates.NOW;
  private final ClusterMeters meters = new ClusterMeters(() -> now);

  ClusterMetersTest() {
    registry.getPrometheusRegistry().register(meters);
  }

  @Test
  void noSeriesHidesAnExternalLabelNamedCluster() {
    meters.record(
        "orders", "zk", ObservedStates.healthy(3).build(), Plans.of(Reason.ENSEMBLE_READY));
    meters.probe().register(new PerformanceProbeMeters.MemberKey("orders", "zk", "zk-0"));

    assertThat(registry.scrape())
        .contains(
            "quorate_cluster_ready{ensemble=\"zk\",", "quorate_probe_rounds_total{ensemble=\"zk\",")
        .doesNotContain("cluster=");
  }

  @Test
  void healthyEnsembleExportsAllGauges() {
    meters.record(
        "orders",
        "zk",
        ObservedStates.healthy(3).load(1, LOAD).build(),
        Plans.of(Reason.ENSEMBLE_READY));
    assertThat(gauges())
        .containsExactlyInAnyOrder(
            "quorate_clusters 1.0",
            "quorate_cluster_ready{ensemble=\"zk\",namespace=\"orders\"} 1.0",
            "quorate_cluster_quorum_available{ensemble=\"zk\",namespace=\"orders\"} 1.0",
            "quorate_cluster_voters{ensemble=\"zk\",namespace=\"orders\"} 3.0",
            "quorate_cluster_synced_voters{ensemble=\"zk\",namespace=\"orders\"} 3.0",
            "quorate_cluster_may_lose{ensemble=\"zk\",namespace=\"orders\"} 1.0",
            "quorate_member_synced{ensemble=\"zk\",member=\"zk-0\",namespace=\"orders\"} 1.0",
            "quorate_member_synced{ensemble=\"zk\",member=\"zk-1\",namespace=\"orders\"} 1.0",
            "quorate_member_synced{ensemble=\"zk\",member=\"zk-2\",namespace=\"orders\"} 1.0",
            "quorate_member_latency_seconds{ensemble=\"zk\",member=\"zk-0\",namespace=\"orders\"} 0.0015",
            "quorate_member_connections{ensemble=\"zk\",member=\"zk-0\",namespace=\"orders\"} 12.0",
            "quorate_member_outstanding_requests{ensemble=\"zk\",member=\"zk-0\",namespace=\"orders\"} 3.0",
            "quorate_member_znodes{ensemble=\"zk\",member=\"zk-0\",namespace=\"orders\"} 4711.0");
  }

  @Test
  void unknownFactsAreOmittedOrReportedAsZero() {
    meters.record(
        "orders",
        "zk",
        ObservedStates.healthy(3).unreachable().build(),
        Plans.of(
            Reason.QUORUM_UNKNOWN,
            Blocker.of(Reason.QUORUM_UNKNOWN, "nobody answers"),
            Blocker.of(Reason.MEMBER_UNREACHABLE, "zk-0", "no answer"),
            Blocker.of(Reason.MEMBER_UNREACHABLE, "zk-1", "no answer")));
    assertThat(gauges())
        .containsExactlyInAnyOrder(
            "quorate_clusters 1.0",
            "quorate_member_synced{ensemble=\"zk\",member=\"zk-0\",namespace=\"orders\"} 0.0",
            "quorate_member_synced{ensemble=\"zk\",member=\"zk-1\",namespace=\"orders\"} 0.0",
            "quorate_member_synced{ensemble=\"zk\",member=\"zk-2\",namespace=\"orders\"} 0.0",
            "quorate_cluster_ready{ensemble=\"zk\",namespace=\"orders\"} 0.0",
            "quorate_cluster_quorum_available{ensemble=\"zk\",namespace=\"orders\"} 0.0",
            "quorate_cluster_synced_voters{ensemble=\"zk\",namespace=\"orders\"} 0.0",
            "quorate_cluster_may_lose{ensemble=\"zk\",namespace=\"orders\"} 0.0",
            "quorate_cluster_blocked{ensemble=\"zk\",namespace=\"orders\",reason=\"QuorumUnknown\"} 1.0",
            "quorate_cluster_blocked{ensemble=\"zk\",namespace=\"orders\",reason=\"MemberUnreachable\"} 1.0");
  }

  @Test
  void resolvedBlockerIsRemoved() {
    var state = ObservedStates.healthy(3).build();
    meters.record(
        "orders",
        "zk",
        state,
        Plans.of(Reason.HEALING, Blocker.of(Reason.VOTER_NOT_SYNCED, "zk-1")));
    meters.record("orders", "zk", state, Plans.of(Reason.ENSEMBLE_READY));
    assertThat(scraped()).noneMatch(line -> line.contains("blocked"));
  }

  @Test
  void onlyDisruptiveActionsAreCounted() {
    var secret = new Action.CreateSuperuser();
    meters.recordActions(
        "orders", "zk", new ExecutionResult(List.of(secret, DELETION), Optional.empty()));
    meters.recordActions("orders", "zk", new ExecutionResult(List.of(DELETION), Optional.empty()));
    meters.record("orders", "zk", ObservedStates.healthy(3).build(), Plans.of(Reason.HEALING));
    assertThat(scraped())
        .contains(
            "quorate_disruptive_actions_total{action=\"DeletePod\",ensemble=\"zk\",namespace=\"orders\"} 2.0")
        .noneMatch(line -> line.contains("CreateSuperuser"));
  }

  @Test
  void plannedAndUnplannedElectionsAreCountedSeparately() {
    meters.recordElection("orders", "zk", true);
    meters.recordElection("orders", "zk", false);
    meters.recordElection("orders", "zk", true);
    assertThat(scraped())
        .contains(
            "quorate_cluster_elections_total{ensemble=\"zk\",namespace=\"orders\",planned=\"true\"} 2.0",
            "quorate_cluster_elections_total{ensemble=\"zk\",namespace=\"orders\",planned=\"false\"} 1.0");
  }

  /** Otherwise the first increment would create the series, and {@code rate()} would not see it. */
  @Test
  void countersStartAtZero() {
    meters.record(
        "orders", "zk", ObservedStates.healthy(3).build(), Plans.of(Reason.ENSEMBLE_READY));
    assertThat(scraped())
        .contains(
            "quorate_cluster_elections_total{ensemble=\"zk\",namespace=\"orders\",planned=\"true\"} 0.0",
            "quorate_cluster_elections_total{ensemble=\"zk\",namespace=\"orders\",planned=\"false\"} 0.0",
            "quorate_disruptive_actions_total{action=\"DeletePod\",ensemble=\"zk\",namespace=\"orders\"} 0.0",
            "quorate_disruptive_actions_total{action=\"Reconfigure\",ensemble=\"zk\",namespace=\"orders\"} 0.0");
  }

  @Test
  void problemSeverityIsExportedUntilTheProblemClears() {
    meters.recordProblems("orders", "zk", Map.of("SlowLogDisk", 1, "NoQuorum", 2));
    assertThat(scraped())
        .contains(
            "quorate_cluster_problem{ensemble=\"zk\",namespace=\"orders\",rule=\"SlowLogDisk\"} 1.0",
            "quorate_cluster_problem{ensemble=\"zk\",namespace=\"orders\",rule=\"NoQuorum\"} 2.0");

    meters.recordProblems("orders", "zk", Map.of());
    assertThat(scraped()).noneMatch(line -> line.contains("problem"));
  }

  @Test
  void advisoriesAreExportedUntilTheyNoLongerApply() {
    meters.recordAdvisories(
        "orders", "zk", Map.of("CVE-2026-79993", true, "CVE-2026-100302", false));
    assertThat(scraped())
        .contains(
            "quorate_cluster_advisory{advisory=\"CVE-2026-79993\",ensemble=\"zk\",namespace=\"orders\"} 1.0",
            "quorate_cluster_advisory{advisory=\"CVE-2026-100302\",ensemble=\"zk\",namespace=\"orders\"} 0.0");

    meters.recordAdvisories("orders", "zk", Map.of());
    assertThat(scraped()).noneMatch(line -> line.contains("advisory"));
  }

  @Test
  void stoppedEnsembleDoesNotCountAsUnavailable() {
    var summary =
        Plans.reconciliation(
            Ensembles.three(), ObservedStates.healthy(3).unreachable(), Reason.STOPPED);
    meters.record("orders", "zk", summary.state(), summary.plan());
    meters.recordOutage(
        "orders",
        "zk",
        summary,
        new StatusMetrics(List.of(), new TreeMap<>(), Optional.of("Stopped"), false));

    assertThat(scraped())
        .anyMatch(line -> line.matches("quorate_cluster_outage.*Stopped.*"))
        .noneMatch(line -> line.contains("quorum_available"));
  }

  @Test
  void deletionIsReportedForTenMinutes() {
    meters.recordElection("orders", "zk", true);
    meters.recordDeletion("orders", "zk");
    assertThat(scraped())
        .containsExactlyInAnyOrder(
            "quorate_clusters 0.0",
            "quorate_cluster_outage{ensemble=\"zk\",namespace=\"orders\",reason=\"Deleted\"} 1.0");

    now = now.plus(Duration.ofMinutes(11));
    assertThat(scraped()).containsExactly("quorate_clusters 0.0");
  }

  @ParameterizedTest
  @CsvSource({"P20D, P30D, P27D", "PT16H, PT24H, PT16H"})
  void certificateAlertDependsOnlyOnTheDatesOfACertificateInUse(
      Duration renewal, Duration expiry, Duration alert) {
    var server =
        new CertificateFacts("id", "ca", new TreeSet<>(), now, now.plus(renewal), now.plus(expiry));
    var states =
        ObservedStates.healthy(3)
            .certificates(TlsFactsBuilder.of(Ensembles.three()).server(server).build());
    var names = Ensembles.three().names();
    var expected =
        new SeriesValue(Metric.CLUSTER_CERTIFICATE_ALERT, "", now.plus(alert).getEpochSecond());
    assertThat(ClusterSeries.ofInvalidSpec(names, states.build())).doesNotContain(expected);

    var state = states.tls(TlsStage.REQUIRED).build();
    assertThat(ClusterSeries.ofInvalidSpec(names, state)).contains(expected);
    assertThat(ClusterSeries.of(names, state, Plans.of(Reason.PAUSED))).contains(expected);
  }

  @Test
  void removedClusterLeavesNoSeries() {
    meters.record(
        "orders", "zk", ObservedStates.healthy(3).build(), Plans.of(Reason.ENSEMBLE_READY));
    meters.recordActions("orders", "zk", new ExecutionResult(List.of(DELETION), Optional.empty()));
    meters.recordElection("orders", "zk", false);
    meters.recordProblems("orders", "zk", Map.of("SlowLogDisk", 1));
    meters.record(
        "billing", "zk", ObservedStates.healthy(1).build(), Plans.of(Reason.ENSEMBLE_READY));
    meters.remove("orders", "zk");
    assertThat(scraped())
        .contains("quorate_clusters 1.0")
        .noneMatch(line -> line.contains("\"orders\""));
  }

  @Test
  void largestClusterHasAtMostSixtySeries() {
    var states = ObservedStates.healthy(9);
    for (int id = 1; id <= 9; id++) {
      states.load(id, LOAD);
    }
    for (int id = 101; id <= 120; id++) {
      states.synced(id).load(id, LOAD);
    }
    ObservedState state = states.build();
    Blocker[] blockers =
        Arrays.stream(Reason.values())
            .limit(10)
            .map(reason -> Blocker.of(reason, "waits"))
            .toArray(Blocker[]::new);
    meters.record("orders", "zk", state, Plans.of(Reason.ENSEMBLE_READY, blockers));
    meters.recordActions("orders", "zk", new ExecutionResult(List.of(DELETION), Optional.empty()));
    meters.recordElection("orders", "zk", true);
    meters.recordElection("orders", "zk", false);
    meters.recordProblems(
        "orders",
        "zk",
        DiagnosticRules.all().stream()
            .limit(20)
            .collect(Collectors.toMap(DiagnosticRule::name, _ -> 1)));
    meters.recordAdvisories("orders", "zk", Map.of("CVE-1", true, "CVE-2", true, "CVE-3", false));
    assertThat(scraped().stream().filter(line -> line.contains("ensemble=\"zk\"")))
        .hasSizeBetween(40, 60);
  }

  private List<String> scraped() {
    return registry.scrape().lines().filter(line -> !line.startsWith("#")).toList();
  }

  private List<String> gauges() {
    return scraped().stream().filter(line -> !line.contains("_total{")).toList();
  }
}
