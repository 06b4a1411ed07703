package dev.quorate.scenario.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.Manifests;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A restore leaves one voter. The others must not wait for an approval or a maintenance window. */
@Tag("storage")
class RestoreOutsideWindowIT extends EnsembleTestBase {
  private final String rollout =
      "rollout: {approval: Manual, windows: [{schedule: '0 0 1 %d *', duration: 1h}]}"
          .formatted(LocalDate.now(ZoneOffset.UTC).plusMonths(6).getMonthValue());

  @Test
  @Order(1)
  void votersRejoinWithoutWaiting() throws Exception {
    useCluster(RunningCluster.withoutOperator("restore-outside-window"));
    cluster.startOperator(RunningCluster.FAST_DIAGNOSIS);
    var cli = CliRunner.using(cluster.local().kubeconfig());
    applyAndAwaitReady(Manifests.ensemble(ZK, 3, rollout));
    user.apply(Manifests.BACKUP_PVC);
    user.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackup
        metadata: {name: good, namespace: default}
        spec: {clusterRef: {name: zk}, storage: {claimName: backups}}
        """);
    cluster.await(
        () -> assertThat(cli.run("backups", ZK).out()).containsPattern("good .*Completed"));
    applyAndAwaitReady(
        Manifests.ensemble(ZK, 3, rollout + "\n  restoreFrom: {storage: {claimName: backups}}"));
    var before = liveMembers.uids();

    user.annotate(ZK, Labels.RESTORE, "good");

    cluster.await(
        () -> assertThat(liveMembers.uids()).hasSize(3).doesNotContainAnyElementsOf(before));
    user.awaitReady(ZK);
  }

  @Test
  @Order(2)
  void finishedRestoreDoesNotRunAgainWithoutItsConfigMaps() {
    var before = liveMembers.uids();

    kubernetes.configMaps().delete();

    cluster.await(() -> {
      assertThat(configMap("zk-requests").get(RecordKeys.REQUESTS_JSON)).contains("FINISHED");
      assertThat(configMap("zk-membership")).containsEntry(RecordKeys.HISTORY, "restore good");
    });
    user.awaitReady(ZK);
    assertThat(liveMembers.uids()).isEqualTo(before);
  }

  @Test
  @Order(3)
  void votersOfANewEnsembleJoinWithoutWaiting() {
    user.delete(ZK);
    var source = "restoreFrom: {backup: good, storage: {claimName: backups, path: default/zk}}";

    user.apply(Manifests.ensemble("copy", 3, rollout + "\n  " + source));

    user.awaitReady("copy");
    assertThat(cluster.liveMembers("copy").voters()).containsExactly(1, 2, 3);
  }

  private Map<String, String> configMap(String name) {
    var configMap = kubernetes.configMaps().withName(name).get();
    return configMap == null ? Map.of() : configMap.getData();
  }
}
