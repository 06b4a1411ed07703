package dev.quorate.ensemble.state;

import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.ServerMode;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * What a ZooKeeper server reports about itself through the four-letter word commands {@code srvr},
 * {@code mntr} and {@code conf}.
 */
public sealed interface ServerFacts {
  /** The result of probing a server that has reached a connection limit, or is exiting. */
  Probed<ServerFacts> CLOSES_CONNECTIONS =
      Probed.unknown("the server closes new connections without a response");

  /**
   * Returns a copy without the values that change while the ensemble is idle: load, totals and the
   * counter part of the zxid. A large change of the data size stays visible.
   */
  default ServerFacts withoutVolatileFields() {
    return switch (this) {
      case NotServing _ -> this;
      case Serving serving ->
          new Serving(
              serving.mode(),
              serving.zxid() & Serving.EPOCH_MASK,
              serving.version(),
              serving.sync(),
              serving.config(),
              serving.load().map(Load::withOnlyCoarseSize),
              serving.totals().map(_ -> Totals.NONE),
              Timings.NONE,
              LogDirectory.DATA_DIR,
              serving.enforcesAccessRules());
    };
  }

  /**
   * The server responds but is not part of a quorum, because it is in leader election, loading data
   * or waiting.
   */
  record NotServing() implements ServerFacts {}

  /**
   * The server is serving requests.
   *
   * @param zxid the last transaction that it has processed
   * @param version the version from {@code srvr}, without the build information
   * @param sync the state of synchronization with the leader, from {@code mntr}
   * @param config the dynamic configuration that it has committed, from {@code conf}
   * @param totals statistics since the process started, from {@code mntr}
   */
  record Serving(
      ServerMode mode,
      long zxid,
      String version,
      Probed<Sync> sync,
      Probed<QuorumConfig> config,
      Probed<Load> load,
      Probed<Totals> totals,
      Timings timings,
      LogDirectory logDirectory,
      Probed<Boolean> enforcesAccessRules)
      implements ServerFacts {
    private static final long EPOCH_MASK = -1L << Integer.SIZE;

    /** Creates the facts of a server that reports no timings. */
    public Serving(
        ServerMode mode,
        long zxid,
        String version,
        Probed<Sync> sync,
        Probed<QuorumConfig> config,
        Probed<Load> load,
        Probed<Totals> totals) {
      this(
          mode,
          zxid,
          version,
          sync,
          config,
          load,
          totals,
          Timings.NONE,
          LogDirectory.DATA_DIR,
          Probed.unknown("not reported"));
    }

    public Serving withLogDirectory(LogDirectory logDirectory) {
      return new Serving(
          mode,
          zxid,
          version,
          sync,
          config,
          load,
          totals,
          timings,
          logDirectory,
          enforcesAccessRules);
    }

    public boolean hasSeparateLogDir() {
      return logDirectory == LogDirectory.SEPARATE;
    }

    /** Returns a copy with a different role and state in the quorum. */
    public Serving withQuorumState(
        ServerMode mode, Probed<Sync> sync, Probed<QuorumConfig> config) {
      return new Serving(
          mode,
          zxid,
          version,
          sync,
          config,
          load,
          totals,
          timings,
          logDirectory,
          enforcesAccessRules);
    }

    /**
     * The epoch of the last transaction. A leader shows the epoch of its own election as soon as it
     * is in the broadcast phase.
     */
    public long epoch() {
      return zxid >>> Integer.SIZE;
    }

    /**
     * Whether the server reports that it has finished synchronization and participates in the
     * quorum.
     */
    public boolean isInBroadcast() {
      return sync.ifKnown().map(Sync::inBroadcast).orElse(false);
    }
  }

  /** Where a server writes its transaction log. */
  enum LogDirectory {
    DATA_DIR,
    /** A dataLogDir that is not the dataDir. */
    SEPARATE,
    NOT_REPORTED;

    public static LogDirectory of(boolean isSeparate) {
      return isSeparate ? SEPARATE : DATA_DIR;
    }
  }

  /**
   * The state of synchronization.
   *
   * @param peerState for example {@code following - broadcast}
   * @param syncedFollowers on the leader: the synced followers, including non-voting ones
   * @param syncedNonVotingFollowers on the leader: the synced followers that have no vote
   * @param syncedObservers on the leader: the observers that are connected directly to it
   */
  record Sync(
      String peerState,
      OptionalLong syncedFollowers,
      OptionalLong syncedNonVotingFollowers,
      OptionalLong syncedObservers) {
    private static final String BROADCAST_SUFFIX = " - broadcast";

    /**
     * The state of a serving server that does not allow {@code mntr}. It is assumed to be synced,
     * because a server serves only once it has all of its leader's history.
     */
    public static final Sync ASSUMED_FROM_SERVING =
        new Sync(
            "serving" + BROADCAST_SUFFIX,
            OptionalLong.empty(),
            OptionalLong.empty(),
            OptionalLong.empty());

    /**
     * Whether the member is in the broadcast phase, which means that it has all of its leader's
     * history.
     */
    public boolean inBroadcast() {
      return peerState.endsWith(BROADCAST_SUFFIX);
    }
  }

  /**
   * Load statistics. Latencies are in milliseconds and cover the time since the server started.
   *
   * @param connections client connections to this server, excluding the probe's own
   * @param sessions global sessions of the whole ensemble, including those whose client is
   *     disconnected; empty if not reported
   * @param dataSize size in bytes of all znodes and their paths, roughly the size of a snapshot;
   *     empty if not reported
   * @param localSessions sessions that only this server knows ({@code localSessionsEnabled})
   */
  record Load(
      double averageLatency,
      double maximumLatency,
      long connections,
      OptionalLong sessions,
      long outstandingRequests,
      long znodes,
      long packetsReceived,
      long packetsSent,
      OptionalLong dataSize,
      long localSessions) {
    /** Below these sizes, the data has no noticeable effect on the duration of a change. */
    private static final int MIN_RELEVANT_ZNODES = 50_000;

    private static final int MIN_RELEVANT_BYTES = 50 << 20;

    private Load withOnlyCoarseSize() {
      long coarseZnodes = sizeClass(znodes / MIN_RELEVANT_ZNODES);
      var coarseBytes = OptionalLong.of(sizeClass(dataSize.orElse(0) / MIN_RELEVANT_BYTES));
      return new Load(0, 0, 0, OptionalLong.empty(), 0, coarseZnodes, 0, 0, coarseBytes, 0);
    }

    /** Keeps the two highest bits, so the result changes when the value has grown by up to half. */
    private static long sizeClass(long value) {
      long highest = Long.highestOneBit(value);
      return value & (highest | highest >> 1);
    }

    /** The total of global and local sessions on these servers; empty if none reports sessions. */
    public static OptionalLong totalSessions(List<Load> servers) {
      long local = servers.stream().mapToLong(Load::localSessions).sum();
      return servers.stream()
          .flatMapToLong(server -> server.sessions().stream())
          .map(global -> global + local)
          .max();
    }
  }

  /**
   * How long the server needs for its data, and how long it lets other servers take. All values are
   * in milliseconds, and empty if the server does not report them.
   *
   * @param snapshotMillis the average time to write a snapshot since the process started
   * @param loadMillis the average time to load the data from disk
   * @param initLimitMillis the effective {@code initLimit} × {@code tickTime}
   */
  record Timings(
      OptionalDouble snapshotMillis, OptionalDouble loadMillis, OptionalDouble initLimitMillis) {
    public static final Timings NONE =
        new Timings(OptionalDouble.empty(), OptionalDouble.empty(), OptionalDouble.empty());
  }

  /**
   * Statistics since the server process started. A value is empty if the metrics provider does not
   * report it.
   *
   * @param elections how often the server has looked for a leader, including once at startup
   * @param averageFsyncMillis the average time to fsync the transaction log, in milliseconds
   * @param digestMismatches the number of transactions after which its data differed from the
   *     leader's
   */
  record Totals(
      OptionalLong elections, OptionalDouble averageFsyncMillis, OptionalLong digestMismatches) {
    public static final Totals NONE =
        new Totals(OptionalLong.empty(), OptionalDouble.empty(), OptionalLong.empty());
  }
}
