package dev.quorate.backup.job;

import dev.quorate.backup.NewEpoch;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalLong;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.server.quorum.QuorumPeer;

/**
 * A server that tells whether it has seen every transaction. One that was away for too long gets
 * all data at once instead of those that it has missed, and one whose ensemble has gone back to a
 * backup would join two histories.
 */
final class FollowingPeer extends QuorumPeer {
  private final InstantSource clock;

  /** When a leader of its history was last heard; empty while it has no data of any. */
  private volatile Optional<Instant> heard;

  private volatile long connected;
  private volatile boolean isConnected;
  private volatile boolean hasMissed;
  private volatile OptionalLong beforeDisconnect = OptionalLong.empty();

  /**
   * @param heard when its data were complete; empty for a server that begins with nothing
   */
  FollowingPeer(Optional<Instant> heard, InstantSource clock) throws SaslException {
    this.heard = heard;
    this.clock = clock;
  }

  @Override
  public void setAcceptedEpoch(long epoch) throws IOException {
    if (heard.filter(time -> NewEpoch.beginsHistory(epoch, time)).isPresent()) {
      hasMissed = true;
      throw new IOException("the leader belongs to another history");
    }
    super.setAcceptedEpoch(epoch);
  }

  @Override
  public void setSyncMode(SyncMode mode) {
    if (heard.isPresent() && (mode == SyncMode.SNAP || mode == SyncMode.TRUNC)) {
      hasMissed = true;
    }
    super.setSyncMode(mode);
  }

  @Override
  public void setZabState(ZabState state) {
    boolean isNow = state == ZabState.BROADCAST;
    if (isNow && !isConnected) {
      connected = System.nanoTime();
    } else if (!isNow && isConnected) {
      heard = Optional.of(clock.instant());
      beforeDisconnect = received();
    }
    isConnected = isNow;
    super.setZabState(state);
  }

  /** Whether there are transactions that it has never seen. */
  boolean hasMissed() {
    return hasMissed;
  }

  /** For how long it has followed the same leader without a break. */
  Duration connected() {
    return isConnected ? Duration.ofNanos(System.nanoTime() - connected) : Duration.ZERO;
  }

  /**
   * The last committed transaction that continues the log, even while there is no leader; empty
   * before the first connection. An observer logs only committed transactions, and ZooKeeper has
   * flushed and applied all of them by the time it reports a disconnect.
   */
  OptionalLong received() {
    if (!isConnected) {
      return beforeDisconnect;
    }
    long zxid = getZkDb().getDataTreeLastProcessedZxid();
    return hasMissed ? beforeDisconnect : OptionalLong.of(zxid);
  }

  /** The last transaction that is committed; empty while it follows nobody. */
  OptionalLong committed() {
    var server = getActiveServer();
    return isConnected && server != null
        ? OptionalLong.of(server.getZKDatabase().getDataTreeLastProcessedZxid())
        : OptionalLong.empty();
  }
}
