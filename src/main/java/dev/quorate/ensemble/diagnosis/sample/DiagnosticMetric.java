package dev.quorate.ensemble.diagnosis.sample;

import dev.quorate.zookeeper.fourletter.MetricNames;
import dev.quorate.zookeeper.fourletter.MntrReport;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A metric from the {@code mntr} command that a diagnostic rule uses. Each constant has its name in
 * ZooKeeper's default metrics provider and, if different, in the Prometheus provider. {@link
 * MetricNames} supplies the names in other releases. Times are in milliseconds.
 */
public enum DiagnosticMetric {
  OUTSTANDING_REQUESTS("outstanding_requests"),
  PENDING_SYNCS("pending_syncs"),
  CONNECTIONS("num_alive_connections"),
  ZNODES("znode_count"),
  WATCHES("watch_count"),
  EPHEMERALS("ephemerals_count"),
  DATA_WATCHES_FIRED("sum_node_changed_watch_count", "node_changed_watch_count_sum"),
  CHILD_WATCHES_FIRED("sum_node_children_watch_count", "node_children_watch_count_sum"),
  DATA_BYTES("approximate_data_size"),
  OPEN_FILES("open_file_descriptor_count"),
  MOST_FILES("max_file_descriptor_count"),
  SNAP_SYNCS("snap_count"),
  /** Increases when the server starts, and each time that it loses its leader. */
  LEADER_SEARCHES("looking_count"),
  DIGEST_MISMATCHES("digest_mismatches_count"),
  UNRECOVERABLE_ERRORS("unrecoverable_error_count"),
  AUTH_FAILED("auth_failed_count"),
  ENSEMBLE_AUTH_FAILED("ensemble_auth_fail"),
  /**
   * From Quorate's extension, which only members with SASL load. Other members have no failures.
   */
  SASL_LOGIN_FAILURES(mntr ->
      OptionalDouble.of(
          firstAvailable(List.copyOf(MetricNames.inMntr("sasl_login_failures")))
              .apply(mntr)
              .orElse(0))),
  /** From Quorate's extension. It is 0 if the server does not have the metric. */
  SYNC_GUARD_ACTIVE(mntr -> OptionalDouble.of(mntr.value("sync_guard_active").orElse(0))),
  CONNECTIONS_REJECTED("connection_rejected"),
  CONNECTION_REQUESTS("connection_request_count"),
  SESSIONS_RESUMED("connection_revalidate_count"),
  SESSIONS_EXPIRED("stale_sessions_expired"),
  THROTTLED_OPERATIONS("throttled_ops"),
  THROTTLE_WAITS("request_throttle_wait_count"),
  LARGE_REQUESTS_REJECTED("large_requests_rejected"),
  LARGEST_RESPONSE("max_client_response_size"),
  LARGEST_PROPOSAL("max_proposal_size"),
  ELECTION_COUNT("cnt_election_time", "election_time_count"),
  ELECTION_TIME("sum_election_time", "election_time_sum"),
  FSYNC_COUNT("cnt_fsynctime", "fsynctime_count"),
  FSYNC_TIME("sum_fsynctime", "fsynctime_sum"),
  LOG_FLUSHES("cnt_sync_processor_queue_flush_time_ms", "sync_processor_queue_flush_time_ms_count"),
  APPLIED_WRITES("cnt_write_final_proc_time_ms", "write_final_proc_time_ms_count"),
  /** Includes the pings of clients. */
  ANSWERED_READS("cnt_read_final_proc_time_ms", "read_final_proc_time_ms_count"),
  BYTES_RECEIVED("bytes_received_count"),
  SNAPSHOT_COUNT("cnt_snapshottime", "snapshottime_count"),
  SNAPSHOT_TIME("sum_snapshottime", "snapshottime_sum"),
  SYNC_COUNT("cnt_follower_sync_time", "follower_sync_time_count"),
  SYNC_TIME("sum_follower_sync_time", "follower_sync_time_sum"),
  /** In seconds. */
  PROCESSOR_TIME("process_cpu_seconds_total"),
  PAUSE_COUNT("cnt_jvm_pause_time_ms", "jvm_pause_time_ms_count"),
  PAUSE_TIME("sum_jvm_pause_time_ms", "jvm_pause_time_ms_sum"),
  READ_COUNT("cnt_readlatency", "readlatency_count"),
  READ_P99("p99_readlatency", "readlatency{quantile=\"0.99\"}"),
  UPDATE_COUNT("cnt_updatelatency", "updatelatency_count"),
  UPDATE_P99("p99_updatelatency", "updatelatency{quantile=\"0.99\"}"),
  /**
   * The old generation, under its name in each garbage collector. The young generation does not
   * indicate heap pressure. With any other collector, the whole heap counts.
   */
  OLD_HEAP_USED(
      "jvm_memory_pool_bytes_used{pool=\"G1 Old Gen\"}",
      "jvm_memory_pool_bytes_used{pool=\"Tenured Gen\"}",
      "jvm_memory_pool_bytes_used{pool=\"PS Old Gen\"}",
      "jvm_memory_pool_bytes_used{pool=\"ZGC Old Generation\"}",
      "jvm_memory_pool_bytes_used{pool=\"Shenandoah Old Gen\"}",
      "jvm_memory_bytes_used{area=\"heap\"}"),
  OLD_HEAP_LARGEST(
      "jvm_memory_pool_bytes_max{pool=\"G1 Old Gen\"}",
      "jvm_memory_pool_bytes_max{pool=\"Tenured Gen\"}",
      "jvm_memory_pool_bytes_max{pool=\"PS Old Gen\"}",
      "jvm_memory_pool_bytes_max{pool=\"ZGC Old Generation\"}",
      "jvm_memory_pool_bytes_max{pool=\"Shenandoah Old Gen\"}",
      "jvm_memory_bytes_max{area=\"heap\"}"),
  /** The usage of the quota that is closest to its limit, in percent. */
  QUOTA_USED(mntr -> OptionalDouble.of(highestQuotaPercent(mntr)));

  @SuppressWarnings("ImmutableEnumChecker") // captures only an immutable list
  private final Function<MntrReport, OptionalDouble> reader;

  /**
   * Reads the first of the keys that has a value. The keys omit the prefix that {@code mntr} adds.
   */
  DiagnosticMetric(String... keys) {
    this(firstAvailable(Stream.of(keys).flatMap(key -> MetricNames.inMntr(key).stream()).toList()));
  }

  DiagnosticMetric(Function<MntrReport, OptionalDouble> reader) {
    this.reader = reader;
  }

  private static Function<MntrReport, OptionalDouble> firstAvailable(List<String> spellings) {
    return mntr ->
        spellings.stream()
            .map(mntr::value)
            .filter(OptionalDouble::isPresent)
            .findFirst()
            .orElse(OptionalDouble.empty());
  }

  OptionalDouble readFrom(MntrReport mntr) {
    return reader.apply(mntr);
  }

  /**
   * Computes the quota usage of the top-level znode that is closest to its limit. ZooKeeper's
   * metrics only have sums over all quotas below a top-level znode, and these sums still include
   * deleted quotas. Returns 0 if there is no quota. The result can exceed 100 if the limit is not
   * enforced.
   */
  private static double highestQuotaPercent(MntrReport mntr) {
    return Stream.of("quota_count", "quota_bytes")
        .flatMap(kind -> quotaPercentages(mntr, kind))
        .max(Comparator.naturalOrder())
        .orElse(0.0);
  }

  /**
   * A limit of -1 means no limit. Usually there is no other value, and the usage is then not
   * parsed.
   */
  private static Stream<Double> quotaPercentages(MntrReport mntr, String kind) {
    Map<String, Double> limits = mntr.valuesByKey(kind + "_limit_per_namespace");
    limits.values().removeIf(limit -> limit <= 0);
    if (limits.isEmpty()) {
      return Stream.of();
    }
    Map<String, Double> used = mntr.valuesByKey(kind + "_usage_per_namespace");
    return limits.entrySet().stream()
        .map(limit -> 100 * used.getOrDefault(limit.getKey(), 0.0) / limit.getValue());
  }
}
