package dev.quorate.dashboards;

import dev.quorate.dashboards.Dashboard.Section;
import java.util.List;

/**
 * Defines the Grafana dashboard for the operator itself: leader election, reconciliations,
 * Kubernetes API requests, notifications and resource usage.
 */
final class OperatorDashboard {
  /**
   * Restricts a query to the operator, because other programs export JVM metrics with the same
   * names.
   */
  private static final String OPERATOR_ONLY = " and on (job, instance) quorate_leading";

  private OperatorDashboard() {}

  static Dashboard dashboard() {
    return new Dashboard(
        "operator",
        "Operator",
        "Health of the operator: leader election, reconciliations, Kubernetes API requests,"
            + " notifications, CPU and memory.",
        List.of(),
        List.of(
            currentStateSection(),
            controlLoopSection(),
            apiRequestsSection(),
            notificationsSection(),
            processSection()));
  }

  private static Section currentStateSection() {
    return Section.of(
        "Current state",
        Panel.stat(
                "Active replicas",
                PanelUnit.COUNT,
                "The number of operator replicas that hold the Lease. Normally one replica is active and the"
                    + " others are on standby.",
                "if the value is 0 for longer than the lease duration. The ensembles keep running, but the"
                    + " operator does not repair or change them (docs/runbooks/QuorateDown.md).")
            .withColorScheme(PanelColorScheme.ONE_IS_GOOD)
            .withSeries("active", "sum(quorate_leading) or vector(0)"),
        Panel.stat(
                "Replicas",
                PanelUnit.COUNT,
                "The number of operator replicas that Prometheus scrapes.",
                "if the number is lower than the replicas of the Deployment.")
            .withSeries("replicas", "count(quorate_leading) or vector(0)"),
        Panel.stat(
                "Ensembles",
                PanelUnit.COUNT,
                "The number of ensembles that the operator manages.",
                "if the number is lower than you expect.")
            .withSeries("ensembles", "max(quorate_clusters)"),
        Panel.stat(
                "Stranded resources",
                PanelUnit.COUNT,
                "The number of resources that are not reconciled although the watchdog requeued them. The"
                    + " liveness probe then fails, and Kubernetes restarts the replica.",
                "if the value is not 0 (docs/runbooks/QuorateStranded.md).")
            .withColorScheme(PanelColorScheme.ZERO_IS_GOOD)
            .withSeries("stranded", "max(quorate_watchdog_stranded)"),
        Panel.stat(
                "Controllers down",
                PanelUnit.COUNT,
                "The number of controllers, such as those for backups, that cannot start or cannot watch their resources.",
                "if the value is not 0 (docs/runbooks/QuorateControllerDown.md).")
            .withColorScheme(PanelColorScheme.ZERO_IS_GOOD)
            .withSeries(
                "down", "sum(1 - max by (namespace, controller) (quorate_controller_running))"),
        Panel.stat(
                "Missing namespaces",
                PanelUnit.COUNT,
                "The number of watched namespaces that do not exist, or in which the operator has no Role.",
                "if the value is not 0 (docs/runbooks/QuorateNamespaceMissing.md).")
            .withColorScheme(PanelColorScheme.ZERO_IS_GOOD)
            .withSeries(
                "missing", "sum(max by (namespace) (quorate_namespace_missing)) or vector(0)"),
        Panel.stat(
                "Reconcile queue",
                PanelUnit.COUNT,
                "The number of ensembles that are waiting for a free worker.",
                "if the value stays above 0. Give the operator more workers (operator.workers) or more CPU.")
            .withColorScheme(PanelColorScheme.ZERO_IS_CALM)
            .withSeries("queue", "max(quorate_reconcile_queue)"),
        Panel.stat(
                "Concurrent changes",
                PanelUnit.COUNT,
                "The number of ensembles with a change in progress.",
                "if the number stays at the limit (operator.concurrentChanges) for hours.")
            .withSeries("changing", "max(quorate_changing_clusters)"));
  }

  private static Section controlLoopSection() {
    return Section.of(
        "Reconciliation",
        Panel.lineChart(
                "Ensemble reconciliations",
                PanelUnit.PER_SECOND,
                "Reconciliations per second, by result. The operator reconciles each ensemble periodically,"
                    + " even if nothing has changed.",
                "if failures continue, or if there are no reconciliations at all.")
            .withSeries(
                "{{result}}",
                "sum by (result) (rate(quorate_reconciles_total["
                    + PanelQuery.RATE_INTERVAL
                    + "]))"),
        Panel.lineChart(
                "Failed reconciliations of other kinds",
                PanelUnit.PER_SECOND,
                "Reconciliations of users, znodes, backups and schedules that failed and are retried.",
                "if failures continue. The operator's log shows the cause.")
            .withSeries(
                "{{controller}}",
                "sum by (controller) (rate(quorate_resource_reconciles_total{result=\"failure\"}["
                    + PanelQuery.RATE_INTERVAL
                    + "]))"),
        Panel.lineChart(
                "Reconciliation duration",
                PanelUnit.SECONDS,
                "The duration of one reconciliation, including its actions. Slow members and a slow"
                    + " Kubernetes API increase it.",
                "if the p99 exceeds the sum of operator.probeTimeout and operator.apiTimeout.")
            .withSeries("p50", reconcileQuantile("0.5"))
            .withSeries("p90", reconcileQuantile("0.9"))
            .withSeries("p99", reconcileQuantile("0.99")),
        Panel.lineChart(
                "Queue and concurrent changes",
                PanelUnit.COUNT,
                "The number of ensembles that are waiting for a worker, that have a change in progress, or"
                    + " that a different operator installation manages. The limit of concurrent changes is also"
                    + " shown.",
                "if the queue does not empty, or if a different operator installation manages ensembles.")
            .withSeries("waiting for a worker", "max(quorate_reconcile_queue)")
            .withSeries("changes in progress", "max(quorate_changing_clusters)")
            .withSeries("change limit", "max(quorate_changing_clusters_limit)")
            .withSeries("managed by a different operator", "max(quorate_clusters_elsewhere)"),
        Panel.lineChart(
                "Watchdog",
                PanelUnit.COUNT,
                "The number of times that the watchdog requeued an ensemble, and the number of resources that"
                    + " were still not reconciled (stranded).",
                "if a value is above 0. This is a bug in the operator. Please report it with the operator's"
                    + " log.")
            .withSeries("requeued since start", "max(quorate_watchdog_requeues_total)")
            .withSeries("stranded", "max(quorate_watchdog_stranded)"),
        Panel.stateTimeline(
                "Lease holder",
                PanelUnit.YES_NO,
                "The periods in which each replica held the Lease and was active.",
                "if the holder changes often. The replica cannot renew the Lease in time: check the"
                    + " Kubernetes API, and the operator's CPU and memory.")
            .withColorScheme(PanelColorScheme.ONE_IS_GOOD)
            .withSeries("{{pod}} {{instance}}", "quorate_leading"));
  }

  private static String reconcileQuantile(String quantile) {
    return "histogram_quantile(%s, sum by (le) (rate(quorate_reconcile_seconds_bucket[%s])))"
        .formatted(quantile, PanelQuery.RATE_INTERVAL);
  }

  private static Section apiRequestsSection() {
    return Section.of(
        "Kubernetes API",
        Panel.lineChart(
                "Requests by verb",
                PanelUnit.REQUESTS_PER_SECOND,
                "Requests to the Kubernetes API. While nothing changes, the operator sends almost none except"
                    + " Lease renewals.",
                "if writes continue although nothing changes. Another controller may be reverting the"
                    + " operator's changes.")
            .withSeries(
                "{{verb}}",
                "sum by (verb) (rate(quorate_api_requests_total["
                    + PanelQuery.RATE_INTERVAL
                    + "]))"),
        Panel.lineChart(
                "Failed requests",
                PanelUnit.REQUESTS_PER_SECOND,
                "Failed requests by HTTP status code. 409 is a conflict that the operator retries, 404 is a"
                    + " missing object, and \"error\" means that there was no response.",
                "if you see 403 (missing RBAC permission), 422 (invalid object), or 429 and 5xx (overloaded"
                    + " API server).")
            .withSeries(
                "{{verb}} {{code}}",
                "sum by (verb, code) (rate(quorate_api_requests_total{code!~\"2..\"}["
                    + PanelQuery.RATE_INTERVAL
                    + "]))"));
  }

  private static Section notificationsSection() {
    return Section.of(
        "Notifications",
        Panel.lineChart(
                "Webhook notifications",
                PanelUnit.PER_SECOND,
                "Events for the webhook, by result: sent, failed (rejected, or not delivered in time), or"
                    + " dropped (the queue was full, or the operator stopped).",
                "if events fail or are dropped, because the webhook did not receive them. The operator logs"
                    + " the cause once.")
            .withSeries(
                "{{result}}",
                "sum by (result) (rate(quorate_notifications_total["
                    + PanelQuery.RATE_INTERVAL
                    + "]))"),
        Panel.lineChart(
                "Notification queue",
                PanelUnit.COUNT,
                "The number of events that are waiting to be sent. The limit is notify.queue"
                    + " (QUORATE_NOTIFY_QUEUE).",
                "if the queue does not empty. The webhook is down or slow, and the operator will drop the"
                    + " oldest events.")
            .withSeries("waiting", "max(quorate_notifications_waiting)"));
  }

  private static Section processSection() {
    return Section.of(
        "Process",
        Panel.lineChart(
                "Heap",
                PanelUnit.BYTES,
                "The used and the maximum heap of the operator's JVM.",
                "if the used heap stays close to the maximum. Raise resources.limits.memory.")
            .withSeries(
                "used {{pod}}",
                "sum by (job, instance, pod) (jvm_memory_used_bytes{area=\"heap\"})"
                    + OPERATOR_ONLY)
            .withSeries(
                "maximum {{pod}}",
                "sum by (job, instance, pod) (jvm_memory_max_bytes{area=\"heap\"} > 0)"
                    + OPERATOR_ONLY),
        Panel.lineChart(
                "CPU usage",
                PanelUnit.SHARE,
                "The operator's CPU usage, as a percentage of the CPUs available to the container.",
                "if the usage stays near 100%. Reconciliations then take longer, and the replica may lose the"
                    + " Lease.")
            .withSeries("{{pod}} {{instance}}", "process_cpu_usage" + OPERATOR_ONLY),
        Panel.lineChart(
                "Threads",
                PanelUnit.COUNT,
                "The number of operating system threads. Reconciliations use virtual threads, which are not"
                    + " counted.",
                "if the number keeps growing.")
            .withSeries("{{pod}} {{instance}}", "jvm_threads_live_threads" + OPERATOR_ONLY),
        Panel.lineChart(
                "Uptime",
                PanelUnit.SECONDS,
                "The time since the operator process started. Counters restart at 0 with the process.",
                "if the value resets repeatedly. kubectl logs --previous shows the cause.")
            .withSeries("{{pod}} {{instance}}", "process_uptime_seconds" + OPERATOR_ONLY));
  }
}
