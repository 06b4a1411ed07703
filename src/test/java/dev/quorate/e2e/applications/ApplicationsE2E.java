package dev.quorate.e2e.applications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.SolrWorkload;
import dev.quorate.e2e.StandardTools;
import dev.quorate.e2e.TestBucket;
import dev.quorate.e2e.TestEnvironment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs real Kafka and Solr from the unchanged manifests in {@code deploy/clients} through the
 * routine operations on an ensemble that requires mTLS. No acknowledged message or document may be
 * lost. {@code dev/node/image-applications} builds the images.
 */
@Tag("applications")
class ApplicationsE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-applications";
  private static final List<String> APPLICATIONS = List.of("kafka", "solr");

  private KafkaWorkload kafka;
  @AutoClose private SolrWorkload solr;

  @BeforeAll
  void startApplications() throws Exception {
    setUpInNamespace(NAMESPACE);
    // The example manifests do not meet the restricted Pod Security level.
    cluster.kubectl("label", "namespace", NAMESPACE, "pod-security.kubernetes.io/enforce-");
    zk.apply(
        TestEnvironment.threeMemberManifest()
            .replace("spec:\n  replicas", "spec:\n  tls: {clients: Required}\n  replicas"));
    zk.awaitReady();
    APPLICATIONS.forEach(name -> kubectl("apply", "-f", "deploy/clients/%s.yaml".formatted(name)));
    kafka = new KafkaWorkload(cluster, NAMESPACE);
    solr = new SolrWorkload(cluster, NAMESPACE, List.of("solr-0", "solr-1", "solr-2"));
    solr.start();
    kafka.start();
    awaitProgress("started");
  }

  private void awaitProgress(String topic) {
    kafka.createTopic(topic);
    solr.awaitProgress();
    int messages = kafka.acknowledged().size();
    await("Kafka accepts messages", () -> kafka.acknowledged().size() > messages);
  }

  private void scale(String application, int replicas) {
    kubectl("scale", "statefulset/" + application, "--replicas=" + replicas);
    await(() ->
        assertThat(kubectl("get", "pods", "-l", "app=" + application, "-o", "name").lines())
            .hasSize(replicas));
  }

  @Test
  @Order(1)
  void localhostDoesNotBypassTls() throws IOException {
    assertThat(StandardTools.exec(cluster, NAMESPACE, "zkServer.sh status")).contains("Mode: ");
    assertThat(StandardTools.portForward(NAMESPACE, 2181, "ruok")).isEqualTo("imok");
    assertThat(StandardTools.exec(cluster, NAMESPACE, "zkCli.sh ls / || echo rejected"))
        .contains("rejected");
    assertThat(kubectlZk("tree", "zk", "/")).contains(NAMESPACE);
  }

  @Test
  @Order(2)
  void rollingRestart() {
    var before = zk.uids();
    kubectlZk("restart", "zk", "--wait");
    assertThat(zk.uids()).doesNotContainAnyElementsOf(before);
    awaitProgress("restarted");
  }

  @Test
  @Order(3)
  void scaling() {
    for (int replicas : new int[] {5, 3}) {
      zk.patchSpec("{\"replicas\":%d}".formatted(replicas));
      kubectlZk("wait", "zk");
      assertThat(zk.uids()).hasSize(replicas);
    }
    awaitProgress("scaled");
  }

  /** The applications start with their new certificates in the following tests. */
  @Test
  @Order(4)
  void certificateRotation() {
    for (var name : APPLICATIONS) {
      kubectl("annotate", "zkuser/" + name, "zookeeper.quorate.dev/rotate-at=now");
      await(() ->
          assertThat(kubectl("get", "events", "--field-selector=reason=CredentialsRotated"))
              .contains(name + "-zookeeper"));
    }
    awaitProgress("rotated");
  }

  /** Solr stops first and starts last, as the manual says. Kafka keeps running. */
  @Test
  @Order(5)
  void stopAndWake() {
    scale("solr", 0);
    zk.patchSpec("{\"stopped\":true}");
    await("no member runs", () -> zk.uids().isEmpty());
    zk.awaitCondition("Encrypted", "True AsExpected");
    zk.awaitCondition("DiagnosisClear", "Unknown NotExamined");
    zk.patchSpec("{\"stopped\":null}");
    zk.awaitReady();
    scale("solr", 3);
    awaitProgress("woken");
  }

  @Test
  @Order(6)
  void restoreAfterTheApplicationsZnodesWereDeleted(@TempDir Path folder) throws IOException {
    APPLICATIONS.forEach(name -> scale(name, 0));
    try (var bucket = new TestBucket(env, folder)) {
      zk.apply(
          """
          apiVersion: zookeeper.quorate.dev/v1beta1
          kind: ZookeeperBackup
          metadata: {name: before}
          spec: {clusterRef: {name: zk}, storage: %s}
          """
              .formatted(bucket.storageSpec()));
      kubectl("wait", "--for=condition=Ready", "zkbackup/before", "--timeout=3m");
      assertThat(kubectlZk("status", "zk"))
          .contains("zkbackup/before", "zkuser/kafka", "zkznode/solr");
      for (var path : List.of("kafka/brokers", "solr/collections")) {
        kubectlZk("shell", "zk", "--superuser", "deleteall", "/%s/%s".formatted(NAMESPACE, path));
      }
      kubectl(
          "patch",
          "zkc/zk",
          "--type=merge",
          "-p",
          "spec: {restoreFrom: {storage: %s}}".formatted(bucket.storageSpec()));
      kubectlZk("restore", "zk", "--backup", "before", "--yes", "--wait");
    }
    APPLICATIONS.forEach(name -> scale(name, 3));
    awaitProgress("restored");
  }

  @Test
  @Order(7)
  void nothingThatWasAcknowledgedIsLost(TestReporter reporter) {
    reporter.publishEntry(
        "read back",
        "%d Kafka messages, %d Solr documents"
            .formatted(kafka.assertNothingLost(), solr.assertNothingLost()));
  }
}
