package dev.quorate.scenario.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.DirectoryStorage;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The log archive pod runs for longer than the TLS settings and certificates that it has started
 * with.
 */
@Tag("storage")
class LogArchiveTlsIT extends EnsembleTestBase {
  private StoredBackup first;
  private TransactionLogArchive log;

  @BeforeAll
  void startArchiving(@TempDir Path work) throws Exception {
    startEnsemble("log-archive-tls", Manifests.ensemble(ZK, 1, "memberTls: false"));
    user.apply(Manifests.BACKUP_PVC);
    user.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackupSchedule
        metadata: {name: nightly, namespace: default}
        spec: {clusterRef: {name: zk}, schedule: "@yearly", continuous: true, storage: {claimName: backups}}
        """);
    var schedules = kubernetes.resources(ZookeeperBackupSchedule.class).inNamespace("default");
    cluster.await(() ->
        assertThat(Serialization.asJson(schedules.list()))
            .contains("is archived within", "the latest backup is"));
    var store =
        new DirectoryStorage(
            cluster.local().kubelet().volumeDirectory("default", "backups").resolve("default/zk"));
    first =
        new BackupRepository(store, Optional.empty(), work)
            .list().stream().filter(StoredBackup::isLogBase).findFirst().orElseThrow();
    log = new TransactionLogArchive(store, first.logArchiveName(), Optional.empty(), work);

    assertWriteIsArchived();
  }

  /** Without an operator, no other pod can take over. */
  @Test
  @Order(1)
  void logPodFollowsASingleVoterThatSkipsTheTlsStages() throws Exception {
    var pods = liveMembers.uids();
    applyAndAwaitReady(Manifests.ensemble(ZK, 1));
    cluster.await(() -> assertThat(kubernetes.pods().withName("nightly-log").get()).isNull());
    assertThat(liveMembers.uids()).isEqualTo(pods);
    var statefulSet = kubernetes.apps().statefulSets().withName("zk");
    cluster.await(() -> assertThat(statefulSet.require().getStatus().getUpdatedReplicas()).isOne());
    cluster.operator().close();

    kubernetes.pods().withName("zk-0").delete();
    cluster.await(() -> assertThat(liveMembers.uids()).hasSize(1).isNotEqualTo(pods));
    cluster.await(() -> assertThat(liveMembers.mode("zk-0")).isEqualTo("leader"));

    assertWriteIsArchived();
    cluster.startOperator();
    user.awaitCondition(ZK, "Encrypted", "True AsExpected");
  }

  @Test
  @Order(2)
  void archivingContinuesAfterACaRotationAndAnElection() throws Exception {
    applyAndAwaitReady(Manifests.ensemble(ZK, 1, "tls: {clients: Accepted}"));
    for (var next : List.of("starts signing certificates at", "trust in the old CA ends at")) {
      user.annotate(ZK, Labels.RENEW_AUTHORITIES, Instant.now().plusSeconds(1).toString());
      cluster.await(() -> assertThat(user.message(ZK, "Encrypted")).contains(next));
    }
    var before = liveMembers.uids();
    kubernetes.pods().withName("zk-0").delete();
    cluster.await(() -> assertThat(liveMembers.uids()).hasSize(1).isNotEqualTo(before));
    user.awaitReady(ZK);

    assertWriteIsArchived();
  }

  @SuppressWarnings("try")
  private void assertWriteIsArchived() throws Exception {
    try (var client = liveMembers.connect()) {
      long last = client.setData("/", new byte[1], -1).getMzxid();
      cluster.await(() ->
          assertThat(TransactionLogArchive.lastReachableZxid(log.listSegments(), first.zxid()))
              .isGreaterThanOrEqualTo(last));
    }
  }
}
