package dev.quorate.facts;

import dev.quorate.model.QuorumConfig;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** What a ZooKeeper server says about itself. */
public sealed interface ServerFacts {

  /** The same without what moves while nothing happens: load, and transactions in their epoch. */
  default ServerFacts steady() {
    return switch (this) {
      case NotServing _ -> this;
      case Serving(var mode, var zxid, var version, var sync, var config, var load, var totals) ->
          new Serving(
              mode,
              zxid & Serving.EPOCH,
              version,
              sync,
              config,
              load.map(_ -> Load.NONE),
              totals.map(_ -> Totals.NONE));
    };
  }

  /** The process answers, but is not part of a quorum: electing, loading, or waiting. */
  record NotServing() implements ServerFacts {}

  /**
   * The server serves.
   *
   * @param zxid last transaction it has processed
   * @param version as {@code srvr} prints it, without the build
   * @param sync how far it is with its leader, from {@code mntr}
   * @param config the membership it has committed, from {@code conf}
   * @param totals how it has fared since its process began, from {@code mntr}
   */
  record Serving(
      Mode mode,
      long zxid,
      String version,
      Probed<Sync> sync,
      Probed<QuorumConfig> config,
      Probed<Load> load,
      Probed<Totals> totals)
      implements ServerFacts {
    private static final long EPOCH = -1L << Integer.SIZE;

    /** Of the last transaction; a leader has that of its own election as soon as it broadcasts. */
    public long epoch() {
      return zxid >>> Integer.SIZE;
    }

    /** Whether it says that it takes part in the quorum, and is past its synchronisation. */
    public boolean isInBroadcast() {
      return sync.ifKnown().map(Sync::inBroadcast).orElse(false);
    }
  }

  /** The part that a serving member plays; ZooKeeper decides it, not the specification. */
  enum Mode {
    LEADER,
    FOLLOWER,
    OBSERVER,
    STANDALONE,
    READ_ONLY
  }

  /**
   * Progress of synchronisation.
   *
   * @param peerState for example {@code following - broadcast}
   * @param syncedFollowers on the leader: followers in sync, including those without a vote
   * @param syncedNonVotingFollowers on the leader: those of them that have no vote
   * @param syncedObservers on the leader: observers that it feeds itself
   */
  record Sync(
      String peerState,
      OptionalLong syncedFollowers,
      OptionalLong syncedNonVotingFollowers,
      OptionalLong syncedObservers) {
    private static final String BROADCAST = " - broadcast";

    /**
     * Of a server that may not be asked: it serves only once it has all of its leader's history.
     */
    public static final Sync BY_ITS_WORD =
        new Sync(
            "serving" + BROADCAST,
            OptionalLong.empty(),
            OptionalLong.empty(),
            OptionalLong.empty());

    /** Whether this member takes part in normal operation: it has all of its leader's history. */
    public boolean inBroadcast() {
      return peerState.endsWith(BROADCAST);
    }
  }

  /**
   * Load figures; latencies in milliseconds since the server started.
   *
   * @param connections of clients to this server, without the one that asked
   * @param sessions global sessions of the whole ensemble, with those whose client is not
   *     connected; empty when the server does not tell
   * @param data bytes of all nodes and their names, about as many as a snapshot has; likewise
   * @param localSessions that only this server knows ({@code localSessionsEnabled})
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
      OptionalLong data,
      long localSessions) {
    private static final Load NONE =
        new Load(0, 0, 0, OptionalLong.empty(), 0, 0, 0, 0, OptionalLong.empty(), 0);

    /** Of a server without local sessions. */
    @SuppressWarnings("checkstyle:ParameterNumber") // one for each other component
    public Load(
        double averageLatency,
        double maximumLatency,
        long connections,
        OptionalLong sessions,
        long outstandingRequests,
        long znodes,
        long packetsReceived,
        long packetsSent,
        OptionalLong data) {
      this(
          averageLatency,
          maximumLatency,
          connections,
          sessions,
          outstandingRequests,
          znodes,
          packetsReceived,
          packetsSent,
          data,
          0);
    }

    /** Global and local sessions of all these servers; empty when none reports sessions. */
    public static OptionalLong allSessions(List<Load> servers) {
      long local = servers.stream().mapToLong(Load::localSessions).sum();
      return servers.stream()
          .flatMapToLong(server -> server.sessions().stream())
          .map(global -> global + local)
          .max();
    }
  }

  /**
   * How a server has fared since its process began. A figure that its metrics provider does not
   * report is empty.
   *
   * @param elections how often it has looked for a leader, once for its start
   * @param fsync milliseconds that writing its log to disk took, on average
   * @param digestMismatches transactions after which its data was not the leader's
   */
  record Totals(OptionalLong elections, OptionalDouble fsync, OptionalLong digestMismatches) {
    public static final Totals NONE =
        new Totals(OptionalLong.empty(), OptionalDouble.empty(), OptionalLong.empty());
  }
}
