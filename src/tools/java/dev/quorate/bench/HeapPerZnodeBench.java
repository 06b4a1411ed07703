package dev.quorate.bench;

import dev.quorate.model.DataSize;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataTree;

/**
 * Measures the heap and snapshot space that ZooKeeper's data tree needs for each znode and watch,
 * beyond the bytes of paths and values. The constants of {@link DataSize} are these results,
 * rounded up.
 */
final class HeapPerZnodeBench implements Benchmark {
  private static final List<Integer> SIZES = List.of(10_000, 100_000, 1_000_000, 3_000_000);

  @Override
  public void measure(ResultTable resultTable) throws Exception {
    for (int znodes : SIZES) {
      measure(resultTable, znodes);
    }
  }

  private static void measure(ResultTable resultTable, int znodes)
      throws IOException, KeeperException {
    var tree = new DataTree();
    long empty = liveHeap();
    for (int i = 0; i < znodes; i++) {
      create(tree, TreeFiller.path(i));
    }
    long withZnodes = liveHeap();
    Watcher client = _ -> {};
    for (int i = 0; i < znodes; i++) {
      tree.getData(TreeFiller.path(i), new Stat(), client);
    }
    long withWatches = liveHeap();
    var snapshot = new DataOutputStream(OutputStream.nullOutputStream());
    tree.serialize(new BinaryOutputArchive(snapshot), "tree");
    long data = tree.cachedApproximateDataSize();
    var size = String.format(Locale.ROOT, "%,d znodes: ", znodes);
    resultTable.addRow(size + "heap per znode", divide(withZnodes - empty - data, znodes));
    resultTable.addRow(size + "heap per watch", divide(withWatches - withZnodes, znodes));
    resultTable.addRow(size + "snapshot per znode", divide(snapshot.size() - data, znodes));
  }

  private static void create(DataTree tree, String path) throws KeeperException {
    tree.createNode(
        path, new byte[TreeFiller.VALUE_BYTES], ZooDefs.Ids.OPEN_ACL_UNSAFE, 0, -1, 1, 1);
  }

  private static Samples divide(long bytes, int znodes) {
    return Samples.of("B", (double) bytes / znodes);
  }

  private static long liveHeap() {
    var memory = ManagementFactory.getMemoryMXBean();
    memory.gc();
    return memory.getHeapMemoryUsage().getUsed();
  }
}
