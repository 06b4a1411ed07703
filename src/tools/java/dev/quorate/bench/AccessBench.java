package dev.quorate.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.tenant.acl.SubtreeRule;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.testing.SuperuserAccess;
import dev.quorate.testing.SyncGuard;
import dev.quorate.zookeeper.session.RequestFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/**
 * Compares the throughput of one ensemble with and without access records. The servers do not wait
 * for the disk, which would hide a difference.
 */
final class AccessBench implements Benchmark {
  private static final int ROUNDS = 6 * Integer.getInteger("quorate.bench.runs", 5);
  private static final int WARM_UP_ROUNDS = 8;
  private static final Duration SAMPLE = Duration.ofMillis(700);
  private static final int SUBTREES = 100;
  private static final int REVOKED_LOGINS = 100;
  private static final int CLIENTS = 10;
  private static final int IN_FLIGHT = 500;
  private static final int SESSION_TIMEOUT_MILLIS = 20_000;
  private static final String LEAF = "/services/instance";
  private static final byte[] VALUE = new byte[TreeFiller.VALUE_BYTES];

  /** A target is an upper limit, so this one applies to the reciprocal. */
  private static final PerformanceTarget TARGET =
      new PerformanceTarget("median ≥ 95 %", 1 / 95.0, samples -> 1 / samples.median());

  private final List<ZooKeeper> clients = new ArrayList<>();
  private final List<Load> loads =
      List.of(
          new Load(
              "reads",
              (client, path, done) ->
                  client.getData(path, false, (code, _, _, _, _) -> done.accept(code), null)),
          new Load(
              "writes",
              (client, path, done) ->
                  client.setData(path, VALUE, -1, (code, _, _, _) -> done.accept(code), null)));

  private boolean hasRecords;

  private interface Request {
    void send(ZooKeeper client, String path, IntConsumer onResult);
  }

  /** One kind of request, with its rate in each round. */
  private record Load(String name, Request request, List<Double> with, List<Double> without) {
    Load(String name, Request request) {
      this(name, request, new ArrayList<>(), new ArrayList<>());
    }

    void report(ResultTable table) {
      table.addRow(name + " without records", new Samples("1/s", without));
      table.addRow(name + " with records", new Samples("1/s", with));
      var ratios = IntStream.range(0, ROUNDS).mapToDouble(i -> 100 * with.get(i) / without.get(i));
      table.addRow(name + ": with / without", TARGET, Samples.of("%", ratios.toArray()));
    }
  }

  @Override
  public void measure(ResultTable table) throws Exception {
    var release = ZooKeeperDistribution.defaultRelease();
    try (var ensemble = BareEnsemble.of(release, 3, 0, SuperuserAccess.SETTING, "forceSync=no")) {
      ensemble
          .servers()
          .forEach(server -> SyncGuard.start(server, "-Xmx256m", "-XX:TieredStopAtLevel=4"));
      ensemble.servers().forEach(ensemble::awaitServing);
      try (var access = SuperuserAccess.to(ensemble.leader())) {
        createSubtrees(ensemble);
        for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
          boolean recordsFirst = round % 2 == 0;
          measureLoads(access, recordsFirst, round >= 0);
          measureLoads(access, !recordsFirst, round >= 0);
        }
      } finally {
        for (var client : clients) {
          client.close();
        }
      }
    }
    loads.forEach(load -> load.report(table));
    table.addNote(
        "%d protected subtrees, %d revoked logins, and %d clients with a password on three members."
            .formatted(SUBTREES, REVOKED_LOGINS, CLIENTS));
  }

  private void createSubtrees(BareEnsemble ensemble)
      throws IOException, KeeperException, InterruptedException {
    for (int i = 0; i < CLIENTS; i++) {
      var host = ensemble.servers().get(i % ensemble.servers().size()).host();
      clients.add(new ZooKeeper(host, SESSION_TIMEOUT_MILLIS, _ -> {}));
      clients.getLast().addAuthInfo("digest", ("owner" + i + ":password").getBytes(UTF_8));
    }
    for (int i = 0; i < SUBTREES; i++) {
      var owner = ownerOf(i);
      owner.create(top(i), VALUE, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
      owner.create(top(i) + "/services", VALUE, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      owner.create(top(i) + LEAF, VALUE, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
  }

  private void measureLoads(SuperuserAccess access, boolean withRecords, boolean counts)
      throws RequestFailedException, InterruptedException {
    if (hasRecords != withRecords) {
      setRecords(access, withRecords);
      hasRecords = withRecords;
      // The change has left work for the garbage collector and the compiler.
      measureRate(loads.getFirst().request());
    }
    for (var load : loads) {
      double rate = measureRate(load.request());
      if (counts) {
        (withRecords ? load.with() : load.without()).add(rate);
      }
    }
  }

  private static void setRecords(SuperuserAccess access, boolean withRecords)
      throws RequestFailedException {
    access.session().deleteRecursively("/zookeeper/quorate");
    if (!withRecords) {
      return;
    }
    for (int i = 0; i < SUBTREES; i++) {
      access.records().setRule(top(i), SubtreeRule.EVERYTHING);
    }
    for (int i = 0; i < REVOKED_LOGINS; i++) {
      access.revoke("x509:CN=former" + i);
    }
  }

  private double measureRate(Request request) throws InterruptedException {
    var random = new Random(1);
    var window = new Semaphore(IN_FLIGHT);
    var failures = new AtomicInteger();
    long requests = 0;
    long start = System.nanoTime();
    while (System.nanoTime() - start < SAMPLE.toNanos()) {
      window.acquire();
      int subtree = random.nextInt(SUBTREES);
      request.send(
          ownerOf(subtree),
          top(subtree) + LEAF,
          code -> {
            failures.addAndGet(code == 0 ? 0 : 1);
            window.release();
          });
      requests++;
    }
    window.acquire(IN_FLIGHT);
    if (failures.get() > 0) {
      throw new IllegalStateException(failures + " requests failed");
    }
    return requests * 1e9 / (System.nanoTime() - start);
  }

  private ZooKeeper ownerOf(int subtree) {
    return clients.get(subtree % CLIENTS);
  }

  private static String top(int subtree) {
    return "/application" + subtree;
  }
}
