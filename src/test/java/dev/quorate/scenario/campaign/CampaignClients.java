package dev.quorate.scenario.campaign;

import static dev.quorate.scenario.EnsembleTestBase.ZK;
import static org.apache.zookeeper.CreateMode.PERSISTENT_SEQUENTIAL;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.EndState;
import dev.quorate.scenario.MemberQueries;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.scenario.load.SessionProbe;
import dev.quorate.scenario.load.WritePause;
import dev.quorate.testing.MemberData;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The clients of one sequence. They stop during intended outages, and remember all their writes.
 */
final class CampaignClients implements AutoCloseable {
  /** Longer than that of other tests, because several sequences share the machine. */
  private static final Duration PAUSE = Duration.ofMillis(400);

  private final CampaignPlatform cluster;
  private final MemberQueries members;
  private final List<ClientLoad> loads = new ArrayList<>();
  private final List<WritePause> pauses = new ArrayList<>();
  private Instant startedAt;

  CampaignClients(CampaignPlatform cluster) {
    this.cluster = cluster;
    this.members = new MemberQueries(cluster.client(), ZK);
  }

  void start() throws Exception {
    var load = ClientLoad.start(members::addresses, PAUSE);
    loads.add(load);
    startedAt = Instant.now();
    cluster.await("a write", () -> load.acknowledged() > 0);
  }

  /** Faults may end sessions, but must break no other guarantee. */
  void stop() throws Exception {
    try (var load = loads.getLast()) {
      awaitWrite();
      pauses.addAll(load.writePauses(startedAt));
      load.stopAndVerify().assertDataGuaranteesKept();
    }
  }

  /** Records the write pauses while the clients are stopped, until the result is closed. */
  AutoCloseable measureOutage() {
    var probe = new SessionProbe(() -> members.addresses().values());
    return () -> {
      probe.close();
      pauses.addAll(probe.pauses());
    };
  }

  List<WritePause> pauses() {
    return List.copyOf(pauses);
  }

  /** Waits until the running clients have made another write. */
  void awaitWrite() {
    var load = loads.getLast();
    int before = load.acknowledged();
    cluster.await("another write", () -> load.acknowledged() > before);
  }

  void assertNoWriteIsLost() {
    loads.forEach(load -> assertThat(load.findLostWrites()).isEmpty());
  }

  /** Repeats the comparison, because an expiring session or the operator can write meanwhile. */
  void assertAllMembersHaveTheSameData() {
    cluster.await(() -> {
      var addresses = members.addresses();
      var reference = addresses.pollFirstEntry();
      var expected = describeTree(reference.getValue());
      for (var member : addresses.entrySet()) {
        assertThat(EndState.differences(expected, describeTree(member.getValue())))
            .as("differences between the data of %s and %s", reference.getKey(), member.getKey())
            .isEmpty();
      }
    });
  }

  private static SortedMap<String, Object> describeTree(String address) throws Exception {
    try (var data = new MemberData(address)) {
      return new TreeMap<>(data.describeTree());
    }
  }

  void forgetWrites() {
    loads.clear();
  }

  /** Returns the path of a new znode. */
  String writeOnce() throws Exception {
    var client = members.connect();
    try {
      return client.create("/once-", new byte[0], OPEN_ACL_UNSAFE, PERSISTENT_SEQUENTIAL);
    } finally {
      client.close();
    }
  }

  boolean exists(String path) throws Exception {
    var client = members.connect();
    try {
      return client.exists(path, false) != null;
    } finally {
      client.close();
    }
  }

  @Override
  public void close() {
    for (int i = 0; i < loads.size(); i++) {
      loads.get(i).close();
      loads.get(i).saveHistory(cluster.folder().resolve("clients-%d.txt".formatted(i)));
    }
  }
}
