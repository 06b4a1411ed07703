package dev.quorate.testing;

import dev.quorate.model.quorum.HostName;
import dev.quorate.model.quorum.ServerLine;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.Stat;

/**
 * A session with exactly one server. Opening it is a write, so it sees all earlier writes that the
 * server will ever have.
 */
public final class MemberData implements AutoCloseable {
  private final CuratorFramework client;

  public MemberData(String address) {
    client =
        CuratorFrameworkFactory.builder()
            .connectString(HostName.withPort(address, ServerLine.CLIENT_PORT))
            .ensembleTracker(false)
            .retryPolicy(new RetryNTimes(8, 500))
            .build();
    client.start();
  }

  /** Creates a znode with children, each in its own transaction, and returns its path. */
  public String createChildren(int count) throws Exception {
    var parent = client.create().withMode(CreateMode.PERSISTENT_SEQUENTIAL).forPath("/parent-");
    for (int i = 0; i < count; i++) {
      client.create().idempotent().inBackground().forPath(parent + "/" + i);
    }
    Eventually.holds("all children", () -> countChildren(parent) == count);
    return parent;
  }

  /** Returns 0 if the znode is missing. */
  public int countChildren(String path) throws Exception {
    var stat = client.checkExists().forPath(path);
    return stat == null ? 0 : stat.getNumChildren();
  }

  /** Describes the value, ACL and metadata of every readable znode, by path. */
  public SortedMap<String, String> describeTree() throws Exception {
    var tree = new TreeMap<String, String>();
    describe("/", tree);
    // Each server writes this znode itself, with its own timestamp.
    tree.remove(ZooDefs.CONFIG_NODE);
    return tree;
  }

  private void describe(String path, SortedMap<String, String> tree) throws Exception {
    try {
      var stat = new Stat();
      int value = Arrays.hashCode(client.getData().storingStatIn(stat).forPath(path));
      tree.put(path, value + " " + client.getACL().forPath(path) + " " + stat);
      if (stat.getNumChildren() > 0) {
        for (var child : client.getChildren().forPath(path)) {
          describe(ZKPaths.makePath(path, child), tree);
        }
      }
    } catch (KeeperException.NoAuthException | KeeperException.NoNodeException e) {
      tree.put(path, e.code().name());
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
