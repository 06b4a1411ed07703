package dev.quorate.zookeeper.fourletter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.local.process.ZooKeeperProcess;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.zookeeper.fourletter.FourLetterResponse.Cause;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.CuratorWatcher;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.awaitility.Awaitility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Records the four-letter word responses of real servers in every state that a member can be in, as
 * input for the parser tests. It is not part of the build. Run it for a new minor version, or for a
 * release that responds differently:
 *
 * <pre>dev/record answers -Dquorate.version=3.10.0</pre>
 */
class AnswerRecorder {
  private static final String NOT_SERVING = "not currently serving";
  private static final String[] PROMETHEUS = {
    "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider",
    "metricsProvider.httpPort=0"
  };

  /** Short, because a state may end before all commands have been sent. */
  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(150);

  /** Long, because the machine may be busy. */
  private static final Duration LONG_TIMEOUT = Duration.ofSeconds(5);

  private final FourLetterClient fourLetterClient = new FourLetterClient(Duration.ofSeconds(1));

  static List<String> versions() {
    return List.of(ZooKeeperDistribution.DEFAULT_VERSION);
  }

  @ParameterizedTest
  @MethodSource("versions")
  void recordServingAndOutOfQuorum(String version) throws Exception {
    try (var ensemble = ensemble(version, 3, 1).start();
        var client = client(ensemble.servers().getFirst())) {
      writeSampleData(client);
      var leader = ensemble.leader();
      var follower = ensemble.serversWithMode("follower").getFirst();
      record(version, "leader", leader);
      record(version, "follower", follower);
      record(version, "observer", ensemble.server(101));

      ensemble.servers().stream()
          .filter(server -> server.id() < 101 && server != follower)
          .forEach(ZooKeeperProcess::kill);
      ensemble.awaitSrvrContains(follower, NOT_SERVING);
      ensemble.awaitSrvrContains(ensemble.server(101), NOT_SERVING);
      record(version, "out-of-quorum", follower);
      record(version, "observer-out-of-quorum", ensemble.server(101));
    }
  }

  @ParameterizedTest
  @MethodSource("versions")
  void recordServingWithPrometheusMetrics(String version) throws Exception {
    try (var ensemble = ensemble(version, 3, 1, PROMETHEUS).start();
        var client = client(ensemble.servers().getFirst())) {
      writeSampleData(client);
      record(version, "leader-prometheus", ensemble.leader());
      record(version, "follower-prometheus", ensemble.serversWithMode("follower").getFirst());
      record(version, "observer-prometheus", ensemble.server(101));
    }
  }

  @ParameterizedTest
  @MethodSource("versions")
  void recordFirstStartWithoutPeers(String version) throws Exception {
    try (var ensemble = ensemble(version, 3, 0)) {
      ensemble.server(1).start();
      ensemble.awaitSrvrContains(ensemble.server(1), NOT_SERVING);
      record(version, "first-start-alone", ensemble.server(1));
    }
  }

  @ParameterizedTest
  @MethodSource("versions")
  void recordReadOnlyWithoutPeers(String version) throws Exception {
    try (var ensemble = ensemble(version, 3, 0)) {
      ensemble.server(1).start("-Dreadonlymode.enabled=true");
      ensemble.awaitServing(ensemble.server(1));
      record(version, "read-only", ensemble.server(1));
    }
  }

  @ParameterizedTest
  @MethodSource("versions")
  void recordStandalone(String version) throws Exception {
    try (var ensemble = ensemble(version, 1, 0, "standaloneEnabled=true").start()) {
      record(version, "standalone", ensemble.server(1));
    }
  }

  @ParameterizedTest
  @MethodSource("versions")
  void recordShortAllowList(String version) throws Exception {
    try (var ensemble = ensemble(version, 1, 0, "4lw.commands.whitelist=srvr").start()) {
      record(version, "short-allow-list", ensemble.server(1));
    }
  }

  /** A wiped voter and a lagging voter wait for the third one, which alone has all the data. */
  @ParameterizedTest
  @MethodSource("versions")
  void recordWipedAndLaggingVoters(String version) throws Exception {
    try (var ensemble = ensemble(version, 3, 0).start()) {
      var complete = ensemble.leader();
      var wiped = ensemble.serversWithMode("follower").getFirst();
      var lagging = ensemble.serversWithMode("follower").getLast();
      lagging.kill();
      try (var client = client(complete)) {
        writeSampleData(client);
      }
      wiped.kill();
      complete.kill();
      wiped.wipeData();
      lagging.start();
      wiped.start();
      ensemble.awaitSrvrContains(wiped, NOT_SERVING);
      ensemble.awaitSrvrContains(lagging, NOT_SERVING);
      record(version, "wiped-voter-waiting", wiped);
      record(version, "lagging-voter-waiting", lagging);
    }
  }

  /**
   * While the server loads its database, the port accepts connections but nothing reads from them.
   */
  @ParameterizedTest
  @MethodSource("versions")
  void recordLoadingDatabase(String version) throws Exception {
    try (var ensemble = ensemble(version, 1, 0).start("-Xmx1g")) {
      var server = ensemble.server(1);
      try (var client = client(server)) {
        createManyZnodes(client);
      }
      server.kill();
      server.start("-Xmx1g");
      Awaitility.await()
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(5))
          .until(() ->
              hasCause(send(server, FourLetterCommand.SRVR, SHORT_TIMEOUT), Cause.READ_TIMEOUT));
      record(version, "loading", server, SHORT_TIMEOUT);
    }
  }

  private static boolean hasCause(FourLetterResponse fourLetterResponse, Cause cause) {
    return fourLetterResponse instanceof FourLetterResponse.Failed failed
        && failed.cause() == cause;
  }

  private static BareEnsemble ensemble(
      String version, int voters, int observers, String... settings) {
    return BareEnsemble.of(ZooKeeperDistribution.of(version), voters, observers, settings);
  }

  private static CuratorFramework client(ZooKeeperProcess server) {
    var address = server.host() + ":" + BareEnsemble.CLIENT_PORT;
    var client = CuratorFrameworkFactory.newClient(address, new RetryOneTime(100));
    client.start();
    return client;
  }

  /** Creates some znodes, an ephemeral znode and a watch, and writes enough for a digest. */
  private static void writeSampleData(CuratorFramework client) throws Exception {
    client.create().orSetData().forPath("/app", new byte[10]);
    client.create().withMode(CreateMode.EPHEMERAL).forPath("/lock");
    client.checkExists().usingWatcher((CuratorWatcher) _ -> {}).forPath("/app/config");
    for (int i = 0; i < 300; i++) {
      client.setData().forPath("/app", new byte[100]);
    }
  }

  private static void createManyZnodes(CuratorFramework client) throws Exception {
    for (int batch = 0; batch < 250; batch++) {
      List<CuratorOp> nodes = new ArrayList<>();
      for (int i = 0; i < 1000; i++) {
        nodes.add(client.transactionOp().create().forPath("/node-" + batch + "-" + i));
      }
      client.transaction().forOperations(nodes);
    }
  }

  private FourLetterResponse send(
      ZooKeeperProcess server, FourLetterCommand fourLetterCommand, Duration timeout) {
    return fourLetterClient.send(
        server.host(), BareEnsemble.CLIENT_PORT, fourLetterCommand, timeout);
  }

  private void record(String version, String state, ZooKeeperProcess server) throws Exception {
    record(version, state, server, LONG_TIMEOUT);
  }

  /** Records all commands in quick succession, because some states are short-lived. */
  private void record(String version, String state, ZooKeeperProcess server, Duration timeout)
      throws Exception {
    var folder = RecordedAnswers.FOLDER.resolve(version).resolve(state);
    Files.createDirectories(folder);
    for (var fourLetterCommand : FourLetterCommand.values()) {
      var answer =
          anonymize(RecordedAnswers.serialize(send(server, fourLetterCommand, timeout)), server);
      Files.writeString(
          folder.resolve(fourLetterCommand.text() + ".txt"), answer, StandardCharsets.UTF_8);
    }
    assertThat(folder).isNotEmptyDirectory();
  }

  /** Replaces this machine's addresses and directories with generic ones. */
  private static String anonymize(String answer, ZooKeeperProcess server) {
    var network = server.host().substring(0, server.host().lastIndexOf('.') + 1);
    Path folder = server.directory();
    return answer.replace(network, "127.0.0.").replace(folder.toString(), "");
  }
}
