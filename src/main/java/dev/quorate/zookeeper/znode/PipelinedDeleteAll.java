package dev.quorate.zookeeper.znode;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.cli.CliException;
import org.apache.zookeeper.cli.CliWrapperException;
import org.apache.zookeeper.cli.DeleteAllCommand;

/**
 * The shell's {@code deleteall PATH}. ZooKeeper's own waits for one response per znode while it
 * lists the subtree, which is slow through a tunnel.
 */
final class PipelinedDeleteAll extends DeleteAllCommand {
  /** Leaves most of the server's request queue to other clients. */
  private static final int BATCH_SIZE = 250;

  private final String root;

  PipelinedDeleteAll(String root) {
    this.root = root;
  }

  @Override
  public boolean exec() throws CliException {
    try {
      for (var batch :
          listSubtree().reversed().stream().gather(Gatherers.windowFixed(BATCH_SIZE)).toList()) {
        delete(batch);
      }
      return false;
    } catch (KeeperException | InterruptedException e) {
      throw new CliWrapperException(e);
    }
  }

  private void delete(List<String> paths) throws CliException, InterruptedException {
    try {
      zk.multi(paths.stream().map(path -> Op.delete(path, -1)).toList());
    } catch (KeeperException e) {
      // The error of a multi request has no path.
      throw new CliException("Failed to delete all of %s: %s".formatted(root, e.getMessage()), e);
    }
  }

  /** Returns parents before their children. */
  private List<String> listSubtree() throws KeeperException {
    var paths = new ArrayList<>(List.of(root));
    for (int listed = 0; listed < paths.size(); ) {
      var responses =
          paths.subList(listed, Math.min(paths.size(), listed + BATCH_SIZE)).stream()
              .map(path -> ZnodeBrowser.send(zk, new ZnodeBrowser.Query(path, true)))
              .toList();
      for (var pending : responses) {
        var response = pending.join();
        if (response.code() != KeeperException.Code.OK.intValue()) {
          throw KeeperException.create(KeeperException.Code.get(response.code()), response.path());
        }
        response.children().forEach(child -> paths.add(response.path() + "/" + child));
      }
      listed += responses.size();
    }
    return paths;
  }
}
