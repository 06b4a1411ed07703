package dev.quorate.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.TestEnvironment;
import dev.quorate.e2e.WorkersTestBase;
import dev.quorate.ensemble.certificate.CertificateReader;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.testing.CodeBlock;
import dev.quorate.testing.MemberModes;
import dev.quorate.testing.S3TestServer;
import dev.quorate.testing.SourceKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the first example of each how-to guide as printed, and waits until its result is ready.
 * Only the names that a reader must choose are filled in: a node, an S3 server and a backup. The
 * tests share their ensembles.
 */
class GuideExamplesE2E extends WorkersTestBase {
  /**
   * The first examples of these guides need other operators. {@code ChartFeaturesApiServerIT} runs
   * that of the monitoring guide. Solr's chart is on the internet; see {@code dev/rehearse solr}.
   */
  private static final Set<String> NEED_OTHER_OPERATORS = Set.of("monitoring", "solr-operator");

  private GuideReader reader;

  @BeforeAll
  void startEnsemble(@TempDir Path folder) throws Exception {
    setUpInNamespace("e2e-guides");
    reader = new GuideReader(cluster, namespace(), folder);
    zk.apply(
        TestEnvironment.threeMemberManifest()
            .replace("replicas: 3", "replicas: 3\n  version: 3.9.5"));
    zk.awaitReady();
  }

  @AfterAll
  void deleteStorageClass() {
    cluster.kubectl("delete", "storageclass", "fast-ssd", "--ignore-not-found");
  }

  @Test
  @Order(0)
  void everyGuideHasATest() throws Exception {
    var source =
        Files.readString(Path.of("src/test/java/dev/quorate/e2e/operations/GuideExamplesE2E.java"));
    try (var pages = Files.list(GuideReader.GUIDES)) {
      assertThat(pages.map(page -> page.getFileName().toString().replace(".md", "")))
          .filteredOn(guide -> !guide.equals("README") && !NEED_OTHER_OPERATORS.contains(guide))
          .allMatch(guide -> source.contains("(\"%s\"".formatted(guide)));
    }
  }

  @Test
  @Order(1)
  void userGetsAConnectionString() throws Exception {
    assertThat(reader.followFirstExample("connect-clients")).contains(":2181");

    reader.followFirstExample("users-and-acls");

    kubectl("wait", "--for=condition=Ready", "--timeout=3m", "zkuser,zkznode", "--all");
    await(() -> assertThat(field("secret/orders-zookeeper", "data.connectString")).isNotEmpty());
  }

  @Test
  @Order(2)
  void versionAndSettingsChange() throws Exception {
    reader.followFirstExample("configure");
    var output = reader.run(GuideReader.firstSteps("upgrade-zookeeper", 4));

    assertThat(output).startsWith("3.9.5").endsWith("3.9.7");
    zk.exec("zk-0", "grep -x maxClientCnxns=200 /data/conf/zoo.cfg");
  }

  @Test
  @Order(3)
  void membersRestart() throws Exception {
    var before = zk.uids();

    reader.followFirstExample("rolling-restart");

    assertThat(zk.uids()).hasSize(3).doesNotContainAnyElementsOf(before);
  }

  @Test
  @Order(4)
  void backupIsStoredAndRestored(@TempDir Path folder) throws Exception {
    try (var store = S3TestServer.start(folder, cluster.nodeAddress())) {
      store.bucketFolder("example-backups");
      var backup = GuideReader.examples("backup");
      reader.run(
          "AWS_ACCESS_KEY_ID=%s AWS_SECRET_ACCESS_KEY=%s\n%s"
              .formatted(S3TestServer.USER, S3TestServer.PASSWORD, backup.getFirst().text()));
      zk.apply(storedIn(store, backup.get(1)));
      kubectl(
          "wait", "--for=condition=LogStored", "--timeout=3m", "zookeeperbackupschedule/nightly");
      reader.run(backup.get(2).text());
      zk.apply(storedIn(store, backup.get(3)));
      reader.run(backup.get(4).text());
      kubectlZk("shell", "zk", "create", "/after-the-backup");

      var output =
          reader.run(
              GuideReader.firstSteps("restore", 5)
                  .replace("nightly-20261220-0100", "before-upgrade"));

      assertThat(output).contains("orders").doesNotContain("after-the-backup");
      zk.awaitReady();
      kubectl("delete", "zookeeperbackupschedule/nightly", "--cascade=foreground");
    }
  }

  @Test
  @Order(5)
  void ensembleRecoversFromOneVolume() throws Exception {
    kubectl("delete", "--wait=false", "pvc/data-zk-0", "pvc/data-zk-2", "pod/zk-0", "pod/zk-2");
    zk.awaitMessage("QuorumAvailable", "2 of 3 voters have lost their data");

    reader.followFirstExample("disaster-recovery");
    zk.awaitReady();
    reader.run(GuideReader.example("disaster-recovery", "recover-from-"));

    assertThat(reader.run("kubectl zk shell zk ls /")).contains("orders");
  }

  @Test
  @Order(6)
  void nodeIsDrained() throws Exception {
    var node = nodeOf(zk.followers().getFirst());
    try {
      reader.run(
          GuideReader.examples("node-maintenance").getFirst().text().replace("<node>", node));

      zk.awaitReady();
      assertThat(zk.nodes()).doesNotContain(node);
    } finally {
      cluster.uncordon(WORKERS);
    }
  }

  @Test
  @Order(7)
  void saslIsAccepted() throws Exception {
    reader.followFirstExample("sasl");

    zk.awaitReady();
    assertThat(field("zkc/zk", "status.sasl.stage")).isEqualTo("Accepted");
  }

  @Test
  @Order(8)
  void volumesAndEnsembleGrow() throws Exception {
    reader.followFirstExample("storage");
    await(() ->
        assertThat(field("pvc", "items[*].status.capacity.storage")).isEqualTo("40Gi 40Gi 40Gi"));
    zk.awaitReady();

    reader.followFirstExample("scale");

    zk.awaitReady();
    assertThat(zk.followers()).hasSize(4);
  }

  @Test
  @Order(9)
  void networkPolicyIsCreatedAndEnsemblePauses() throws Exception {
    reader.followFirstExample("network-policies");
    kubectl("wait", "--for=condition=Ready", "--timeout=3m", "zkc/zk");
    assertThat(field("networkpolicies", "items[*].spec.ingress")).contains("kafka");

    reader.followFirstExample("delete");

    assertThat(zk.condition("Paused")).startsWith("True");
  }

  @Test
  @Order(10)
  void newEnsembleGetsTlsAndMoreHostNames() throws Exception {
    kubectl("delete", "zkznode,zkuser", "--all");
    zk.delete();
    zk.deleteVolumes();
    var tls = GuideReader.examples("tls").getFirst().text();

    zk.apply(TestEnvironment.threeMemberManifest().replace("\nspec:\n", "\n" + tls));
    zk.awaitReady();
    assertThat(zk.condition("Encrypted")).startsWith("True");

    reader.followFirstExample("certificates");

    await(() -> assertThat(namesInMemberCertificate()).contains("zk.example.com", "203.0.113.7"));
  }

  @Test
  @Order(11)
  void productionEnsembleHasThreeZonesAndTls() throws Exception {
    zk.delete();
    zk.deleteVolumes();
    zk.apply(
        """
        apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: {name: fast-ssd}
        provisioner: quorate.dev/loop
        parameters: {fsType: xfs}
        allowVolumeExpansion: true
        volumeBindingMode: WaitForFirstConsumer
        """);

    reader.followFirstExample("production");

    zk.awaitReady();
    assertThat(zk.nodes()).containsExactlyInAnyOrderElementsOf(WORKERS);
    assertThat(zk.condition("Encrypted")).startsWith("True");
  }

  @Test
  @Order(12)
  void sourceOfAMigrationIsChecked() throws Exception {
    zk.delete();
    zk.deleteVolumes();
    cluster.kubectl("label", "namespace", namespace(), "pod-security.kubernetes.io/enforce-");
    // The volumes of the workers belong to root.
    zk.apply(
        SourceKind.OFFICIAL_IMAGE
            .manifests(namespace(), "zk")
            .replace(" containers:\n", " securityContext: {fsGroup: 1000}\n      containers:\n"));
    await(() ->
        assertThat(field("pods", "items[*].status.podIP").split(" "))
            .extracting(MemberModes::modeAt)
            .containsExactlyInAnyOrder("leader", "follower", "follower"));
    kubectl("rollout", "status", "statefulset/zk", "--timeout=3m");

    assertThat(reader.followFirstExample("migrate")).contains("Layout: recognized");
  }

  /** Returns the example with the test's S3 server instead of a region of AWS. */
  private static String storedIn(S3TestServer store, CodeBlock example) {
    return example.text().replace("region: eu-west-1", "endpoint: '%s'".formatted(store.address()));
  }

  private Set<String> namesInMemberCertificate() {
    var secret = cluster.client().secrets().inNamespace(namespace()).withName("zk-tls").get();
    return CertificateReader.readPresented(SecretData.decodeAll(secret.getData())).dnsNames();
  }

  private String field(String object, String path) {
    return kubectl("get", object, "-o=jsonpath={.%s}".formatted(path));
  }
}
