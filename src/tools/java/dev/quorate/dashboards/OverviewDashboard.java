package dev.quorate.dashboards;

import dev.quorate.dashboards.Dashboard.Section;
import java.util.List;

/**
 * Defines the Grafana dashboard that summarizes all ensembles and shows which of them need
 * attention.
 */
final class OverviewDashboard {
  private static final String SELECTOR = "{namespace=~\"$namespace\"}";
  private static final String MAX_BY_ENSEMBLE = "max by (namespace, ensemble) ";
  private static final String ENSEMBLE_LEGEND = "{{namespace}}/{{ensemble}}";

  private OverviewDashboard() {}

  static Dashboard dashboard() {
    return new Dashboard(
        "overview",
        "Overview",
        "Summary of all ensembles that the operator manages. Click an ensemble to open its dashboard.",
        List.of(
            TemplateVariable.multi(
                "namespace", "Namespace", "label_values(quorate_cluster_ready, namespace)")),
        List.of(
            currentStateSection(),
            problemsSection(),
            availabilitySection(),
            changesSection(),
            loadSection(),
            backupsSection()));
  }

  /** Has no value while the operator reports nothing, because 0 would look healthy. */
  private static String count(String condition) {
    return "count(" + condition + ") or 0 * count(quorate_cluster_ready" + SELECTOR + ")";
  }

  private static String perEnsemble(String metric) {
    return MAX_BY_ENSEMBLE + "(" + metric + SELECTOR + ")";
  }

  private static Section currentStateSection() {
    return Section.of(
        "Current state",
        Panel.stat(
                "Ensembles",
                PanelUnit.COUNT,
                "The number of ensembles that the operator manages.",
                "if the number is lower than you expect. If it is 0, check that the operator is active and"
                    + " that Prometheus scrapes it.")
            .withSeries(
                "ensembles", "count(" + perEnsemble("quorate_cluster_ready") + ") or vector(0)"),
        Panel.stat(
                "Not ready",
                PanelUnit.COUNT,
                "The number of ensembles that do not match their spec or do not serve clients. This includes"
                    + " ensembles with a change in progress.",
                "if the value does not return to 0 after a change.")
            .withColorScheme(PanelColorScheme.ZERO_IS_CALM)
            .withSeries("not ready", count(perEnsemble("quorate_cluster_ready") + " == 0")),
        Panel.stat(
                "Without quorum",
                PanelUnit.COUNT,
                "The number of ensembles that have no leader with a majority of the voters. All writes to"
                    + " them fail.",
                "immediately if the value stays above 0. A leader election takes only seconds.")
            .withColorScheme(PanelColorScheme.ZERO_IS_GOOD)
            .withSeries(
                "without quorum", count(perEnsemble("quorate_cluster_quorum_available") + " == 0")),
        Panel.stat(
                "No failure tolerance",
                PanelUnit.COUNT,
                "The number of ensembles that lose their quorum if one more voter fails, or whose state is"
                    + " unknown. This always includes ensembles with a single voter.",
                "if the value stays raised for longer than a restart takes.")
            .withColorScheme(PanelColorScheme.ZERO_IS_CALM)
            .withSeries(
                "no failure tolerance", count(perEnsemble("quorate_cluster_may_lose") + " == 0")),
        Panel.stat(
                "With problems",
                PanelUnit.COUNT,
                "The number of ensembles for which a diagnostic rule reports a warning or a critical problem.",
                "if the value is not 0. The table \"Current problems\" lists the problems.")
            .withColorScheme(PanelColorScheme.ZERO_IS_CALM)
            .withSeries("with problems", count(perEnsemble("quorate_cluster_problem") + " > 0")),
        Panel.stat(
                "Blocked",
                PanelUnit.COUNT,
                "The number of ensembles in which the next disruptive step is waiting.",
                "if you do not expect an ensemble to wait. The panel \"Blocked changes by reason\" shows the"
                    + " reasons.")
            .withColorScheme(PanelColorScheme.ZERO_IS_CALM)
            .withSeries("blocked", count(perEnsemble("quorate_cluster_blocked") + " == 1")),
        ensembleTable());
  }

  private static Panel ensembleTable() {
    return Panel.table(
            "All ensembles",
            "One row for each ensemble. Only synced voters count toward the quorum. The failure tolerance"
                + " is the number of synced voters that can fail without a loss of quorum.",
            "if an ensemble has no quorum, and then if its failure tolerance is 0.")
        .withColumn("ready", PanelUnit.YES_NO, perEnsemble("quorate_cluster_ready"))
        .withColumn("quorum", PanelUnit.YES_NO, perEnsemble("quorate_cluster_quorum_available"))
        .withColumn("voters", PanelUnit.COUNT, perEnsemble("quorate_cluster_voters"))
        .withColumn("synced", PanelUnit.COUNT, perEnsemble("quorate_cluster_synced_voters"))
        .withColumn("failure tolerance", PanelUnit.COUNT, perEnsemble("quorate_cluster_may_lose"))
        .withColumn(
            "certificates expire in",
            PanelUnit.SECONDS,
            perEnsemble("quorate_cluster_certificate_expiry_timestamp_seconds") + " - time()")
        .withColumn(
            "certificate alert in",
            PanelUnit.SECONDS,
            perEnsemble("quorate_cluster_certificate_alert_timestamp_seconds") + " - time()")
        .withColumn(
            "next CA rotation step in",
            PanelUnit.SECONDS,
            "(%s > 0) - time()"
                .formatted(perEnsemble("quorate_cluster_ca_rotation_deadline_timestamp_seconds")))
        .withColumn(
            "connections",
            PanelUnit.COUNT,
            "sum by (namespace, ensemble) (max by (namespace, ensemble, member) (quorate_member_connections"
                + SELECTOR
                + "))");
  }

  private static Section problemsSection() {
    return Section.of(
        "Problems",
        Panel.barChart(
                "Problems by rule",
                PanelUnit.COUNT,
                "The number of ensembles for which each diagnostic rule reports a problem. Each rule has a"
                    + " runbook in docs/runbooks.",
                "if many ensembles have the same problem at the same time. Check the nodes, storage and"
                    + " network that they share.")
            .withSeries(
                "{{rule}}",
                "count by (rule) (max by (namespace, ensemble, rule) (quorate_cluster_problem"
                    + SELECTOR
                    + ") > 0)"),
        Panel.barChart(
                "Blocked changes by reason",
                PanelUnit.COUNT,
                "The number of ensembles in which the next disruptive step is waiting, by reason. Waiting for"
                    + " a maintenance window, an approval or the ensemble's turn is normal.",
                "if an ensemble waits for a reason that you did not configure. docs/reference/status.md"
                    + " explains all reasons.")
            .withSeries(
                "{{reason}}",
                "sum by (reason) (max by (namespace, ensemble, reason) (quorate_cluster_blocked"
                    + SELECTOR
                    + "))"),
        Panel.table(
                "Current problems",
                "The current problems of all ensembles. Severity 2 is critical, and 1 is a warning.",
                "if the table is not empty, and start with the critical problems. kubectl describe zkc shows"
                    + " the member, the cause and the next command to run.")
            .withSeries(
                "severity",
                "max by (namespace, ensemble, rule) (quorate_cluster_problem" + SELECTOR + ") > 0"),
        Panel.barChart(
                "ZooKeeper CVEs and known bugs",
                PanelUnit.COUNT,
                "The number of ensembles that each vulnerability (CVE) or known bug affects. Only advisories"
                    + " that are fixed in the default ZooKeeper version are counted.",
                "if any ensemble is affected. kubectl zk doctor explains the risk. To fix it, set"
                    + " spec.version to the default version.")
            .withSeries(
                "{{advisory}}",
                "count by (advisory) (max by (namespace, ensemble, advisory) (quorate_cluster_advisory"
                    + SELECTOR
                    + ") > 0)"));
  }

  private static Section availabilitySection() {
    return Section.of(
        "Availability",
        Panel.stateTimeline(
                "Without quorum",
                PanelUnit.YES_NO,
                "The periods in which ensembles had no quorum. Ensembles that always had a quorum are not"
                    + " shown.",
                "if a period is longer than a leader election, which takes seconds.")
            .withColorScheme(PanelColorScheme.ONE_IS_GOOD)
            .withSeries(ENSEMBLE_LEGEND, perEnsemble("quorate_cluster_quorum_available") + " == 0"),
        Panel.lineChart(
                "Lowest availability",
                PanelUnit.SHARE,
                "The ten ensembles that had a quorum for the smallest percentage of the selected time range,"
                    + " as the operator observed it.",
                "if the value is below your availability target. 99.9% allows 43 minutes without writes per"
                    + " month.")
            .withSeries(
                ENSEMBLE_LEGEND,
                "bottomk(10, avg_over_time("
                    + perEnsemble("quorate_cluster_quorum_available")
                    + "[$__range:1m]))"),
        Panel.barChart(
                "Leader elections",
                PanelUnit.COUNT,
                "Leader elections that the operator observed. An election is planned if the operator caused"
                    + " it, which happens once in each rolling restart.",
                "if there are unplanned elections, because each election interrupts writes."
                    + " status.leaderHistory shows their causes.")
            .withSeries(
                "planned: {{planned}}",
                PanelQuery.increase(
                    "planned", "quorate_cluster_elections_total" + SELECTOR, "$__interval")));
  }

  private static Section changesSection() {
    return Section.of(
        "Changes",
        Panel.lineChart(
                "Concurrent changes",
                PanelUnit.COUNT,
                "The number of ensembles with a change in progress, and the limit"
                    + " (operator.concurrentChanges). Other ensembles wait for their turn.",
                "if the number stays at the limit for hours. A stuck change can delay changes of other"
                    + " ensembles.")
            .withSeries("changing", "max(quorate_changing_clusters)")
            .withSeries("limit", "max(quorate_changing_clusters_limit)"),
        Panel.barChart(
                "Disruptive actions",
                PanelUnit.COUNT,
                "Operator actions that can interrupt a member, such as a restart, by type of action.",
                "if actions occur although you requested no change and no member failed.")
            .withSeries(
                "{{action}}",
                PanelQuery.increase(
                    "action", "quorate_disruptive_actions_total" + SELECTOR, "$__interval")));
  }

  private static Section loadSection() {
    return Section.of(
        "Load",
        Panel.lineChart(
                "Most connections",
                PanelUnit.COUNT,
                "Client connections of the ten ensembles that have the most connections.",
                "if connections drop suddenly (clients were disconnected) or keep growing (a client leaks"
                    + " connections).")
            .withSeries(
                ENSEMBLE_LEGEND,
                "topk(10, sum by (namespace, ensemble) (max by (namespace, ensemble, member) (quorate_member_connections"
                    + SELECTOR
                    + ")))"),
        Panel.lineChart(
                "Highest average latency",
                PanelUnit.SECONDS,
                "The average request latency of the slowest member since its start, for the ten slowest"
                    + " ensembles. This average changes slowly. The Member dashboard shows recent latencies.",
                "if one ensemble is much slower than similar ensembles.")
            .withSeries(
                ENSEMBLE_LEGEND, "topk(10, " + perEnsemble("quorate_member_latency_seconds") + ")"),
        Panel.lineChart(
                "Most outstanding requests",
                PanelUnit.COUNT,
                "Unanswered requests on the busiest member, for the ten ensembles that have the most.",
                "if the value stays above 0, which means that the members are overloaded.")
            .withThresholdsOf("RequestQueue")
            .withSeries(
                ENSEMBLE_LEGEND,
                "topk(10, " + perEnsemble("quorate_member_outstanding_requests") + ")"),
        Panel.lineChart(
                "Most znodes",
                PanelUnit.COUNT,
                "The number of znodes in the ten largest ensembles.",
                "if the number keeps growing. An application may not be deleting the znodes that it creates.")
            .withThresholdsOf("TooManyNodes")
            .withSeries(ENSEMBLE_LEGEND, "topk(10, " + perEnsemble("quorate_member_znodes") + ")"));
  }

  private static Section backupsSection() {
    String schedule = "{{namespace}}/{{schedule}}";
    return Section.of(
        "Backups",
        Panel.lineChart(
                "Age of the newest backup",
                PanelUnit.SECONDS,
                "The age of the newest successful backup of each schedule. The ten oldest are shown.",
                "if the age exceeds two intervals of the schedule.")
            .withSeries(
                schedule,
                "topk(10, time() - max by (namespace, schedule) (quorate_backup_newest_timestamp_seconds"
                    + SELECTOR
                    + "))"),
        Panel.lineChart(
                "Overdue backups",
                PanelUnit.COUNT,
                "Backup schedules that were due twice since their newest successful backup.",
                "if any schedule appears. kubectl get zkbackup -o wide shows why its backups failed or are"
                    + " waiting.")
            .withSeries(
                schedule,
                "max by (namespace, schedule) (quorate_backup_overdue" + SELECTOR + ") > 0"),
        Panel.lineChart(
                "Age of the restorable data",
                PanelUnit.SECONDS,
                "The age of the newest data that each restore check has restored, and the checks that fail.",
                "if a check fails. kubectl describe zkrestore shows the cause.")
            .withSeries(
                "{{namespace}}/{{restore}}",
                "time() - max by (namespace, restore) (quorate_restore_check_data_timestamp_seconds"
                    + SELECTOR
                    + ")")
            .withSeries(
                "{{namespace}}/{{restore}} fails",
                "max by (namespace, restore) (quorate_restore_check_failing" + SELECTOR + ") > 0"),
        Panel.lineChart(
                "Transaction log archiving gaps",
                PanelUnit.SECONDS,
                "The time for which each schedule with continuous: true has not archived transactions."
                    + " Point-in-time recovery (PITR) cannot restore to a time in this gap.",
                "if a gap lasts for minutes. kubectl describe zkschedule shows the cause.")
            .withSeries(
                schedule,
                "time() - max by (namespace, schedule) (quorate_backup_log_end_timestamp_seconds"
                    + SELECTOR
                    + " and quorate_backup_log_stored"
                    + SELECTOR
                    + " == 0)"));
  }
}
