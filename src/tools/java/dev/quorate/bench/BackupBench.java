package dev.quorate.bench;

import dev.quorate.backup.Folders;
import dev.quorate.backup.job.BackupJob;
import dev.quorate.backup.job.RestoreJob;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.model.job.BackupTask;
import dev.quorate.model.job.RestoreTask;
import dev.quorate.model.job.StoragePlace;
import dev.quorate.model.job.WantedData;
import dev.quorate.testing.BareEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.retry.RetryOneTime;

/** What a backup and a restore take, and what clients notice of a backup. */
final class BackupBench implements Benchmark {
  private static final List<Integer> MEGABYTES = List.of(10, 100, 1000);
  private static final int NODE_BYTES = 10_000;

  /** Each server remembers the last 500 transactions. */
  private static final int NODES_AT_ONCE = 5;

  private static final int ROUNDS = 3;
  private static final Map<String, String> SETTINGS =
      Map.of("tickTime", "1000", "initLimit", "60", "syncLimit", "20");

  @Override
  public void measure(Table table) throws Exception {
    for (int megabytes : MEGABYTES) {
      var folder = Files.createTempDirectory("backup-bench");
      try (var ensemble = ensemble(megabytes);
          var client = client(ensemble)) {
        fill(client, megabytes);
        measure(table, megabytes + " MB", ensemble, client, folder);
      } finally {
        Folders.delete(folder);
      }
    }
    table.note(
        "Nodes of %d random bytes. The servers, the backup and the client share the processors; the store is a folder."
            .formatted(NODE_BYTES));
  }

  private static BareEnsemble ensemble(int megabytes) {
    return BareEnsemble.of(ZooKeeperDistribution.usual(), 3, 0, "initLimit=60", "syncLimit=20")
        .start("-Xmx%dm".formatted(200 + 2 * megabytes));
  }

  private static CuratorFramework client(BareEnsemble ensemble) {
    var client =
        CuratorFrameworkFactory.newClient(
            ensemble.leader().host() + ":" + BareEnsemble.CLIENT_PORT, new RetryOneTime(1000));
    client.start();
    return client;
  }

  private static void fill(CuratorFramework client, int megabytes) throws Exception {
    var random = new Random(1);
    for (int i = 0; i < megabytes * 1_000_000 / NODE_BYTES / NODES_AT_ONCE; i++) {
      List<CuratorOp> nodes = new ArrayList<>();
      for (int j = 0; j < NODES_AT_ONCE; j++) {
        byte[] data = new byte[NODE_BYTES];
        random.nextBytes(data);
        nodes.add(client.transactionOp().create().forPath("/%d-%d".formatted(i, j), data));
      }
      client.transaction().forOperations(nodes);
    }
    client.create().forPath("/written");
  }

  private static void measure(
      Table table, String size, BareEnsemble ensemble, CuratorFramework client, Path folder)
      throws Exception {
    List<Duration> backups = new ArrayList<>();
    List<Duration> before = new ArrayList<>();
    List<Duration> meanwhile = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      var name = "round-" + round;
      var done = new AtomicBoolean();
      long start = System.nanoTime();
      var backup = Thread.ofPlatform().start(() -> backUp(name, ensemble, folder, done));
      meanwhile.addAll(writes(client, done::get));
      backup.join();
      var taken = Duration.ofNanos(System.nanoTime() - start);
      backups.add(taken);
      long end = System.nanoTime() + taken.toNanos();
      before.addAll(writes(client, () -> System.nanoTime() > end));
    }
    table.add(size + ": backup", Samples.millis(backups));
    table.add(size + ": restore", Samples.millis(List.of(restore(folder))));
    table.add(size + ": file", Samples.of("MB", fileMegabytes(folder)));
    table.add(size + ": write without a backup", Samples.millis(before));
    table.add(size + ": write during one", Samples.millis(meanwhile));
  }

  private static List<Duration> writes(CuratorFramework client, BooleanSupplier isOver)
      throws Exception {
    List<Duration> times = new ArrayList<>();
    while (!isOver.getAsBoolean()) {
      long start = System.nanoTime();
      client.setData().forPath("/written", new byte[100]);
      times.add(Duration.ofNanos(System.nanoTime() - start));
    }
    return times;
  }

  private static StoragePlace place(Path folder) {
    return new StoragePlace("zk", folder.toString(), null, null, null);
  }

  private static void backUp(String name, BareEnsemble ensemble, Path folder, AtomicBoolean done) {
    try {
      var servers =
          ensemble.servers().stream()
              .map(s -> "server.%d=%s:2888:3888:participant;%2$s:2181".formatted(s.id(), s.host()))
              .toList();
      var task =
          new BackupTask(
              name, "a/zk", "uid", null, null, servers, SETTINGS, place(folder), null, null);
      var address = ensemble.server(1).host().replaceFirst("\\d+$", "254");
      var work = Files.createTempDirectory(folder, "work");
      var result =
          new BackupJob(
                  task,
                  address,
                  Optional.empty(),
                  work,
                  Duration.ofMinutes(10),
                  InstantSource.system())
              .run();
      if (result.failure() != null) {
        throw new IllegalStateException(result.failure());
      }
      Folders.delete(work);
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    } finally {
      done.set(true);
    }
  }

  private static Duration restore(Path folder) throws IOException {
    var volume = Files.createTempDirectory(folder, "volume");
    var membership = Files.createTempDirectory(folder, "membership");
    var server = "server.1=127.0.0.1:2888:3888:participant;127.0.0.1:2181";
    Files.writeString(membership.resolve("servers"), server + "\n");
    var task =
        new RestoreTask(
            new WantedData(place(folder), null, null, false),
            server,
            volume.toString(),
            volume.toString(),
            membership.toString(),
            null);
    long start = System.nanoTime();
    new RestoreJob(
            task,
            Optional.empty(),
            Files.createTempDirectory(folder, "pod"),
            InstantSource.system())
        .run();
    return Duration.ofNanos(System.nanoTime() - start);
  }

  private static double fileMegabytes(Path folder) throws IOException {
    return Files.size(folder.resolve("zk/round-0.uid.snapshot.gz")) / 1e6;
  }
}
