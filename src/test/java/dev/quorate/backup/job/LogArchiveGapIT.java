package dev.quorate.backup.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.format.OfflineDatabase;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.local.process.Signals;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.local.process.ZooKeeperProcess;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that a log archive pod notices when a leader sends it a log with a gap (ZOOKEEPER-2846).
 * Server 3 gets the gap into its own log, and then leads.
 */
@Tag("storage")
class LogArchiveGapIT {
  /** More than a leader keeps in memory. */
  private static final int MISSED_WRITES = 700;

  private static final String SENDS_SNAPSHOTS = "-Dzookeeper.snapshotSizeFactor=-1";
  private static final String SENDS_ANY_LOG = "-Dzookeeper.snapshotSizeFactor=0";

  @TempDir Path folder;
  private BareEnsemble ensemble;
  private Process pod;

  @AfterEach
  void tearDown() throws InterruptedException {
    if (pod != null) {
      pod.destroyForcibly().waitFor();
    }
    ensemble.close();
  }

  @ParameterizedTest
  @CsvSource({"true, false", "true, true", "false, false"})
  void gapThatEndsWithAnEpochStartsANewBaseBackup(boolean hasDigests, boolean restartsPod)
      throws Exception {
    startArchiving("digest.enabled=" + hasDigests);
    if (restartsPod) {
      // A new pod continues only an archive that records up to which time it is complete.
      Eventually.holds("a complete segment", this::hasCompleteSegment);
      pod.destroyForcibly().waitFor();
    } else {
      Signals.send("STOP", pod.pid());
    }
    long beforeGap = write(3, "/before", 5);
    server(3).signal("STOP");
    server(1).kill();
    server(2).kill();
    start(1, 2);
    write(1, "/missed", MISSED_WRITES);
    server(2).kill();
    server(3).signal("CONT");
    write(3, "/after", 5);
    server(1).kill();
    start(1);
    assertThat(ensemble.leader().id()).isEqualTo(3);

    if (restartsPod) {
      startPod();
    } else {
      Signals.send("CONT", pod.pid());
    }

    assertContinuesFromANewBaseBackup(
        beforeGap, hasDigests ? "does not match the data" : "digest.enabled is false");
    assertThat(replay(backups().getFirst()).children("/before")).as("%s", podLog()).hasSize(5);
  }

  /** ZooKeeper rejects this log, but the leader sends it again after every reconnect. */
  @Test
  void gapWithinAnEpochStartsANewBaseBackup() throws Exception {
    startArchiving("digest.enabled=true");
    Eventually.holds("a complete segment", this::hasCompleteSegment);
    pod.destroyForcibly().waitFor();
    long beforeGap = write(3, "/before", 5);
    server(3).kill();
    write(1, "/missed", MISSED_WRITES);
    server(3).start(SENDS_ANY_LOG);
    ensemble.awaitServing(server(3));
    write(3, "/after", 5);
    ensemble.leader().kill();
    ensemble.awaitSrvrContains(server(3), "Mode: leader");

    startPod();

    assertContinuesFromANewBaseBackup(beforeGap, "failed repeatedly");
  }

  @Test
  void electionLeavesNoGap() throws Exception {
    startArchiving("digest.enabled=true");
    ensemble.leader().kill();
    ensemble.awaitSrvrContains(server(3), "Mode: leader");

    awaitArchived(write(3, "/after", 5));

    assertThat(backups()).hasSize(1);
    assertThat(replay(backups().getFirst()).children("/after")).hasSize(5);
  }

  private void assertContinuesFromANewBaseBackup(long beforeGap, String reason) throws Exception {
    awaitArchived(write(3, "/returned", 1));
    awaitArchived(write(3, "/last", 1));

    // One transaction closes the session of the writer.
    assertThat(reachedFrom(backups().getFirst())).isLessThanOrEqualTo(beforeGap + 1);
    assertThat(backups()).hasSize(2);
    assertThat(replay(backups().getLast()).children("/missed")).hasSize(MISSED_WRITES);
    var task = LogArchiveJobIT.task(hosts(), folder);
    assertThat(new ArchiveScanner(task, folder, InstantSource.system()).scan(0).hasGap()).isTrue();
    assertThat(podLog()).contains("the archive has a gap", reason);
  }

  /** Server 3 starts last, so that it follows. */
  private void startArchiving(String setting) throws Exception {
    ensemble =
        BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 3, 0, setting, "forceSync=no");
    start(1, 2);
    server(3).start();
    ensemble.awaitServing(server(3));
    write(3, "/base", 1);
    startPod();
    Eventually.holds("a base backup", () -> !backups().isEmpty(), this::podLog);
    awaitArchived(write(3, "/first", 1));
    assertThat(backups()).hasSize(1);
  }

  private void start(int... ids) {
    IntStream.of(ids).forEach(id -> server(id).start(SENDS_SNAPSHOTS));
    IntStream.of(ids).forEach(id -> ensemble.awaitServing(server(id)));
  }

  private ZooKeeperProcess server(int id) {
    return ensemble.server(id);
  }

  private List<String> hosts() {
    return ensemble.servers().stream().map(ZooKeeperProcess::host).toList();
  }

  private void startPod() throws IOException {
    pod = LogArchiveJobIT.startPod(hosts(), folder, Duration.ofMillis(300));
  }

  private String podLog() {
    try {
      return Files.readString(folder.resolve("pod.log"));
    } catch (IOException e) {
      return e.toString();
    }
  }

  /** Creates a znode with children through one server, and returns the last zxid. */
  private long write(int id, String parent, int children) throws Exception {
    try (var client =
        CuratorFrameworkFactory.newClient(server(id).host() + ":2181", new RetryNTimes(20, 500))) {
      client.start();
      client.create().idempotent().forPath(parent);
      for (int i = 0; i < children; i++) {
        client.create().idempotent().inBackground().forPath(parent + "/" + i);
      }
      Eventually.holds(
          "all children", () -> client.getChildren().forPath(parent).size() == children);
      return client.checkExists().forPath(parent).getPzxid();
    }
  }

  private void awaitArchived(long zxid) {
    Eventually.holds(
        "the archive has the write", () -> reachedFrom(backups().getLast()) >= zxid, this::podLog);
  }

  private BackupRepository repository() throws IOException {
    var storage = BackupStorageFactory.open(LogArchiveJobIT.storageLocation(folder));
    return new BackupRepository(storage, Optional.empty(), folder);
  }

  private TransactionLogArchive archive() throws IOException {
    return new TransactionLogArchive(repository().storage(), "uid", Optional.empty(), folder);
  }

  private List<StoredBackup> backups() throws IOException {
    return repository().list().stream()
        .sorted(Comparator.comparingLong(StoredBackup::zxid))
        .toList();
  }

  private boolean hasCompleteSegment() throws IOException {
    return archive().listSegments().stream()
        .anyMatch(segment -> segment.completeUntil().getEpochSecond() > 0);
  }

  private long reachedFrom(StoredBackup backup) throws IOException {
    return TransactionLogArchive.lastReachableZxid(archive().listSegments(), backup.zxid());
  }

  private OfflineDatabase replay(StoredBackup backup) throws IOException {
    var data = repository().read(backup, OfflineDatabase::loadFromBackup);
    new PointInTimeReplayer(archive(), archive().listSegments(), new StorageDamage())
        .replayAvailable(data, (_, _, _) -> {});
    return data;
  }
}
