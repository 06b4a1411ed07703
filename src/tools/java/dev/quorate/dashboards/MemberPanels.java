package dev.quorate.dashboards;

import dev.quorate.zookeeper.fourletter.MetricNames;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Creates the Grafana panels for the metrics that ZooKeeper servers export on port 7000. The
 * ensemble dashboard and the member dashboard share them.
 *
 * @param selector the Prometheus label matchers that select one or more members
 */
record MemberPanels(String selector) {
  private static final String POD_LEGEND = "{{pod}}";
  private static final String INSTANT_QUERY = "%s{%s}";

  /**
   * Returns the rate of a value that only increases but that ZooKeeper does not export as a
   * counter, such as the sum of a summary.
   */
  private String rate(String metric) {
    return rate(List.of(metric));
  }

  private String rateOfCounter(String counter) {
    return rate(counterNames(counter));
  }

  /** Returns the names of a counter on the Prometheus endpoint, oldest first. */
  static List<String> counterNames(String name) {
    var suffix = MetricNames.COUNTER_SUFFIX;
    return name.endsWith(suffix) ? List.of(name) : List.of(name, name + suffix);
  }

  private String rate(List<String> names) {
    return anyOf(names, "rate(%s{%s}[" + PanelQuery.RATE_INTERVAL + "])");
  }

  /**
   * Queries all names of a metric, because during an upgrade the members export it under different
   * names.
   */
  private String anyOf(List<String> names, String expression) {
    return names.stream()
        .map(name -> expression.formatted(name, selector))
        .collect(Collectors.joining(" or "));
  }

  private String currentValue(String gauge) {
    return INSTANT_QUERY.formatted(gauge, selector);
  }

  private String average(String summary) {
    return PanelQuery.average(summary, selector);
  }

  Panel requests() {
    return Panel.lineChart(
            "Requests",
            PanelUnit.REQUESTS_PER_SECOND,
            "Packets received from clients: reads, writes and session pings.",
            "if one member receives almost all requests, or if the rate drops to 0 while clients are"
                + " connected.")
        .withSeries(POD_LEGEND, rate("packets_received"));
  }

  Panel responses() {
    return Panel.lineChart(
            "Responses",
            PanelUnit.REQUESTS_PER_SECOND,
            "Packets sent to clients: responses and watch notifications.",
            "if there are many more responses than requests, which means that many watches are firing.")
        .withSeries(POD_LEGEND, rate("packets_sent"));
  }

  Panel writes() {
    return Panel.lineChart(
            "Committed writes",
            PanelUnit.PER_SECOND,
            "Transactions that the leader proposed and committed. Every member writes all of them to its"
                + " transaction log.",
            "if the rate is 0 while clients write. Either the ensemble has no quorum, or the leader is"
                + " waiting for its disk.")
        .withSeries("proposed " + POD_LEGEND, rateOfCounter("proposal_count"))
        .withSeries("committed " + POD_LEGEND, rateOfCounter("commit_count"));
  }

  Panel traffic() {
    return Panel.lineChart(
            "Client traffic",
            PanelUnit.BYTES_PER_SECOND,
            "Bytes received from clients and sent to clients.",
            "if the traffic is close to the network capacity of the Kubernetes node.")
        .withSeries("received " + POD_LEGEND, rateOfCounter("bytes_received_count"))
        .withSeries("sent " + POD_LEGEND, rateOfCounter("response_bytes"));
  }

  Panel writeLatency() {
    return Panel.lineChart(
            "Write latency (p99)",
            PanelUnit.MILLISECONDS,
            "The 99th percentile of the time from a write request to its response, on the member that"
                + " received the request.",
            "if the latency rises on all members at the same time. Check the leader's disk and the"
                + " network between the members.")
        .withThresholdsOf("SlowWrites")
        .withSeries(POD_LEGEND, quantile("updatelatency"));
  }

  Panel readLatency() {
    return Panel.lineChart(
            "Read latency (p99)",
            PanelUnit.MILLISECONDS,
            "The 99th percentile of the read latency. Each member answers reads from its own memory.",
            "if one member is slow. It may lack CPU or memory, or clients may be reading very large"
                + " znodes.")
        .withThresholdsOf("SlowReads")
        .withSeries(POD_LEGEND, quantile("readlatency"));
  }

  private String quantile(String summary) {
    return "%s{%s,quantile=\"0.99\"}".formatted(summary, selector);
  }

  Panel writePath() {
    return Panel.lineChart(
            "Write latency by stage",
            PanelUnit.MILLISECONDS,
            "The average time of each stage of a write: waiting in the queue, writing this member's"
                + " transaction log, waiting for a quorum to acknowledge, and applying the commit.",
            "if writes become slow, and find the stage that increased. \"transaction log\" points to this"
                + " member's disk, and \"quorum ack\" to the network or the disks of other members.")
        .withSeries("queued", average("prep_processor_queue_time_ms"))
        .withSeries("transaction log", average("sync_processor_queue_and_flush_time_ms"))
        .withSeries("quorum ack", average("quorum_ack_latency"))
        .withSeries("apply commit", average("write_final_proc_time_ms"));
  }

  Panel outstanding() {
    return Panel.lineChart(
            "Outstanding requests",
            PanelUnit.COUNT,
            "The number of requests that the member has not answered yet.",
            "if the value does not return to about 0, which means that the member is overloaded.")
        .withThresholdsOf("RequestQueue")
        .withSeries(POD_LEGEND, currentValue("outstanding_requests"));
  }

  Panel throttledRequests() {
    return Panel.lineChart(
            "Throttled and rejected requests",
            PanelUnit.PER_SECOND,
            "Requests that were throttled because of overload, rejected as too large, or dropped as"
                + " stale.",
            "if any rate is above 0, because clients see delays or errors.")
        .withSeries("throttled " + POD_LEGEND, rateOfCounter("request_throttle_wait_count"))
        .withSeries("too large " + POD_LEGEND, rateOfCounter("large_requests_rejected"))
        .withSeries("stale " + POD_LEGEND, rateOfCounter("stale_requests_dropped"));
  }

  Panel elections() {
    return Panel.lineChart(
            "Leader election time",
            PanelUnit.MILLISECONDS,
            "The average time that a member needed to find a leader. Ignore values of hours or more:"
                + " after the leader is removed from the ensemble, ZooKeeper measures from the boot of the"
                + " Kubernetes node.",
            "if elections take seconds, because writes fail during an election. Check DNS resolution, and"
                + " check for unreachable members.")
        .withThresholdsOf("SlowElection")
        .withSeries(POD_LEGEND, average("election_time"));
  }

  Panel unavailableTime() {
    return Panel.barChart(
            "Unavailable time",
            PanelUnit.MILLISECONDS,
            "The time for which members had no leader, and the time for which they did not serve clients."
                + " ZooKeeper reports each period after it has ended.",
            "if the total is more than the leader elections of your planned changes explain.")
        .withSeries("no leader " + POD_LEGEND, increase(List.of("leader_unavailable_time_sum")))
        .withSeries("not serving " + POD_LEGEND, increase(List.of("unavailable_time_sum")));
  }

  private String increase(List<String> names) {
    return anyOf(names, PanelQuery.increase("%1$s{%2$s}", "$__interval"));
  }

  Panel followers() {
    return Panel.lineChart(
            "Followers of the leader",
            PanelUnit.COUNT,
            "The number of members that are connected to the leader, and the number of synced followers,"
                + " non-voting followers and observers. Only the leader reports these values.",
            "if fewer members are synced than connected for longer than a restart takes.")
        .withSeries("connected", "max(" + currentValue("learners") + ")")
        .withSeries("synced", "max(" + currentValue("synced_followers") + ")")
        .withSeries("synced non-voting", "max(" + currentValue("synced_non_voting_followers") + ")")
        .withSeries("synced observers", "max(" + currentValue("synced_observers") + ")");
  }

  Panel pendingSyncs() {
    return Panel.lineChart(
            "Pending syncs",
            PanelUnit.COUNT,
            "The number of uncommitted writes on the leader for which sync requests of clients are"
                + " waiting.",
            "if the value grows, which means that the leader cannot keep up with the sync requests.")
        .withThresholdsOf("PendingSyncs")
        .withSeries(POD_LEGEND, currentValue("pending_syncs"));
  }

  Panel syncTypes() {
    return Panel.barChart(
            "Follower syncs by type",
            PanelUnit.COUNT,
            "How often the leader sent a member only the missing transactions (DIFF), and how often it"
                + " sent a full snapshot (SNAP).",
            "if there are SNAP syncs although no member was added or repaired. They put load on the"
                + " leader's disk and network.")
        .withSeries("DIFF " + POD_LEGEND, increase(counterNames("diff_count")))
        .withSeries("SNAP " + POD_LEGEND, increase(counterNames("snap_count")));
  }

  Panel syncTime() {
    return Panel.lineChart(
            "Time to sync with the leader",
            PanelUnit.MILLISECONDS,
            "The average time that a follower or observer needed to sync with the leader.",
            "if the time approaches initLimit x tickTime. A member that needs longer cannot join the"
                + " ensemble (docs/runbooks/SlowSync.md).")
        .withSeries("follower " + POD_LEGEND, average("follower_sync_time"))
        .withSeries("observer " + POD_LEGEND, average("observer_sync_time"));
  }

  Panel propagation() {
    return Panel.lineChart(
            "Replication lag",
            PanelUnit.MILLISECONDS,
            "The average time from the creation of a transaction on the leader until this member receives"
                + " the commit, and until it applies the transaction. Requires synchronized clocks on the"
                + " Kubernetes nodes.",
            "if one member lags behind the others. Its clients read stale data.")
        .withSeries("applied " + POD_LEGEND, average("propagation_latency"))
        .withSeries("commit received " + POD_LEGEND, average("commit_propagation_latency"));
  }

  Panel fsyncTime() {
    return Panel.lineChart(
            "Transaction log fsync time",
            PanelUnit.MILLISECONDS,
            "The average fsync time of the transaction log. Every write waits for an fsync on a majority"
                + " of the voters.",
            "if the time is high on the leader, because that slows down all writes. Use a separate volume"
                + " for the transaction log (spec.storage.log).")
        .withThresholdsOf("SlowLogDisk")
        .withSeries(POD_LEGEND, average("fsynctime"));
  }

  Panel snapshots() {
    return Panel.lineChart(
            "Snapshot write time",
            PanelUnit.MILLISECONDS,
            "The average time to write a snapshot to disk.",
            "if the time grows with the data size, because restarts then also take longer.")
        .withThresholdsOf("SlowSnapshots")
        .withSeries(POD_LEGEND, average("snapshottime"));
  }

  Panel connections() {
    return Panel.lineChart(
            "Connections",
            PanelUnit.COUNT,
            "The number of client connections to each member.",
            "if connections drop suddenly or keep growing, or if one member has most of them.")
        .withSeries(POD_LEGEND, currentValue("num_alive_connections"));
  }

  Panel newConnections() {
    return Panel.lineChart(
            "New, rejected and dropped connections",
            PanelUnit.PER_SECOND,
            "Connection requests, connections rejected because of a limit (maxClientCnxns, maxCnxns), and"
                + " connections that the client closed (dropped).",
            "if connections are rejected, or if clients reconnect repeatedly"
                + " (docs/runbooks/ConnectionChurn.md).")
        .withSeries("new " + POD_LEGEND, rateOfCounter("connection_request_count"))
        .withSeries("rejected " + POD_LEGEND, rateOfCounter("connection_rejected"))
        .withSeries("dropped " + POD_LEGEND, rateOfCounter("connection_drop_count"));
  }

  Panel sessions() {
    return Panel.lineChart(
            "Sessions",
            PanelUnit.COUNT,
            "The number of global sessions in the whole ensemble, and the number of local sessions on"
                + " each member.",
            "if the number keeps growing. Clients may not be closing their sessions.")
        .withSeries("global " + POD_LEGEND, currentValue("global_sessions"))
        .withSeries("local " + POD_LEGEND, currentValue("local_sessions"));
  }

  Panel expiredSessions() {
    return Panel.lineChart(
            "Expired sessions",
            PanelUnit.PER_SECOND,
            "Sessions that expired because the client sent no heartbeat within the session timeout, as"
                + " the leader counts them. ZooKeeper deletes their ephemeral znodes.",
            "if many sessions expire at the same time. Check for network problems, and for long pauses of"
                + " the clients or the leader.")
        .withThresholdsOf("SessionsExpiring")
        .withSeries(POD_LEGEND, rateOfCounter("stale_sessions_expired"));
  }

  Panel authFailures() {
    return Panel.lineChart(
            "Authentication failures",
            PanelUnit.PER_SECOND,
            "Client connections that failed TLS authentication, and clients that were rejected because"
                + " they asked for a different ensemble name.",
            "if any rate is above 0. A client has an invalid certificate, is misconfigured, or is not"
                + " authorized (docs/runbooks/AuthFailures.md).")
        .withSeries("TLS " + POD_LEGEND, rate("auth_failed_count"))
        .withSeries("ensemble name " + POD_LEGEND, rateOfCounter("ensemble_auth_fail"));
  }

  Panel watches() {
    return Panel.lineChart(
            "Watches",
            PanelUnit.COUNT,
            "The number of watches that clients have set on each member.",
            "if the number keeps growing. A client may be leaking watches, which use heap memory.")
        .withThresholdsOf("TooManyWatches")
        .withSeries(POD_LEGEND, currentValue("watch_count"));
  }

  Panel firedWatches() {
    return Panel.lineChart(
            "Watch notifications",
            PanelUnit.PER_SECOND,
            "Watch notifications sent to clients, by type of znode change.",
            "if one write triggers thousands of notifications. All those clients then send requests at"
                + " the same time.")
        .withSeries("created " + POD_LEGEND, rate("node_created_watch_count_sum"))
        .withSeries("changed " + POD_LEGEND, rate("node_changed_watch_count_sum"))
        .withSeries("deleted " + POD_LEGEND, rate("node_deleted_watch_count_sum"))
        .withSeries("children " + POD_LEGEND, rate("node_children_watch_count_sum"));
  }

  Panel znodes() {
    return Panel.lineChart(
            "Znodes",
            PanelUnit.COUNT,
            "The number of znodes. It is normally the same on all members.",
            "if the number keeps growing, or if it differs between members for a long time.")
        .withThresholdsOf("TooManyNodes")
        .withSeries(POD_LEGEND, currentValue("znode_count"));
  }

  Panel ephemerals() {
    return Panel.lineChart(
            "Ephemeral znodes",
            PanelUnit.COUNT,
            "The number of ephemeral znodes. ZooKeeper deletes an ephemeral znode when its client's"
                + " session ends.",
            "if the number drops suddenly, which means that applications lost their sessions"
                + " (docs/runbooks/EphemeralSurge.md).")
        .withSeries(POD_LEGEND, currentValue("ephemerals_count"));
  }

  Panel dataSize() {
    return Panel.lineChart(
            "Data size",
            PanelUnit.BYTES,
            "The approximate size of all znodes. Each member keeps all data in its heap and writes it to"
                + " every snapshot.",
            "if the size keeps growing, or if it is a large part of the heap size.")
        .withThresholdsOf("DataTooLarge", 1 << 20)
        .withSeries(POD_LEGEND, currentValue("approximate_data_size"));
  }

  Panel heap() {
    return Panel.lineChart(
            "Heap usage (old generation)",
            PanelUnit.SHARE,
            "The usage of the old generation of the JVM heap, including garbage that has not been"
                + " collected yet.",
            "if the usage stays high after garbage collections. Pauses then get longer until the JVM runs"
                + " out of memory.")
        .withThresholdsOf("HeapPressure", 0.01)
        .withSeries(
            POD_LEGEND,
            "(%s) / ((%s) > 0)"
                .formatted(
                    oldGeneration("jvm_memory_pool_bytes_used"),
                    oldGeneration("jvm_memory_pool_bytes_max")));
  }

  private String oldGeneration(String gauge) {
    return anyOf(
        MetricNames.ofGauge(gauge),
        "%s{%s,pool=~\"G1 Old Gen|Tenured Gen|PS Old Gen|ZHeap|ZGC Old Generation|Shenandoah|Shenandoah Old Gen\"}");
  }

  Panel pauses() {
    return Panel.lineChart(
            "JVM pauses",
            PanelUnit.SHARE,
            "The percentage of time in which the JVM was paused, and the percentage that it spent in"
                + " garbage collection (GC).",
            "if the JVM pauses for seconds. Other members and clients then consider the member failed"
                + " (docs/runbooks/LongPauses.md).")
        .withSeries("paused " + POD_LEGEND, rate("jvm_pause_time_ms_sum") + " / 1000")
        .withSeries(
            "garbage collection " + POD_LEGEND,
            "sum by (pod) (" + rate("jvm_gc_collection_seconds_sum") + ")");
  }

  Panel cpuUsage() {
    return Panel.lineChart(
            "CPU usage",
            PanelUnit.COUNT,
            "The number of CPU cores that the ZooKeeper process uses.",
            "if the usage stays at the CPU limit of the container, because throttling delays requests.")
        .withSeries(POD_LEGEND, rateOfCounter("process_cpu_seconds_total"));
  }

  Panel openFiles() {
    return Panel.lineChart(
            "File descriptor usage",
            PanelUnit.SHARE,
            "Open file descriptors as a percentage of the limit. Each connection uses one.",
            "if the usage keeps growing. At the limit, clients cannot connect.")
        .withThresholdsOf("FileDescriptors", 0.01)
        .withSeries(
            POD_LEGEND,
            currentValue("open_file_descriptor_count")
                + " / "
                + currentValue("max_file_descriptor_count"));
  }

  Panel integrity() {
    return Panel.lineChart(
            "Data integrity",
            PanelUnit.COUNT,
            "Digest mismatches and failures of critical threads since the server started. A full snapshot"
                + " during writes causes harmless mismatches, and a restart of the leader may cause one error.",
            "if a value keeps rising (docs/runbooks/DataDivergence.md,"
                + " docs/runbooks/UnrecoverableError.md).")
        .withSeries(
            "digest mismatches " + POD_LEGEND,
            anyOf(counterNames("digest_mismatches_count"), INSTANT_QUERY))
        .withSeries(
            "unrecoverable errors " + POD_LEGEND,
            anyOf(counterNames("unrecoverable_error_count"), INSTANT_QUERY));
  }
}
