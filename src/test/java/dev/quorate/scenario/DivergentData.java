package dev.quorate.scenario;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * Modifies a member's database so that the same last zxid has different data than on the other
 * members.
 */
public final class DivergentData {
  private static final String NEVER_WRITTEN = "/never-written";

  private DivergentData() {}

  /**
   * Adds a znode. ZooKeeper loads the result normally, because the database is consistent in
   * itself.
   */
  public static void addZnode(Path disk) throws IOException {
    apply(
        disk,
        OpCode.create,
        new CreateTxn(NEVER_WRITTEN, new byte[0], Ids.OPEN_ACL_UNSAFE, false, 1));
  }

  /** Changes the value of one znode and keeps the number of znodes. */
  static void changeValue(Path disk) throws IOException {
    apply(disk, OpCode.setData, new SetDataTxn("/", new byte[] {1}, 1));
  }

  private static void apply(Path disk, int type, Record change) throws IOException {
    var tree = new DataTree();
    var sessions = new ConcurrentHashMap<Long, Integer>();
    var files = new FileTxnSnapLog(disk.toFile(), disk.toFile());
    try {
      long last = files.restore(tree, sessions, (_, _, _) -> {});
      tree.processTxn(new TxnHeader(0, 0, last, 0, type), change);
      files.save(tree, sessions, true);
    } finally {
      files.close();
    }
  }
}
