package dev.quorate.backup.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.format.Directories;
import dev.quorate.backup.format.TxnLogFiles;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.backup.task.ArchiveBacklog;
import dev.quorate.backup.task.BackupTask;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.model.job.RestoreParameters;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.job.StorageLocation;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.testing.Eventually;
import dev.quorate.zookeeper.session.CuratorZooKeeperAdmin;
import dev.quorate.zookeeper.session.Login;
import dev.quorate.zookeeper.session.Timeouts;
import dev.quorate.zookeeper.znode.LogUploadRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a log archive pod, here a JVM next to a real server, uploads every transaction that it
 * has received.
 */
@Tag("storage")
class LogArchiveJobIT {
  private static final Duration NEVER = Duration.ofDays(1);
  private static final int WRITES = 200;

  /** Creating this file advances the clock of the pod by an hour, as a pause of its node does. */
  private static final String PAUSE_FILE = "paused";

  @TempDir Path folder;
  private BareEnsemble ensemble;
  private CuratorFramework client;
  private Process pod;

  /** The arguments are the servers' hosts, a directory, and the upload interval. */
  static final class LogPod {
    private LogPod() {}

    public static void main(String[] args) throws Exception {
      var hosts = List.of(args[0].split(",", -1));
      var folder = Path.of(args[1]);
      Directories.deleteRecursively(folder.resolve("work"));
      InstantSource clock =
          () ->
              Instant.now()
                  .plus(Duration.ofHours(Files.exists(folder.resolve(PAUSE_FILE)) ? 1 : 0));
      new LogArchiveJob(
              task(hosts, folder),
              hosts.getFirst().replaceFirst("\\d+$", "253"),
              Optional::empty,
              Files.createDirectory(folder.resolve("work")),
              Duration.ofMinutes(1),
              Duration.parse(args[2]),
              new LogArchiveProgress(clock))
          .runUntilTerminated();
    }
  }

  static BackupTask task(List<String> hosts, Path folder) {
    var lines =
        IntStream.range(0, hosts.size())
            .mapToObj(
                i -> "server.%d=%s:2888:3888:participant;%2$s:2181".formatted(i + 1, hosts.get(i)))
            .toList();
    var settings = Map.of("tickTime", "1000", "initLimit", "20", "syncLimit", "3");
    return new BackupTask(
        "log",
        "ns/zk",
        "uid",
        null,
        null,
        lines,
        settings,
        storageLocation(folder),
        null,
        null,
        null);
  }

  static Process startPod(List<String> hosts, Path folder, Duration uploadInterval)
      throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            LogPod.class.getName(),
            String.join(",", hosts),
            folder.toString(),
            uploadInterval.toString())
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("pod.log").toFile())
        .start();
  }

  static StorageLocation storageLocation(Path folder) {
    return StorageLocation.onPvc("ns/zk", folder.resolve("store").toString());
  }

  @AfterEach
  void tearDown() throws InterruptedException {
    pod.destroyForcibly().waitFor();
    client.close();
    ensemble.close();
  }

  /** Returns the host of the server. */
  private String startEnsemble(String... settings) {
    ensemble = BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 1, 0, settings).start();
    var host = ensemble.server(1).host();
    client = CuratorFrameworkFactory.newClient(host + ":2181", new RetryOneTime(100));
    client.start();
    return host;
  }

  /** Returns the zxid of the last write, once the pod has received it. */
  private long followWrites(Duration uploadInterval) throws Exception {
    pod = startPod(List.of(startEnsemble()), folder, uploadInterval);
    Eventually.holds("the first backup is stored", () -> !manifests().isEmpty());
    awaitReceived("following");
    for (int i = 0; i < WRITES; i++) {
      client.setData().forPath("/", new byte[100]);
    }
    return awaitReceived("last");
  }

  private List<Path> manifests() throws IOException {
    try (var files = Files.list(Files.createDirectories(folder.resolve("store/ns/zk")))) {
      return files.filter(file -> file.toString().endsWith(".json")).toList();
    }
  }

  private long awaitReceived(String name) throws Exception {
    client.create().forPath("/" + name);
    var files = folder.resolve("work/member/version-2");
    Eventually.holds(
        "the pod has received /" + name,
        () -> {
          for (var file : TxnLogFiles.listLogs(files)) {
            if (Files.readString(file, StandardCharsets.ISO_8859_1).contains("/" + name)) {
              return true;
            }
          }
          return false;
        });
    return client.checkExists().forPath("/" + name).getCzxid();
  }

  /** The zxid that a restore reaches from the first backup. */
  private long lastArchivedZxid() throws IOException {
    try (var store = BackupStorageFactory.open(storageLocation(folder))) {
      var backup = new BackupRepository(store, Optional.empty(), folder).list().getFirst();
      return TransactionLogArchive.lastReachableZxid(segments(), backup.zxid());
    }
  }

  private List<TransactionLogArchive.Segment> segments() throws IOException {
    try (var store = BackupStorageFactory.open(storageLocation(folder))) {
      var backup = new BackupRepository(store, Optional.empty(), folder).list().getFirst();
      return new TransactionLogArchive(store, backup.logArchiveName(), Optional.empty(), folder)
          .listSegments();
    }
  }

  private void assertUploadsOnSigterm(long last) throws Exception {
    assertThat(lastArchivedZxid()).isLessThan(last - WRITES);

    pod.destroy();

    assertThat(pod.waitFor(Duration.ofSeconds(30))).as("exits within its grace period").isTrue();
    assertThat(lastArchivedZxid()).isEqualTo(last);
  }

  @Test
  void uploadsOnSigtermWhileTheEnsembleRuns() throws Exception {
    assertUploadsOnSigterm(followWrites(NEVER));
  }

  @Test
  void uploadsOnSigtermAfterTheMembersHaveStopped() throws Exception {
    long last = followWrites(NEVER);
    ensemble.server(1).kill();

    assertUploadsOnSigterm(last);
  }

  @Test
  void uploadsWithoutALeaderWhileItKeepsRunning() throws Exception {
    long last = followWrites(Duration.ofSeconds(10));
    ensemble.server(1).kill();

    awaitEmptyBacklog();
    assertThat(lastArchivedZxid()).isEqualTo(last);
  }

  @Test
  void podThatNeverReachesALeaderHasNoBacklog() throws Exception {
    followWrites(Duration.ofSeconds(1));
    Eventually.holds(
        "the archive is recent enough to be resumed",
        () -> {
          client.setData().forPath("/");
          return segments().stream().anyMatch(part -> part.completeUntil().isAfter(Instant.EPOCH));
        });
    pod.destroyForcibly().waitFor();
    ensemble.server(1).kill();

    pod = startPod(List.of(ensemble.server(1).host()), folder, Duration.ofSeconds(1));

    awaitEmptyBacklog();
  }

  private void awaitEmptyBacklog() {
    Eventually.holds(
        "the pod reports that it has stored everything",
        () ->
            ArchiveBacklog.fromLog(Files.readAllLines(folder.resolve("pod.log")))
                == ArchiveBacklog.EMPTY);
  }

  @Test
  void uploadsAtOnceOnRequest() throws Exception {
    long last = followWrites(NEVER);
    var timeout = Duration.ofSeconds(30);
    var admin = new CuratorZooKeeperAdmin(new Timeouts(timeout, timeout, timeout));

    try (var session =
        admin.openTreeSession(
            List.of(ensemble.server(1).host() + ":2181"), new Login.Anonymous())) {
      LogUploadRequest.send(session);
    }

    Eventually.holds("the request is stored", () -> lastArchivedZxid() > last);
  }

  /** After a pause, the connection looks intact until the observer's next read fails. */
  @Test
  void doesNotMarkThePeriodOfAPauseAsArchived() throws Exception {
    followWrites(Duration.ofMillis(200));
    Eventually.holds("the archive has a time", () -> completeUntil().isAfter(Instant.EPOCH));

    ensemble.server(1).signal("STOP");
    Files.createFile(folder.resolve(PAUSE_FILE));
    Eventually.holds(
        "the observer has lost its leader",
        () -> Files.readString(folder.resolve("pod.log")).contains("SocketTimeoutException"));
    ensemble.server(1).kill();

    assertThat(completeUntil()).isBefore(Instant.now());
  }

  private Instant completeUntil() throws IOException {
    try (var store = BackupStorageFactory.open(storageLocation(folder))) {
      var log = new TransactionLogArchive(store, "uid", Optional.empty(), folder);
      return PointInTimeReplayer.completeUntil(log.listSegments(), TransactionLogArchive.MAX_ZXID);
    }
  }

  /** The leader forgets its last 500 transactions in less time than a base backup takes. */
  @Test
  void archivesABusyEnsembleFromItsFirstBaseBackup() throws Exception {
    var host = startEnsemble("snapshotSizeFactor=-1", "forceSync=no");
    client.create().forPath("/busy");
    writeBurst();
    pod = startPod(List.of(host), folder, Duration.ofSeconds(1));
    var deadline = Instant.now().plus(Duration.ofMinutes(2));
    while (manifests().size() < 3 && !hasSegment()) {
      assertThat(Instant.now()).isBefore(deadline);
      writeBurst();
    }

    assertThat(manifests()).hasSize(1);
    var last = client.checkExists().forPath("/busy");
    Eventually.holds("the last write is stored", () -> lastArchivedZxid() == last.getMzxid());
    var request = new RestoreParameters(storageLocation(folder), null, RestoreSource.LATEST, false);
    var restored =
        new BackupReader(request, Optional.empty(), InstantSource.system(), Thread::sleep)
            .read(Files.createDirectory(folder.resolve("restore")));
    assertThat(restored.offlineDatabase().tree().statNode("/busy", null)).isEqualTo(last);
  }

  private void writeBurst() throws Exception {
    var zooKeeper = client.getZookeeperClient().getZooKeeper();
    for (int i = 0; i < WRITES; i++) {
      zooKeeper.setData("/busy", new byte[100], -1, null, null);
    }
    zooKeeper.setData("/busy", new byte[100], -1);
  }

  private boolean hasSegment() throws IOException {
    try (var store = BackupStorageFactory.open(storageLocation(folder))) {
      return store.list().stream().anyMatch(name -> name.endsWith(".log.gz"));
    }
  }
}
