package dev.quorate.e2e.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorate.backup.task.ArchiveCoverage;
import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.EnsembleOnCluster;
import dev.quorate.e2e.InstalledOperator;
import dev.quorate.e2e.PodDeletionRecorder;
import dev.quorate.e2e.SlowlyTerminatingPod;
import dev.quorate.e2e.StandardTools;
import dev.quorate.e2e.TestBucket;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.e2e.operations.PvcRetentionE2E;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.load.ClientLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Upgrades from an earlier operator to the current one under client load. The upgrade must restart
 * each member three times to switch to TLS, and with TLS only once if the ensemble has a user. The
 * next change must restart each member once. Users keep their credentials. {@code
 * dev/install/released-images} builds the earlier operators.
 */
@Tag("node")
class UpgradeE2E {
  private static final String NAMESPACE = "e2e-upgrade";
  private static final int MEMBERS = 3;
  private static final int TLS_STAGES = 3;
  private static final String OPEN_CHILD = "/orders/open";

  /** {@code -Dquorate.manifest=target/release/install.yaml} upgrades to a release. */
  private static final Path CURRENT_MANIFEST =
      Path.of(System.getProperty("quorate.manifest", "deploy/install.yaml"));

  private static String schedules(String logStorage, String nightlyStorage) {
    return """
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperBackupSchedule
    metadata: {name: log}
    spec: {clusterRef: {name: zk}, schedule: "@yearly", continuous: true, storage: %1$s}
    ---
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperBackupSchedule
    metadata: {name: nightly}
    spec: {clusterRef: {name: zk}, schedule: "@yearly", storage: %2$s}
    ---
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperBackup
    metadata: {name: first}
    spec: {clusterRef: {name: zk}, storage: %2$s}
    """
        .formatted(logStorage, nightlyStorage);
  }

  /** Returns each earlier release with every kind of ensemble that it supports. */
  static List<Arguments> releases() throws IOException {
    return InstalledOperator.releasedManifests().stream()
        .flatMap(UpgradeE2E::specVariants)
        .toList();
  }

  private static Stream<Arguments> specVariants(Path manifest) {
    var plain = Arguments.of(manifest, "# the default version of that release", TLS_STAGES);
    return supportsTls(manifest)
        ? Stream.of(plain, Arguments.of(manifest, "version: 3.9.5\n  tls: {clients: Accepted}", 1))
        : Stream.of(plain);
  }

  private static boolean supportsTls(Path manifest) {
    try (var lines = Files.lines(manifest)) {
      return lines.anyMatch(line -> line.strip().equals("tls:"));
    } catch (IOException e) {
      throw new IllegalStateException("not readable: " + manifest, e);
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void operatorUpgradeRestartsMembersOnlyForTlsAndUsersAndNextChangeRollsOutNormally(
      Path manifest, String spec, int restarts, TestReporter reporter) throws Exception {
    try (var env = TestEnvironment.withOperatorFrom(manifest, NAMESPACE)) {
      var zk = env.zk();
      // Only v1alpha1 is served by every release.
      zk.apply(
          TestEnvironment.threeMemberManifest()
              .replace("zookeeper.quorate.dev/v1beta1", "zookeeper.quorate.dev/v1alpha1")
              .replace("spec:\n  replicas", "spec:\n  " + spec + "\n  replicas"));
      zk.awaitReady();
      var user = ExistingUser.create(env, NAMESPACE, manifest);
      try (var load = ClientLoad.start(zk::addresses);
          var client = env.newClient("zk-client")) {
        client.blockUntilConnected();
        long session = client.getZookeeperClient().getZooKeeper().getSessionId();
        var upgraded = Instant.now();
        assertUpgradeRestartsEachMember(env, restarts == 1 && user.isEmpty() ? 0 : restarts);
        reporter.publishEntry(
            "upgrade with a slowly terminating pod", load.formatTimings(upgraded));
        user.ifPresent(_ -> awaitAccessRulesRequired(env));
        client.checkExists().forPath("/");
        assertThat(client.getZookeeperClient().getZooKeeper().getSessionId()).isEqualTo(session);
        var before = zk.podFingerprints();
        var migrate = CliRunner.using(env.cluster().kubeconfig()).run("migrate-storage-version");
        assertThat(migrate.exitCode()).as("%s", migrate).isZero();
        zk.awaitReconciliation();
        assertThat(zk.podFingerprints()).as("the member pods after the upgrade").isEqualTo(before);

        var start = Instant.now();
        assertRollingRestart(env);
        reporter.publishEntry(
            "rolling restart with a slowly terminating pod", load.formatTimings(start));
        load.assertGuaranteesKept(reporter);
        StandardTools.assertWork(env.cluster(), NAMESPACE);
        user.ifPresent(ExistingUser::assertUnchanged);
      }
    }
  }

  private static void assertUpgradeRestartsEachMember(TestEnvironment env, int times) {
    var zk = env.zk();
    try (var deletions = new PodDeletionRecorder(zk);
        var _ = new SlowlyTerminatingPod(env.cluster(), NAMESPACE, zk.followers().getFirst())) {
      env.operator().upgrade(CURRENT_MANIFEST);
      for (int round = 1; round <= times; round++) {
        int restarts = round * MEMBERS;
        env.cluster()
            .await(
                restarts + " restarts",
                NAMESPACE,
                () -> deletions.othersReady().size() >= restarts);
      }
      env.zk().awaitEncrypted();
      zk.awaitReconciliation();
      assertThat(deletions.othersReady())
          .as("other ready pods at each deletion")
          .isEqualTo(Collections.nCopies(times * MEMBERS, MEMBERS - 1L));
    }
  }

  /** An operator that saw the old CRDs would turn TLS between the members on again. */
  private static void stopAndRollBack(TestEnvironment env, Path earlier) {
    var cluster = env.cluster();
    cluster.kubectlIn(cluster.operatorNamespace(), "scale", "deployment/quorate", "--replicas=0");
    cluster.kubectlIn(
        cluster.operatorNamespace(), "wait", "--for=delete", "--timeout=1m", "pod", "--all");
    env.operator().upgrade(earlier);
  }

  private static void awaitNewPods(TestEnvironment env, Collection<String> before) {
    var zk = env.zk();
    env.cluster()
        .await(
            "three new pods",
            NAMESPACE,
            () -> zk.uids().size() == MEMBERS && Collections.disjoint(zk.uids(), before));
    zk.awaitReady();
  }

  private static void awaitAccessRulesRequired(TestEnvironment env) {
    env.cluster()
        .kubectlIn(
            NAMESPACE,
            "wait",
            "--for=jsonpath={.data.access-rules}=required",
            "--timeout=3m",
            "configmap/zk-membership");
  }

  /** Follows the steps of docs/install/upgrade.md. */
  @Test
  void subtreeStaysProtectedAfterARollbackAndAfterAnUpgrade() throws Exception {
    var earlier = manifestOf("13c0a85f");
    try (var env = TestEnvironment.withOperatorFrom(CURRENT_MANIFEST, NAMESPACE)) {
      var zk = env.zk();
      zk.apply(TestEnvironment.threeMemberManifest());
      zk.awaitReady();
      var user = ExistingUser.create(env, NAMESPACE, earlier).orElseThrow();
      awaitAccessRulesRequired(env);
      try (var owner = env.newClient("zk-client")) {
        owner.blockUntilConnected();
        owner
            .getZookeeperClient()
            .getZooKeeper()
            .addAuthInfo("digest", user.login().getBytes(UTF_8));
        owner.create().forPath(OPEN_CHILD);
      }
      awaitOpenChildDenied(env);

      var protect = "{\"spec\":{\"protect\":\"Everything\"}}";
      env.cluster().kubectlIn(NAMESPACE, "patch", "zkznode/orders", "--type=merge", "-p", protect);
      zk.patchSpec("{\"memberTls\":false}");
      zk.awaitObservedGeneration();
      env.cluster()
          .kubectlIn(NAMESPACE, "wait", "--for=condition=Ready", "--timeout=10m", "zkc/zk");
      var pods = zk.podFingerprints();
      stopAndRollBack(env, earlier);
      zk.awaitReconciliation();
      assertThat(zk.podFingerprints()).as("the member pods after the rollback").isEqualTo(pods);

      var uids = zk.uids();
      env.cluster().kubectlIn(NAMESPACE, "rollout", "restart", "statefulset/zk");
      awaitNewPods(env, uids);
      awaitOpenChildDenied(env);

      // Any write drops memberTls, which the old CRDs do not know.
      zk.patchSpec("{\"paused\":false}");
      assertUpgradeRestartsEachMember(env, TLS_STAGES);
      awaitAccessRulesRequired(env);
      awaitOpenChildDenied(env);
    }
  }

  private static void awaitOpenChildDenied(TestEnvironment env) throws Exception {
    try (var anonymous = env.newClient("zk-client")) {
      env.cluster()
          .await(
              NAMESPACE,
              () ->
                  assertThatThrownBy(() -> anonymous.getData().forPath(OPEN_CHILD))
                      .isInstanceOf(KeeperException.NoAuthException.class));
    }
  }

  private static void assertRollingRestart(TestEnvironment env) {
    var zk = env.zk();
    var before = zk.uids();
    try (var deletions = new PodDeletionRecorder(zk);
        var _ = new SlowlyTerminatingPod(env.cluster(), NAMESPACE, zk.followers().getFirst())) {
      zk.patchSpec("{\"config\":{\"tickTime\":\"1900\"}}");
      awaitNewPods(env, before);
      assertThat(deletions.othersReady())
          .as("other ready pods at each deletion")
          .isEqualTo(Collections.nCopies(MEMBERS, MEMBERS - 1L));
    }
  }

  /** Skips the test unless the image of this release has been built. */
  private static Path manifestOf(String release) {
    var manifest = Path.of("target", "released-images", release + ".yaml");
    assumeTrue(Files.exists(manifest), "needs dev/install/released-images " + release);
    return manifest;
  }

  /**
   * After a7a6ac8b, one schedule has only an archive as its evidence, and the other only a
   * completed backup. Neither has had its first run, and the upgrade must not start it.
   */
  @ParameterizedTest
  @ValueSource(strings = {"a7a6ac8b", "13c0a85f"})
  void workingSchedulesStayReadyAndTheArchiveHasNoGap(String release, @TempDir Path folder)
      throws Exception {
    var earlier = manifestOf(release);
    try (var env = TestEnvironment.withOperatorFrom(earlier, NAMESPACE);
        var bucket = new TestBucket(env, folder)) {
      var cluster = env.cluster();
      env.zk().apply(TestEnvironment.threeMemberManifest());
      env.zk().awaitReady();
      var storage = bucket.storageSpec();
      env.zk().apply(schedules(storage, storage.replace("prod/zk", "prod/nightly")));
      cluster.kubectlIn(
          NAMESPACE, "wait", "--for=condition=LogStored", "--timeout=5m", "zkschedule/log");
      cluster.kubectlIn(
          NAMESPACE,
          "wait",
          "--for=condition=Ready",
          "--timeout=5m",
          "zkschedule,zkbackup",
          "--all");
      var readyTimes =
          "-o=jsonpath={.items[*].status.conditions[?(@.type=='Ready')].lastTransitionTime}";
      var readySince = cluster.kubectlIn(NAMESPACE, "get", "zkschedule", readyTimes);
      var backups = cluster.kubectlIn(NAMESPACE, "get", "zkbackup", "-o=name");

      try (var _ = ClientLoad.start(env.zk()::addresses)) {
        env.operator().upgrade(CURRENT_MANIFEST);
        cluster.kubectlIn(NAMESPACE, "wait", "--for=delete", "--timeout=5m", "pod/log-log");
        env.zk().awaitEncrypted();
        cluster.await(
            NAMESPACE, () -> assertThat(logOfOnlyLogPod(env)).contains("restorable times"));
      }

      // Each new pod may need a new base backup, but the previous one covers the time until then.
      var log = logOfOnlyLogPod(env);
      assertThat(log.lines().flatMap(line -> ArchiveCoverage.parse(line).stream()))
          .as(log)
          .isNotEmpty()
          .noneMatch(ArchiveCoverage::hasGap);
      cluster.kubectlIn(
          NAMESPACE, "wait", "--for=condition=LogContinuous", "--timeout=5m", "zkschedule/log");
      assertThat(cluster.kubectlIn(NAMESPACE, "get", "zkschedule", readyTimes))
          .isEqualTo(readySince);
      assertThat(cluster.kubectlIn(NAMESPACE, "get", "zkbackup", "-o=name")).isEqualTo(backups);
    }
  }

  private static String logOfOnlyLogPod(TestEnvironment env) {
    var pods =
        env.cluster()
            .kubectlIn(NAMESPACE, "get", "pod", "-l", Labels.LOG_OF, "-o=name")
            .lines()
            .toList();
    assertThat(pods).hasSize(1);
    return env.cluster().kubectlIn(NAMESPACE, "logs", pods.getFirst());
  }

  /** In the release of commit a7a6ac8b, the StatefulSets own the PVCs. */
  @Test
  void whenDeletedMovesFromTheStatefulSetsToThePausedResourceWithoutARestart() {
    var earlier = manifestOf("a7a6ac8b");
    try (var env = TestEnvironment.withOperatorFrom(earlier, NAMESPACE)) {
      var zk = env.zk();
      zk.apply(PvcRetentionE2E.MANIFEST);
      zk.awaitReadyWithObservers(1);
      zk.patchSpec("{\"paused\":true}");
      zk.awaitObservedGeneration();
      var pods = zk.podFingerprints();
      var pvcs = zk.livePvcs();

      env.operator().upgrade(CURRENT_MANIFEST);
      var owners = "-o=jsonpath={.items[*].metadata.ownerReferences[*].kind}";
      env.cluster()
          .await(
              NAMESPACE,
              () ->
                  assertThat(env.cluster().kubectlIn(NAMESPACE, "get", "pvc", owners).split("\\s+"))
                      .hasSize(pvcs.size())
                      .containsOnly("ZookeeperCluster"));
      zk.patchSpec("{\"paused\":null,\"memberTls\":false}");
      zk.awaitReadyWithObservers(1);
      assertThat(zk.podFingerprints()).isEqualTo(pods);

      var uids = zk.uids();
      env.cluster().kubectlIn(NAMESPACE, "delete", "statefulset", "zk", "zk-observer");
      env.cluster().await(NAMESPACE, () -> assertThat(zk.uids()).doesNotContainAnyElementsOf(uids));
      assertThat(zk.livePvcs()).isEqualTo(pvcs);

      zk.awaitReadyWithObservers(1);
      zk.delete();
      env.cluster().await(NAMESPACE, () -> assertThat(zk.pvcNames()).isEmpty());
    }
  }

  /** The release of commit 2f3ffc8a creates one pod at a time, and does not know the join queue. */
  @Test
  void scaleUpFinishesAfterAnUpgrade(TestReporter reporter) throws Exception {
    try (var env = TestEnvironment.withOperatorFrom(manifestOf("2f3ffc8a"), NAMESPACE)) {
      var zk = env.zk();
      zk.apply(TestEnvironment.threeMemberManifest());
      zk.awaitReady();
      try (var load = ClientLoad.start(zk::addresses)) {
        pauseScaleUpWithPods(env, 4);
        env.operator().upgrade(CURRENT_MANIFEST);
        zk.patchSpec("{\"memberTls\":false}");
        assertResumesWithoutRestarts(zk);
        load.assertGuaranteesKept(reporter);
      }
    }
  }

  private static void pauseScaleUpWithPods(TestEnvironment env, int pods) {
    env.zk().patchSpec("{\"replicas\":5}");
    env.cluster().await(pods + " pods", NAMESPACE, () -> env.zk().uids().size() >= pods);
    env.zk().patchSpec("{\"paused\":true}");
  }

  private static void assertResumesWithoutRestarts(EnsembleOnCluster zk) {
    var before = zk.podFingerprints();
    zk.patchSpec("{\"paused\":null}");
    zk.awaitReady();
    assertThat(zk.podFingerprints()).hasSize(5).containsAll(before);
  }
}
