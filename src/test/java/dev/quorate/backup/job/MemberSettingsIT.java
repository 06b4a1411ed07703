package dev.quorate.backup.job;

import static org.apache.zookeeper.CreateMode.EPHEMERAL;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.quorate.backup.format.OfflineDatabase;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.DirectoryStorage;
import dev.quorate.backup.task.BackupTask;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.local.process.ZooKeeperProcess;
import dev.quorate.model.job.MemberLimits;
import dev.quorate.model.spec.JvmSettings;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.txn.CreateTxn;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests backups and the capacity check of a restore against real servers with different settings.
 */
@Tag("storage")
@Isolated("changes how all servers of this JVM read transactions")
class MemberSettingsIT {
  private static final long EPOCH = 5;

  @TempDir Path folder;

  @AfterEach
  void resetThisJvm() {
    ZooKeeperServer.setCloseSessionTxnEnabled(true);
    System.clearProperty("zookeeper.closeSessionTxn.enabled");
  }

  /** Passes the data through a backup file, as every restore does. */
  private OfflineDatabase backup(int znodes, int bytes) throws IOException {
    var work = Files.createTempDirectory(folder, "source");
    var source = new FakeServerLog(work);
    for (int i = 0; i < znodes; i++) {
      var node = new CreateTxn("/node-" + i, new byte[bytes], OPEN_ACL_UNSAFE, false, -1);
      source.commit(OpCode.create, node, Instant.EPOCH);
    }
    var backupRepository =
        new BackupRepository(new DirectoryStorage(work.resolve("store")), Optional.empty(), work);
    source.backUp(backupRepository, "one", "team/zk", Instant.EPOCH);
    return backupRepository.read(
        backupRepository.list().getFirst(), OfflineDatabase::loadFromBackup);
  }

  private static Path data(ZooKeeperProcess server) {
    return server.directory().resolve("data");
  }

  private static ZooKeeperProcess restore(OfflineDatabase offlineDatabase, BareEnsemble ensemble)
      throws IOException {
    var files = Files.createDirectory(data(ensemble.server(1)).resolve("version-2"));
    offlineDatabase.startNewHistory(EPOCH << Integer.SIZE).writeMemberFiles(files, EPOCH);
    return ensemble.server(1);
  }

  private static CuratorFramework client(ZooKeeperProcess server) {
    var client = CuratorFrameworkFactory.newClient(server.host() + ":2181", new RetryOneTime(100));
    client.start();
    return client;
  }

  private static void closeSessionWithEphemerals(ZooKeeperProcess server) throws Exception {
    try (var client = client(server)) {
      client.create().withMode(EPHEMERAL).forPath("/lock-1");
      client.create().withMode(EPHEMERAL).forPath("/lock-2");
    }
  }

  static Stream<Arguments> settings() {
    var usual = ZooKeeperDistribution.defaultRelease();
    return Stream.of(
        Arguments.of(ZooKeeperDistribution.oldest(), "digest.enabled=false"),
        Arguments.of(ZooKeeperDistribution.newest(), "digest.enabled=false"),
        Arguments.of(usual, "digest.enabled=true"),
        Arguments.of(usual, "digest.enabled=false snapshot.compression.method=snappy"),
        Arguments.of(usual, "serializeLastProcessedZxid.enabled=false"),
        Arguments.of(usual, "closeSessionTxn.enabled=false"));
  }

  @ParameterizedTest
  @MethodSource("settings")
  void memberLoadsARestoreAndIsBackedUpAgain(ZooKeeperDistribution release, String settings)
      throws Exception {
    try (var ensemble = BareEnsemble.of(release, 1, 0, (settings + " snapCount=20").split(" "))) {
      var server = restore(backup(1, 10), ensemble);
      ensemble.start();
      try (var client = client(server)) {
        for (int i = 0; i < 30; i++) {
          client.create().forPath("/new-" + i);
          closeSessionWithEphemerals(server);
        }
      }
      server.kill();
      // Without the restored snapshot, only those that the server has written are left.
      Files.delete(data(server).resolve("version-2/snapshot.500000000"));

      var file = folder.resolve("again.gz");
      OfflineDatabase.loadFromMember(data(server)).writeBackup(file);

      assertThat(OfflineDatabase.loadFromBackup(file).children("/"))
          .contains("node-0", "new-29")
          .doesNotContain("lock-1", "lock-2");
    }
  }

  @Test
  void backupPodFollowsALeaderThatListsNoPaths() throws Exception {
    var settings =
        Map.of(
            "tickTime",
            "1000",
            "initLimit",
            "20",
            "syncLimit",
            "5",
            "closeSessionTxn.enabled",
            "false");
    try (var ensemble =
        BareEnsemble.of(
                ZooKeeperDistribution.defaultRelease(), 1, 0, "closeSessionTxn.enabled=false")
            .start()) {
      var server = ensemble.server(1);
      var line = "server.1=%s:2888:3888:participant;%1$s:2181".formatted(server.host());
      var task =
          new BackupTask(
              "log", "team/zk", "uid", null, null, List.of(line), settings, null, null, null, null);
      var address = server.host().replaceFirst("\\d+$", "254");
      var member = folder.resolve("member");
      try (var observer =
              BackupObserver.start(
                  task, address, member, InstantSource.system(), Optional.empty(), true);
          var client = client(server)) {
        observer.awaitData(Duration.ofMinutes(1));
        for (int i = 0; i < 10; i++) {
          closeSessionWithEphemerals(server);
        }
        client.create().forPath("/last");

        Eventually.holds(
            "the observer has logged every transaction",
            () -> OfflineDatabase.loadFromMember(member).children("/").contains("last"));
      }
    }
  }

  private void assertCapacityCheckMatchesServer(
      OfflineDatabase fits,
      OfflineDatabase tooLarge,
      MemberLimits limits,
      String failure,
      String... options)
      throws IOException {
    fits.measure(limits).check(false);
    assertThatIOException().isThrownBy(() -> tooLarge.measure(limits).check(false));
    try (var ensemble = BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 1, 0)) {
      restore(fits, ensemble);
      ensemble.start(options);
    }
    try (var ensemble = BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 1, 0)) {
      var server = restore(tooLarge, ensemble);
      server.start(options);
      Eventually.holds(failure, () -> Files.readString(server.logFile()).contains(failure));
    }
  }

  @Test
  void bufferLimitMatchesTheServerExactly() throws IOException {
    var limits =
        MemberLimits.of(
            Map.of("jute.maxbuffer", "50000", "jute.maxbuffer.extrasize", "50000"),
            new JvmSettings(96, List.of()));

    assertCapacityCheckMatchesServer(
        backup(1, 100_000),
        backup(1, 100_001),
        limits,
        "Unreasonable length = 100001",
        "-Djute.maxbuffer=50000");
  }

  @Test
  void heapLimitIsCloseToThatOfAServer() throws IOException {
    assertCapacityCheckMatchesServer(
        backup(44, 530_000),
        backup(62, 530_000),
        MemberLimits.of(Map.of(), new JvmSettings(64, List.of())),
        "OutOfMemoryError",
        "-Xms64m",
        "-Xmx64m",
        "-XX:-UseSerialGC",
        "-XX:+UseG1GC");
  }
}
