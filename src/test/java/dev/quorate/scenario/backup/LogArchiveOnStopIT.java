package dev.quorate.scenario.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.DirectoryStorage;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * When an ensemble is stopped while a client writes, the pod that archives the transaction log
 * outlives the members.
 */
@Tag("storage")
class LogArchiveOnStopIT {
  private static final String SCHEDULE =
      """
      apiVersion: zookeeper.quorate.dev/v1beta1
      kind: ZookeeperBackupSchedule
      metadata: {name: nightly, namespace: default}
      spec: {clusterRef: {name: zk}, schedule: "@yearly", continuous: true, storage: {claimName: backups}}
      """;

  @Test
  @SuppressWarnings("try")
  void archivedLogContainsLastWriteAfterEnsembleStops(@TempDir Path work) throws Exception {
    try (var cluster = RunningCluster.withOperator("stopped-log")) {
      var user = cluster.user();
      var kubernetes = cluster.local().client();
      user.apply(Manifests.ensemble("zk", 1));
      user.apply(Manifests.BACKUP_PVC);
      user.awaitReady("zk");
      user.apply(SCHEDULE);
      var schedule =
          kubernetes
              .resources(ZookeeperBackupSchedule.class)
              .inNamespace("default")
              .withName("nightly");
      cluster.await(() ->
          assertThat(Serialization.asJson(schedule.get()))
              .contains("is archived within", "the latest backup is"));
      var pods = kubernetes.pods().inNamespace("default");

      long last;
      try (var client = cluster.liveMembers("zk").connect()) {
        last = client.setData("/", new byte[1], -1).getMzxid();
        user.apply(Manifests.ensemble("zk", 1, "stopped: true"));
        last = writeUntilStopped(client, last);
      }
      cluster.await(() -> assertThat(pods.list().getItems()).isEmpty());

      var store =
          new DirectoryStorage(
              cluster
                  .local()
                  .kubelet()
                  .volumeDirectory("default", "backups")
                  .resolve("default/zk"));
      var backup =
          new BackupRepository(store, Optional.empty(), work)
              .list().stream().filter(StoredBackup::isLogBase).findFirst().orElseThrow();
      var log = new TransactionLogArchive(store, backup.logArchiveName(), Optional.empty(), work);
      // The server may be killed between acknowledging its last write and sending it to the pod.
      assertThat(TransactionLogArchive.lastReachableZxid(log.listSegments(), backup.zxid()))
          .isGreaterThanOrEqualTo(last - 1);
    }
  }

  /** Returns the zxid of the last acknowledged write. */
  private static long writeUntilStopped(ZooKeeper client, long before) throws InterruptedException {
    long last = before;
    long deadline = System.nanoTime() + Eventually.REQUEST_TIMEOUT.toNanos();
    try {
      while (System.nanoTime() - deadline < 0) {
        last = client.setData("/", new byte[1], -1).getMzxid();
      }
    } catch (KeeperException _) {
      return last;
    }
    throw new AssertionError("the member has not stopped");
  }
}
