package dev.quorate.zookeeper.znode;

import dev.quorate.zookeeper.session.RequestFailedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.jute.Record;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.ByteBufferInputStream;
import org.apache.zookeeper.txn.CheckVersionTxn;
import org.apache.zookeeper.txn.MultiTxn;

/**
 * A transaction that changes nothing and asks the log archive pods to upload at once. The pods
 * observe every transaction, so the request needs no connection to them. Once it is archived, it
 * also proves that the archive has all earlier transactions.
 */
public final class LogUploadRequest {
  /** This znode always exists, and applications have no reason to check its version. */
  private static final String PATH = Quotas.quotaZookeeper;

  private LogUploadRequest() {}

  /** Commits the request, and returns the ID of its session. */
  public static long send(TreeSession session) throws RequestFailedException {
    return session
        .connection()
        .call(client -> {
          client.multi(List.of(Op.check(PATH, -1)));
          return client.getSessionId();
        });
  }

  /** Returns whether a committed transaction is such a request. */
  public static boolean matches(Record transaction) {
    if (!(transaction instanceof MultiTxn multi)
        || multi.getTxns().size() != 1
        || multi.getTxns().getFirst().getType() != ZooDefs.OpCode.check) {
      return false;
    }
    var check = new CheckVersionTxn();
    try {
      ByteBufferInputStream.byteBuffer2Record(
          ByteBuffer.wrap(multi.getTxns().getFirst().getData()), check);
    } catch (IOException _) {
      return false;
    }
    return PATH.equals(check.getPath());
  }
}
