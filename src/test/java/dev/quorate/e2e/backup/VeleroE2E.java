package dev.quorate.e2e.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.e2e.Command;
import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.TestBucket;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.testing.CodeBlock;
import dev.quorate.testing.GoPrograms;
import dev.quorate.testing.S3TestServer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * The real Velero backs up a namespace with the files of its volumes, and restores it after its
 * deletion, with the commands in the manual. All pods run on one worker, because Velero expects the
 * same kubelet folder on every node.
 */
@Tag("velero")
class VeleroE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-velero";
  private static final Path MANUAL = Path.of("docs/how-to/backup.md");

  private final Path velero = GoPrograms.ensureBuilt("neighbour", "velero");
  @AutoClose private S3TestServer store;
  @AutoClose private TestBucket bucket;
  private List<String> otherNodes;

  @BeforeAll
  void install(@TempDir Path folder) throws IOException {
    setUpInNamespace(NAMESPACE);
    otherNodes =
        cluster.client().nodes().list().getItems().stream()
            .map(node -> node.getMetadata().getName())
            .filter(name -> !name.equals("worker-1"))
            .toList();
    cluster.cordon(otherNodes);
    Command.run("dev/node/image-import", velero.resolve("image.tar").toString());
    store =
        S3TestServer.start(Files.createDirectory(folder.resolve("store")), cluster.nodeAddress());
    Files.createDirectories(store.bucketFolder("velero"));
    bucket = new TestBucket(env, Files.createDirectory(folder.resolve("backups")));
    var credentials =
        Files.writeString(
            folder.resolve("credentials"),
            "[default]\naws_access_key_id=%s\naws_secret_access_key=%s\n"
                .formatted(S3TestServer.USER, S3TestServer.PASSWORD));
    run(
        """
        velero install --image localhost/velero:1 --provider aws --plugins localhost/velero:1 --bucket velero --secret-file %s \\
          --backup-location-config region=us-east-1,s3ForcePathStyle=true,s3Url=%s --use-volume-snapshots=false --use-node-agent \\
          --velero-pod-cpu-request 50m --kubelet-root-dir "${KUBECONFIG%%/*}/worker-1/kubelet"
        kubectl -n velero patch deployment velero --type=json -p '[{op: remove, path: /spec/template/spec/initContainers},
          {op: add, path: /spec/template/spec/containers/0/args/-, value: --plugin-dir=/s3}]'
        kubectl -n velero patch daemonset node-agent -p 'spec: {template: {spec: {nodeSelector: {kubernetes.io/hostname: worker-1}}}}'
        kubectl -n velero wait --for=jsonpath={.status.phase}=Available --timeout=5m backupstoragelocation/default
        kubectl -n velero rollout status --timeout=5m deployment/velero daemonset/node-agent
        """
            .formatted(credentials, store.address()));
  }

  @AfterAll
  void uninstall() {
    cluster.uncordon(otherNodes);
    run("velero uninstall --force");
  }

  @Test
  void ensembleReturnsWithItsDataUsersPasswordsAndBackups(TestReporter reporter) throws Exception {
    zk.apply(TestEnvironment.threeMemberManifest() + "  tls: {clients: Accepted}\n");
    zk.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperUser
        metadata: {name: orders}
        spec: {clusterRef: {name: zk}, type: Password}
        ---
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperZnode
        metadata: {name: orders}
        spec: {clusterRef: {name: zk}, path: /orders, owner: orders}
        """);
    awaitEverythingReady();
    await(() -> assertThat(secret("orders-zookeeper")).containsKey("connectString"));
    var secrets = secrets();
    try (var client = clientWith(secrets.get("orders-zookeeper"))) {
      for (int i = 0; i < 1000; i++) {
        client
            .create()
            .withACL(ZooDefs.Ids.CREATOR_ALL_ACL)
            .forPath("/orders/" + i, ("order " + i).getBytes(UTF_8));
      }
    }

    zk.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackup
        metadata: {name: monday}
        spec: {clusterRef: {name: zk}, storage: %s}
        """
            .formatted(bucket.storageSpec()));
    var checksum = awaitBackupChecksum();

    reporter.publishEntry("backup", runFromManual("velero backup create"));
    cluster.kubectl("delete", "namespace", NAMESPACE);
    reporter.publishEntry("restore", runFromManual("velero restore create"));

    awaitEverythingReady();
    reporter.publishEntry(
        "events",
        kubectl("get", "events", "--field-selector=involvedObject.kind=ZookeeperCluster"));
    assertThat(secrets()).isEqualTo(secrets);
    assertThat(awaitBackupChecksum()).isEqualTo(checksum);
    try (var client = clientWith(secrets.get("orders-zookeeper"));
        var anonymous = env.newClient("zk-client")) {
      assertThat(client.getChildren().forPath("/orders")).hasSize(1000);
      assertThat(client.getData().forPath("/orders/999")).asString(UTF_8).isEqualTo("order 999");
      client.create().forPath("/orders/afterwards");
      assertThatThrownBy(() -> anonymous.getData().forPath("/orders/999"))
          .isInstanceOf(KeeperException.NoAuthException.class);
    }
    // The operator owns every Secret except those of the bucket, and those that stay with the PVCs.
    kubectl("delete", "secret", "store", "backup-key");
    await(() ->
        assertThat(cluster.client().secrets().inNamespace(NAMESPACE).list().getItems())
            .filteredOn(
                secret -> !secret.getMetadata().getName().matches(".*-(issued|revoked)-users"))
            .allSatisfy(secret ->
                assertThat(secret.getMetadata().getOwnerReferences())
                    .as(secret.getMetadata().getName())
                    .isNotEmpty()));
    assertThat(zk.message("SpecWarnings")).doesNotContain("StatefulSet");
  }

  private String awaitBackupChecksum() {
    kubectl("wait", "--for=condition=Ready", "--timeout=5m", "zkbackup/monday");
    return kubectl("get", "zkbackup/monday", "-o=jsonpath={.status.sha256} {.status.zxid}");
  }

  private void awaitEverythingReady() {
    zk.awaitReady();
    kubectl(
        "wait",
        "--for=condition=Ready",
        "--timeout=5m",
        "zookeeperuser/orders",
        "zookeeperznode/orders");
  }

  private Map<String, Map<String, String>> secrets() {
    return Map.of(
        "orders-zookeeper",
        secret("orders-zookeeper"),
        "zk-superuser",
        secret("zk-superuser"),
        "zk-ca",
        secret("zk-ca"));
  }

  private Map<String, String> secret(String name) {
    return SecretData.decodeAll(
        cluster.client().secrets().inNamespace(NAMESPACE).withName(name).get().getData());
  }

  private CuratorFramework clientWith(Map<String, String> login) throws Exception {
    var client = env.newClient("zk-client");
    client
        .getZookeeperClient()
        .getZooKeeper()
        .addAuthInfo(
            "digest", (login.get("username") + ":" + login.get("password")).getBytes(UTF_8));
    return client;
  }

  private String runFromManual(String command) {
    var output = run(CodeBlock.containing(MANUAL, command).replace("zookeeper", NAMESPACE));
    assertThat(output)
        .as(() -> run("velero backup describe; velero restore describe; kubectl get pods -A"))
        .contains("completed with status: Completed");
    return output;
  }

  private String run(String commands) {
    var shell = new ProcessBuilder("bash", "-ec", commands);
    shell.environment().put("PATH", velero + File.pathSeparator + System.getenv("PATH"));
    return Command.run(shell);
  }
}
