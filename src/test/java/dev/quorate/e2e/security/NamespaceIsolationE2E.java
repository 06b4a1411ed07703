package dev.quorate.e2e.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.TestNamespace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** Resources in another namespace cannot obtain an ensemble's data or disturb its clients. */
@Tag("node")
class NamespaceIsolationE2E extends NodeTestBase {
  private static final String ENSEMBLE_NAMESPACE = "e2e-isolated";
  private static final String TEAM_NAMESPACE = "e2e-neighbour";
  private static final String SCHEDULE = "zookeeperbackupschedule/copy";

  /**
   * Includes a ServiceAccount with the members' name, so that only the operator prevents a log pod
   * from starting.
   */
  private static final String RESOURCES =
      """
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: zk}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: own}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      ---
      apiVersion: zookeeper.quorate.dev/v1beta1
      kind: ZookeeperBackupSchedule
      metadata: {name: copy}
      spec: {clusterRef: %1$s, schedule: "*/10 * * * *", continuous: true, storage: {claimName: own}}
      ---
      apiVersion: zookeeper.quorate.dev/v1beta1
      kind: ZookeeperBackup
      metadata: {name: once}
      spec: {clusterRef: %1$s, storage: {claimName: own}}
      ---
      apiVersion: zookeeper.quorate.dev/v1beta1
      kind: ZookeeperUser
      metadata: {name: app}
      spec: {clusterRef: %1$s, type: Password}
      ---
      apiVersion: zookeeper.quorate.dev/v1beta1
      kind: ZookeeperZnode
      metadata: {name: app, finalizers: [zookeeper.quorate.dev/znode]}
      spec: {clusterRef: %1$s, path: /private, retention: Delete}
      """
          .formatted("{name: zk, namespace: " + ENSEMBLE_NAMESPACE + "}");

  @Test
  void otherNamespaceCannotCopyOrDeleteData(TestReporter reporter) throws Exception {
    startEnsembleUnderLoad(ENSEMBLE_NAMESPACE);
    var members = zk.uids();
    try (var _ = TestNamespace.recreate(cluster, TEAM_NAMESPACE);
        var client = env.newClient("zk-client")) {
      client.create().forPath("/private");
      cluster.kubectlWithInput(RESOURCES, "apply", "-n", TEAM_NAMESPACE, "-f", "-");

      awaitReadyCondition("zookeeperuser/app", "False NamespaceNotAdmitted");
      awaitReadyCondition("zookeeperznode/app", "False NamespaceNotAdmitted");
      assertNoBackups();
      cluster.kubectl("delete", "zookeeperznode/app", "-n", TEAM_NAMESPACE, "--timeout=60s");
      assertThat(client.checkExists().forPath("/private")).isNotNull();

      // Admitting a namespace gives it users and znodes, but still no backups.
      var admitting =
          "{\"spec\":{\"applications\":{\"namespaces\":[\"%s\"]}}}".formatted(TEAM_NAMESPACE);
      kubectl("patch", "zookeepercluster/zk", "--type=merge", "-p", admitting);
      awaitReadyCondition("zookeeperuser/app", "True");
      assertNoBackups();
    }
    assertThat(zk.uids()).isEqualTo(members);
    assertThat(load.assertGuaranteesKept(reporter).acknowledged()).isPositive();
  }

  private void assertNoBackups() {
    awaitReadyCondition(SCHEDULE, "False InvalidSpec spec.clusterRef.namespace: ");
    awaitReadyCondition("zookeeperbackup/once", "False InvalidSpec spec.clusterRef.namespace: ");
    assertThat(cluster.client().pods().inNamespace(TEAM_NAMESPACE).list().getItems()).isEmpty();
    assertThat(
            cluster
                .client()
                .resources(ZookeeperBackup.class)
                .inNamespace(TEAM_NAMESPACE)
                .list()
                .getItems())
        .hasSize(1);
  }

  private void awaitReadyCondition(String resource, String expectedPrefix) {
    var ready =
        "jsonpath={%1$s.status} {%1$s.reason} {%1$s.message}"
            .formatted(".status.conditions[?(@.type=='Ready')]");
    cluster.await(
        TEAM_NAMESPACE,
        () ->
            assertThat(cluster.kubectl("get", resource, "-n", TEAM_NAMESPACE, "-o", ready))
                .startsWith(expectedPrefix));
  }
}
