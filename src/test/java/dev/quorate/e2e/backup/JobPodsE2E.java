package dev.quorate.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.TestBucket;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/** Runs every kind of job pod on a tainted node, under a policy that requires probes. */
@Tag("node")
class JobPodsE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-job-pods";
  private static final String TOLERATIONS = "tolerations: [{key: dedicated, operator: Exists}]";
  private static final String ENSEMBLE =
      "replicas: 1, jvm: {heap: 128Mi}, storage: {data: {size: 1Gi}}, pod: {%s}"
          .formatted(TOLERATIONS);
  private static final String POLICY =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: %1$s}
      spec:
        matchConstraints:
          namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}
          resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
        validations: [{expression: "object.spec.containers.all(c, has(c.readinessProbe) && has(c.livenessProbe))"}]
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: %1$s}
      spec: {policyName: %1$s, validationActions: [Deny]}
      """
          .formatted(NAMESPACE);

  private static final String POD_WITHOUT_PROBES =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: bare}
      spec:
        securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
        containers: [{name: bare, image: none, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]
      """;

  @AutoClose private TestBucket bucket;

  @BeforeAll
  void startEnsemble(@TempDir Path folder) throws IOException {
    setUpInNamespace(NAMESPACE);
    bucket = new TestBucket(env, folder);
    apply("ZookeeperCluster", "zk", ENSEMBLE);
    zk.awaitReady();
  }

  private void apply(String kind, String name, String spec) {
    zk.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: %s
        metadata: {name: %s}
        spec: {%s}
        """
            .formatted(kind, name, spec));
  }

  private void applyJob(String kind, String name, String fields) {
    apply(kind, name, "clusterRef: {name: zk}, storage: " + bucket.storageSpec() + fields);
  }

  private void awaitStatus(String resource, String... texts) {
    await(() -> assertThat(kubectl("get", resource, "-o=jsonpath={.status}")).contains(texts));
  }

  @Test
  @Order(1)
  void jobPodsAreAdmittedAndScheduledAndStartWithoutAWarning(TestReporter reporter) {
    var node = zk.nodes().getFirst();
    try {
      zk.apply(POLICY);
      cluster.kubectl("taint", "node", node, "dedicated:NoSchedule");
      await(() ->
          assertThat(
                  cluster
                      .tryKubectl(
                          POD_WITHOUT_PROBES,
                          "create",
                          "-n",
                          NAMESPACE,
                          "--dry-run=server",
                          "-f",
                          "-")
                      .toString())
              .contains("denied request"));

      var start = Instant.now();
      applyJob(
          "ZookeeperBackupSchedule",
          "nightly",
          ", schedule: '@yearly', continuous: true, logPods: 2");
      awaitStatus("zkschedule/nightly", "BackupsAsScheduled");
      reporter.publishEntry("storage check", formatElapsed(start));
      awaitStatus("zkschedule/nightly", "both pods are on node");
      runOtherJobs();

      assertThat(kubectl("get", "events", "--field-selector=reason=Unhealthy").lines())
          .noneMatch(line -> line.matches(".* pod/(?!zk-0 ).*"));
    } finally {
      cluster.tryKubectl("", "taint", "node", node, "dedicated-");
      cluster.kubectlWithInput(POLICY, "delete", "--ignore-not-found", "-f", "-");
    }
  }

  private void runOtherJobs() {
    applyJob("ZookeeperBackup", "manual", "");
    awaitStatus("zkbackup/manual", "BackupCompleted");
    applyJob("ZookeeperRestore", "drill", ", mode: Check");
    awaitStatus("zkrestore/drill", "DataRestorable");
    var placed = "{pod: {%s}, %s".formatted(TOLERATIONS, bucket.storageSpec().substring(1));
    apply(
        "ZookeeperRestore",
        "remote",
        "clusterRef: {name: elsewhere}, mode: Check, storage: " + placed);
    awaitStatus("zkrestore/remote", "DataRestorable");

    // The time precedes the archive, which only the pod can find out.
    applyJob(
        "ZookeeperRestore", "report", ", mode: Report, path: /, until: '2020-01-01T00:00:00Z'");
    awaitStatus("zkrestore/report", "report-subtree");

    kubectl("patch", "zkschedule/nightly", "--type=merge", "-p", "spec: {logPods: 1}");
    kubectl(
        "patch",
        "zkc/zk",
        "--type=merge",
        "-p",
        "spec: {restoreFrom: {storage: %s}}".formatted(bucket.storageSpec()));
    kubectlZk("restore", "zk", "--backup", "manual", "--yes", "--wait");
  }

  @Test
  @Order(2)
  void scheduleWithAWrongBucketIsNotReadyUntilItIsCorrected() {
    var wrong = bucket.storageSpec().replace("bucket: backups", "bucket: bakcups");
    apply(
        "ZookeeperBackupSchedule",
        "weekly",
        "clusterRef: {name: zk}, schedule: '@yearly', storage: " + wrong);
    awaitStatus("zkschedule/weekly", "StorageUnavailable", "bakcups");

    var corrected = bucket.storageSpec().replace("prod/zk", "prod/weekly");
    apply(
        "ZookeeperBackupSchedule",
        "weekly",
        "clusterRef: {name: zk}, schedule: '@yearly', storage: " + corrected);
    awaitStatus("zkschedule/weekly", "BackupsAsScheduled");
    await(() -> assertThat(kubectl("get", "pods")).doesNotContain("storage-check"));
  }

  @Test
  @Order(3)
  void restoreIntoARecreatedEnsembleWaitsForTheLastWrites() throws Exception {
    await(() ->
        assertThat(bucket.backups()).anyMatch(backup -> backup.backupManifest().history() != null));
    kubectl(
        "wait",
        "--for=condition=Ready",
        "--timeout=3m",
        "pod",
        "-l",
        "zookeeper.quorate.dev/log-of");
    bucket.stopServer();
    kubectlZk("shell", "zk", "create", "/last-write");
    zk.delete();
    zk.deleteVolumes();

    var restore = ", restoreFrom: {storage: %s}".formatted(bucket.storageSpec());
    apply("ZookeeperCluster", "zk", ENSEMBLE + restore);
    awaitStatus("zkc/zk", "RestorePending", "waits until pod nightly-log");
    bucket.resumeServer();

    zk.awaitReady();
    try (var client = env.newClient("zk-client")) {
      assertThat(client.getChildren().forPath("/")).contains("last-write");
    }
  }
}
