package dev.quorate.backup.job;

import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.quorate.backup.format.OfflineDatabase;
import dev.quorate.backup.format.TxnLogFiles;
import dev.quorate.backup.storage.BackupKey;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.storage.TestBackups;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.backup.task.BackupStep;
import dev.quorate.backup.task.BackupTask;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.model.job.RestoreParameters;
import dev.quorate.model.job.StorageLocation;
import dev.quorate.model.job.TaskJson;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.server.persistence.Util;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Takes backups from real servers under write load, and restores them onto a new member. */
class BackupJobIT {
  private static final Map<String, String> SETTINGS =
      Map.of("tickTime", "1000", "initLimit", "20", "syncLimit", "3");

  @TempDir Path folder;

  private BackupTask task(String name, List<String> servers) {
    return task(name, servers, "aaaaaaaa-1");
  }

  private BackupTask task(String name, List<String> servers, String resourceUid) {
    var resource = new BackupTask.Resource(resourceUid, Instant.now(), BackupTask.Mode.TAKE);
    return new BackupTask(
        name,
        "team/zk",
        "uid",
        null,
        null,
        servers,
        SETTINGS,
        storageLocation(),
        null,
        null,
        resource);
  }

  private StorageLocation storageLocation() {
    return StorageLocation.onPvc("team/zk", folder.resolve("store").toString());
  }

  private BackupResult run(BackupTask task, String address, Optional<BackupKey> key)
      throws Exception {
    return run(task, address, key, Duration.ofMinutes(1));
  }

  private BackupResult run(
      BackupTask task, String address, Optional<BackupKey> key, Duration syncTimeout)
      throws Exception {
    var work = Files.createTempDirectory(folder, "work");
    return new BackupJob(task, address, key, work, syncTimeout, InstantSource.system()).run();
  }

  private static List<String> serverLines(BareEnsemble ensemble) {
    return ensemble.servers().stream()
        .map(s -> "server.%d=%s:2888:3888:participant;%2$s:2181".formatted(s.id(), s.host()))
        .toList();
  }

  private static String observerAddress(BareEnsemble ensemble) {
    return ensemble.server(1).host().replaceFirst("\\d+$", "254");
  }

  private static void create(CuratorFramework client, int number) throws Exception {
    List<CuratorOp> nodes = new ArrayList<>();
    for (String letter : List.of("a", "b", "c")) {
      nodes.add(client.transactionOp().create().forPath("/%s-%d".formatted(letter, number)));
    }
    client.transaction().forOperations(nodes);
  }

  /** Without the leader's digests, the job cannot trust its first copy, and takes a second one. */
  @ParameterizedTest
  @ValueSource(strings = {"digest.enabled=true", "digest.enabled=false"})
  void backupIsConsistentDespiteConcurrentWrites(String setting) throws Exception {
    var key = Optional.of(BackupKey.parse("0123456789abcdef".repeat(4)));
    try (var ensemble =
            BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 3, 0, setting).start();
        var client =
            CuratorFrameworkFactory.newClient(
                ensemble.server(1).host() + ":2181", new RetryOneTime(100))) {
      client.start();
      var acknowledged = new AtomicInteger();
      var stopped = new AtomicBoolean();
      var writes =
          Thread.startVirtualThread(() -> {
            try {
              while (!stopped.get()) {
                create(client, acknowledged.get());
                acknowledged.incrementAndGet();
              }
            } catch (Exception e) {
              throw new IllegalStateException(e);
            }
          });
      Eventually.holds("writes", () -> acknowledged.get() > 100);
      int before = acknowledged.get();
      var result = run(task("one", serverLines(ensemble)), observerAddress(ensemble), key);
      stopped.set(true);
      writes.join();

      assertThat(result.failure()).isNull();
      assertThat(result.manifest().nodes()).isGreaterThan(3 * before);
      assertThat(folder.resolve("store/team/zk/one.uid.snapshot.gz.cms")).exists();
      // The backup observer is not in the dynamic configuration.
      assertThat(new String(client.getConfig().forEnsemble(), StandardCharsets.UTF_8))
          .doesNotContain(":observer");

      var again = run(task("one", List.of()), "", key);
      assertThat(again.found()).isTrue();
      assertThat(again.manifest()).isEqualTo(result.manifest());
      restore(result, key, before);
    }
  }

  @Test
  void reusedNameSavesTheCurrentDataAndKeepsTheEarlierFiles() throws Exception {
    try (var ensemble = BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 1, 0).start();
        var client =
            CuratorFrameworkFactory.newClient(
                ensemble.server(1).host() + ":2181", new RetryOneTime(100))) {
      client.start();
      var address = observerAddress(ensemble);
      var first = run(task("one", serverLines(ensemble)), address, Optional.empty());
      create(client, 1);

      var second = run(task("one", serverLines(ensemble), "bbbbbbbb-2"), address, Optional.empty());

      assertThat(second.found()).isFalse();
      assertThat(second.manifest().nodes()).isEqualTo(first.manifest().nodes() + 3);
      assertThat(storedFiles(".snapshot.gz")).hasSize(2);
      assertThat(run(task("one", List.of(), "bbbbbbbb-2"), "", Optional.empty()).file())
          .isEqualTo(second.file());
      try (var store = BackupStorageFactory.open(storageLocation())) {
        var repository = new BackupRepository(store, Optional.empty(), folder);
        var request = new RestoreParameters(storageLocation(), "one", null, false, null);
        assertThat(
                new BackupSelector(repository, request, new StorageDamage(), InstantSource.system())
                    .selectNewest())
            .extracting(StoredBackup::file)
            .containsExactly(second.file());
      }
    }
  }

  @Test
  void backupWarnsAboutASequenceCounterAbove80Percent() throws Exception {
    int threshold = (int) (Integer.MAX_VALUE * 0.8);
    var tree = new DataTree();
    tree.createNode("/locks", null, Ids.OPEN_ACL_UNSAFE, 0, 1, 1, 0);
    tree.createNode("/locks/old", null, Ids.OPEN_ACL_UNSAFE, 0, threshold, 2, 0);
    try (var ensemble = BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 1, 0);
        var client =
            CuratorFrameworkFactory.newClient(
                ensemble.server(1).host() + ":2181", new RetryOneTime(100))) {
      var files = Files.createDirectory(ensemble.server(1).directory().resolve("data/version-2"));
      new FileSnap(files.toFile())
          .serialize(tree, new HashMap<>(), files.resolve("snapshot.2").toFile(), false);
      ensemble.start();
      client.start();

      var below =
          run(task("one", serverLines(ensemble)), observerAddress(ensemble), Optional.empty());
      var child = client.create().withMode(CreateMode.PERSISTENT_SEQUENTIAL).forPath("/locks/n");
      var above =
          run(task("two", serverLines(ensemble)), observerAddress(ensemble), Optional.empty());
      client.delete().deletingChildrenIfNeeded().forPath("/locks");
      client.create().forPath("/locks");
      var recreated =
          run(task("three", serverLines(ensemble)), observerAddress(ensemble), Optional.empty());

      assertThat(child).isEqualTo("/locks/n" + threshold);
      assertThat(List.of(below, above, recreated)).allMatch(result -> result.failure() == null);
      assertThat(TaskJson.write(above))
          .contains("the sequence counter of znode /locks is at 80%", "delete and recreate");
      assertThat(TaskJson.write(below) + TaskJson.write(recreated)).doesNotContain("warning");
    }
  }

  /** The operator copies these messages to the status. Encrypting gigabytes takes minutes. */
  @Test
  void everyStepReportsItsProgress() throws Exception {
    var logger = (Logger) LoggerFactory.getLogger(BackupProgress.class);
    var thread = Thread.currentThread();
    var logged =
        new ListAppender<ILoggingEvent>() {
          // Leaves out the backups of other tests, and the repetitions of a slow step.
          @Override
          protected void append(ILoggingEvent event) {
            if (thread.equals(Thread.currentThread())) {
              super.append(event);
            }
          }
        };
    logged.start();
    logger.addAppender(logged);
    try (var ensemble = BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 1, 0).start()) {
      var key = Optional.of(BackupKey.parse("ab".repeat(32)));
      run(task("one", serverLines(ensemble)), observerAddress(ensemble), key);
    } finally {
      logger.detachAppender(logged);
    }

    assertThat(logged.list)
        .map(event -> BackupStep.findMessage(event.getMessage()).orElseThrow())
        .map(message -> message.replaceAll("\\d+(?=B| znodes)", "N"))
        .containsExactly(
            "step 1 of 5, copying the data from the leader: N znodes so far",
            "step 2 of 5, checking the copied data: N znodes",
            "step 3 of 5, writing the backup file: NB so far",
            "step 4 of 5, reading the backup file back: N znodes",
            "step 5 of 5, storing the backup file: NB");
  }

  private void restore(BackupResult backup, Optional<BackupKey> key, int before) throws Exception {
    var member = new RestoreJobFixture(folder, storageLocation());
    assertThatThrownBy(() -> member.restore(Optional.empty()))
        .hasMessageContaining(backup.manifest().key());
    member.restore(key);

    var names = OfflineDatabase.loadFromMember(member.volume()).children("/");
    assertThat(names.stream().filter(name -> name.startsWith("a-")))
        .hasSizeGreaterThanOrEqualTo(before)
        .allMatch(
            name -> names.containsAll(Set.of("b" + name.substring(1), "c" + name.substring(1))));

    // The kubelet restarts the pod, and the volume already has data.
    member.restore(key);
    member.wipe();
    assertThatThrownBy(() -> member.restore(key))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("emptied afterward");
    // By then the other members have newer data.
    member.setMemberCount(3);
    member.restore(key);
    assertThat(member.volume().resolve("version-2")).doesNotExist();
  }

  @Test
  void inPlaceRestoreRunsOnceAndOnlyAfterTheNewHistoryIsPublished() throws Exception {
    try (var ensemble = BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 1, 0).start()) {
      var empty =
          run(task("two", serverLines(ensemble)), observerAddress(ensemble), Optional.empty());
      assertThat(empty.failure()).isNull();
    }
    var member = new RestoreJobFixture(folder, storageLocation());
    Files.createDirectories(member.volume().resolve("version-2"));
    Files.createDirectories(member.volume().resolve("conf"));
    var historyId = "restore two";
    member.restoreInPlace(historyId);
    assertThat(member.listSetAside()).as("other members may still run").isEmpty();

    member.publishHistory(historyId);
    member.restoreInPlace(historyId);
    assertThat(member.listSetAside()).hasSize(1);
    assertThat(member.volume().resolve("conf/history")).hasContent(historyId);
    member.restoreInPlace(historyId);
    assertThat(member.listSetAside()).hasSize(1);
  }

  /** A new leader writes a snapshot before it serves, which takes seconds for much data. */
  @Test
  void restoredDataSurvivesACrashDuringTheFirstSnapshot() throws Exception {
    var source = new FakeServerLog(folder);
    source.create("/restored", Instant.EPOCH);
    try (var store = BackupStorageFactory.open(storageLocation());
        var ensemble = BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 1, 0)) {
      var repository = new BackupRepository(store, Optional.empty(), folder);
      source.backUp(repository, "one", "team/zk", Instant.EPOCH);
      var member = new RestoreJobFixture(folder, storageLocation());
      member.restore(Optional.empty());
      var server = ensemble.server(1);
      var files = server.directory().resolve("data/version-2");
      Files.move(member.volume().resolve("version-2"), files);
      long zxid = TxnLogFiles.zxidOf(TxnLogFiles.listByZxid(files, "snapshot.").getFirst());

      ensemble.start();
      server.kill();
      try (var snapshot = FileChannel.open(files.resolve(Util.makeSnapshotName(zxid)), WRITE)) {
        snapshot.truncate(snapshot.size() / 2);
      }
      ensemble.start();

      try (var client =
          CuratorFrameworkFactory.newClient(server.host() + ":2181", new RetryOneTime(100))) {
        client.start();
        assertThat(client.getChildren().forPath("/")).contains("restored");
      }
    }
  }

  @Test
  void pointInTimeRestoreCoversStorageOutagesAndArchiverDowntime() throws Exception {
    try (var ensemble = BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 3, 0).start();
        var client =
            CuratorFrameworkFactory.newClient(
                ensemble.leader().host() + ":2181", new RetryOneTime(100))) {
      client.start();
      Instant followed;
      try (var archiver = new LogArchiver(ensemble)) {
        Eventually.holds("the log has begun", () -> !storedFiles(".json").isEmpty());
        archiver.isCutOff = true;
        create(client, 1);
        followed = targetTime();
        create(client, 2);
        archiver.awaitAttempts();
        archiver.isCutOff = false;
        awaitLog(client, followed);
      }
      create(client, 3);
      var alone = targetTime();
      create(client, 4);
      try (var _ = new LogArchiver(ensemble)) {
        awaitLog(client, alone);
      }
      assertThat(storedFiles(".json")).as("the log has gone on").hasSize(1);

      widenArchivedTimeRange();
      assertThat(restore("followed", followed)).contains("a-1").doesNotContain("a-2");
      assertThat(restore("alone", alone)).contains("a-1", "a-2", "a-3").doesNotContain("a-4");

      // Without the first segment, the later ones cannot be applied.
      Files.delete(storedFiles(".log.gz").getFirst());
      assertThatThrownBy(() -> restore("gap", alone)).hasMessageContaining("archive is incomplete");
      assertThat(folder.resolve("gap/volume/version-2")).doesNotExist();
    }
  }

  /** Returns a time that lies after all earlier writes and before all later ones. */
  private static Instant targetTime() {
    var targetTime = Instant.now().plusMillis(10);
    Eventually.holds("the clock has moved", () -> Instant.now().isAfter(targetTime.plusMillis(10)));
    return targetTime;
  }

  private Set<String> restore(String name, Instant targetTime) throws IOException {
    var member =
        new RestoreJobFixture(Files.createDirectory(folder.resolve(name)), storageLocation());
    member.restore(targetTime);
    return OfflineDatabase.loadFromMember(member.volume()).children("/");
  }

  private void awaitLog(CuratorFramework client, Instant targetTime) {
    Eventually.holds(
        "the log is complete until " + targetTime,
        () -> {
          client.setData().forPath("/a-1");
          try (var store = BackupStorageFactory.open(storageLocation())) {
            return new TransactionLogArchive(store, "uid", Optional.empty(), folder)
                .listSegments().stream()
                    .anyMatch(segment -> segment.completeUntil().isAfter(targetTime));
          }
        });
  }

  /**
   * Moves the timestamps apart, because target times close to a backup or to the end of the archive
   * are rejected to allow for clock skew.
   */
  private void widenArchivedTimeRange() throws IOException {
    for (var file : storedFiles(".json")) {
      TestBackups.backdate(file, Instant.parse("2026-01-01T00:00:00Z"));
    }
    for (var file : storedFiles(".log.gz")) {
      var name = file.getFileName().toString();
      Files.move(
          file, file.resolveSibling(name.replaceFirst("\\d{8}T\\d{6}Z", "21000101T000000Z")));
    }
  }

  private List<Path> storedFiles(String suffix) throws IOException {
    var store = Files.createDirectories(folder.resolve("store/team/zk"));
    try (var files = Files.list(store)) {
      return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    }
  }

  /** Runs the log archive job in this process. */
  private final class LogArchiver implements AutoCloseable {
    private final AtomicBoolean stopped = new AtomicBoolean();
    private final AtomicInteger attempts = new AtomicInteger();
    private final CompletableFuture<Void> run;
    private volatile boolean isCutOff;

    LogArchiver(BareEnsemble ensemble) {
      run = CompletableFuture.runAsync(() -> follow(ensemble));
    }

    /** The job requests the key for every upload, so a failure here simulates a storage outage. */
    private Optional<BackupKey> keyOrSimulatedFailure() throws IOException {
      if (isCutOff) {
        attempts.incrementAndGet();
        throw new IOException("nothing can be stored");
      }
      return Optional.empty();
    }

    void awaitAttempts() {
      Eventually.holds("it has tried to store", () -> attempts.get() > 2);
    }

    private void follow(BareEnsemble ensemble) {
      try {
        new LogArchiveJob(
                task("log", serverLines(ensemble)),
                ensemble.server(1).host().replaceFirst("\\d+$", "253"),
                this::keyOrSimulatedFailure,
                Files.createTempDirectory(folder, "work"),
                Duration.ofMinutes(1),
                Duration.ofMillis(200),
                new LogArchiveProgress(InstantSource.system()))
            .run(stopped::get);
      } catch (IOException | InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public void close() {
      stopped.set(true);
      run.join();
    }
  }

  @Test
  void backupFailsWithAMessageIfThereIsNoLeader() throws Exception {
    var server = "server.1=127.0.9.1:2888:3888:participant;127.0.9.1:2181";
    var result =
        run(task("none", List.of(server)), "127.0.9.254", Optional.empty(), Duration.ofSeconds(1));
    assertThat(result.failure()).contains("could not copy all data from the leader");
    assertThat(folder.resolve("store")).doesNotExist();
  }
}
