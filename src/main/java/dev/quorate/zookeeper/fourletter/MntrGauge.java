package dev.quorate.zookeeper.fourletter;

import java.util.List;

/**
 * The {@code mntr} metrics that Quorate uses. Which of them a server reports depends on its role,
 * so a missing value is meaningful: for example, only a leader reports synced followers.
 */
public enum MntrGauge {
  /** The number of voters in the configuration, not the size of a majority. */
  QUORUM_SIZE("quorum_size"),
  /** Leader only: the connected followers and observers. */
  LEARNERS("learners"),
  /** Leader only: the synced followers, including non-voting ones. */
  SYNCED_FOLLOWERS("synced_followers"),
  /**
   * Leader only: the synced followers that are not in the configuration, because they are joining
   * or were removed.
   */
  SYNCED_NON_VOTING_FOLLOWERS("synced_non_voting_followers"),
  /** Reported by the leader, and by a follower that is an observer master. */
  SYNCED_OBSERVERS("synced_observers"),
  /** Leader only: the sync requests that followers are waiting for. */
  PENDING_SYNCS("pending_syncs"),
  /** Leader only: milliseconds since it became the leader. */
  LEADER_UPTIME("leader_uptime"),
  /** Observer only: the ID of the server that it syncs from. */
  OBSERVER_MASTER_ID("observer_master_id"),
  /** Milliseconds since the server started serving. */
  UPTIME("uptime"),
  OUTSTANDING_REQUESTS("outstanding_requests"),
  /** Milliseconds, since the server started or its statistics were reset. */
  MIN_LATENCY("min_latency"),
  /** Milliseconds, since the server started or its statistics were reset. */
  AVG_LATENCY("avg_latency"),
  /** Milliseconds, since the server started or its statistics were reset. */
  MAX_LATENCY("max_latency"),
  PACKETS_RECEIVED("packets_received"),
  PACKETS_SENT("packets_sent"),
  NUM_ALIVE_CONNECTIONS("num_alive_connections"),
  GLOBAL_SESSIONS("global_sessions"),
  LOCAL_SESSIONS("local_sessions"),
  ZNODE_COUNT("znode_count"),
  WATCH_COUNT("watch_count"),
  EPHEMERALS_COUNT("ephemerals_count"),
  /** In bytes. */
  APPROXIMATE_DATA_SIZE("approximate_data_size"),
  OPEN_FILE_DESCRIPTOR_COUNT("open_file_descriptor_count"),
  MAX_FILE_DESCRIPTOR_COUNT("max_file_descriptor_count"),
  /** Elections that ended with this server as leader or follower. */
  ELECTION_COUNT("cnt_election_time", "election_time_count"),
  /** How often the server entered the LOOKING state. */
  LOOKING_COUNT("looking_count"),
  /** Leader only: how often it synced a follower with a full snapshot (SNAP). */
  SNAP_COUNT("snap_count"),
  /** Leader only: how often it synced a follower with only the missing transactions (DIFF). */
  DIFF_COUNT("diff_count"),
  /** Transactions whose digest differs between members, which means that the data has diverged. */
  DIGEST_MISMATCHES_COUNT("digest_mismatches_count"),
  AUTH_FAILED_COUNT("auth_failed_count"),
  CONNECTION_REJECTED("connection_rejected");

  private final String key;
  private final String prometheusKey;

  MntrGauge(String key) {
    this(key, key);
  }

  MntrGauge(String key, String prometheusKey) {
    this.key = key;
    this.prometheusKey = prometheusKey;
  }

  /**
   * Returns the metric's keys in the default and the Prometheus metrics provider, without the
   * {@code zk_} prefix.
   */
  List<String> keys() {
    return key.equals(prometheusKey) ? List.of(key) : List.of(key, prometheusKey);
  }
}
