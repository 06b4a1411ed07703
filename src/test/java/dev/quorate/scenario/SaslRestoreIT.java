package dev.quorate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.cli.CliRunner;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Backs up and restores an ensemble that requires SASL. */
@Tag("sasl")
class SaslRestoreIT extends EnsembleTestBase {
  @Test
  void restoreInPlaceKeepsLoginsAndAcls() throws Exception {
    startEnsemble("sasl-restore", Manifests.ensemble(ZK, 1, "sasl: {clients: Required}"));
    var orders = SaslApplication.create(cluster, "orders", "orders");
    assertThat(orders.zkCli("create", "/kept", "before", "auth::cdrwa")).contains("Created /kept");
    user.apply(Manifests.BACKUP_PVC);
    user.apply(Manifests.backup("default", "today"));
    var backup =
        kubernetes.resources(ZookeeperBackup.class).inNamespace("default").withName("today");
    cluster.await(() -> assertThat(Serialization.asJson(backup.get())).contains("BackupCompleted"));
    assertThat(orders.zkCli("create", "/lost")).contains("Created /lost");
    var before = liveMembers.uids();

    user.apply(
        Manifests.ensemble(
            ZK, 1, "sasl: {clients: Required}\n  restoreFrom: {storage: {claimName: backups}}"));
    var restore =
        CliRunner.using(cluster.local().kubeconfig())
            .run("restore", ZK, "--backup", "today", "--yes");
    assertThat(restore.exitCode()).as(restore.err()).isZero();

    cluster.await(
        () -> assertThat(liveMembers.uids()).hasSize(1).doesNotContainAnyElementsOf(before));
    user.awaitReady(ZK);
    assertThat(orders.zkCli("ls", "/")).contains("[kept]");
    assertThat(orders.zkCli("getAcl", "/kept")).contains("'sasl,'orders");
  }
}
