package dev.quorate.bench;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.local.process.ZooKeeperProcess;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.testing.SyncGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.ToDoubleFunction;
import org.apache.zookeeper.ClientCnxn;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.slf4j.LoggerFactory;

/**
 * Compares a rolling restart of a large ensemble under load with and without a protection from
 * ZOOKEEPER-2846. The two ensembles take turns. They run without the operator, whose fixed waits
 * would hide a difference.
 */
final class SyncGuardBench {
  private static final int RUNS = Integer.getInteger("quorate.bench.runs", 5);
  private static final int ZNODES = Integer.getInteger("quorate.bench.znodes", 1_000_000);
  private static final int WRITES_PER_SECOND = 200;
  private static final int SESSION_TIMEOUT_MILLIS = 40_000;

  /** Replaces the options of test servers with those of members. */
  private static final String[] JVM_OPTIONS = {
    "-Xms1400m",
    "-Xmx1400m",
    "-XX:-UseSerialGC",
    "-XX:+UseG1GC",
    "-XX:TieredStopAtLevel=4",
    "-XX:CompileCommand=dontinline,org.apache.zookeeper.server.DataTree::serializeNode*",
    "-XX:CompileCommand=dontinline,org.apache.jute.BinaryOutputArchive::write*"
  };

  private record Run(Duration time, Duration pause, long snapshots, int writes) {}

  private SyncGuardBench() {}

  static void measureGuard(ResultTable table) throws Exception {
    compare(new Variant("sync guard", "0.33", SyncGuard::start), table);
  }

  static void measureSetting(ResultTable table) throws Exception {
    compare(new Variant("snapshotSizeFactor=-1", "-1", ZooKeeperProcess::start), table);
  }

  private static void compare(Variant protection, ResultTable table) throws Exception {
    ((Logger) LoggerFactory.getLogger(ClientCnxn.class)).setLevel(Level.ERROR);
    try (protection;
        var plain = new Variant("unprotected", "0.33", ZooKeeperProcess::start)) {
      var variants = List.of(plain, protection);
      writeSnapshots(variants);
      variants.forEach(Variant::start);
      for (int run = 0; run < RUNS; run++) {
        for (var variant : run % 2 == 0 ? variants : variants.reversed()) {
          variant.measureRestart();
        }
      }
      variants.forEach(variant -> variant.report(table));
    }
    table.addNote("%d znodes, and %d writes a second.".formatted(ZNODES, WRITES_PER_SECOND));
  }

  private static void writeSnapshots(List<Variant> variants) throws IOException, KeeperException {
    var tree = new DataTree();
    var value = new byte[TreeFiller.VALUE_BYTES];
    for (int i = 0; i < ZNODES; i++) {
      tree.createNode(TreeFiller.path(i), value, ZooDefs.Ids.OPEN_ACL_UNSAFE, 0, -1, i + 1, 0);
    }
    tree.lastProcessedZxid = ZNODES;
    var servers = variants.stream().flatMap(v -> v.ensemble.servers().stream()).toList();
    var first = servers.getFirst().dataDirectory().toFile();
    var snapshot = new FileTxnSnapLog(first, first).save(tree, new ConcurrentHashMap<>(), true);
    for (var server : servers.subList(1, servers.size())) {
      var folder = Files.createDirectories(server.dataDirectory().resolve("version-2"));
      Files.copy(snapshot.toPath(), folder.resolve(snapshot.getName()));
    }
  }

  private static final class Variant implements AutoCloseable {
    private final String name;
    private final BiConsumer<ZooKeeperProcess, String[]> launcher;
    private final BareEnsemble ensemble;
    private final List<Run> runs = new ArrayList<>();
    private final Random random = new Random(1);
    private final AtomicInteger writes = new AtomicInteger();

    Variant(String name, String sizeFactor, BiConsumer<ZooKeeperProcess, String[]> launcher) {
      this.name = name;
      this.launcher = launcher;
      ensemble =
          BareEnsemble.of(
              ZooKeeperDistribution.defaultRelease(),
              3,
              0,
              "snapshotSizeFactor=" + sizeFactor,
              "tickTime=2000",
              "initLimit=30",
              "preAllocSize=65536",
              "autopurge.purgeInterval=1",
              "fastleader.minNotificationInterval=50");
    }

    void start() {
      ensemble.servers().forEach(server -> launcher.accept(server, JVM_OPTIONS));
      awaitAllServing();
    }

    void measureRestart() throws IOException, InterruptedException {
      var hosts = ensemble.servers().stream().map(ZooKeeperProcess::host).toList();
      var client = new ZooKeeper(String.join(",", hosts), SESSION_TIMEOUT_MILLIS, _ -> {});
      try (var writer = new FastFailoverWriter(hosts);
          var load = Executors.newSingleThreadScheduledExecutor()) {
        writes.set(0);
        var _ =
            load.scheduleAtFixedRate(
                () -> write(client), 0, 1000 / WRITES_PER_SECOND, TimeUnit.MILLISECONDS);
        BenchAwait.until("the load", () -> writes.get() > WRITES_PER_SECOND);
        runs.add(restartAll(writer));
        LoggerFactory.getLogger(SyncGuardBench.class).info("{}: {}", name, runs.getLast());
      } finally {
        client.close();
      }
    }

    private Run restartAll(FastFailoverWriter writer) throws IOException {
      var order = new ArrayList<>(ensemble.serversWithMode("follower"));
      order.add(ensemble.leader());
      long snapshots = countSnapshotSyncs();
      writer.awaitWrite();
      writes.set(0);
      var start = Instant.now();
      for (var server : order) {
        server.kill();
        // A loading server accepts connections, and would hold the clients that look for a leader.
        int before = writes.get();
        BenchAwait.until("the load", () -> writes.get() > before + WRITES_PER_SECOND / 10);
        writer.awaitWrite();
        launcher.accept(server, JVM_OPTIONS);
        awaitAllServing();
        writer.awaitWrite();
      }
      return new Run(
          Duration.between(start, Instant.now()),
          writer.longestPause(start),
          countSnapshotSyncs() - snapshots,
          writes.get());
    }

    private void write(ZooKeeper client) {
      client.setData(
          TreeFiller.path(random.nextInt(ZNODES)),
          new byte[TreeFiller.VALUE_BYTES],
          -1,
          (code, _, _, _) -> writes.addAndGet(code == 0 ? 1 : 0),
          null);
    }

    private void awaitAllServing() {
      BenchAwait.untilWithSlowPolling(
          "two followers", () -> ensemble.serversWithMode("follower").size() == 2);
    }

    private long countSnapshotSyncs() throws IOException {
      long count = 0;
      for (var server : ensemble.servers()) {
        try (var lines = Files.lines(server.logFile())) {
          count += lines.filter(line -> line.contains("Getting a snapshot")).count();
        }
      }
      return count;
    }

    void report(ResultTable table) {
      table.addRow(name + ": rolling restart", samples("ms", run -> run.time().toNanos() / 1e6));
      table.addRow(name + ": longest pause", samples("ms", run -> run.pause().toNanos() / 1e6));
      table.addRow(name + ": syncs from a snapshot", samples("", run -> (double) run.snapshots()));
      table.addRow(name + ": acknowledged writes", samples("", Run::writes));
    }

    private Samples samples(String unit, ToDoubleFunction<Run> figure) {
      return Samples.of(unit, runs.stream().mapToDouble(figure).toArray());
    }

    @Override
    public void close() {
      ensemble.close();
    }
  }
}
