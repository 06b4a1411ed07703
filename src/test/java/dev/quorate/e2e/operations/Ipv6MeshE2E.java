package dev.quorate.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.marcnuri.helm.Helm;
import com.sun.net.httpserver.HttpServer;
import dev.quorate.cli.CliRunner;
import dev.quorate.cli.UnpackedArchive;
import dev.quorate.e2e.EnsembleOnCluster;
import dev.quorate.e2e.InstalledOperator;
import dev.quorate.e2e.PodDeletionRecorder;
import dev.quorate.e2e.RealCluster;
import dev.quorate.e2e.TestBucket;
import dev.quorate.e2e.TestNamespace;
import dev.quorate.testing.S3TestServer;
import dev.quorate.testing.SidecarInjector;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the life cycle of a TLS ensemble on a node of {@code dev/node/ipv6-cluster}, where only
 * restricted pods may run and sidecars are injected before and after each pod's containers. The
 * test installs all three charts and accesses data only through the CLI.
 */
@Tag("ipv6")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class Ipv6MeshE2E {
  private static final String NAMESPACE = "e2e-ipv6";
  private static final String OPERATOR_NAMESPACE = InstalledOperator.NAMESPACE;
  private static final String POLICY = SidecarInjector.policy("docker.io/library/zookeeper:3.9.7");

  /** Test pods get no sidecars, because Helm waits for the whole pod to finish. */
  private static final String TEST_WITHOUT_MESH = "test: {podLabels: {mesh: none}}\n";

  /** Resolves to the node with one address of each IP family, like a host name on the internet. */
  private static final String EXTERNAL_HOST = "outside.%s.svc".formatted(NAMESPACE);

  /**
   * The IPv4 address of the node in a dual-stack cluster. The S3 server and the webhook do not
   * listen on it.
   */
  private static final String UNUSED_IPV4_ADDRESS = "10.219.0.1";

  @TempDir private static Path folder;
  private final AtomicInteger notifications = new AtomicInteger();
  private RealCluster cluster;
  private List<TestNamespace> namespaces;
  private HttpServer webhook;
  private S3TestServer store;
  private EnsembleOnCluster zk;

  @BeforeAll
  void install() throws IOException {
    cluster = RealCluster.connect();
    assertThat(cluster.nodeAddress()).as("a node of dev/node/ipv6-cluster").contains(":");
    namespaces =
        List.of(
            TestNamespace.recreate(cluster, OPERATOR_NAMESPACE),
            TestNamespace.recreate(cluster, NAMESPACE));
    cluster.kubectlWithInput(POLICY, "apply", "-f", "-");
    cluster.await(
        "the injector works", NAMESPACE, () -> SidecarInjector.isActive(cluster::kubectl));
    zk = new EnsembleOnCluster(cluster, NAMESPACE, "zk");
    startExternalServices();
    installRelease("quorate-crds", "definitions", OPERATOR_NAMESPACE, "{}");
    installRelease(
        "quorate",
        "quorate",
        OPERATOR_NAMESPACE,
        TEST_WITHOUT_MESH
            + """
            crds: {enabled: false}
            replicas: 1
            notify: {url: 'http://%s:%d/', types: All}
            """
                .formatted(EXTERNAL_HOST, webhook.getAddress().getPort()));
  }

  private void startExternalServices() throws IOException {
    store = S3TestServer.start(Files.createDirectory(folder.resolve("s3")), cluster.nodeAddress());
    store.bucketFolder("backups");
    webhook = HttpServer.create(new InetSocketAddress(cluster.nodeAddress(), 0), 0);
    webhook.createContext(
        "/",
        exchange -> {
          try (exchange) {
            notifications.incrementAndGet();
            exchange.sendResponseHeaders(204, -1);
          }
        });
    webhook.start();
    zk.apply(
        """
        apiVersion: v1
        kind: Service
        metadata: {name: outside}
        spec: {clusterIP: None}
        """);
    zk.apply(externalEndpointSlice("IPv6", cluster.nodeAddress()));
    zk.apply(externalEndpointSlice("IPv4", UNUSED_IPV4_ADDRESS));
    zk.apply(TestBucket.CREDENTIALS);
  }

  private static String externalEndpointSlice(String family, String address) {
    return """
    apiVersion: discovery.k8s.io/v1
    kind: EndpointSlice
    metadata: {name: outside-%s, labels: {kubernetes.io/service-name: outside}}
    addressType: %s
    endpoints: [{addresses: ['%s']}]
    """
        .formatted(family.substring("IP".length()), family, address);
  }

  @AfterAll
  void cleanUp() {
    store.close();
    webhook.stop(0);
    cluster.kubectlWithInput(POLICY, "delete", "-f", "-");
    for (var release : List.of("quorate", "definitions")) {
      Helm.uninstall(release)
          .ignoreNotFound()
          .withNamespace(OPERATOR_NAMESPACE)
          .withKubeConfig(cluster.kubeconfig())
          .call();
    }
    namespaces.forEach(TestNamespace::close);
    cluster.deleteCrds();
    cluster.close();
  }

  private void installRelease(String chart, String name, String namespace, String values)
      throws IOException {
    new Helm(Path.of("helm", chart))
        .install()
        .withName(name)
        .withNamespace(namespace)
        .withValuesFile(Files.writeString(folder.resolve("values.yaml"), values))
        .waitReady()
        .withTimeout(240)
        .withKubeConfig(cluster.kubeconfig())
        .call();
  }

  private String storageSpec() {
    return "{s3: {bucket: backups, secretName: store, endpoint: 'http://%s:%d'}}"
        .formatted(EXTERNAL_HOST, store.address().getPort());
  }

  private CliRunner.Output runCli(String command, String... arguments) {
    return CliRunner.using(cluster.kubeconfig())
        .run(
            Stream.concat(Stream.of(command, "-n", NAMESPACE, "zk"), Stream.of(arguments))
                .toArray(String[]::new));
  }

  /** Runs a CLI command and returns its output. Fails if the exit code is not 0. */
  private String runCliOrFail(String command, String... arguments) {
    var output = runCli(command, arguments);
    assertThat(output.exitCode()).as(output.out() + output.err()).isZero();
    return output.out();
  }

  private void awaitCondition(String resource, String runCli) {
    var conditions = "-o=jsonpath={range .status.conditions[*]}{.type}={.status}: {.message} {end}";
    cluster.await(
        NAMESPACE,
        () ->
            assertThat(cluster.kubectl("-n", NAMESPACE, "get", resource, conditions))
                .contains(runCli + "=True"));
  }

  /**
   * Uses an admin server that the operator must call, as ensembles of earlier operator releases
   * have.
   */
  @Test
  @Order(1)
  void ensembleFormsWithIpv6Addresses(TestReporter reporter) throws IOException {
    installRelease(
        "zookeeper-cluster",
        "zk",
        NAMESPACE,
        TEST_WITHOUT_MESH
            + """
            spec:
              jvm: {heap: 96Mi, options: ['-XX:TieredStopAtLevel=1']}
              config: {admin.serverAddress: 0.0.0.0}
              storage: {data: {size: 1Gi}}
              tls: {clients: Accepted}
            backups: {yearly: {schedule: '@yearly', continuous: true, storage: %s}}
            """
                .formatted(storageSpec()));
    zk.awaitReady();
    assertThat(zk.addresses().values()).hasSize(3).allMatch(address -> address.contains(":"));
    reporter.publishEntry(
        "addresses",
        cluster.kubectl("-n", NAMESPACE, "get", "pod/zk-0", "-o=jsonpath={.status.podIPs[*].ip}"));
    cluster.await("an event at the webhook", NAMESPACE, () -> notifications.get() > 0);
  }

  @Test
  @Order(2)
  void backupCompletesWithSidecars() {
    runCliOrFail("shell", "create", "/kept", "{\"limit\": 5}");
    zk.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackup
        metadata: {name: today}
        spec: {clusterRef: {name: zk}, storage: %s}
        """
            .formatted(storageSpec()));
    awaitCondition("zkbackup/today", "Ready");
    awaitCondition("zookeeperbackupschedule/yearly", "LogStored");
    assertThat(runCliOrFail("backups")).contains("today");
    SidecarInjector.assertInEveryPod(cluster.client(), NAMESPACE);
    SidecarInjector.assertInEveryPod(cluster.client(), OPERATOR_NAMESPACE);
  }

  @Test
  @Order(3)
  void inPlaceRestoreCompletes() {
    runCliOrFail("shell", "create", "/unwanted");
    var change = "spec: {restoreFrom: {storage: %s}}".formatted(storageSpec());
    cluster.kubectl("-n", NAMESPACE, "patch", "zkc/zk", "--type=merge", "-p", change);
    var before = zk.uids();
    runCliOrFail("restore", "--backup", "today", "--yes");
    cluster.await(NAMESPACE, () -> assertThat(zk.uids()).hasSize(3).noneMatch(before::contains));
    zk.awaitReady();
    assertThat(runCliOrFail("tree")).contains("kept").doesNotContain("unwanted");
  }

  @Test
  @Order(4)
  void requiringTlsRestartsOneMemberAtATime() {
    try (var deletions = new PodDeletionRecorder(zk)) {
      zk.patchSpec("{\"tls\":{\"clients\":\"Required\"}}");
      cluster.await("three restarts", NAMESPACE, () -> deletions.othersReady().size() >= 3);
      zk.awaitReady();
      assertThat(deletions.othersReady()).containsExactly(2L, 2L, 2L);
    }
    assertThat(zk.condition("Encrypted")).isEqualTo("True AsExpected");
  }

  @Test
  @Order(5)
  void helmTestsOfBothChartsPass() {
    for (var release : List.of("quorate", "zk")) {
      var tested =
          Helm.test(release)
              .withNamespace(release.equals("zk") ? NAMESPACE : OPERATOR_NAMESPACE)
              .withTimeout(240)
              .withKubeConfig(cluster.kubeconfig())
              .call();
      assertThat(tested.getStatus()).isEqualTo("deployed");
    }
  }

  @Test
  @Order(6)
  void cliReachesMembers() throws IOException {
    assertThat(runCliOrFail("status")).contains("quorum 3/3").doesNotContain("?");
    assertThat(runCliOrFail("top")).contains("zk-2").doesNotContain("?");
    assertThat(runCliOrFail("tree", "--superuser", "/kept")).contains("12 B");
    assertThat(runCli("shell", "get", "/unwanted").exitCode()).isEqualTo(1);
    runCliOrFail("backup", "--file", folder.resolve("backup.gz").toString());
    var archive = folder.resolve("bundle.tar.gz");
    runCliOrFail("bundle", "--file", archive.toString());
    var files = UnpackedArchive.of(archive, Files.createDirectory(folder.resolve("bundle")));
    assertThat(files.get("bundle/logs/zk-0/zookeeper.log")).isNotBlank();
    assertThat(files.get("bundle/words/zk-0/srvr.txt")).contains("Mode: ");
    // The command may report problems, because all members share one node and its disk.
    assertThat(runCli("doctor").out())
        .startsWith("zk in " + NAMESPACE)
        .doesNotContain("not ready", "unknown", "Cannot check", "Unreachable");
  }

  @Test
  @Order(7)
  void ensembleScalesUpAndDown() {
    zk.patchSpec("{\"replicas\":5}");
    zk.awaitReady();
    assertThat(runCliOrFail("tree", "--member", "zk-4")).contains("kept");
    zk.patchSpec("{\"replicas\":3}");
    zk.awaitReady();
    assertThat(runCliOrFail("status")).contains("quorum 3/3");
  }
}
