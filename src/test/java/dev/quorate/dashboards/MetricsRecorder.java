package dev.quorate.dashboards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.ensemble.validation.context.VersionTable.ReleaseSeries;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.local.process.ZooKeeperProcess;
import dev.quorate.testing.BareEnsemble;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Records the {@code /metrics} responses of real servers, without the HELP lines, which only repeat
 * the names. It is not part of the build. Run it when a ZooKeeper version is added:
 *
 * <pre>dev/record metrics</pre>
 */
class MetricsRecorder {
  /** Finds the port in the log of the server's embedded web server, which binds any free port. */
  private static final Pattern PORT =
      Pattern.compile("Started (?:oejs\\.)?ServerConnector@\\w+\\{[^}]*\\}\\{[^}]*:(\\d+)\\}");

  static Stream<String> newestOfEachLine() {
    return ValidationTables.fromClasspath().versions().lines().stream()
        .map(ReleaseSeries::newest)
        .map(Object::toString);
  }

  @ParameterizedTest
  @MethodSource("newestOfEachLine")
  void recordsMetricsOfEveryRole(String version) throws Exception {
    try (var ensemble =
        BareEnsemble.of(
                ZooKeeperDistribution.of(version),
                3,
                1,
                "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider",
                "metricsProvider.httpPort=0",
                "metricsProvider.exportJvmInfo=true",
                "jvm.pause.monitor=true")
            .start()) {
      for (ZooKeeperProcess server : ensemble.servers()) {
        sendRequests(server);
      }
      record(version, "leader", ensemble.leader());
      record(version, "follower", ensemble.serversWithMode("follower").getFirst());
      record(version, "observer", ensemble.server(101));
    }
  }

  private static void sendRequests(ZooKeeperProcess server) throws Exception {
    var address = server.host() + ":" + BareEnsemble.CLIENT_PORT;
    try (var client = CuratorFrameworkFactory.newClient(address, new RetryOneTime(100))) {
      client.start();
      client.create().orSetData().forPath("/app", new byte[10]);
      client.getData().forPath("/app");
    }
  }

  private static void record(String version, String role, ZooKeeperProcess server)
      throws Exception {
    var folder = KnownMetrics.RECORDED_METRICS.resolve(version);
    Files.createDirectories(folder);
    String exposition =
        metrics(server)
            .lines()
            .filter(line -> !line.startsWith("# HELP "))
            .collect(Collectors.joining("\n", "", "\n"));
    Files.writeString(folder.resolve(role + ".txt"), exposition);
    assertThat(exposition).contains("\nznode_count ");
  }

  private static String metrics(ZooKeeperProcess server) throws IOException {
    var port = PORT.matcher(Files.readString(server.logFile()));
    assertThat(port.find()).as("the port in %s", server.logFile()).isTrue();
    var address = URI.create("http://127.0.0.1:%s/metrics".formatted(port.group(1)));
    try (var response = address.toURL().openStream()) {
      return new String(response.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
