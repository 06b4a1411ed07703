package dev.quorate.e2e.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.apiserver.ControlPlaneBinaries;
import dev.quorate.artifacts.HelmCommand;
import dev.quorate.e2e.NodeTestBase;
import dev.quorate.scenario.load.ClientLoad;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * A rejected {@code helm uninstall} and a StatefulSet that is scaled to 0 lose no data. {@code
 * QUORATE_HELM} selects Helm 4 instead of 3.
 */
@Tag("node")
class UninstallProtectionE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-uninstall";
  private static final String ALLOW = "zookeeper.quorate.dev/allow-deletion=true";
  private static final String KINDS = "zkc,zkuser,zkznode,zookeeperbackupschedules,networkpolicies";
  private static final String DATA = "/orders/first";

  /** The schedule is suspended, because this test has no bucket. Clients run on the node. */
  private static final String VALUES =
      """
      spec:
        jvm: {heap: 128Mi, options: ["-XX:TieredStopAtLevel=1"]}
        storage: {data: {size: 1Gi}, retention: {whenScaled: Delete}}
      users: {orders: {type: Password}}
      znodes: {orders: {path: /orders, owner: orders, retention: Delete}}
      backups:
        nightly: {schedule: "0 1 * * *", suspend: true, storage: {s3: {bucket: backups, secretName: store}}}
      networkPolicy:
        enabled: true
        clients: [{podSelector: {}}, {ipBlock: {cidr: 0.0.0.0/0}}]
      """;

  @TempDir static Path folder;
  private HelmCommand helm;

  @BeforeAll
  void install() throws Exception {
    setUpInNamespace(NAMESPACE);
    helm = new HelmCommand(ControlPlaneBinaries.ensureBuilt().helm(), cluster.kubeconfig(), folder);
    cluster.kubectl("apply", "-k", "deploy/protection");
    Files.writeString(folder.resolve("values.yaml"), VALUES);
    upgradeOrInstall();
    zk.awaitReady();
    kubectl("wait", "--for=condition=Ready", "--timeout=180s", "zkuser/orders", "zkznode/orders");
    try (var client = newUserClient()) {
      client.create().forPath(DATA, "paid".getBytes(UTF_8));
    }
    await("the policies are active", () -> !mayDelete("zkuser/orders"));
    load = ClientLoad.start(zk::addresses);
  }

  @AfterAll
  void removeProtection() {
    if (env != null) {
      cluster.kubectl("delete", "-k", "deploy/protection", "--ignore-not-found");
      await(
          "the policies are inactive",
          () -> mayDelete("crd/zookeeperclusters.zookeeper.quorate.dev"));
    }
  }

  private void upgradeOrInstall() {
    var values = "--values=" + folder.resolve("values.yaml");
    helm.succeed("upgrade", "--install", "zk", "helm/zookeeper-cluster", "-n", NAMESPACE, values);
  }

  private boolean mayDelete(String object) {
    return cluster.tryKubectl("", "-n", NAMESPACE, "delete", object, "--dry-run=server").exitCode()
        == 0;
  }

  /** Name, UID and deletion timestamp of each object. */
  private List<String> identities(String kinds) {
    var fields = "{.metadata.name} {.metadata.uid} {.metadata.deletionTimestamp}";
    return kubectl("get", kinds, "-o=jsonpath={range .items[*]}" + fields + "{\"\\n\"}{end}")
        .lines()
        .map(String::strip)
        .toList();
  }

  private CuratorFramework newUserClient() {
    var secret =
        cluster.client().secrets().inNamespace(NAMESPACE).withName("orders-zookeeper").get();
    var login = decode(secret, "username") + ":" + decode(secret, "password");
    var client =
        CuratorFrameworkFactory.builder()
            .connectString("zk-client.%s.svc.cluster.local:2181".formatted(NAMESPACE))
            .ensembleTracker(false)
            .authorization("digest", login.getBytes(UTF_8))
            .retryPolicy(new RetryNTimes(240, 500))
            .build();
    client.start();
    return client;
  }

  private static String decode(Secret secret, String key) {
    return new String(Base64.getDecoder().decode(secret.getData().get(key)), UTF_8);
  }

  private void assertDataExists() throws Exception {
    try (var client = newUserClient()) {
      assertThat(client.getData().forPath(DATA)).asString(UTF_8).isEqualTo("paid");
    }
  }

  @Test
  @Order(1)
  void rejectedUninstallChangesNothing(TestReporter reporter) throws Exception {
    var objects = identities(KINDS);
    var before = zk.podFingerprints();

    assertThat(helm.fail("uninstall", "zk", "-n", NAMESPACE))
        .contains("nothing was deleted", "kubectl annotate zkc/zk", ALLOW);
    assertThat(helm.fail("uninstall", "zk", "-n", NAMESPACE, "--no-hooks")).contains(ALLOW);

    assertThat(helm.succeed("status", "zk", "-n", NAMESPACE)).contains("STATUS: deployed");
    upgradeOrInstall();
    int written = load.acknowledged();
    await("clients continue to write", () -> load.acknowledged() > written + 100);
    assertThat(identities(KINDS)).hasSize(5).isEqualTo(objects);
    assertThat(zk.podFingerprints()).isEqualTo(before);
    assertDataExists();
    load.assertGuaranteesKept(reporter);
    load.close();
    load = null;
  }

  /** This stops all members, so it runs without the load, whose sessions could expire. */
  @Test
  @Order(2)
  void scalingTheStatefulSetToZeroDeletesNoPvc() throws Exception {
    var pvcs = identities("pvc");
    var pods = zk.uids();

    // An active operator would restore the replicas, possibly before any pod is deleted.
    zk.patchSpec("{\"paused\":true}");
    zk.awaitCondition("Paused", "True Paused");
    kubectl("scale", "statefulset/zk", "--replicas=0");
    await("all members are deleted", () -> zk.uids().isEmpty());
    zk.patchSpec("{\"paused\":null}");
    zk.awaitReady();

    assertThat(zk.uids()).doesNotContainAnyElementsOf(pods);
    assertThat(identities("pvc")).hasSize(3).isEqualTo(pvcs);
    assertDataExists();
  }

  @Test
  @Order(3)
  void annotationAllowsUninstall() {
    kubectl("annotate", "zkc/zk", ALLOW);
    await("the policies see the annotation", () -> mayDelete("zkuser/orders"));

    helm.succeed("uninstall", "zk", "-n", NAMESPACE);

    zk.awaitGone();
    await(() -> assertThat(identities(KINDS)).isEmpty());
    assertThat(helm.succeed("list", "-n", NAMESPACE, "--short")).isBlank();
    assertThat(zk.pvcNames()).containsExactly("data-zk-0", "data-zk-1", "data-zk-2");
  }
}
