package dev.quorate.dashboards;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Provides the PromQL queries of all dashboard panels with their variables replaced, so that tests
 * can run them against Prometheus.
 */
public final class DashboardQueries {
  /**
   * The titles of panels that have no data for an ensemble in steady state or in its first minutes.
   */
  private static final Set<String> PANELS_EMPTY_WHEN_IDLE =
      Set.of(
          "Problems by rule",
          "Current problems",
          "ZooKeeper CVEs and known bugs",
          "Blocked changes by reason",
          "Without quorum",
          "Leader elections",
          "Disruptive actions",
          "Leader election time",
          "Time to sync with the leader",
          "Snapshot write time",
          "Failed requests",
          "PVC usage",
          "Age of the newest backup",
          "Overdue backups",
          "Age of the restorable data",
          "Transaction log archiving gaps");

  private DashboardQueries() {}

  /**
   * The queries of one panel, with the variables replaced.
   *
   * @param name the dashboard and panel titles, for messages
   */
  public record PanelQueries(String name, List<String> expressions) {
    public PanelQueries {
      expressions = List.copyOf(expressions);
    }
  }

  /** Returns the queries of all panels. */
  public static List<PanelQueries> all(String namespace, String cluster, String member) {
    return panels(namespace, cluster, member, _ -> true);
  }

  /**
   * Returns the queries of the panels that have data when there are only reads and writes, no
   * backup schedule exists, and the performance probe is disabled.
   */
  public static List<PanelQueries> withDataInSteadyState(
      String namespace, String cluster, String member) {
    return panels(
        namespace,
        cluster,
        member,
        p -> !PANELS_EMPTY_WHEN_IDLE.contains(p.title()) && !usesProbeMetrics(p));
  }

  private static boolean usesProbeMetrics(Panel panel) {
    return panel.queries().stream().anyMatch(q -> q.expression().contains("quorate_probe_"));
  }

  private static List<PanelQueries> panels(
      String namespace, String cluster, String member, Predicate<Panel> filter) {
    return Dashboards.all().stream()
        .flatMap(dashboard ->
            dashboard.panels().stream()
                .filter(filter)
                .map(panel ->
                    new PanelQueries(
                        dashboard.title() + ", " + panel.title(),
                        panel.queries().stream()
                            .map(q -> new PromQlExpression(q.expression()))
                            .map(e -> e.replaceVariables(namespace, cluster, member))
                            .toList())))
        .toList();
  }
}
