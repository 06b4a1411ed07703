package dev.quorate.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.EnsembleOnCluster;
import dev.quorate.e2e.RealCluster;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.ensemble.certificate.CertificateReader;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Kubectl;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;

/** Tests the safeguards against external causes of an outage, on a real node under client load. */
@Tag("node")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SafeguardsE2E {
  private static final String NAMESPACE = "e2e-safeguards";
  private static final String ENSEMBLE =
      """
      apiVersion: zookeeper.quorate.dev/v1beta1
      kind: ZookeeperCluster
      metadata: {name: zk}
      spec:
        jvm: {heap: 128Mi, options: ["-XX:TieredStopAtLevel=1"]}
        tls: {clients: Accepted}
        storage: {data: {size: 1Gi, maxSize: 4Gi, storageClassName: other}, retention: {whenScaled: Delete}}
        clientService: {perMember: {type: NodePort, host: "NODE"}}
      ---
      apiVersion: zookeeper.quorate.dev/v1beta1
      kind: ZookeeperUser
      metadata: {name: orders}
      spec: {clusterRef: {name: zk}, type: Password}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: orders}
      spec:
        terminationGracePeriodSeconds: 0
        securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
        containers:
          - name: client
            image: docker.io/library/zookeeper:3.9.7
            command: [bash, -c, 'while true; do sleep 1d | zkCli.sh -timeout 30000 -server "$HOSTS"; done']
            env: [{name: HOSTS, valueFrom: {secretKeyRef: {name: orders-zookeeper, key: ZOOKEEPER_HOSTS}}}]
            securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      """;

  private TestEnvironment env;
  private RealCluster cluster;
  private EnsembleOnCluster zk;
  private ClientLoad load;
  private CuratorFramework replacementClient;

  @BeforeAll
  void install() throws Exception {
    env = TestEnvironment.inNamespace(NAMESPACE);
    cluster = env.cluster();
    zk = env.zk();
    cluster.kubectl("apply", "-k", "deploy/protection");
    zk.apply(ENSEMBLE.replace("NODE", cluster.nodeAddress()));
    zk.awaitReady();
    load = ClientLoad.start(zk::addresses);
  }

  @AfterAll
  void cleanUp() {
    if (load != null) {
      load.close();
    }
    if (replacementClient != null) {
      replacementClient.close();
    }
    if (env != null) {
      cluster.kubectl("delete", "-k", "deploy/protection");
      cluster.await(
          "no protection",
          NAMESPACE,
          () -> delete("namespace", NAMESPACE, "--dry-run=server").exitCode() == 0);
      env.close();
    }
  }

  private String get(String object, String path) {
    return cluster.kubectl("-n", NAMESPACE, "get", object, "-o", "jsonpath={%s}".formatted(path));
  }

  private Kubectl.Output delete(String... arguments) {
    return cluster.tryKubectl(
        "",
        Stream.concat(Stream.of("-n", NAMESPACE, "delete"), Stream.of(arguments))
            .toArray(String[]::new));
  }

  private String outsideHosts() {
    return get("configmap/zk-connection", ".data.outsideHosts");
  }

  @Test
  @Order(1)
  void storageClassWithoutExpansionIsReportedImmediately() {
    zk.awaitMessage("SpecWarnings", "spec.storage.data.maxSize", "allowVolumeExpansion", "other");
    assertThat(get("pvc/data-zk-0", ".spec.resources.requests.storage")).isEqualTo("1Gi");
  }

  @Test
  @Order(2)
  @SuppressWarnings("try")
  void externalClientKeepsSessionDuringRollingRestart() throws Exception {
    var hosts = outsideHosts();
    assertThat(hosts.split(","))
        .hasSize(3)
        .allMatch(host -> host.startsWith(cluster.nodeAddress() + ":3"));
    var before = zk.uids();
    try (var client = new ZooKeeper(hosts, 10_000, _ -> {})) {
      Eventually.holds("a session", () -> client.getState().isConnected());
      client.create("/outside", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);

      cluster.kubectl("-n", NAMESPACE, "rollout", "restart", "statefulset/zk");
      cluster.await("other pods", NAMESPACE, () -> zk.uids().stream().noneMatch(before::contains));
      zk.awaitReady();

      cluster.await(
          "its node",
          NAMESPACE,
          () -> client.getState().isConnected() && client.exists("/outside", false) != null);
    }
    // The operator reports an address that has fewer sessions after a restart than before it.
    replacementClient = env.newClient("zk-client");
    assertThat(outsideHosts()).isEqualTo(hosts);
  }

  /** The test plays the cloud provider, which assigns the load balancer addresses. */
  @Test
  @Order(3)
  void loadBalancerAddressesArePublishedAndAddedToCertificate() {
    var before = zk.podFingerprints();
    zk.patchSpec(
        "{\"clientService\":{\"loadBalancerSourceRanges\":[\"10.0.0.0/8\"],\"perMember\":{\"type\":\"LoadBalancer\",\"host\":null}}}");
    zk.awaitMessage("SpecWarnings", "zk-outside-0, zk-outside-1, zk-outside-2");
    for (int i = 0; i < 3; i++) {
      var status =
          "{\"status\":{\"loadBalancer\":{\"ingress\":[{\"ip\":\"203.0.113.%d\"}]}}}"
              .formatted(i + 1);
      cluster.kubectl(
          "-n",
          NAMESPACE,
          "patch",
          "service/zk-outside-" + i,
          "--subresource=status",
          "--type=merge",
          "-p",
          status);
    }

    cluster.await(
        NAMESPACE,
        () ->
            assertThat(outsideHosts())
                .isEqualTo("203.0.113.1:2181,203.0.113.2:2181,203.0.113.3:2181"));
    cluster.await(
        NAMESPACE,
        () -> {
          var pem =
              new String(
                  Base64.getDecoder().decode(get("secret/zk-tls", ".data.member\\.pem")),
                  StandardCharsets.UTF_8);
          assertThat(CertificateReader.read(pem).dnsNames()).contains("203.0.113.1", "203.0.113.3");
        });
    assertThat(get("service/zk-outside-1", ".spec.loadBalancerSourceRanges"))
        .contains("10.0.0.0/8");

    zk.patchSpec("{\"clientService\":null}");
    cluster.await(NAMESPACE, () -> assertThat(get("services", "..name")).doesNotContain("outside"));
    assertThat(zk.podFingerprints()).isEqualTo(before);
  }

  @Test
  @Order(4)
  void clientBlockedByFirewallRuleIsReported(TestReporter reporter) throws Exception {
    var address = get("pod/orders", ".status.podIP");
    var cliRunner = CliRunner.using(cluster.kubeconfig());
    assertThat(cliRunner.run("clients", "zk", "-n", NAMESPACE).out())
        .containsPattern(address + " +" + NAMESPACE + "/orders +orders +1 ")
        .contains("reports no missing clients");

    var start = Instant.now();
    iptables("-A", address);
    try {
      var expectedProblem =
          "%s (pod %s/orders, user orders): 0 of 1 session".formatted(address, NAMESPACE);
      cluster.await(
          NAMESPACE, () -> assertThat(get("zkc/zk", ".status.problems")).contains(expectedProblem));
      reporter.publishEntry(
          "named, with a time-out of 30 s",
          "after %d s".formatted(Duration.between(start, Instant.now()).toSeconds()));
      assertThat(cliRunner.run("clients", "zk", "-n", NAMESPACE).out())
          .containsIgnoringWhitespaces(expectedProblem);
      cluster.await(
          NAMESPACE,
          () -> assertThat(get("events", "..message")).contains("ClientsMissing", address));
    } finally {
      iptables("-D", address);
    }
    delete("pod", "orders");
    cluster.await(
        NAMESPACE,
        () -> assertThat(get("zkc/zk", ".status.problems")).doesNotContain("ClientsMissing"));
  }

  /** Changes the rules in the node's network namespace, in which this test runs. */
  private static void iptables(String action, String source) throws Exception {
    var command =
        new ProcessBuilder(
            "iptables", "-t", "raw", action, "PREROUTING", "-s", source, "-j", "DROP");
    assertThat(command.inheritIO().start().waitFor()).isZero();
  }

  /** Simulates an autoscaler that always picks the leader's node and keeps retrying. */
  @Test
  @Order(5)
  void leaderEvictionsAreMinutesApart(TestReporter reporter) {
    var first = zk.leader();
    cluster.await("the first eviction", NAMESPACE, () -> zk.evict(first).exitCode() == 0);
    var start = Instant.now();
    zk.awaitMessage("Ready", "because of a recent leader election");
    zk.awaitReady();
    var second = zk.leader();
    assertThat(zk.evict(second).text()).contains("disruption budget");

    cluster.await("the second eviction", NAMESPACE, () -> zk.evict(second).exitCode() == 0);

    reporter.publishEntry(
        "between two evictions of leaders",
        Duration.between(start, Instant.now()).toSeconds() + " s");
    zk.awaitMessage("Ready", "because of a recent leader election");
    zk.awaitReady();
    cluster.await(
        NAMESPACE, () -> assertThat(get("events", "..message")).contains("LeaderFlapping"));
  }

  @Test
  @Order(6)
  void deletionProtectionBlocksUsersButNotVolumeReplacement() {
    assertThat(
            List.of(
                delete("zkc", "zk"),
                delete("pvc", "--all"),
                delete("statefulset", "zk"),
                delete("namespace", NAMESPACE)))
        .allSatisfy(output -> assertThat(output.text()).contains("allow-deletion=true"));

    var member = zk.followers().getFirst();
    var before = get("pvc/data-" + member, ".metadata.uid");
    cluster.kubectl("-n", NAMESPACE, "annotate", "pod", member, Labels.REPLACE + "=true");
    cluster.await(
        NAMESPACE, () -> assertThat(get("pvc", ".items[*].metadata.uid")).doesNotContain(before));
    zk.awaitReady();
  }

  @Test
  @Order(7)
  void noAcknowledgedWriteAndNoSessionWasLost(TestReporter reporter) throws Exception {
    assertThat(load.assertGuaranteesKept(reporter).acknowledged()).isGreaterThan(100);
    load.close();
    load = null;
  }

  @Test
  @Order(8)
  void stoppedEnsembleResumesWithItsData(TestReporter reporter) throws Exception {
    try (var client = env.newClient("zk-client")) {
      client.create().forPath("/evening");
    }
    var pvcUids = get("pvc", ".items[*].metadata.uid");
    cluster.kubectl("-n", NAMESPACE, "delete", "events", "--all");

    zk.patchSpec("{\"stopped\":true}");
    zk.awaitMessage("Ready", "all members are stopped");
    assertThat(zk.condition("Paused")).isEqualTo("True Stopped");
    var start = Instant.now();
    zk.patchSpec("{\"stopped\":false}");
    zk.awaitReady();

    reporter.publishEntry(
        "woken", "Ready after %d s".formatted(Duration.between(start, Instant.now()).toSeconds()));
    assertThat(get("pvc", ".items[*].metadata.uid")).isEqualTo(pvcUids);
    var warnings =
        cluster.kubectl(
            "-n",
            NAMESPACE,
            "get",
            "events",
            "--field-selector=type=Warning,reason!=SpecWarning,involvedObject.kind=ZookeeperCluster");
    // This test's clients closed their sessions just after a restart, so they can count as missing.
    // They are the only clients that do not run in a pod.
    assertThat(warnings.lines().filter(line -> line.contains("Warning")))
        .allSatisfy(line -> assertThat(line).contains("ClientsMissing").doesNotContain("(pod "));
    try (var client = env.newClient("zk-client")) {
      assertThat(client.checkExists().forPath("/evening")).isNotNull();
    }
  }
}
