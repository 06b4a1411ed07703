package dev.quorate.cli.cluster;

import dev.quorate.model.quorum.ServerMode;
import dev.quorate.zookeeper.fourletter.SrvrReport.Latency;
import java.util.OptionalDouble;

/**
 * The current state of a member, as it reports through {@code srvr} and {@code conf}.
 *
 * @param connections the client connections, excluding the one of this query
 * @param data the bytes of snapshots, including the transaction log if that has no separate volume
 * @param log the bytes of the transaction log; equal to {@code data} if both share a directory
 */
public record LiveMember(
    ServerMode mode,
    long zxid,
    Latency latency,
    long connections,
    long outstanding,
    OptionalDouble data,
    OptionalDouble log) {
  private static final int COUNTER_BITS = 32;

  public boolean isLeader() {
    return mode == ServerMode.LEADER || mode == ServerMode.STANDALONE;
  }

  /** Returns the epoch of the last transaction that the member has processed. */
  public long epoch() {
    return zxid >>> COUNTER_BITS;
  }

  /** Returns whether nothing has been written since the leader was elected. */
  public boolean isAtEpochStart() {
    return zxid == epoch() << COUNTER_BITS;
  }

  /** Returns how many transactions this member lags behind another member of the same epoch. */
  public long transactionsBehind(LiveMember other) {
    return Math.max(0, other.zxid - zxid);
  }
}
