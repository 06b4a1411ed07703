package dev.quorate.backup.subtree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.process.ProcessWaiter;
import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restores large subtrees, and the subtree of a real application, while a different client writes.
 */
@Tag("storage")
class SubtreeUnderLoadIT {
  /** The path in Debian's package {@code clickhouse-server}. */
  private static final String CLICKHOUSE = "/usr/sbin/clickhouse-server";

  @TempDir Path folder;

  /** Writes one request at a time. It fails on a lost connection, session or write. */
  private static final class OtherClient {
    private final ZooKeeper client;
    private final Queue<Long> nanos = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isStopped = new AtomicBoolean();
    private final FutureTask<Integer> writes;

    OtherClient(ArchivedEnsemble zk) throws Exception {
      zk.create("/other", 0);
      client = zk.connect();
      writes =
          new FutureTask<>(() -> {
            int version = 0;
            while (!isStopped.get()) {
              long start = System.nanoTime();
              version = client.setData("/other", new byte[100], version).getVersion();
              nanos.add(System.nanoTime() - start);
            }
            return version;
          });
      Thread.ofPlatform().daemon().start(writes);
    }

    /** Returns the 99th percentile in milliseconds since the previous call. */
    double takeP99() {
      Eventually.holds("enough writes", () -> nanos.size() > 500);
      var sorted = nanos.stream().sorted().toList();
      nanos.clear();
      return sorted.get(sorted.size() * 99 / 100) / 1e6;
    }

    int stopAndVerify() throws Exception {
      isStopped.set(true);
      int acknowledged = writes.get();
      assertThat(client.exists("/other", false).getVersion()).isEqualTo(acknowledged).isPositive();
      client.close();
      return acknowledged;
    }
  }

  private static Instant fillAndDelete(ArchivedEnsemble zk, int parents) throws Exception {
    zk.create("/big", 0);
    for (int i = 0; i < parents; i++) {
      var parent = zk.create("/big/" + i, 100);
      zk.client.multi(
          IntStream.range(0, 999)
              .mapToObj(child ->
                  Op.create(
                      parent + "/" + child,
                      new byte[100],
                      ZooDefs.Ids.OPEN_ACL_UNSAFE,
                      CreateMode.PERSISTENT))
              .toList());
    }
    var until = ArchivedEnsemble.now();
    for (int i = 0; i < parents; i++) {
      var parent = "/big/" + i;
      zk.client.multi(
          IntStream.range(0, 999).mapToObj(child -> Op.delete(parent + "/" + child, -1)).toList());
    }
    zk.deleteAll("/big");
    return until;
  }

  @Test
  void restoresOneHundredThousandZnodes(TestReporter reporter) throws Exception {
    try (var zk = new ArchivedEnsemble(folder, ArchivedEnsemble.DEFAULT_MAX_BUFFER)) {
      var until = fillAndDelete(zk, 100);
      var other = new OtherClient(zk);
      other.takeP99();
      double idle = other.takeP99();
      long start = System.nanoTime();

      var result = zk.restore("/big", until, false);

      double seconds = (System.nanoTime() - start) / 1e9;
      reporter.publishEntry(
          "100,000 znodes",
          "%.1f s; p99 of the other client %.1f ms, idle %.1f ms"
              .formatted(seconds, other.takeP99(), idle));
      other.stopAndVerify();
      assertThat(result.created()).as(result.message()).isEqualTo(100_001);
      assertThat(zk.client.getAllChildrenNumber("/big")).isEqualTo(100_000);
    }
  }

  @Test
  void restoreContinuesAfterTheLeaderIsKilled() throws Exception {
    try (var zk = new ArchivedEnsemble(folder, ArchivedEnsemble.DEFAULT_MAX_BUFFER)) {
      var until = fillAndDelete(zk, 20);
      var leader = zk.ensemble.leader();
      var killed = new CompletableFuture<Boolean>();
      zk.client.exists(
          "/big",
          _ -> {
            leader.kill();
            killed.complete(true);
          });

      var result = zk.restore("/big", until, false);

      assertThat(killed).isDone();
      assertThat(result.succeeded()).as(result.message()).isTrue();
      Eventually.holds("all znodes", () -> zk.client.getAllChildrenNumber("/big") == 20_000);
    }
  }

  @Test
  void clickHouseAcceptsInsertsAgainAfterItsPathIsRestored(TestReporter reporter) throws Exception {
    try (var zk = new ArchivedEnsemble(folder, ArchivedEnsemble.DEFAULT_MAX_BUFFER)) {
      var other = new OtherClient(zk);
      var host = zk.ensemble.server(1).host();
      var server = startClickHouse(host);
      try {
        awaitQuery(host, "SELECT 1", "1");
        for (var table : List.of("a", "b")) {
          assertThat(
                  query(
                      host,
                      "CREATE TABLE %s (n UInt32) ENGINE = ReplicatedMergeTree('/clickhouse/t', '%1$s') ORDER BY n"
                          .formatted(table)))
              .isEmpty();
        }
        for (int i = 1; i <= 5; i++) {
          awaitQuery(host, "INSERT INTO a VALUES (%d)".formatted(i), "");
        }
        awaitQuery(host, "SELECT sum(n) FROM b", "15");
        var until = ArchivedEnsemble.now();
        Eventually.holds(
            "the path is deleted", () -> ZKUtil.deleteRecursive(zk.client, "/clickhouse", 1000));
        assertThat(query(host, "INSERT INTO a VALUES (100)")).contains("Exception");
        ProcessWaiter.killAndAwait(server);

        var result = zk.restore("/clickhouse", until, false);

        assertThat(result.succeeded()).as(result.message()).isTrue();
        server = startClickHouse(host);
        awaitQuery(host, "INSERT INTO a VALUES (6)", "");
        awaitQuery(host, "SELECT sum(n) FROM b", "21");
        awaitQuery(host, "ALTER TABLE a ADD COLUMN m UInt8", "");
        awaitQuery(host, "SELECT count(m) FROM b", "6");
        reporter.publishEntry(
            "ClickHouse " + query(host, "SELECT version()"),
            "%s; the other client kept %d writes"
                .formatted(result.message(), other.stopAndVerify()));
      } finally {
        ProcessWaiter.killAndAwait(server);
      }
    }
  }

  private Process startClickHouse(String host) throws IOException {
    var config =
        Files.writeString(
            folder.resolve("config.xml"),
            """
            <yandex>
              <logger><console>1</console><level>warning</level></logger>
              <listen_host>%1$s</listen_host><http_port>8123</http_port><tcp_port>9000</tcp_port>
              <interserver_http_host>%1$s</interserver_http_host><interserver_http_port>9009</interserver_http_port>
              <path>%2$s/clickhouse/</path><mark_cache_size>5368709120</mark_cache_size>
              <zookeeper><node><host>%1$s</host><port>2181</port></node></zookeeper>
              <profiles><default/></profiles><quotas><default/></quotas>
              <users><default><password/><profile>default</profile><quota>default</quota>
                <networks><ip>127.0.0.0/8</ip></networks></default></users>
            </yandex>
            """
                .formatted(host, folder));
    return new ProcessBuilder(CLICKHOUSE, "--config-file=" + config)
        .redirectErrorStream(true)
        .redirectOutput(Path.of("target", "clickhouse.log").toFile())
        .start();
  }

  private static void awaitQuery(String host, String sql, String expected) {
    Eventually.passes(() -> assertThat(query(host, sql)).isEqualTo(expected));
  }

  private static String query(String host, String sql) throws InterruptedException {
    try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      var request =
          HttpRequest.newBuilder(URI.create("http://%s:8123/".formatted(host)))
              .timeout(Duration.ofSeconds(30))
              .POST(HttpRequest.BodyPublishers.ofString(sql))
              .build();
      return http.send(request, HttpResponse.BodyHandlers.ofString()).body().strip();
    } catch (IOException e) {
      return "no response: " + e;
    }
  }
}
