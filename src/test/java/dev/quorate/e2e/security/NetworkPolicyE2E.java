package dev.quorate.e2e.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.InstalledOperator;
import dev.quorate.e2e.TestBucket;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.e2e.WorkersTestBase;
import dev.quorate.testing.CodeBlock;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * The namespaces of the operator and the ensemble deny all traffic, except for {@code
 * spec.networkPolicy} and the egress policies in the manual. The test's own clients run on the
 * control plane node, whose address is listed as a client.
 */
class NetworkPolicyE2E extends WorkersTestBase {
  private static final String NAMESPACE = "e2e-network-policy";
  private static final String DENY_ALL =
      """
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: deny-all}
      spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
      """;

  /** The test cluster's DNS server is not a pod. The probe pods may send anything. */
  private static final String TEST_EGRESS =
      """
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: dns}
      spec: {podSelector: {}, policyTypes: [Egress], egress: [{ports: [{protocol: UDP, port: 53}]}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: probes}
      spec: {podSelector: {matchExpressions: [{key: probe, operator: Exists}]}, policyTypes: [Egress], egress: [{}]}
      """;

  @AutoClose private TestBucket bucket;

  @BeforeAll
  void install(@TempDir Path folder) throws Exception {
    setUpInNamespace(NAMESPACE);
    bucket = new TestBucket(env, folder);
    var controlPlane = cluster.nodeAddress() + "/32";
    for (var namespace : new String[] {NAMESPACE, InstalledOperator.NAMESPACE}) {
      cluster.kubectlWithInput(
          DENY_ALL + "---\n" + TEST_EGRESS, "apply", "-n", namespace, "-f", "-");
    }
    cluster.kubectlWithInput(
        CodeBlock.containing(Path.of("docs/how-to/network-policies.md"), "name: zookeeper-egress")
            .replace("namespace: default", "namespace: " + NAMESPACE)
            .replace("198.51.100.0/24", controlPlane)
            .replace("port: 443", "port: " + bucket.address().getPort())
            .replace("192.0.2.0/28", controlPlane),
        "apply",
        "-f",
        "-");
    env.operator().restart();
    zk.apply(
        TestEnvironment.threeMemberManifest()
            + """
              networkPolicy:
                clients: [{ipBlock: {cidr: %s}}, {podSelector: {matchLabels: {probe: client}}}]
                monitoring: [{podSelector: {matchLabels: {probe: prometheus}}}]
            """
                .formatted(controlPlane));
    zk.awaitReady();
  }

  @Test
  @Order(1)
  void onlyListedPodsReachTheMembers() {
    for (var probe : new String[] {"client", "prometheus", "unlisted"}) {
      zk.apply(
          """
          apiVersion: v1
          kind: Pod
          metadata: {name: %1$s, labels: {probe: %1$s}}
          spec:
            terminationGracePeriodSeconds: 0
            securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
            containers:
            - name: probe
              image: docker.io/library/zookeeper:3.9.7
              command: [sleep, infinity]
              securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          """
              .formatted(probe));
    }

    await(() -> {
      assertThat(
              kubectl("exec", "client", "--", "bash", "-c", "echo srvr | nc -w 2 zk-client 2181"))
          .contains("Mode: ");
      assertThat(
              kubectl(
                  "exec",
                  "prometheus",
                  "--",
                  "wget",
                  "-qT2",
                  "-t1",
                  "-O-",
                  "zk-0.zk-members:7000/metrics"))
          .contains("znode_count");
      assertThat(openPorts("client")).isEqualTo("2181");
      assertThat(openPorts("prometheus")).isEqualTo("7000");
      assertThat(openPorts("unlisted")).isEmpty();
    });
    kubectl("delete", "pods", "-l", "probe");
  }

  private String openPorts(String probe) {
    return kubectl(
            "exec",
            probe,
            "--",
            "bash",
            "-c",
            "for port in 2181 2888 3888 7000; do ! nc -z -w 1 zk-0.zk-members $port 2>/dev/null || echo $port; done")
        .strip();
  }

  @Test
  @Order(2)
  void ensembleScalesAndEnablesTls(TestReporter reporter) throws Exception {
    underLoad(
        reporter,
        _ -> {
          for (var change :
              new String[] {
                "{\"replicas\":5}", "{\"replicas\":3}", "{\"tls\":{\"clients\":\"Accepted\"}}"
              }) {
            zk.patchSpec(change);
            kubectl("wait", "--for=condition=Ready", "--timeout=10m", "zkc/zk");
          }
        });

    assertThat(zk.condition("Encrypted")).startsWith("True");
  }

  @Test
  @Order(3)
  void backupRestoreAndCliWork(TestReporter reporter) throws Exception {
    try (var client = env.newClient("zk-client")) {
      client.create().forPath("/before");
      zk.apply(
          """
          apiVersion: zookeeper.quorate.dev/v1beta1
          kind: ZookeeperBackup
          metadata: {name: first}
          spec: {clusterRef: {name: zk}, storage: %s}
          """
              .formatted(bucket.storageSpec()));
      kubectl("wait", "--for=condition=Ready", "--timeout=5m", "zkbackup/first");
      client.create().forPath("/after");
    }
    kubectl(
        "patch",
        "zkc",
        "zk",
        "--type=merge",
        "-p",
        "spec: {restoreFrom: {storage: %s}}".formatted(bucket.storageSpec()));

    var restore = cli("restore", "zk", "--backup", "first", "--yes", "--wait");

    assertThat(restore.exitCode()).as(restore.out() + restore.err()).isZero();
    try (var client = env.newClient("zk-client")) {
      assertThat(client.getChildren().forPath("/")).contains("before").doesNotContain("after");
    }
    assertThat(cli("status", "zk").out()).contains("leader");
    assertThat(cli("clients", "zk").exitCode()).isZero();
    reporter.publishEntry("doctor", cli("doctor", "zk").out());
  }
}
