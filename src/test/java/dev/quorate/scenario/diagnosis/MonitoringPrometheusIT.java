package dev.quorate.scenario.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.quorate.artifacts.ChartAlertRules;
import dev.quorate.dashboards.DashboardQueries;
import dev.quorate.prometheus.PrometheusServer;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Manifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * A real Prometheus server scrapes the operator and the members, and evaluates the shipped rules.
 */
@Tag("prometheus")
class MonitoringPrometheusIT extends EnsembleTestBase {
  private static final Path FOLDERS = Path.of("target", "prometheus");

  /** Counts the series that the operator exports for one cluster. */
  private static final String SERIES_COUNT_QUERY =
      "count({__name__=~\"quorate_.+\",namespace=\"default\",ensemble=\"zk\"})";

  @AutoClose
  @SuppressWarnings("UnusedVariable") // JUnit closes this field.
  private ClientLoad clients;

  @AutoClose private PrometheusServer prometheus;
  private String follower;

  @BeforeAll
  void startEnsembleAndPrometheus() throws Exception {
    startEnsembleWithFastDiagnosis("monitoring", Manifests.ensemble(ZK, 3));
    follower = liveMembers.followers().getFirst();
    clients = ClientLoad.start(liveMembers::addresses);
    var folder = Files.createTempDirectory(Files.createDirectories(FOLDERS), "monitoring-");
    configure(folder);
    prometheus = PrometheusServer.start(folder);
  }

  private void configure(Path folder) throws IOException {
    ChartAlertRules.render(folder).write(folder.resolve("rules.yaml"));
    Files.writeString(
        folder.resolve("prometheus.yaml"),
        """
        global: {scrape_interval: 1s, scrape_timeout: 1s, evaluation_interval: 1s}
        rule_files: [rules.yaml]
        scrape_configs:
          - job_name: quorate
            honor_labels: true
            static_configs:
              - targets: ["127.0.0.1:%d"]
                labels: {namespace: quorate-system, pod: quorate-0}
          - job_name: zookeeper
            static_configs:
        %s
        """
            .formatted(cluster.operatorMetrics().port(), memberTargets()));
  }

  private String memberTargets() {
    return liveMembers.addresses().entrySet().stream()
        .map(member ->
            "      - {targets: [\"%s:7000\"], labels: {namespace: default, pod: %s}}"
                .formatted(member.getValue(), member.getKey()))
        .collect(Collectors.joining("\n"));
  }

  private double awaitValue(String expression) {
    return Eventually.awaitPresent(
        expression, () -> prometheus.value(expression).stream().boxed().findFirst());
  }

  private void awaitNumber(String what, String expression, double number) {
    cluster.await(what, () -> prometheus.value(expression).orElse(0) == number);
  }

  @Test
  @Order(1)
  void everyTargetIsUp() {
    awaitNumber("operator and members are up", "sum(up)", 4);
    awaitNumber("the operator leads", "sum(quorate_leading)", 1);
  }

  @Test
  @Order(2)
  void noClusterHasMoreThanSixtySeries(TestReporter reporter) {
    double operator = awaitValue(SERIES_COUNT_QUERY);
    double member = awaitValue("count({job=\"zookeeper\",pod=\"zk-0\"})");
    reporter.publishEntry("series of a cluster of three", Double.toString(operator));
    reporter.publishEntry("series of a member", Double.toString(member));

    assertThat(operator).isBetween(10.0, 60.0);
  }

  @Test
  @Order(3)
  void dashboardQueriesAreValid() {
    for (var panel : DashboardQueries.all("default", ZK, leader())) {
      assertThatCode(() -> panel.expressions().forEach(prometheus::query))
          .as(panel.name())
          .doesNotThrowAnyException();
    }
  }

  private String leader() {
    return liveMembers.awaitLeader();
  }

  /** Excludes panels that have data only after an event or when a kubelet is scraped. */
  @Test
  @Order(4)
  void dashboardPanelsHaveDataInSteadyState() {
    var panels = DashboardQueries.withDataInSteadyState("default", ZK, leader());
    assertThat(panels).hasSizeGreaterThan(70);
    cluster.await(() ->
        assertThat(panels.stream().filter(this::isEmpty).map(DashboardQueries.PanelQueries::name))
            .as("panels without data")
            .isEmpty());
  }

  private boolean isEmpty(DashboardQueries.PanelQueries panel) {
    return panel.expressions().stream().allMatch(e -> prometheus.query(e).isEmpty());
  }

  @Test
  @Order(5)
  void noAlertFiresInSteadyState() {
    cluster.await(() -> assertThat(prometheus.query("ALERTS{alertstate=\"firing\"}")).isEmpty());
  }

  @Test
  @Order(6)
  void memberMissingAlertFires() {
    memberFaultInjector.suspendDns(follower);
    memberFaultInjector.deletePod(follower);
    cluster.await(() -> {
      assertThat(prometheus.alerts("ZookeeperMemberMissing", "firing"))
          .singleElement()
          .satisfies(alert ->
              assertThat(alert.labels())
                  .containsEntry("namespace", "default")
                  .containsEntry("ensemble", ZK)
                  .doesNotContainKey("cluster")
                  .containsEntry("severity", "warning"));
      assertThat(prometheus.annotations("ZookeeperMemberMissing"))
          .containsEntry("runbook_url", ChartAlertRules.RUNBOOKS + "/MemberMissing.md");
    });
    awaitNumber("the member is down", "up{pod=\"%s\"} == bool 0".formatted(follower), 1);
  }

  @Test
  @Order(7)
  void blockedChangeMakesAlertPending() {
    user.apply(threeVoters("config: {snapCount: \"50000\"}"));
    cluster.await("alert", () -> !prometheus.alerts("ZookeeperBlocked", "pending").isEmpty());

    assertThat(prometheus.alerts("ZookeeperBlocked", "pending"))
        .allSatisfy(alert -> assertThat(alert.labels()).containsKey("reason"));
    double series = awaitValue(SERIES_COUNT_QUERY);
    assertThat(series).isLessThanOrEqualTo(60);
  }

  @Test
  @Order(8)
  void alertsResolveWhenMemberReturns() {
    memberFaultInjector.resumeDns(follower);
    user.awaitReady(ZK);
    cluster.await(
        "no alert",
        () ->
            List.of("ZookeeperMemberMissing", "ZookeeperBlocked").stream()
                .allMatch(
                    name -> prometheus.query("ALERTS{alertname=\"" + name + "\"}").isEmpty()));
  }

  @Test
  @Order(9)
  void plannedElectionsAreCountedAsPlanned() {
    awaitNumber(
        "an election", "sum(quorate_cluster_elections_total{ensemble=\"zk\",planned=\"true\"})", 1);
  }

  @Test
  @Order(10)
  void deletedClusterLeavesOnlyTheNoticeOfItsDeletion() {
    user.delete(ZK);
    awaitNumber("one series", SERIES_COUNT_QUERY, 1);
    awaitNumber("the notice", "quorate_cluster_outage{reason=\"Deleted\"}", 1);
    awaitNumber("no cluster", "max(quorate_clusters) == bool 0", 1);
  }

  @Test
  @Order(11)
  void killedOperatorMakesQuorateDownAlertPending() throws InterruptedException {
    cluster.await(
        () -> assertThat(prometheus.query("ALERTS{alertname=\"QuorateDown\"}")).isEmpty());
    cluster.operator().signal("KILL");
    cluster.await("alert", () -> !prometheus.alerts("QuorateDown", "pending").isEmpty());
  }
}
