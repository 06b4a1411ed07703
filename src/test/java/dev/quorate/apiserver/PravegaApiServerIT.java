package dev.quorate.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.PravegaOperator;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.membership.PravegaEnsemble;
import dev.quorate.testing.Eventually;
import java.time.Duration;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Serves pravega's resource with only the shipped RBAC permissions, for a new ensemble and for a
 * running one.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PravegaApiServerIT {
  private static final String KIND = PravegaOperator.RESOURCES;
  private static final String NAME = "catalog-of-the-european-shops-solrcloud-zookeeper";

  @AutoClose private ControlPlaneCluster cluster;

  @BeforeAll
  void start() {
    cluster = ControlPlaneCluster.start();
    cluster.kubectl("apply", "-f", "deploy/pravega-api");
    cluster.startOperator(Duration.ofSeconds(5), Map.of("QUORATE_PRAVEGA_API", "true"));
    Eventually.passes(() -> assertThat(cluster.operatorLog()).contains("install the CRD " + KIND));
    cluster.kubectl("apply", "-f", "src/test/resources/pravega/crd.yaml");
    cluster.kubectl("wait", "--for=condition=Established", "crd/" + KIND);
  }

  private String get(String name, String path) {
    return cluster.kubectl("get", KIND, name, "-o", "jsonpath=" + path);
  }

  private void await(String name, ThrowingRunnable assertions) {
    new ControlPlaneEnsemble(cluster, name).await(assertions);
  }

  private void awaitReady(String name, String... texts) {
    await(
        name,
        () -> assertThat(get(name, "{.status.conditions[?(@.type=='Ready')]}")).contains(texts));
  }

  private void patch(String name, String json) {
    cluster.kubectl("patch", KIND, name, "--type=merge", "-p", json);
  }

  private void deleteAndAwaitCleanup(String name) {
    cluster.kubectl("delete", KIND, name, "--wait=false");
    await(
        name,
        () ->
            assertThat(cluster.kubectl("get", KIND + ",zkc,sts,pods,pvc,svc", "-o", "name"))
                .doesNotContain(name + "-", "/" + name));
  }

  @Test
  @Order(1)
  void requestsOfSolrsOperatorCreateScaleAndDeleteAnEnsemble() {
    cluster.kubectl("create", "-f", "src/test/resources/pravega/solr.yaml");
    awaitReady(NAME, "EnsembleReady");
    assertThat(get(NAME, "{.metadata.generation} {.status.readyReplicas}")).isEqualTo("1 1");
    assertThat(get(NAME, "{.status.currentVersion}")).isEqualTo(get(NAME, "{.spec.image.tag}"));
    assertThat(cluster.kubectl("get", "sts", NAME, "-o", "jsonpath={.spec.serviceName}"))
        .isEqualTo(NAME + "-headless");
    assertThat(cluster.kubectl("get", "zkc", NAME, "-o", "jsonpath={.spec}"))
        .contains("96Mi", "4194304");
    patch(NAME, "{\"spec\": {\"domainName\": \"example.com\"}}");
    await(
        NAME,
        () ->
            assertThat(cluster.kubectl("get", "events", "--field-selector=reason=FieldsIgnored"))
                .contains("spec.domainName")
                .doesNotContain("spec.image", "spec.probes", "syncLimit", "managed-by"));

    patch(NAME, "{\"spec\": {\"replicas\": 2}}");
    awaitReady(NAME, "InvalidSpec", "spec.replicas: is 2");
    patch(NAME, "{\"spec\": {\"replicas\": 1, \"storageType\": \"ephemeral\"}}");
    awaitReady(NAME, "InvalidSpec", "storage.type: cannot change");
    assertThat(cluster.kubectl("get", "zkc", NAME, "-o", "jsonpath={.metadata.generation}"))
        .isEqualTo("1");

    cluster.kubectl(
        "patch",
        "zkc",
        NAME,
        "--type=merge",
        "-p",
        "{\"spec\": {\"rollout\": {\"canarySoakSeconds\": 1}}}");
    patch(NAME, "{\"spec\": {\"replicas\": 3, \"storageType\": \"persistence\"}}");
    await(
        NAME,
        () ->
            assertThat(get(NAME, "{.metadata.generation} {.status.readyReplicas}"))
                .isEqualTo("5 3"));
    assertThat(
            cluster.kubectl("get", "zkc", NAME, "-o", "jsonpath={.spec.rollout.canarySoakSeconds}"))
        .isEqualTo("1");

    deleteAndAwaitCleanup(NAME);
  }

  /** The end-to-end tests of Solr's operator create this resource, and wait for readyReplicas. */
  @Test
  @Order(2)
  void singleEphemeralMemberTakesExtraSettingsButIsNotRestarted() {
    cluster.kubectlWithInput(
        """
        apiVersion: zookeeper.pravega.io/v1beta1
        kind: ZookeeperCluster
        metadata: {name: shared}
        spec: {replicas: 1, storageType: Ephemeral, pod: {serviceAccountName: missing}}
        """,
        "create",
        "-f",
        "-");
    annotateSpec("jvm: {heap: [1]}");
    awaitReady("shared", "InvalidSpec", "jvm.heap");
    annotateSpec("{verison: 3.9.6}");
    awaitReady("shared", "InvalidSpec", "verison");
    annotateSpec("{jvm: {heap: 96Mi}, rollout: {canarySoakSeconds: 1}}");
    awaitReady("shared", "EnsembleReady");
    assertThat(get("shared", "{.status.readyReplicas}")).isEqualTo("1");
    assertThat(cluster.kubectl("get", "zkc", "shared", "-o", "jsonpath={.spec.jvm.heap}"))
        .isEqualTo("96Mi");
    var pod = cluster.client().pods().inNamespace("default").withName("shared-0");
    String uid = pod.require().getMetadata().getUid();

    patch("shared", "{\"spec\": {\"triggerRollingRestart\": true}}");
    awaitReady("shared", "RestartWouldLoseData", "set spec.replicas to 3");
    assertThat(get("shared", "{.spec.triggerRollingRestart}")).isEqualTo("false");
    assertThat(pod.require().getMetadata().getUid()).isEqualTo(uid);
    deleteAndAwaitCleanup("shared");
  }

  private void annotateSpec(String yaml) {
    cluster.kubectl(
        "annotate", "--overwrite", KIND, "shared", "zookeeper.quorate.dev/spec=" + yaml);
  }

  @Test
  @Order(3)
  @Tag("apiserver")
  @SuppressWarnings("try")
  void runningEnsembleIsTakenOverOnceItsOperatorHasStoppedAndItsAclsAreConfirmed()
      throws Exception {
    var pravega = new PravegaEnsemble(cluster.client());
    pravega.createResourceAndObjects();
    cluster.kubectl("annotate", KIND, "zk", Labels.IGNORE + "=true");
    patch(
        "zk",
        "{\"spec\": {\"persistence\": {\"spec\": {\"resources\": {\"requests\": {\"storage\": \"1Gi\"}}}},"
            + " \"pod\": {\"env\": [{\"name\": \"ZK_SERVER_HEAP\", \"value\": \"96\"}]}}}");
    pravega.awaitServing();
    try (var client = new ZooKeeper(pravega.addresses().get("zk-0") + ":2181", 30_000, _ -> {})) {
      Eventually.holds("a session", () -> client.getState().isConnected());
      client.create("/solr", new byte[] {7}, ZooDefs.Ids.READ_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
    var uids = pravega.pvcAndServiceUids();
    cluster.kubectl("annotate", KIND, "zk", Labels.IGNORE + "-");
    awaitReady("zk", "CheckingPravegaOperator");
    // Pravega's operator does this every 30 seconds.
    cluster.kubectl(
        "patch",
        KIND,
        "zk",
        "--subresource=status",
        "--type=json",
        "-p",
        "[{\"op\": \"remove\", \"path\": \"/status/conditions/0/reason\"}]");
    awaitReady("zk", "PravegaOperatorRunning");
    awaitReady("zk", "AdoptionHeld", "/solr", "enforce-acls=true");
    patch("zk", "{\"spec\": {\"config\": {\"additionalConfig\": {\"sslQuorum\": \"true\"}}}}");
    awaitReady("zk", "AdoptionHeld", "sslQuorum");
    patch("zk", "{\"spec\": {\"config\": {\"additionalConfig\": null}}}");
    assertThat(cluster.kubectl("get", "zkc", "-o", "name")).doesNotContain("/zk");
    assertThat(pravega.pvcsDeletableByPravega()).hasSize(3);

    patch(
        "zk",
        "{\"spec\": {\"pod\": {\"annotations\": {\"zookeeper.quorate.dev/enforce-acls\": \"true\"}}}}");
    String identity = get("zk", "{.metadata.uid} {.metadata.generation}");
    // This API server enforces the permissions for owner references.
    awaitReady("zk", "ApiRefused", "deploy/openshift");
    cluster.kubectl("apply", "-f", "deploy/openshift");
    awaitReady("zk", "EnsembleReady");
    assertThat(pravega.pods())
        .allMatch(pod -> pod.getMetadata().getAnnotations().containsKey(Labels.REVISION));
    assertThat(pravega.pvcAndServiceUids()).isEqualTo(uids);
    assertThat(pravega.pvcsDeletableByPravega()).isEmpty();
    assertThat(get("zk", "{.metadata.uid} {.metadata.generation}{.metadata.finalizers}"))
        .isEqualTo(identity);
    try (var client = new ZooKeeper(pravega.addresses().get("zk-1") + ":2181", 30_000, _ -> {})) {
      Eventually.passes(() -> assertThat(client.getData("/solr", false, null)).containsExactly(7));
    }
    deleteAndAwaitCleanup("zk");
    assertThat(cluster.operatorRequests())
        .filteredOn(request -> request.statusCode() == 403)
        .allMatch(request -> request.resource().equals("poddisruptionbudgets"));
  }
}
