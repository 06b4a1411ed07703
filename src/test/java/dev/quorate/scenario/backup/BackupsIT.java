package dev.quorate.scenario.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.DirectoryStorage;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests backups under adverse conditions, when they are needed most. */
@Tag("storage")
class BackupsIT {
  private static final String KEY =
      """
      apiVersion: v1
      kind: Secret
      metadata: {name: key, namespace: default}
      stringData: {key: %s}
      """
          .formatted("0123456789abcdef".repeat(4));
  private static final String SCHEDULE =
      """
      apiVersion: zookeeper.quorate.dev/v1beta1
      kind: ZookeeperBackupSchedule
      metadata: {name: nightly, namespace: default}
      spec: {clusterRef: {name: zk}, schedule: "@yearly", continuous: true, storage: {claimName: backups, keySecretName: key}}
      """;

  private RunningCluster cluster;

  @Test
  void pausedEnsembleIsBackedUpAndItsLogIsArchived() {
    try (var running = RunningCluster.withOperator("backups")) {
      cluster = running;
      var user = cluster.user();
      user.apply(Manifests.ensemble("zk", 1));
      user.awaitReady("zk");
      user.apply(Manifests.ensemble("zk", 1, "paused: true"));
      user.awaitCondition("zk", "Paused", "True Paused");

      user.apply(Manifests.BACKUP_PVC);
      user.apply(KEY);
      user.apply(SCHEDULE);
      user.apply(Manifests.backup("default", "today"));
      awaitConditions(ZookeeperBackup.class, "today", "True BackupCompleted");
      awaitConditions(
          ZookeeperBackupSchedule.class,
          "nightly",
          "True BackupsAsScheduled",
          "True LogStored",
          "True LogContinuous");
    }
  }

  /**
   * SIGSTOP simulates a lost node: the process does not respond, and its pod continues to exist.
   */
  @Test
  void secondLogPodPreventsArchiveGapWhenNodeIsLost(@TempDir Path work) throws Exception {
    try (var running = RunningCluster.withOperator("two-log-pods")) {
      cluster = running;
      var user = cluster.user();
      var kubelet = cluster.local().kubelet();
      user.apply(Manifests.ensemble("zk", 1));
      user.apply(Manifests.BACKUP_PVC);
      user.apply(KEY);
      user.awaitReady("zk");
      user.apply(SCHEDULE.replace("continuous: true", "continuous: true, logPods: 2"));
      var schedule =
          cluster
              .local()
              .client()
              .resources(ZookeeperBackupSchedule.class)
              .inNamespace("default")
              .withName("nightly");
      cluster.await(() ->
          assertThat(Serialization.asJson(schedule.get()))
              .contains("both pods are on node", "the latest backup is"));
      var store =
          new DirectoryStorage(kubelet.volumeDirectory("default", "backups").resolve("default/zk"));
      var backups = new BackupRepository(store, Optional.empty(), work).list();
      var first =
          backups.stream()
              .filter(StoredBackup::isLogBase)
              .min(Comparator.comparing(StoredBackup::takenAt))
              .orElseThrow();
      var log = new TransactionLogArchive(store, first.logArchiveName(), Optional.empty(), work);

      kubelet.signal("default", "nightly-log", "STOP");
      long last = overflowLeaderCommittedLog();

      cluster.await(() ->
          assertThat(TransactionLogArchive.lastReachableZxid(log.listSegments(), first.zxid()))
              .isGreaterThanOrEqualTo(last));
      assertThat(new BackupRepository(store, Optional.empty(), work).list()).isEqualTo(backups);
      cluster.await(
          () -> assertThat(Serialization.asJson(schedule.get())).contains("but by only one pod"));
      kubelet.signal("default", "nightly-log", "CONT");
    }
  }

  @SuppressWarnings("try")
  private long overflowLeaderCommittedLog() throws Exception {
    try (var client = cluster.liveMembers("zk").connect()) {
      long last = 0;
      for (int i = 0; i < 2000; i++) {
        last = client.setData("/", new byte[1000], -1).getMzxid();
      }
      return last;
    }
  }

  private void awaitConditions(
      Class<? extends CustomResource<?, ?>> type, String name, String... expected) {
    var resource = cluster.local().client().resources(type).inNamespace("default").withName(name);
    cluster.await(() ->
        assertThat(new ObjectMapper().valueToTree(resource.get()).at("/status/conditions"))
            .extracting(c -> c.path("status").asText() + " " + c.path("reason").asText())
            .containsExactly(expected));
  }
}
