package dev.quorate.model.quorum;

/** The current mode of a serving server. ZooKeeper decides it, not the spec. */
public enum ServerMode {
  LEADER,
  /**
   * Also reported by a server that follows the leader without being in the dynamic configuration.
   */
  FOLLOWER,
  OBSERVER,
  STANDALONE,
  /** Not part of a quorum, and serving reads to clients that accept read-only mode. */
  READ_ONLY
}
