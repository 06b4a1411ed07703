package dev.quorate.scenario.backup;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.Manifests;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore on real servers either produces the requested data or reports why it does not. */
@Tag("storage")
class RestoreGuardsIT extends EnsembleTestBase {
  private static final String RESTORE_FROM = "restoreFrom: {storage: {claimName: backups}}";
  private static final String NO_DIGEST = "config: {digest.enabled: \"false\"}";
  private static final String SMALL_BUFFER =
      "config: {digest.enabled: \"false\", jute.maxbuffer: \"65536\", jute.maxbuffer.extrasize: \"1024\"}";

  private CliRunner cliRunner;
  private String file;

  @BeforeAll
  void backUpEnsembleWithoutDigests(@TempDir Path folder) throws Exception {
    useCluster(RunningCluster.withOperator("restore-guards"));
    cliRunner = CliRunner.using(cluster.local().kubeconfig());
    file = folder.resolve("zk.snapshot.gz").toString();
    applyAndAwaitReady(manifest(NO_DIGEST));
    create("/large", 300_000);
    user.apply(Manifests.BACKUP_PVC);
    user.apply(Manifests.backup("default", "today"));
    cluster.await(
        () -> assertThat(cliRunner.run("backups", ZK).out()).containsPattern("today .*Completed"));
    var backup = cliRunner.run("backup", ZK, "--file", file);
    assertThat(backup.exitCode()).as(backup.err()).isZero();
    create("/later", 0);
  }

  private static String manifest(String... lines) {
    return Manifests.ensemble(ZK, 1, String.join("\n  ", lines));
  }

  private void create(String path, int bytes) throws Exception {
    var client = liveMembers.connect();
    client.create(path, new byte[bytes], OPEN_ACL_UNSAFE, PERSISTENT);
    client.close();
  }

  private List<String> znodes() throws Exception {
    var client = liveMembers.connect();
    try {
      return client.getChildren("/", false);
    } finally {
      client.close();
    }
  }

  private void deletePvc() {
    var pvc = kubernetes.persistentVolumeClaims().withName("data-zk-0");
    var uid = pvc.get().getMetadata().getUid();
    pvc.delete();
    cluster.await(
        "the PVC is gone",
        () ->
            kubernetes.persistentVolumeClaims().list().getItems().stream()
                .noneMatch(other -> other.getMetadata().getUid().equals(uid)));
  }

  private void awaitStalled(String... parts) {
    cluster.await(() -> assertThat(user.message(ZK, "Stalled")).contains(parts));
  }

  @Test
  @Order(1)
  void oldPvcBlocksTheRestoreUntilItIsDeleted() throws Exception {
    user.delete(ZK);
    user.apply(manifest(NO_DIGEST, RESTORE_FROM));
    user.awaitEvents(ZK, "RestoreRefused");
    cluster.awaitReconciles(3);
    assertThat(user.condition(ZK, "Stalled")).isEqualTo("True RestoreRefused");
    assertThat(liveMembers.pods()).isEmpty();

    deletePvc();

    user.awaitReady(ZK);
    assertThat(znodes()).contains("large").doesNotContain("later");
  }

  @Test
  @Order(2)
  void manifestOfAnEarlierRestoreIsRefusedUntilTheFieldIsRemoved() throws Exception {
    create("/after-restore", 0);
    user.delete(ZK);
    user.apply(manifest(NO_DIGEST, RESTORE_FROM));
    awaitStalled("starts no member", "remove spec.restoreFrom");
    assertThat(user.condition(ZK, "Stalled")).isEqualTo("True RestoreRefused");
    assertThat(liveMembers.pods()).isEmpty();

    applyAndAwaitReady(manifest(NO_DIGEST));

    assertThat(znodes()).contains("large", "after-restore");
  }

  @Test
  @Order(3)
  void restoredVolumeWithoutRecordsIsNotMistakenForThisRestore() {
    user.delete(ZK);
    kubernetes
        .persistentVolumeClaims()
        .withName("data-zk-0")
        .edit(pvc -> {
          pvc.getMetadata().getAnnotations().keySet().removeIf(k -> k.startsWith(Labels.GROUP));
          return pvc;
        });
    user.apply(manifest(NO_DIGEST, RESTORE_FROM));

    awaitStalled("data of an earlier ZookeeperCluster", "without spec.restoreFrom");
  }

  @Test
  @Order(4)
  void newEnsembleNamesTheLimitThatIsTooLow() {
    user.delete(ZK);
    deletePvc();
    user.apply(manifest(SMALL_BUFFER, RESTORE_FROM));

    awaitStalled("znode /large has 300000 bytes", "jute.maxbuffer: \"1048576\"");
  }

  @Test
  @Order(5)
  void runningEnsembleIsNotStoppedForDataThatItCannotLoad() {
    user.delete(ZK);
    applyAndAwaitReady(manifest(SMALL_BUFFER));
    applyAndAwaitReady(manifest(SMALL_BUFFER, RESTORE_FROM));
    var before = liveMembers.takeFingerprint();

    var stored = cliRunner.run("restore", ZK, "--backup", "today", "--yes");
    var local = cliRunner.run("restore", ZK, file, "--replace");

    assertThat(stored.exitCode()).isEqualTo(1);
    assertThat(stored.err()).contains("jute.maxbuffer: \"1048576\"", "withdrawn");
    assertThat(local.exitCode()).isEqualTo(2);
    assertThat(local.err()).contains("jute.maxbuffer: \"1048576\"");
    user.awaitReady(ZK);
    assertThat(liveMembers.takeFingerprint()).isEqualTo(before);
  }

  @Test
  @Order(6)
  void bothKindsOfBackupAreRestoredWithoutDigests() throws Exception {
    applyAndAwaitReady(manifest(NO_DIGEST, RESTORE_FROM));
    var before = liveMembers.uids();

    var stored = cliRunner.run("restore", ZK, "--backup", "today", "--yes");

    assertThat(stored.exitCode()).as(stored.out() + stored.err()).isZero();
    cluster.await(
        () -> assertThat(liveMembers.uids()).hasSize(1).doesNotContainAnyElementsOf(before));
    user.awaitReady(ZK);
    assertThat(znodes()).contains("large");

    create("/unwanted", 0);
    var local = cliRunner.run("restore", ZK, file, "--replace");

    assertThat(local.exitCode()).as(local.out() + local.err()).isZero();
    assertThat(znodes()).contains("large").doesNotContain("unwanted");
  }
}
