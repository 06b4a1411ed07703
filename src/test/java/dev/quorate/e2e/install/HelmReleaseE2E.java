package dev.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.UpgradeCommand;
import dev.quorate.e2e.EnsembleOnCluster;
import dev.quorate.e2e.InstalledOperator;
import dev.quorate.e2e.RealCluster;
import dev.quorate.e2e.TestNamespace;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Installs the operator and an ensemble as two Helm releases. The operator watches only one
 * namespace.
 */
@Tag("node")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HelmReleaseE2E {
  private static final String NAMESPACE = "e2e-helm";
  private static final String UNWATCHED_NAMESPACE = "e2e-elsewhere";
  private static final Path OPERATOR_CHART = Path.of("helm", "quorate");
  private static final Path ENSEMBLE_CHART = Path.of("helm", "zookeeper-cluster");

  private RealCluster cluster;
  private TestNamespace namespace;
  private TestNamespace unwatchedNamespace;
  private EnsembleOnCluster orders;

  @BeforeAll
  void connect() {
    cluster = RealCluster.connect();
    namespace = TestNamespace.recreate(cluster, NAMESPACE);
    unwatchedNamespace = TestNamespace.recreate(cluster, UNWATCHED_NAMESPACE);
    orders = new EnsembleOnCluster(cluster, NAMESPACE, "orders");
  }

  @AfterAll
  void cleanUp() {
    uninstall("quorate", InstalledOperator.NAMESPACE);
    cluster.deleteCrds();
    namespace.close();
    unwatchedNamespace.close();
    cluster.close();
  }

  private UpgradeCommand upgradeCommand(
      Path chart, String name, String targetNamespace, Map<String, String> values) {
    var command =
        new Helm(chart)
            .upgrade()
            .install()
            .withName(name)
            .withNamespace(targetNamespace)
            .createNamespace()
            .waitReady()
            .withTimeout(240)
            .withKubeConfig(cluster.kubeconfig());
    values.forEach(command::set);
    return command;
  }

  private void uninstall(String name, String targetNamespace) {
    Helm.uninstall(name)
        .withNamespace(targetNamespace)
        .ignoreNotFound()
        .withKubeConfig(cluster.kubeconfig())
        .call();
  }

  private void installOperator(Map<String, String> extraValues) {
    var values = new TreeMap<>(extraValues);
    values.put("watch.namespaces[0]", NAMESPACE);
    upgradeCommand(OPERATOR_CHART, "quorate", InstalledOperator.NAMESPACE, values).call();
  }

  @Test
  @Order(1)
  void namespacedOperatorStarts() {
    installOperator(Map.of());
    assertThat(cluster.kubectl("-n", InstalledOperator.NAMESPACE, "get", "deployment", "quorate"))
        .contains("2/2");
    var tested =
        Helm.test("quorate")
            .withNamespace(InstalledOperator.NAMESPACE)
            .withTimeout(240)
            .withKubeConfig(cluster.kubeconfig())
            .call();
    assertThat(tested.getStatus()).isEqualTo("deployed");
  }

  @Test
  @Order(2)
  void ensembleIsInstalledAsRelease() {
    upgradeCommand(
            ENSEMBLE_CHART,
            "orders",
            NAMESPACE,
            Map.of(
                "spec.jvm.heap", "96Mi",
                "spec.storage.data.size", "1Gi",
                "spec.tls.clients", "Required",
                "users.shop.type", "Certificate",
                "znodes.shop.owner", "shop"))
        .call();
    orders.awaitReady();
    assertThat(orders.modes()).containsExactlyInAnyOrder("leader", "follower", "follower");
  }

  @Test
  @Order(3)
  void helmTestWorksOverTlsAndAsEachUser() {
    // The user's Secret gets its path some seconds after the ensemble is ready.
    cluster.await(
        NAMESPACE,
        () ->
            assertThat(
                    cluster.kubectl(
                        "-n", NAMESPACE, "get", "secret/shop-zookeeper", "-o", "jsonpath={.data}"))
                .contains("client.properties"));

    var tested =
        Helm.test("orders")
            .withNamespace(NAMESPACE)
            .withTimeout(240)
            .withKubeConfig(cluster.kubeconfig())
            .call();
    assertThat(tested.getStatus()).isEqualTo("deployed");
  }

  @Test
  @Order(4)
  void operatorIgnoresOtherNamespaces() {
    var other = new EnsembleOnCluster(cluster, UNWATCHED_NAMESPACE, "other");
    other.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperCluster
        metadata: {name: other}
        spec: {replicas: 1, paused: true, storage: {data: {size: 1Gi}}}
        """);
    orders.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperCluster
        metadata: {name: paused}
        spec: {replicas: 1, paused: true, storage: {data: {size: 1Gi}}}
        """);
    // The later resource has been reconciled, so the earlier one would have been too if the
    // operator watched its namespace.
    new EnsembleOnCluster(cluster, NAMESPACE, "paused").awaitCondition("Paused", "True Paused");
    assertThat(other.condition("Paused")).isEmpty();
  }

  @Test
  @Order(5)
  void operatorUpgradeAndRevertRestartNoMember() {
    var before = orders.podFingerprints();
    installOperator(Map.of("log.format", "json", "podAnnotations.changed", "yes"));
    orders.awaitReady();
    assertThat(orders.podFingerprints()).isEqualTo(before);
    installOperator(Map.of());
    orders.awaitReady();
    assertThat(orders.podFingerprints()).isEqualTo(before);
  }

  @Test
  @Order(6)
  void uninstallingOperatorKeepsCrdAndEnsembles() {
    var before = orders.podFingerprints();
    uninstall("quorate", InstalledOperator.NAMESPACE);
    assertThat(cluster.kubectl("get", "crd")).contains("zookeeperclusters.zookeeper.quorate.dev");
    assertThat(orders.podFingerprints()).isEqualTo(before);
    assertThat(orders.modes()).containsExactlyInAnyOrder("leader", "follower", "follower");
  }

  @Test
  @Order(7)
  void reinstalledOperatorLeavesEnsembleUnchanged() {
    var before = orders.podFingerprints();
    installOperator(Map.of());
    orders.awaitReady();
    assertThat(orders.podFingerprints()).isEqualTo(before);
  }

  @Test
  @Order(8)
  void uninstallingTheEnsembleKeepsItsVolumes() {
    cluster.await(
        NAMESPACE,
        () ->
            assertThat(
                    cluster
                        .tryKubectl("", "-n", NAMESPACE, "delete", "zkc/orders", "--dry-run=server")
                        .text())
                .contains("the ensemble has data"));
    cluster.kubectl(
        "-n", NAMESPACE, "annotate", "zkc/orders", "zookeeper.quorate.dev/allow-deletion=true");
    uninstall("orders", NAMESPACE);
    orders.awaitGone();
    assertThat(orders.pvcNames())
        .containsExactly("data-orders-0", "data-orders-1", "data-orders-2");
  }
}
