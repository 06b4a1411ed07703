package dev.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.quorate.e2e.Command;
import dev.quorate.e2e.InstalledOperator;
import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.PodDeletionRecorder;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.e2e.install.NoiseRecorder.Noise;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.scenario.load.ClientLoad;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes one ensemble through a healthy life under client load, in a {@link StrictCluster}. Quorate
 * must report no warning event or problem, and log no warning or error. The test fails at the end,
 * with everything that it found.
 */
@Tag("node")
class QuietLifeE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-quiet";
  private static final Duration PAUSE_BETWEEN_WRITES = Duration.ofMillis(100);

  /** The only step in which the current operator does not run, and so the only one not judged. */
  private static final String ROLLBACK = "rollback to the newest release";

  private static final String DELETION = "namespace deletion";

  private static final String LABELS = "{\"labels\":{\"team\":\"data\"}}";

  /** Only warnings about the spec and signs of a slow machine may be listed here. */
  private static final List<Pattern> EXCEPTIONS =
      List.of(
          // The spec: it lets all voters run on the only node.
          Pattern.compile("FewVoters: The ensemble has all voters on one node"),
          // A slow machine: these rules compare a duration with a threshold.
          Pattern.compile(
              "\\b(SlowLogDisk|SlowReads|SlowWrites|SlowElection|SlowSync|ProbeSlow|LongPauses): "));

  @AutoClose private NoiseRecorder recorder;
  @AutoClose private StrictCluster strict;
  private Path operatorManifest;
  private TestReporter reporter;

  @Test
  void healthyLifeIsQuiet(TestReporter testReporter, @TempDir Path folder) throws IOException {
    var release = newestRelease();
    reporter = testReporter;
    setUpInNamespace(NAMESPACE);
    strict = new StrictCluster(cluster, List.of(NAMESPACE, cluster.operatorNamespace()));
    operatorManifest = strict.renderOperator(folder);
    env.operator().upgrade(operatorManifest);
    strict.enforce();
    // The operator's pods must be admitted too.
    env.operator().restart();
    recorder = new NoiseRecorder(cluster, NAMESPACE);

    assertAll(() -> runSteps(release), this::assertQuiet);
  }

  private static Path newestRelease() throws IOException {
    return Collections.max(
        InstalledOperator.releasedManifests(), Comparator.comparingLong(QuietLifeE2E::commitTime));
  }

  private static long commitTime(Path manifest) {
    var name = manifest.getFileName().toString().replace(".yaml", "");
    var commit = contentOf(Path.of("src/test/resources/released", name, "commit").toFile()).strip();
    return Long.parseLong(Command.run("git", "show", "-s", "--format=%ct", commit).strip());
  }

  private void runSteps(Path release) throws Throwable {
    step("creation", this::createEnsemble);
    step("user", this::addUser);
    step("backup", this::takeBackup);
    step("restore check", this::checkRestore);
    step("settings", () -> change("{\"config\":{\"maxClientCnxns\":\"200\"}}", 1));
    step("scaling up", () -> change("{\"replicas\":5}", 0));
    step("scaling down", () -> change("{\"replicas\":3}", 0));
    step("TLS", this::enableTls);
    var pods = zk.podFingerprints();
    var currentFiles = filesOfPodTemplate();
    step(ROLLBACK, () -> rollBackOperator(release));
    step("operator upgrade", () -> upgradeOperator(currentFiles));
    assertThat(zk.podFingerprints()).as("the member pods after the upgrade").isEqualTo(pods);
    load.assertGuaranteesKept(reporter);
    step(DELETION, () -> cluster.kubectl("delete", "namespace", NAMESPACE));
  }

  private void step(String name, Executable action) throws Throwable {
    var start = Instant.now();
    recorder.beginStep(name);
    action.execute();
    if (!name.equals(ROLLBACK) && !name.equals(DELETION)) {
      awaitRolledOutStatefulSet();
    }
    reporter.publishEntry(name, formatElapsed(start));
  }

  /** Otherwise the default alert KubeStatefulSetUpdateNotRolledOut becomes pending. */
  private void awaitRolledOutStatefulSet() {
    await(() -> {
      var set =
          cluster.client().apps().statefulSets().inNamespace(NAMESPACE).withName("zk").require();
      assertThat(set.getStatus().getObservedGeneration())
          .isEqualTo(set.getMetadata().getGeneration());
      assertThat(set.getStatus().getUpdatedReplicas()).isEqualTo(set.getSpec().getReplicas());
    });
  }

  private void createEnsemble() throws Exception {
    zk.apply(
        TestEnvironment.threeMemberManifest()
            .replace(
                "\nspec:\n",
                "\n  labels: {team: data}\nspec:\n  commonMetadata: %s\n".formatted(LABELS))
            .replace("      limits:\n", "      limits:\n        cpu: 2\n"));
    zk.awaitReady();
    load = ClientLoad.start(zk::addresses, PAUSE_BETWEEN_WRITES);
  }

  /** The pods are from the current operator, so none restarts for the access rules. */
  private void addUser() {
    var pods = zk.podFingerprints();
    zk.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperUser
        metadata: {name: orders, labels: {team: data}}
        spec: {clusterRef: {name: zk}, type: Password}
        ---
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperZnode
        metadata: {name: orders, labels: {team: data}}
        spec: {clusterRef: {name: zk}, owner: orders}
        """);
    awaitReady("zkuser/orders");
    awaitReady("zkznode/orders");
    awaitAccessRulesRequired();
    assertThat(zk.podFingerprints()).as("the member pods after the first user").isEqualTo(pods);
  }

  private void awaitAccessRulesRequired() {
    kubectl(
        "wait",
        "--for=jsonpath={.data.access-rules}=required",
        "--timeout=180s",
        "configmap/zk-membership");
  }

  /** The schedule archives the transaction log during all later steps. */
  private void takeBackup() {
    zk.apply(
        """
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: backups, labels: {team: data}}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        ---
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackup
        metadata: {name: first, labels: {team: data}}
        spec: {clusterRef: {name: zk}, storage: {claimName: backups}}
        """);
    awaitReady("zkbackup/first");
    zk.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackupSchedule
        metadata: {name: nightly, labels: {team: data}}
        spec: {clusterRef: {name: zk}, schedule: "0 3 * * *", continuous: true, storage: {claimName: backups}}
        """);
    awaitReady("zkschedule/nightly");
    kubectl("wait", "--for=jsonpath={.status.lastBackup}", "--timeout=5m", "zkschedule/nightly");
  }

  private void checkRestore() {
    zk.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperRestore
        metadata: {name: check, labels: {team: data}}
        spec: {clusterRef: {name: zk}, mode: Check, storage: {claimName: backups}, check: {memoryMebibytes: 256}}
        """);
    awaitReady("zookeeperrestore/check");
  }

  private void enableTls() {
    change("{\"tls\":{\"clients\":\"Accepted\"}}", 1);
    zk.awaitCondition("Encrypted", "True AsExpected");
  }

  /** Waits for each rolling restart separately, because a single wait would time out. */
  private void change(String spec, int rollingRestarts) {
    try (var deletions = new PodDeletionRecorder(zk)) {
      zk.patchSpec(spec);
      for (int i = 1; i <= rollingRestarts; i++) {
        int restarts = 3 * i;
        await(() -> assertThat(deletions.othersReady()).hasSizeGreaterThanOrEqualTo(restarts));
      }
    }
    zk.awaitReady();
  }

  /**
   * Afterwards, all objects are as that release writes them. It lacks {@code commonMetadata}, so
   * the members keep their labels through the more specific fields.
   */
  private void rollBackOperator(Path release) {
    change("{\"pod\":%s,\"storage\":{\"data\":%s}}".formatted(LABELS, LABELS), 0);
    kubectl(
        "patch", "zkznode/orders", "--type=merge", "-p={\"spec\":{\"protect\":\"Everything\"}}");
    strict.exempt();
    env.operator().upgrade(release);
    zk.awaitReconciliation();
  }

  /** An edit of the spec would hide a false ObjectRepaired, so the files come first. */
  private void upgradeOperator(Map<String, String> currentFiles) {
    env.operator().upgrade(operatorManifest);
    await(
        "the pod template has the current scripts",
        () -> filesOfPodTemplate().equals(currentFiles));
    awaitAccessRulesRequired();
    zk.awaitReconciliation();
    change("{\"commonMetadata\":%s}".formatted(LABELS), 0);
    strict.enforce();
    awaitReady("zkschedule/nightly");
  }

  private Map<String, String> filesOfPodTemplate() {
    var name =
        kubectl(
            "get",
            "statefulset/zk",
            "-o=jsonpath={.spec.template.spec.volumes[?(@.name=='%s')].configMap.name}"
                .formatted(MemberMount.CONFIG.volume()));
    return cluster
        .client()
        .configMaps()
        .inNamespace(NAMESPACE)
        .withName(name.strip())
        .require()
        .getData();
  }

  private void awaitReady(String resource) {
    kubectl("wait", "--for=condition=Ready", "--timeout=180s", resource);
  }

  private void assertQuiet() {
    var noise = recorder.noise();
    noise.forEach(message -> reporter.publishEntry(message.origin(), message.text()));
    assertThat(noise).filteredOn(QuietLifeE2E::isFalseAlarm).isEmpty();
    // The kubelet may start a probe just as a container exits, so a few events remain possible.
    assertThat(noise)
        .filteredOn(message -> message.text().startsWith("Kubernetes event Unhealthy on zk-"))
        .as("probe failures while members stop 17 times")
        .hasSizeLessThan(9);
    assertThat(recorder.podsWithLog())
        .contains("first-backup", "nightly-log", env.operator().activeReplica());
  }

  /** Kubernetes' own events, as for a pod that waits for its volume, are only reported. */
  private static boolean isFalseAlarm(Noise noise) {
    return !noise.origin().equals(ROLLBACK)
        && !noise.text().startsWith("Kubernetes event")
        && EXCEPTIONS.stream().noneMatch(exception -> exception.matcher(noise.text()).find());
  }
}
