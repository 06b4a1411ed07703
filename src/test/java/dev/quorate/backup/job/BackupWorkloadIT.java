package dev.quorate.backup.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.format.Directories;
import dev.quorate.backup.format.Znodes;
import dev.quorate.backup.storage.BackupManifest;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.task.BackupTask;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.local.process.ZooKeeperProcess;
import dev.quorate.model.job.StorageLocation;
import dev.quorate.testing.BareEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Backs up a real leader under a {@link MixedWorkload}, restores each backup, and compares it with
 * a replay of the leader's whole log by ZooKeeper's own classes. The properties {@code
 * quorate.backups} and {@code quorate.seed} select a longer or different run.
 */
class BackupWorkloadIT {
  private static final int BACKUPS = Integer.getInteger("quorate.backups", 6);
  private static final long SEED = Long.getLong("quorate.seed", 1);

  /** These znodes make a snapshot last long enough for many concurrent writes. */
  private static final int IDLE_GROUPS = 20;

  private static final int ZNODES_PER_GROUP = 1000;

  @TempDir Path folder;

  @Test
  void everyBackupEqualsAReplayOfTheLeadersLog() throws Exception {
    try (var ensemble =
        BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 1, 0, "extendedTypesEnabled=true")
            .start("-Dznode.container.checkIntervalMs=300")) {
      var leader = ensemble.leader();
      var address = leader.host() + ":" + BareEnsemble.CLIENT_PORT;
      createIdleZnodes(address);
      var expected = new DataTree();
      try (var _ = new MixedWorkload(address, SEED)) {
        for (int i = 0; i < BACKUPS; i++) {
          var work = Files.createDirectory(folder.resolve("run"));
          var storage = StorageLocation.onPvc("store", work.toString());
          var manifest = backUp(leader.host(), storage, work, i % 3 == 2);

          replay(leader, expected, Long.parseUnsignedLong(manifest.zxid(), 16));
          assertRestoredTreeEquals(expected, storage, work);
          Directories.deleteRecursively(work);
        }
      }
    }
  }

  private static void createIdleZnodes(String address) throws Exception {
    var client = new ZooKeeper(address, 20_000, _ -> {});
    try {
      for (int i = 0; i < MixedWorkload.APPLICATIONS; i++) {
        client.multi(List.of(create("/app-" + i)));
      }
      for (int i = 0; i < IDLE_GROUPS; i++) {
        var group = "/app-%d/idle-%d".formatted(i % MixedWorkload.APPLICATIONS, i);
        client.multi(
            IntStream.range(0, ZNODES_PER_GROUP)
                .mapToObj(number -> create(number == 0 ? group : group + "/" + number))
                .toList());
      }
    } finally {
      client.close();
    }
  }

  private static Op create(String path) {
    return Op.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
  }

  /** The log pod takes its base backup while its observer keeps running. */
  private static BackupManifest backUp(
      String leader, StorageLocation storage, Path work, boolean isLogBase) throws Exception {
    var servers = List.of("server.1=%s:2888:3888:participant;%1$s:2181".formatted(leader));
    var settings = Map.of("tickTime", "1000", "initLimit", "20", "syncLimit", "10");
    var task =
        new BackupTask(
            "one", "team/zk", "uid", null, null, servers, settings, storage, null, null, null);
    var address = leader.replaceFirst("\\d+$", "254");
    var pod = Files.createDirectory(work.resolve("backup"));
    var timeout = Duration.ofMinutes(1);
    if (isLogBase) {

      var dataDir = pod.resolve("member");
      try (var store = BackupStorageFactory.open(storage)) {
        var repository = new BackupRepository(store, Optional.empty(), pod);
        var copier = new EnsembleCopier(task, address, repository, timeout, InstantSource.system());
        try (var observer = copier.startObserver(dataDir, true)) {
          return copier.storeLogBase(task.name(), observer, dataDir).backup().backupManifest();
        }
      }
    }
    var result =
        new BackupJob(task, address, Optional.empty(), pod, timeout, InstantSource.system()).run();
    assertThat(result.failure()).isNull();
    return result.manifest();
  }

  /** Continues the replay up to the zxid. The leader has logged every committed transaction. */
  private static void replay(ZooKeeperProcess leader, DataTree tree, long zxid) throws IOException {
    var logs = leader.directory().resolve("data/version-2").toFile();
    try (var log = new FileTxnLog(logs).read(tree.lastProcessedZxid + 1)) {
      tree.processTxn(log.getHeader(), log.getTxn());
      while (tree.lastProcessedZxid < zxid && log.next()) {
        tree.processTxn(log.getHeader(), log.getTxn());
      }
    }
    assertThat(tree.lastProcessedZxid).isEqualTo(zxid);
  }

  /** A restore closes all sessions, so a copy of the expected tree closes them too. */
  private static void assertRestoredTreeEquals(
      DataTree replayed, StorageLocation storage, Path work) throws IOException {
    var member = new RestoreJobFixture(work, storage);
    member.restore(Optional.empty());
    var restored = load(member.volume().resolve("version-2"));

    var copy = Files.createDirectory(work.resolve("expected"));
    new FileSnap(copy.toFile())
        .serialize(replayed, Map.of(), copy.resolve("snapshot.1").toFile(), false);
    var expected = load(copy);
    for (long session : List.copyOf(expected.getSessions())) {
      expected.processTxn(
          new TxnHeader(session, 0, restored.lastProcessedZxid, 0, ZooDefs.OpCode.closeSession),
          null);
    }

    var differences = new TreeMap<>(Znodes.of(restored));
    var missing = new TreeMap<String, String>();
    Znodes.of(expected)
        .forEach((path, znode) -> {
          if (!differences.remove(path, znode)) {
            missing.put(path, znode);
          }
        });
    assertThat(differences).as("restored instead of %s", missing).isEmpty();
    assertThat(missing).isEmpty();
  }

  private static DataTree load(Path directory) throws IOException {
    var tree = new DataTree();
    new FileSnap(directory.toFile()).deserialize(tree, new HashMap<>());
    return tree;
  }
}
