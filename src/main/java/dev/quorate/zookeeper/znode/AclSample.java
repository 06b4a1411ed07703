package dev.quorate.zookeeper.znode;

import dev.quorate.zookeeper.fourletter.ParsedResponse;
import dev.quorate.zookeeper.session.AnonymousSession;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * What the ACLs of the root and of the top-level znodes show to a client without a login. Deeper
 * znodes are not read, because listing a large znode is expensive for the server.
 *
 * @param withSasl the znodes whose ACL has a {@code sasl} entry
 * @param denied the znodes whose ACL such a client may not read
 */
public record AclSample(List<String> withSasl, List<String> denied) {
  /** The number of top-level znodes that are read. */
  public static final int MAX_ZNODES = 100;

  /** Reads the sample from one server. */
  public static ParsedResponse<AclSample> read(String host, int port, Duration timeout) {
    return AnonymousSession.read(host, port, timeout, "the ACLs", AclSample::read);
  }

  private static AclSample read(ZooKeeper client) throws KeeperException, InterruptedException {
    List<String> withSasl = new ArrayList<>();
    List<String> denied = new ArrayList<>();
    Queue<String> paths = new ArrayDeque<>(List.of("/"));
    for (String path = paths.poll(); path != null; path = paths.poll()) {
      try {
        if (client.getACL(path, null).stream()
            .anyMatch(e -> e.getId().getScheme().equals("sasl"))) {
          withSasl.add(path);
        }
        if (path.equals("/")) {
          client.getChildren(path, false).stream()
              .sorted()
              .limit(MAX_ZNODES)
              .forEach(child -> paths.add("/" + child));
        }
      } catch (KeeperException.NoAuthException _) {
        denied.add(path);
      } catch (KeeperException.NoNodeException _) {
        // The znode was deleted in the meantime.
      }
    }
    return new AclSample(withSasl, denied);
  }
}
