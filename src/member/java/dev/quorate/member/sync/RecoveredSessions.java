package dev.quorate.member.sync;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.txn.CloseSessionTxn;
import org.apache.zookeeper.txn.DeleteTxn;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;
import org.slf4j.LoggerFactory;

/**
 * Closes all sessions at the start of a recovery. A client that kept its session would not notice
 * that its lock was among the lost writes.
 *
 * <p>This writes ordinary transactions in the epoch that the start script has reserved, so every
 * reader of the log gets the same data, and an interrupted attempt continues.
 */
final class RecoveredSessions {
  /** The version in all supported releases. A server ignores digests of a different version. */
  private static final int DIGEST_VERSION = 2;

  private final ZKDatabase database;
  private long zxid;

  private RecoveredSessions(ZKDatabase database, long epoch) {
    this.database = database;
    this.zxid = Math.max(database.getDataTreeLastProcessedZxid(), epoch << Integer.SIZE);
  }

  /** Does nothing once a leader was elected, because that changes the current epoch. */
  static void closeIfRequested(ZKDatabase database, Path snapshots) throws IOException {
    Path request = snapshots.resolve("recoveryEpoch");
    if (!Files.exists(request)) {
      return;
    }
    if (Arrays.equals(
        Files.readAllBytes(request), Files.readAllBytes(snapshots.resolve("currentEpoch")))) {
      new RecoveredSessions(database, Long.parseLong(Files.readAllLines(request).get(0)))
          .closeAll();
    }
    Files.delete(request);
  }

  private void closeAll() throws IOException {
    Set<Long> sessions = new TreeSet<>(database.getSessions());
    sessions.addAll(database.getSessionWithTimeOuts().keySet());
    Record close =
        ZooKeeperServer.isCloseSessionTxnEnabled()
            ? new CloseSessionTxn(Collections.emptyList())
            : null;
    for (long session : sessions) {
      // A single transaction with all paths could be too large to be read again.
      for (String path : database.getEphemerals(session)) {
        write(session, OpCode.delete, new DeleteTxn(path));
      }
      write(session, OpCode.closeSession, close);
    }
    database.commit();
    database.getSessionWithTimeOuts().clear();
    LoggerFactory.getLogger(RecoveredSessions.class)
        .info("Closed {} sessions from before the recovery", sessions.size());
  }

  private void write(long session, int type, Record txn) throws IOException {
    zxid++;
    TxnHeader header = new TxnHeader(session, 0, zxid, System.currentTimeMillis(), type);
    database.processTxn(header, txn, null);
    Request request = new Request(session, 0, type, header, txn, zxid);
    if (ZooKeeperServer.isDigestEnabled()) {
      request.setTxnDigest(new TxnDigest(DIGEST_VERSION, database.getDataTree().getTreeDigest()));
    }
    database.append(request);
    database.addCommittedProposal(request);
  }
}
