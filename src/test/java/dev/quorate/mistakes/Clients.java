package dev.quorate.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Eventually;
import dev.quorate.testing.MemberModes;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * Anonymous ZooKeeper clients of the servers in a namespace. Their sessions are short, because a
 * rolling restart waits for connected clients.
 */
@SuppressWarnings("try") // ZooKeeper.close throws InterruptedException.
record Clients(KubernetesClient kubernetes) {
  private static final int ZNODES = 20;
  private static final int SESSION_MILLIS = 10_000;

  /** Waits until a server has acknowledged the path with its children. */
  void write(String path) {
    var operations = new ArrayList<>(List.of(create(path)));
    for (int i = 0; i < ZNODES; i++) {
      operations.add(create(path + "/" + i));
    }
    Eventually.passes(() -> {
      try (var session = connect(servers().firstEntry().getValue())) {
        if (session.exists(path, false) == null) {
          session.multi(operations);
        }
      }
    });
  }

  private static Op create(String path) {
    return Op.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
  }

  /**
   * Fails if a server shows only a part of what {@link #write} has written.
   *
   * @return whether any server has served the client
   */
  boolean assertAllDataOrNoService(String path) throws IOException, InterruptedException {
    boolean isServed = false;
    for (var server : servers().entrySet()) {
      var count = countChildren(server.getValue(), path);
      count.ifPresent(
          n -> assertThat(n).as("znodes in %s on %s", path, server.getKey()).isEqualTo(ZNODES));
      isServed |= count.isPresent();
    }
    return isServed;
  }

  /** Waits for service, but fails immediately if a server lacks data. */
  void awaitAllData(String path) throws IOException, InterruptedException {
    assertAllDataOrNoService(path);
    Eventually.holds("clients are served", () -> assertAllDataOrNoService(path));
  }

  /** Returns empty if the server does not accept both a write and a read. */
  private static Optional<Integer> countChildren(String address, String path)
      throws IOException, InterruptedException {
    try (var session = connect(address)) {
      session.setData(path, new byte[0], -1);
      return Optional.of(session.getChildren(path, false).size());
    } catch (KeeperException e) {
      return e.code() == KeeperException.Code.NONODE ? Optional.of(0) : Optional.empty();
    }
  }

  static ZooKeeper connect(String address) throws IOException {
    return new ZooKeeper(address + ":2181", SESSION_MILLIS, _ -> {});
  }

  /** Returns the addresses of the servers that say that they serve, by pod name. */
  SortedMap<String, String> servers() {
    SortedMap<String, String> servers = new TreeMap<>();
    for (var pod : kubernetes.pods().list().getItems()) {
      String address = pod.getStatus().getPodIP();
      if (address != null && !MemberModes.modeAt(address).equals(MemberModes.NONE)) {
        servers.put(pod.getMetadata().getName(), address);
      }
    }
    return servers;
  }
}
