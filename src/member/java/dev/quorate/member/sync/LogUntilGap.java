package dev.quorate.member.sync;

import java.io.IOException;
import org.apache.jute.Record;
import org.apache.zookeeper.server.persistence.TxnLog.TxnIterator;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;
import org.slf4j.LoggerFactory;

/** Reads a transaction log, and ends before the first possible gap that a learner would get. */
final class LogUntilGap implements TxnIterator {
  private final TxnIterator log;
  private final long learnerZxid;
  private final AppliedOrder order;

  LogUntilGap(TxnIterator log, long learnerZxid, AppliedOrder order) {
    this.log = log;
    this.learnerZxid = learnerZxid;
    this.order = order;
  }

  @Override
  public boolean next() throws IOException {
    long previous = log.getHeader().getZxid();
    if (!log.next()) {
      return false;
    }
    long next = log.getHeader().getZxid();
    if (next <= learnerZxid || order.areAdjacent(previous, next)) {
      return true;
    }
    LoggerFactory.getLogger(LogUntilGap.class)
        .info(
            "Not sending the transaction log after 0x{}, because it may have a gap before 0x{}",
            Long.toHexString(previous),
            Long.toHexString(next));
    return false;
  }

  @Override
  public TxnHeader getHeader() {
    return log.getHeader();
  }

  @Override
  public Record getTxn() {
    return log.getTxn();
  }

  @Override
  public TxnDigest getDigest() {
    return log.getDigest();
  }

  @Override
  public long getStorageSize() throws IOException {
    return log.getStorageSize();
  }

  @Override
  public void close() throws IOException {
    log.close();
  }
}
