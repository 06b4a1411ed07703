package dev.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.scenario.load.ClientLoad.Result;
import java.time.Instant;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Tests the life cycle of one ensemble under client load, with an operator that watches all
 * namespaces.
 */
class EnsembleLifecycleE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-life";

  private InstalledOperator operator;

  @BeforeAll
  void install() {
    setUpInNamespace(NAMESPACE);
    operator = env.operator();
  }

  @Test
  @Order(1)
  void quickstartEnsembleForms(TestReporter reporter) throws Exception {
    var applied = Instant.now();
    zk.apply(TestEnvironment.exampleManifest("quickstart"));
    var statefulSet = cluster.client().apps().statefulSets().inNamespace(NAMESPACE).withName("zk");
    await("StatefulSet", () -> statefulSet.get() != null);
    reporter.publishEntry("apply to StatefulSet", formatElapsed(applied));
    zk.awaitReady();
    reporter.publishEntry("apply to Ready", formatElapsed(applied));
    assertThat(zk.followers()).hasSize(2);
    assertThat(zk.podFingerprints()).allMatch(life -> life.endsWith(" 0 restarts"));
  }

  @Test
  @Order(2)
  void clientsConnectThroughServiceName() throws Exception {
    var connection = "zk-client.%s.svc.cluster.local:2181".formatted(NAMESPACE);
    try (var client = CuratorFrameworkFactory.newClient(connection, new RetryNTimes(20, 500))) {
      client.start();
      client.create().forPath("/by-name", new byte[] {1});
      assertThat(client.getData().forPath("/by-name")).containsExactly(1);
    }
  }

  @Test
  @Order(3)
  void cliReachesMembersThroughKubernetesApi() {
    await(() ->
        assertThat(runCli("status"))
            .contains("ready", "quorum 3/3, may lose 1", "leader " + zk.leader(), "Follower"));
    assertThat(runCli("tree", "/")).contains("── by-name");
    assertThat(runCli("top")).contains("zk-0", "zk-1", "zk-2");
  }

  private String runCli(String command, String... options) {
    var arguments =
        Stream.concat(Stream.of(command, "zk", "--namespace=" + NAMESPACE), Stream.of(options));
    var output = CliRunner.using(cluster.kubeconfig()).run(arguments.toArray(String[]::new));
    assertThat(output.err()).isEmpty();
    assertThat(output.exitCode()).isZero();
    return output.out();
  }

  @Test
  @Order(4)
  void appliedManifestsHaveNotDrifted() throws Exception {
    var quickstart = TestEnvironment.exampleManifest("quickstart");
    // The status may change between two reads by kubectl.
    await(() -> {
      var diff = cluster.tryKubectl(quickstart, "-n", NAMESPACE, "diff", "-f", "-");
      assertThat(diff.exitCode()).as(diff.text()).isZero();
    });
    assertThat(cluster.kubectlWithInput(quickstart, "-n", NAMESPACE, "apply", "-f", "-"))
        .contains("zk unchanged");
    cluster.kubectl("apply", "--server-side", "-k", "deploy/protection");
    try {
      await(() -> {
        var installed = cluster.tryKubectl("", "diff", "--server-side", "-k", "deploy");
        assertThat(installed.exitCode()).as(installed.text()).isZero();
      });
    } finally {
      operator.removeProtection();
    }
  }

  @Test
  @Order(5)
  void replacingTheOperatorDisturbsNoMember(TestReporter reporter) throws Exception {
    load = ClientLoad.start(zk::addresses);
    var before = zk.podFingerprints();
    operator.restart();
    reporter.publishEntry("active replica asked to end", operator.handOver().toMillis() + " ms");
    zk.awaitReady();
    assertThat(zk.podFingerprints()).isEqualTo(before);
  }

  @Test
  @Order(6)
  @Tag("node")
  void operatorFailoverDisturbsNoMember(TestReporter reporter) {
    var before = zk.podFingerprints();
    reporter.publishEntry(
        "active replica deleted by force", operator.failOver().toMillis() + " ms");
    zk.awaitReady();
    assertThat(zk.podFingerprints()).isEqualTo(before);
  }

  @Test
  @Order(7)
  @Tag("node")
  void terminatedFollowerRestartsInSamePod(TestReporter reporter) {
    terminateAndAwaitRestart(zk.followers().getFirst(), reporter);
  }

  @Test
  @Order(8)
  @Tag("node")
  void terminatedLeaderRestartsInSamePod(TestReporter reporter) {
    terminateAndAwaitRestart(zk.leader(), reporter);
  }

  private void terminateAndAwaitRestart(String member, TestReporter reporter) {
    var before = zk.podFingerprints();
    var terminatedAt = Instant.now();
    zk.exec(member, "kill -TERM 1");
    await(member + " is started again", () -> !zk.podFingerprints().equals(before));
    zk.awaitReady();
    reporter.publishEntry("end of a member to Ready", formatElapsed(terminatedAt));
  }

  /**
   * Users therefore need not know when it is safe to drain the next node. This test runs before the
   * next one, because evictions are blocked for minutes after the election that it causes.
   */
  @Test
  @Order(9)
  void pdbAllowsOneEvictionAndBlocksTheSecond() {
    var followers = zk.followers();
    assertThat(followers).hasSize(2);
    await("the first may go", () -> zk.evict(followers.getFirst()).exitCode() == 0);
    assertThat(zk.evict(followers.getLast()).text())
        .contains("Cannot evict pod as it would violate the pod's disruption budget");
    zk.awaitReady();
    await("the second may go", () -> zk.evict(followers.getLast()).exitCode() == 0);
    zk.awaitReady();
  }

  @Test
  @Order(10)
  void deletedPodIsRecreated(TestReporter reporter) {
    var before = zk.podFingerprints();
    var deleted = Instant.now();
    zk.deletePod(zk.leader());
    await("a new pod", () -> !zk.podFingerprints().equals(before));
    zk.awaitReady();
    reporter.publishEntry("deletion of a member to Ready", formatElapsed(deleted));
  }

  @Test
  @Order(11)
  @Tag("node")
  void drainStopsAfterOneMemberIfNoOtherNodeIsAvailable() {
    awaitPdbAllowsEvictions();
    var before = zk.podFingerprints();
    var nodes = zk.nodes();
    var drained = zk.drain(nodes, "20s");
    var untouched = zk.podFingerprints().stream().filter(before::contains).toList();
    cluster.uncordon(nodes);
    assertThat(drained.exitCode()).as(drained.text()).isNotZero();
    assertThat(drained.text())
        .contains("Cannot evict pod as it would violate the pod's disruption budget");
    assertThat(untouched).hasSize(2);
    zk.awaitReady();
  }

  /**
   * The nodes are uncordoned immediately, so they stand in for the other nodes that members would
   * move to.
   */
  @Test
  @Order(12)
  @Tag("node")
  void drainEvictsOneMemberAtATime(TestReporter reporter) throws Exception {
    awaitPdbAllowsEvictions();
    var before = zk.podFingerprints();
    var nodes = zk.nodes();
    var start = Instant.now();
    // Avoid the common pool, which the Kubernetes client needs.
    var drain = new FutureTask<>(() -> zk.drain(nodes, "10m"));
    try (var deletions = new PodDeletionRecorder(zk)) {
      Thread.startVirtualThread(drain);
      try {
        await("the drain begins", () -> !zk.podFingerprints().equals(before));
      } finally {
        cluster.uncordon(nodes);
      }
      var drained = drain.get();
      assertThat(drained.exitCode()).as(drained.text()).isZero();
      zk.awaitReady();
      await(
          () -> assertThat(deletions.othersReady()).as(drained.text()).containsExactly(2L, 2L, 2L));
    }
    reporter.publishEntry("drain of three members", formatElapsed(start));
    assertThat(zk.podFingerprints()).doesNotContainAnyElementsOf(before);
  }

  @Test
  @Order(13)
  void noAcknowledgedWriteAndNoSessionWasLost(TestReporter reporter) throws Exception {
    Result result = load.assertGuaranteesKept(reporter);
    assertThat(result.acknowledged()).isGreaterThan(100);
  }

  @Test
  @Order(14)
  void invalidChangeIsRejectedWithFieldReasonAndRemedy() throws Exception {
    var rejected =
        cluster.tryKubectl(
            TestEnvironment.exampleManifest("quickstart").replace("replicas: 3", "replicas: 4"),
            "-n",
            NAMESPACE,
            "apply",
            "-f",
            "-");
    assertThat(rejected.exitCode()).isNotZero();
    assertThat(rejected.text()).contains("spec.replicas", "no more failures", "use 3 or 5");
  }

  @Test
  @Order(15)
  @Tag("node")
  void recreatedClusterKeepsItsData() throws Exception {
    zk.delete();
    assertThat(zk.pvcNames()).containsExactly("data-zk-0", "data-zk-1", "data-zk-2");
    zk.apply(TestEnvironment.exampleManifest("quickstart"));
    zk.awaitReady();
    assertEarlierWriteIsReadable();
  }

  private static void assertEarlierWriteIsReadable() throws Exception {
    var connection = "zk-client.%s.svc.cluster.local:2181".formatted(NAMESPACE);
    try (var client = CuratorFrameworkFactory.newClient(connection, new RetryNTimes(20, 500))) {
      client.start();
      assertThat(client.getData().forPath("/by-name")).containsExactly(1);
    }
  }

  @Test
  @Order(16)
  @Tag("node")
  void imagePullFailureIsReportedAndHealsAfterCorrection() {
    var other = new EnsembleOnCluster(cluster, NAMESPACE, "other");
    other.apply(smallManifest("other", "image: zookeeper:no-such-tag"));
    other.awaitCondition("Ready", "False ImageUnavailable");
    other.awaitMessage("Ready", "zookeeper:no-such-tag");
    other.apply(smallManifest("other", ""));
    other.awaitReady();
    other.delete();
  }

  @Test
  @Order(17)
  @Tag("node")
  void unschedulableMemberIsReportedAndHealsAfterCorrection() {
    var unschedulable = new EnsembleOnCluster(cluster, NAMESPACE, "tall");
    unschedulable.apply(smallManifest("tall", "pod: {nodeSelector: {no: such-node}}"));
    unschedulable.awaitMessage("Ready", "node");
    assertThat(unschedulable.condition("Ready")).startsWith("False");
    unschedulable.apply(smallManifest("tall", ""));
    unschedulable.awaitReady();
    unschedulable.delete();
  }

  private static String smallManifest(String name, String extraSpecLine) {
    return """
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperCluster
    metadata:
      name: %s
    spec:
      replicas: 1
      jvm: {heap: 96Mi}
      storage: {data: {size: 1Gi}}
      %s
    """
        .formatted(name, extraSpecLine);
  }

  @Test
  @Order(18)
  @Tag("node")
  void ensembleKeepsServingWithoutOperator() throws Exception {
    var before = zk.podFingerprints();
    operator.uninstall();
    assertThat(zk.podFingerprints()).isEqualTo(before);
    assertEarlierWriteIsReadable();
    assertThat(cluster.kubectl("get", "crd")).contains("zookeeperclusters.zookeeper.quorate.dev");
    operator = InstalledOperator.installCurrent(cluster);
    zk.awaitReady();
    assertThat(zk.podFingerprints()).isEqualTo(before);
  }

  private void awaitPdbAllowsEvictions() {
    await("no eviction waits", () -> !zk.message("Ready").contains("the PDB blocks evictions"));
  }
}
