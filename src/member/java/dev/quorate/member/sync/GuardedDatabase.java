package dev.quorate.member.sync;

import java.io.IOException;
import java.util.Iterator;
import java.util.function.BooleanSupplier;
import org.apache.jute.OutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.server.DataTree.ProcessTxnResult;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.TxnLogProposalIterator;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.persistence.TxnLog.TxnIterator;
import org.apache.zookeeper.server.quorum.Leader.Proposal;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;
import org.slf4j.LoggerFactory;

/**
 * A database that offers learners only a history without gaps. A server that catches up by SNAP or
 * TRUNC does not log what it had missed. As a leader or observer master, ZooKeeper would later send
 * that log as if it were complete.
 *
 * <p>Here the log ends at the gap. ZooKeeper's {@code LearnerHandler} then finds that it does not
 * reach the transactions in memory, and sends a snapshot instead.
 */
final class GuardedDatabase extends ZKDatabase {
  private final AppliedOrder order = new AppliedOrder();

  private final BooleanSupplier withholdsSnapshots;

  GuardedDatabase(FileTxnSnapLog files, BooleanSupplier withholdsSnapshots) {
    super(files);
    this.withholdsSnapshots = withholdsSnapshots;
  }

  @Override
  public long loadDataBase() throws IOException {
    long loaded = super.loadDataBase();
    RecoveredSessions.closeIfRequested(this, snapLog.getSnapDir().toPath());
    return Math.max(loaded, getDataTreeLastProcessedZxid());
  }

  /** ZooKeeper calls this to send a snapshot. The learner keeps its files, and tries again. */
  @Override
  public void serializeSnapshot(OutputArchive learner) throws IOException, InterruptedException {
    if (withholdsSnapshots.getAsBoolean()) {
      throw new IOException("Not sending a snapshot, because this member is quarantined");
    }
    super.serializeSnapshot(learner);
  }

  @Override
  public Iterator<Proposal> getProposalsFromTxnLog(long learnerZxid, long sizeLimit) {
    // ZooKeeper still decides whether the log is small enough to send.
    Iterator<Proposal> unguarded = super.getProposalsFromTxnLog(learnerZxid, sizeLimit);
    if (!unguarded.hasNext()) {
      return unguarded;
    }
    ((TxnLogProposalIterator) unguarded).close();
    try {
      TxnIterator log = snapLog.readTxnLog(learnerZxid, false);
      // Autopurge may have deleted the first file meanwhile.
      if (log.getHeader() != null && log.getHeader().getZxid() <= learnerZxid) {
        return new TxnLogProposalIterator(new LogUntilGap(log, learnerZxid, order));
      }
      log.close();
    } catch (IOException e) {
      LoggerFactory.getLogger(GuardedDatabase.class).warn("Cannot read the transaction log", e);
    }
    return TxnLogProposalIterator.EMPTY_ITERATOR;
  }

  @Override
  public ProcessTxnResult processTxn(TxnHeader header, Record txn, TxnDigest digest) {
    order.add(header.getZxid());
    return super.processTxn(header, txn, digest);
  }

  /** Transactions that are replayed from disk bypass {@link #processTxn}. */
  @Override
  public void addCommittedProposal(Request request) {
    order.add(request.zxid);
    super.addCommittedProposal(request);
  }

  /** ZooKeeper calls this at the start of a SNAP or TRUNC sync. */
  @Override
  public void clear() {
    order.clear();
    super.clear();
  }

  /**
   * Empties the log in memory. Before 3.9.4, it lacks the transactions that commit during a TRUNC
   * sync, like the log on disk.
   */
  @Override
  public boolean truncateLog(long zxid) throws IOException {
    boolean truncated = super.truncateLog(zxid);
    logLock.writeLock().lock();
    try {
      committedLog.clear();
      minCommittedLog = 0;
      maxCommittedLog = 0;
    } finally {
      logLock.writeLock().unlock();
    }
    return truncated;
  }
}
