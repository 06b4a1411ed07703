package dev.quorate.scenario.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.cli.CliRunner;
import dev.quorate.model.SaslLogin;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.SaslApplication;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Restores and recreates an ensemble that requires SASL. */
@Tag("sasl")
class SaslRestoreIT extends EnsembleTestBase {
  private static final int USERS = 40;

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

  /** A pod that mounts the empty Secret would reject valid passwords for a minute or more. */
  @Test
  void recreatedEnsembleHasItsLoginsBeforeItsFirstPod() throws Exception {
    var manifest = Manifests.ensemble(ZK, 1, "sasl: {clients: Required}");
    startEnsemble("sasl-recreated", manifest);
    var orders = SaslApplication.create(cluster, "orders", "orders");
    for (int i = 1; i < USERS; i++) {
      user.apply(
          """
          apiVersion: zookeeper.quorate.dev/v1beta1
          kind: ZookeeperUser
          metadata: {name: app-%d, namespace: default}
          spec: {clusterRef: {name: zk}, type: Sasl}
          """
              .formatted(i));
    }
    var users = kubernetes.resources(ZookeeperUser.class).inNamespace("default");
    cluster.await(() ->
        assertThat(users.list().getItems())
            .allSatisfy(each -> assertThat(Serialization.asJson(each)).contains("sasl:")));
    var logins = kubernetes.secrets().inNamespace("default").withName(ZK + "-sasl-users");
    var voters = kubernetes.apps().statefulSets().inNamespace("default").withName(ZK);
    kubernetes.resources(ZookeeperCluster.class).inNamespace("default").withName(ZK).delete();
    cluster.await(() -> {
      assertThat(logins.get()).isNull();
      assertThat(voters.get()).isNull();
      assertThat(liveMembers.uids()).isEmpty();
    });
    var created = voters.informOnCondition(found -> !found.isEmpty());
    var registered =
        logins.informOnCondition(found ->
            found.stream().anyMatch(secret -> SaslLogin.readAll(secret.getData()).size() == USERS));

    user.apply(manifest);

    user.awaitReady(ZK);
    assertThat(resourceVersion(registered.get())).isLessThan(resourceVersion(created.get()));
    assertThat(orders.zkCli("create", "/new")).contains("Created /new");
  }

  /** The API server of these tests counts the writes of all kinds together. */
  private static long resourceVersion(List<? extends HasMetadata> objects) {
    return Long.parseLong(objects.getFirst().getMetadata().getResourceVersion());
  }
}
