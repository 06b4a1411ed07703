package dev.quorate.backup.job;

import dev.quorate.backup.format.EpochChangeCheck;
import dev.quorate.backup.format.ObservedDatabase;
import dev.quorate.model.quorum.HistoryEpochs;
import dev.quorate.zookeeper.znode.LogUploadRequest;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import javax.security.sasl.SaslException;
import org.apache.jute.Record;
import org.apache.zookeeper.common.X509Exception;
import org.apache.zookeeper.common.X509Util;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * The quorum peer of a backup observer, which detects whether it has missed transactions, so that
 * the log archive gets no unnoticed gap. A peer that was disconnected for too long receives a
 * snapshot instead of the missed transactions. A peer whose ensemble was restored from a backup
 * would mix two histories: the transactions from before and after the restore. A leader can also
 * have a gap in its own log, which ends either with an epoch ({@link EpochChangeCheck}) or within
 * one.
 */
final class GapDetectingPeer extends QuorumPeer {
  /**
   * ZooKeeper aborts a sync if the zxids jump within an epoch, and then requests the same log
   * again.
   */
  private static final int MAX_FAILED_SYNCS = 3;

  private static final int TLS_PROBE_TIMEOUT_MILLIS = 2000;

  private final EpochChangeCheck epochChanges;
  private final AtomicInteger unfinishedSyncs = new AtomicInteger();
  private final InstantSource clock;
  private final boolean savesSnapshots;

  /** When the peer last had contact with a leader of its history; empty while it has no data. */
  private volatile Optional<Instant> lastContact;

  /** Recent times at which this process was running and connected to its current leader. */
  private final NavigableSet<Instant> connectedTimes = new ConcurrentSkipListSet<>();

  private volatile boolean isConnected;

  /** Why the sync with a leader has left a gap; null if it has not. */
  private volatile String syncGap;

  private volatile boolean followsSwitchToTls;
  private volatile long requestedZxid;
  private volatile OptionalLong zxidAtDisconnect = OptionalLong.empty();

  /**
   * Creates the peer.
   *
   * @param lastContact when its data was last up to date; empty for a peer that starts without data
   */
  GapDetectingPeer(Optional<Instant> lastContact, InstantSource clock, boolean savesSnapshots)
      throws SaslException {
    this.lastContact = lastContact;
    this.clock = clock;
    this.epochChanges = new EpochChangeCheck(clock);
    this.savesSnapshots = savesSnapshots;
  }

  @Override
  public void setTxnFactory(FileTxnSnapLog files) {
    try {
      super.setTxnFactory(
          savesSnapshots ? files : new LogWithoutSnapshots(files.getSnapDir().getParentFile()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Skips the snapshot that ZooKeeper writes after it has received the leader's data. */
  private static final class LogWithoutSnapshots extends FileTxnSnapLog {
    LogWithoutSnapshots(File dataDir) throws IOException {
      super(dataDir, dataDir);
    }

    @Override
    public File save(DataTree tree, ConcurrentHashMap<Long, Integer> sessions, boolean sync) {
      return getSnapDir();
    }
  }

  /**
   * Replaces ZooKeeper's new, empty database with one that notices each {@link LogUploadRequest}.
   */
  @Override
  public void setZKDatabase(ZKDatabase database) {
    super.setZKDatabase(
        new ObservedDatabase(getTxnFactory(), epochChanges) {
          @Override
          public DataTree.ProcessTxnResult processTxn(
              TxnHeader header, Record transaction, TxnDigest digest) {
            var result = super.processTxn(header, transaction, digest);
            if (LogUploadRequest.matches(transaction)) {
              requestedZxid = header.getZxid();
            }
            return result;
          }
        });
  }

  /** Returns the zxid of the last {@link LogUploadRequest}; 0 if there was none. */
  long requestedZxid() {
    return requestedZxid;
  }

  /**
   * The next epoch counts as an ordinary election, or each election in the first minutes of an
   * ensemble would leave a gap. If a new history has that epoch, the sync mode or the first digest
   * shows it.
   */
  @Override
  public void setAcceptedEpoch(long epoch) throws IOException {
    if (lastContact.filter(time -> HistoryEpochs.mayBeNewHistory(epoch, time)).isPresent()
        && epoch > getAcceptedEpoch() + 1) {
      syncGap =
          "the leader has a different data history, which happens after a restore, a recovery or an empty start";
      throw new IOException(syncGap);
    }
    super.setAcceptedEpoch(epoch);
  }

  @Override
  public void setSyncMode(SyncMode mode) {
    if (lastContact.isPresent() && (mode == SyncMode.SNAP || mode == SyncMode.TRUNC)) {
      syncGap = "the leader cannot send the transactions that follow the archived ones";
    } else if (mode == SyncMode.DIFF && unfinishedSyncs.getAndIncrement() >= MAX_FAILED_SYNCS) {
      syncGap = "the sync from the leader's transaction log has failed repeatedly";
    }
    super.setSyncMode(mode);
  }

  @Override
  public void setZabState(ZabState state) {
    boolean isBroadcasting = state == ZabState.BROADCAST;
    if (isBroadcasting && !isConnected) {
      connectedTimes.clear();
      unfinishedSyncs.set(0);
    } else if (!isBroadcasting && isConnected) {
      lastContact = Optional.of(clock.instant());
      zxidAtDisconnect = lastReceivedZxid();
      reloadCertificates();
    }
    isConnected = isBroadcasting;
    super.setZabState(state);
  }

  ObservedDatabase database() {
    return (ObservedDatabase) getZkDb();
  }

  /**
   * Makes the next connection read the certificate files again. ZooKeeper's own file watcher does
   * not notice when the kubelet updates a mounted Secret.
   */
  void reloadCertificates() {
    tlsContext().close();
  }

  private X509Util tlsContext() {
    try {
      var getter = QuorumPeer.class.getDeclaredMethod("getX509Util");
      getter.setAccessible(true);
      return (X509Util) getter.invoke(this);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot access ZooKeeper's TLS context", e);
    }
  }

  /** Makes the peer change to TLS if the only voter returns from a restart with TLS. */
  void followSwitchToTls() {
    followsSwitchToTls = true;
  }

  /** ZooKeeper calls this before each connection. */
  @Override
  public boolean isSslQuorum() {
    boolean hasLostLeader = !isConnected && zxidAtDisconnect.isPresent();
    if (followsSwitchToTls && hasLostLeader && !super.isSslQuorum()) {
      setSslQuorum(getVotingView().values().stream().anyMatch(this::acceptsTls));
    }
    return super.isSslQuorum();
  }

  private boolean acceptsTls(QuorumServer voter) {
    var address = voter.electionAddr.getOne();
    try (var socket = tlsContext().createSSLSocket()) {
      socket.setSoTimeout(TLS_PROBE_TIMEOUT_MILLIS);
      socket.connect(
          new InetSocketAddress(address.getHostString(), address.getPort()),
          TLS_PROBE_TIMEOUT_MILLIS);
      socket.startHandshake();
      return true;
    } catch (IOException | X509Exception _) {
      return false;
    }
  }

  /** Returns whether the peer has missed transactions, or cannot rule that out. */
  boolean hasGap() {
    return findGap().isPresent();
  }

  /** Returns the reason for {@link #hasGap}. */
  Optional<String> findGap() {
    return Optional.ofNullable(syncGap).or(epochChanges::findGap);
  }

  /**
   * Returns the time of the latest call since which the peer has followed the same leader for the
   * margin; the epoch if there is none. Other times prove nothing, because a process that was
   * paused notices only afterward that it has lost its leader.
   */
  Instant confirmConnection(Duration margin) {
    if (!isConnected) {
      return Instant.EPOCH;
    }
    var now = clock.instant();
    connectedTimes.add(now);
    var confirmed =
        Objects.requireNonNullElse(connectedTimes.floor(now.minus(margin)), Instant.EPOCH);
    connectedTimes.headSet(confirmed).clear();
    return confirmed;
  }

  /**
   * Returns the zxid of the last committed transaction that continues the log, even while there is
   * no leader; empty before the first connection. An observer logs only committed transactions, and
   * ZooKeeper has flushed and applied all of them by the time it reports a disconnect.
   */
  OptionalLong lastReceivedZxid() {
    // ZooKeeper starts to apply the leader's log before it reports the connection.
    if (!isConnected && epochChanges.findGap().isEmpty()) {
      return zxidAtDisconnect;
    }
    long zxid = getZkDb().getDataTreeLastProcessedZxid();
    return syncGap != null ? zxidAtDisconnect : OptionalLong.of(epochChanges.limitToVerified(zxid));
  }

  /**
   * Returns the zxid of the last committed transaction; empty while the peer follows no leader, or
   * transactions before it may be missing.
   */
  OptionalLong lastCommittedZxid() {
    var server = getActiveServer();
    if (!isConnected || server == null) {
      return OptionalLong.empty();
    }
    long zxid = server.getZKDatabase().getDataTreeLastProcessedZxid();
    return epochChanges.limitToVerified(zxid) == zxid
        ? OptionalLong.of(zxid)
        : OptionalLong.empty();
  }
}
