package dev.quorate.bench;

import dev.quorate.backup.Directories;
import dev.quorate.backup.job.BackupJob;
import dev.quorate.backup.job.RestoreJob;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.model.job.BackupTask;
import dev.quorate.model.job.RestoreParameters;
import dev.quorate.model.job.RestoreTask;
import dev.quorate.model.job.StorageLocation;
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

/**
 * Measures how long a backup and a restore take for several data sizes, and how a backup affects
 * the write latency of a client.
 */
final class BackupBench implements Benchmark {
  private static final List<Integer> DATA_SIZES_MB = List.of(10, 100, 1000);
  private static final int ZNODE_BYTES = 10_000;

  /** Kept small, because each server holds the last 500 transactions in memory. */
  private static final int ZNODES_PER_TRANSACTION = 5;

  private static final int ROUNDS = 3;
  private static final Map<String, String> SETTINGS =
      Map.of("tickTime", "1000", "initLimit", "60", "syncLimit", "20");

  @Override
  public void measure(ResultTable resultTable) throws Exception {
    for (int megabytes : DATA_SIZES_MB) {
      var directory = Files.createTempDirectory("backup-bench");
      try (var ensemble = startEnsemble(megabytes);
          var client = startClient(ensemble)) {
        fill(client, megabytes);
        measure(resultTable, megabytes + " MB", ensemble, client, directory);
      } finally {
        Directories.deleteRecursively(directory);
      }
    }
    resultTable.addNote(
        ("Each znode has %d random bytes. The servers, the backup and the client share the CPUs."
                + " The backup storage is a local directory.")
            .formatted(ZNODE_BYTES));
  }

  private static BareEnsemble startEnsemble(int megabytes) {
    return BareEnsemble.of(
            ZooKeeperDistribution.defaultRelease(), 3, 0, "initLimit=60", "syncLimit=20")
        .start("-Xmx%dm".formatted(200 + 2 * megabytes));
  }

  private static CuratorFramework startClient(BareEnsemble ensemble) {
    var client =
        CuratorFrameworkFactory.newClient(
            ensemble.leader().host() + ":" + BareEnsemble.CLIENT_PORT, new RetryOneTime(1000));
    client.start();
    return client;
  }

  private static void fill(CuratorFramework client, int megabytes) throws Exception {
    var random = new Random(1);
    for (int i = 0; i < megabytes * 1_000_000 / ZNODE_BYTES / ZNODES_PER_TRANSACTION; i++) {
      List<CuratorOp> operations = new ArrayList<>();
      for (int j = 0; j < ZNODES_PER_TRANSACTION; j++) {
        byte[] data = new byte[ZNODE_BYTES];
        random.nextBytes(data);
        operations.add(client.transactionOp().create().forPath("/%d-%d".formatted(i, j), data));
      }
      client.transaction().forOperations(operations);
    }
    client.create().forPath("/written");
  }

  private static void measure(
      ResultTable resultTable,
      String size,
      BareEnsemble ensemble,
      CuratorFramework client,
      Path directory)
      throws Exception {
    List<Duration> backups = new ArrayList<>();
    List<Duration> writesWithoutBackup = new ArrayList<>();
    List<Duration> writesDuringBackup = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      var name = "round-" + round;
      var done = new AtomicBoolean();
      long start = System.nanoTime();
      var backup = Thread.ofPlatform().start(() -> backUp(name, ensemble, directory, done));
      writesDuringBackup.addAll(measureWrites(client, done::get));
      backup.join();
      var backupTime = Duration.ofNanos(System.nanoTime() - start);
      backups.add(backupTime);
      long end = System.nanoTime() + backupTime.toNanos();
      writesWithoutBackup.addAll(measureWrites(client, () -> System.nanoTime() > end));
    }
    resultTable.addRow(size + ": backup", Samples.millis(backups));
    resultTable.addRow(size + ": restore", Samples.millis(List.of(measureRestore(directory))));
    resultTable.addRow(size + ": file size", Samples.of("MB", fileMegabytes(directory)));
    resultTable.addRow(size + ": write without a backup", Samples.millis(writesWithoutBackup));
    resultTable.addRow(size + ": write during a backup", Samples.millis(writesDuringBackup));
  }

  private static List<Duration> measureWrites(CuratorFramework client, BooleanSupplier shouldStop)
      throws Exception {
    List<Duration> times = new ArrayList<>();
    while (!shouldStop.getAsBoolean()) {
      long start = System.nanoTime();
      client.setData().forPath("/written", new byte[100]);
      times.add(Duration.ofNanos(System.nanoTime() - start));
    }
    return times;
  }

  private static StorageLocation storageLocation(Path directory) {
    return new StorageLocation("zk", directory.toString(), null, null, null);
  }

  private static void backUp(
      String name, BareEnsemble ensemble, Path directory, AtomicBoolean done) {
    try {
      var servers =
          ensemble.servers().stream()
              .map(s -> "server.%d=%s:2888:3888:participant;%2$s:2181".formatted(s.id(), s.host()))
              .toList();
      var task =
          new BackupTask(
              name,
              "a/zk",
              "uid",
              null,
              null,
              servers,
              SETTINGS,
              storageLocation(directory),
              null,
              null);
      var address = ensemble.server(1).host().replaceFirst("\\d+$", "254");
      var work = Files.createTempDirectory(directory, "work");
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
      Directories.deleteRecursively(work);
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    } finally {
      done.set(true);
    }
  }

  private static Duration measureRestore(Path directory) throws IOException {
    var volume = Files.createTempDirectory(directory, "volume");
    var membership = Files.createTempDirectory(directory, "membership");
    var server = "server.1=127.0.0.1:2888:3888:participant;127.0.0.1:2181";
    Files.writeString(membership.resolve("servers"), server + "\n");
    var task =
        new RestoreTask(
            new RestoreParameters(storageLocation(directory), null, null, false),
            server,
            volume.toString(),
            volume.toString(),
            membership.toString(),
            null);
    long start = System.nanoTime();
    new RestoreJob(
            task,
            Optional.empty(),
            Files.createTempDirectory(directory, "pod"),
            InstantSource.system(),
            Thread::sleep)
        .run();
    return Duration.ofNanos(System.nanoTime() - start);
  }

  private static double fileMegabytes(Path directory) throws IOException {
    return Files.size(directory.resolve("zk/round-0.uid.snapshot.gz")) / 1e6;
  }
}
