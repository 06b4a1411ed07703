package dev.quorate.e2e.migration;

import static dev.quorate.e2e.migration.MigrationScenarios.TARGET_VERSION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.RealCluster;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.MemberModes;
import dev.quorate.testing.MigrationGuide;
import dev.quorate.testing.SourceKind;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Migrates ensembles of every source kind and rolls them back, with the {@code adopt} commands. */
@Tag("migration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MigrationE2E {
  private static final String STOP_MACHINE = "touch /data/stopped; kill $(cat /data/pid)";

  private TestEnvironment env;
  private RealCluster cluster;

  @BeforeAll
  void install() {
    env = TestEnvironment.inNamespace("e2e-moving-in");
    cluster = env.cluster();
  }

  @AfterAll
  void cleanUp() {
    if (env != null) {
      env.close();
    }
  }

  private MigrationFixture inPlace(SourceKind kind, TestReporter reporter) throws Exception {
    return new MigrationFixture(cluster, SourceInstallation.of(kind, "zk"), "zk", false, reporter);
  }

  private MigrationFixture toNewMembers(
      SourceKind kind, boolean inOtherNamespace, TestReporter reporter) throws Exception {
    return new MigrationFixture(
        cluster, SourceInstallation.of(kind, "old"), "zk", inOtherNamespace, reporter);
  }

  @ParameterizedTest
  @EnumSource(names = {"PRAVEGA", "CLOUD_PIRATES", "OFFICIAL_IMAGE", "BITNAMI", "STANDALONE"})
  void inPlaceAdoptionCanBeRolledBack(SourceKind kind, TestReporter reporter) throws Exception {
    try (var migration = inPlace(kind, reporter)) {
      new MigrationScenarios(migration).adoptInPlace("");
    }
  }

  /** By default, the official image forbids {@code conf} and has an AdminServer. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void handWrittenAdoptionOfASeparateLogDirectoryChangesNothing(
      boolean allowsConf, TestReporter reporter) throws Exception {
    var installation = SourceInstallation.withLogDirectoryOnDataVolume("zk", allowsConf);
    try (var migration = new MigrationFixture(cluster, installation, "zk", false, reporter)) {
      var source = migration.source();
      var zk = migration.zk();
      var pods = source.uids();
      var objects = source.pvcAndServiceUids();
      zk.apply(
          """
          apiVersion: zookeeper.quorate.dev/v1beta1
          kind: ZookeeperCluster
          metadata: {name: zk}
          spec: {adopt: {from: StatefulSet}, storage: {data: {size: 1Gi}}}
          """);
      zk.awaitMessage("Ready", "dataLogDir", "kubectl zk adopt check");

      assertThat(migration.runAdoptCheck("zk")).contains("dataLogDir /data/log", "new members");
      source.kubectl("delete", "zkc", "zk", "--cascade=foreground");
      assertThat(source.uids()).isEqualTo(pods);
      assertThat(source.pvcAndServiceUids()).isEqualTo(objects);
      migration.assertGuaranteesKept();
    }
  }

  /** The server IDs of this source start at 0, and its server lines have no client port. */
  @Test
  void inPlaceAdoptionSurvivesFullDiskAndOperatorFailover(TestReporter reporter) throws Exception {
    try (var migration = inPlace(SourceKind.CLOUD_PIRATES, reporter)) {
      var source = migration.source();
      var zk = migration.zk();
      String fullPod = "zk-" + followers(source).getLast();
      source.exec(
          followers(source).getLast(),
          "mkdir /data/conf && ln -s /dev/full /data/conf/started-as.tmp");
      var pods = source.uids();

      migration.runScript("kubectl zk adopt check zk --manifest | kubectl apply -f -");
      zk.awaitMessage("Ready", fullPod, "a volume is full");
      assertThat(source.uids()).as("the leader is not touched").containsAnyElementsOf(pods);
      env.operator().failOver();
      freeDiskSpace(source, fullPod);
      source.awaitAllPodsReplaced(pods);
      zk.awaitReady();

      var adopted = zk.uids();
      source.kubectl("annotate", "pod", "zk-0", Labels.REPLACE + "=true");
      cluster.await(
          "server.0 is replaced", source.namespace(), () -> !zk.uids().containsAll(adopted));
      zk.awaitReady();

      migration.startMeasurement();
      var before = source.uids();
      source.kubectl("rollout", "restart", "statefulset/zk");
      source.awaitAllPodsReplaced(before);
      zk.awaitReady();
      migration.finishMeasurement("an ordinary roll");

      assertThat(zk.condition("Encrypted")).isEqualTo("False SwitchingTls");
      assertThat(migration.adopt("finish zk")).contains("switch to TLS");
      zk.awaitEncrypted();
      migration.assertGuaranteesKept();
    }
  }

  private static List<Integer> followers(MigrationSourceFixture source) {
    return IntStream.range(0, 3)
        .filter(n -> MemberModes.modeAt(source.addresses().get("zk-" + n)).equals("follower"))
        .boxed()
        .toList();
  }

  /** The member's container is not running, so a separate pod deletes the file. */
  private void freeDiskSpace(MigrationSourceFixture source, String pod) {
    source.kubectl(
        "run",
        "room",
        "--restart=Never",
        "--rm",
        "--attach",
        "--image=unused",
        "--overrides",
        """
        {"spec": {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data-%s"}}], "containers": [{"name": "room",
          "image": "docker.io/library/zookeeper:%s", "command": ["rm", "/data/conf/started-as.tmp"], "volumeMounts": [{"name": "data", "mountPath": "/data"}]}]}}
        """
            .formatted(pod, TARGET_VERSION));
  }

  /**
   * The source has no quorum at first, and the adoption is rolled back when only one member has
   * restarted.
   */
  @Test
  void inPlaceAdoptionWaitsForQuorumAndCanBeRolledBackHalfway(TestReporter reporter)
      throws Exception {
    try (var migration = inPlace(SourceKind.PRAVEGA, reporter)) {
      var source = migration.source();
      var zk = migration.zk();
      migration.runScript(
          "kubectl zk adopt check zk --manifest >zk.yaml; echo '  rollout: {canarySoakSeconds: 3600}' >>zk.yaml");
      source.kubectl("scale", "statefulset/zk", "--replicas=1");
      cluster.await("no quorum", source.namespace(), () -> source.pods().size() == 1);
      var remainingPod = source.uids();
      migration.runScript("kubectl apply -f zk.yaml");
      zk.awaitCondition("Ready", "False VoterNotSynced");
      assertThat(source.uids()).isEqualTo(remainingPod);
      source.kubectl("scale", "statefulset/zk", "--replicas=3");

      zk.awaitMessage("Ready", "--cascade=orphan");
      source.awaitServing();
      var pods = source.uids();
      migration.tryScript("kubectl zk adopt start zk --timeout 20s");
      // The canary is soaking or has regressed: without a quorum, ZooKeeper 3.8 may have logged
      // transactions twice.
      cluster.await(
          source.namespace(),
          () ->
              assertThat(zk.message("Ready"))
                  .containsAnyOf("must stay healthy until", "; the rollout of revision "));
      assertThat(source.uids()).filteredOn(pods::contains).hasSize(2);

      migration.adopt("rollback zk");
      source.awaitNamesLeadTo(TARGET_VERSION, false);
      assertThat(
              source.kubectl(
                  "get",
                  "statefulset/zk",
                  "-o",
                  "jsonpath={.metadata.ownerReferences[0].apiVersion}"))
          .contains("pravega");
      migration.assertNoWriteIsLost();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PULSAR", "BITNAMI", "WEIGHTED"})
  void ensembleMigratesToNewMembers(SourceKind kind, TestReporter reporter) throws Exception {
    try (var migration = toNewMembers(kind, kind == SourceKind.BITNAMI, reporter)) {
      new MigrationScenarios(migration).migrateToNewMembers("");
    }
  }

  @Test
  void ensembleMigratesFromMachines(TestReporter reporter) throws Exception {
    try (var migration = toNewMembers(SourceKind.MACHINES, true, reporter)) {
      var source = migration.source();
      // The commands would otherwise recognize the host names, and scale the StatefulSet.
      source.kubectl("delete", "statefulset/old", "--cascade=orphan");
      String options = "zk --servers " + String.join(",", source.podAddresses());
      assertThat(migration.runAdoptCheck(options))
          .contains(
              "source: external servers",
              "cannot be migrated to new members yet",
              "reconfigEnabled=true");
      for (int n = 0; n < 3; n++) {
        prepareMachine(source, n);
      }

      migration.adopt("start " + options);
      stopTwoMachinesAndRollBack(migration);

      migration.startMeasurement();
      assertThat(migration.tryScript("kubectl zk adopt cutover zk --timeout 1s").text())
          .contains("run the same command again");
      for (int n = 2; n >= 0; n--) {
        migration.zk().awaitMessage("Ready", "stop server.%d ".formatted(n + 1));
        assertThat(migration.zk().message("Ready").contains("this is the last step"))
            .isEqualTo(n == 0);
        source.exec(n, STOP_MACHINE);
      }
      migration.zk().awaitReady();

      assertThat(migration.finishMeasurement("cutover")).as("elections").isLessThanOrEqualTo(2);
      source.kubectl("delete", "pods", "-l", "machine=old");
      migration.adopt("finish zk");
      migration.zk().awaitEncrypted();
      cluster.await("no old pod", source.namespace(), () -> source.pods().isEmpty());
      migration.assertGuaranteesKept();
    }
  }

  /** Starts each server only when the rollback names it. */
  private static void stopTwoMachinesAndRollBack(MigrationFixture migration) throws IOException {
    var zk = migration.zk();
    migration.tryScript("kubectl zk adopt cutover zk --timeout 1s");
    for (int n = 2; n >= 1; n--) {
      zk.awaitMessage("Ready", "stop server.%d ".formatted(n + 1));
      migration.source().exec(n, STOP_MACHINE);
    }
    zk.awaitMessage("Ready", "stop server.1 ");

    for (int n = 1; n <= 2; n++) {
      migration.tryScript("kubectl zk adopt rollback zk --timeout 1s");
      String request = "start server.%d ".formatted(n + 1);
      zk.awaitMessage("Ready", request);
      assertThat(migration.tryScript("kubectl zk adopt rollback zk --timeout 3s").text())
          .contains("you must start its stopped servers", request);
      migration.source().exec(n, "rm /data/stopped");
    }
    assertThat(migration.adopt("rollback zk")).contains("The source has all votes again");
    zk.awaitCondition("Ready", "False FollowingSource");
    migration.source().awaitServing();
  }

  private void prepareMachine(MigrationSourceFixture source, int n) {
    String pid =
        source.exec(
            n,
            "cat >>/data/zoo.cfg <<END\n%sEND\ncat /data/pid; kill $(cat /data/pid)"
                .formatted(MigrationGuide.block("prepare-machines").replace("    ", "")));
    cluster.await(
        "another process", source.namespace(), () -> !source.exec(n, "cat /data/pid").equals(pid));
    source.awaitServing();
  }

  /** This source starts with a static server list every time. */
  @Test
  void migrationToNewMembersSurvivesFaults(TestReporter reporter) throws Exception {
    try (var migration = toNewMembers(SourceKind.BITNAMI, false, reporter)) {
      var zk = migration.zk();
      var scenarios = new MigrationScenarios(migration);
      scenarios.prepare("");
      migration.adopt("start old --to zk");
      restartSourceAndFailOverOperator(migration, 2, "FollowingSource");

      zk.patchSpec("{\"migrateFrom\": {\"until\": \"Moved\"}}");
      zk.awaitMessage("Ready", "stop server.3 ");
      restartSourceAndFailOverOperator(migration, 0, "MoveHeld");
      // The first server is stopped while no operator is active.
      migration.runScript(
          "kubectl -n quorate-system delete pod -l app.kubernetes.io/name=quorate --force --grace-period=0");
      migration.adopt("cutover old --keep-last");
      // The operator may consider the server stopped while its pod restarts. After the restart, it
      // finds none of the servers in its list.
      migration.source().kubectl("delete", "pod", "old-0");
      migration.adopt("cutover zk");
      scenarios.finishAndReapplyOldRelease();
      migration.assertGuaranteesKept();
    }
  }

  /**
   * Restarts a source server and kills the operator. The migration must then be in the same state
   * as before.
   */
  private void restartSourceAndFailOverOperator(MigrationFixture migration, int n, String reason) {
    var source = migration.source();
    source.kubectl("delete", "pod", "old-" + n);
    env.operator().failOver();
    cluster.await(
        "old-" + n + " serves",
        source.namespace(),
        () -> !MemberModes.modeAt(source.addresses().get("old-" + n)).equals(MemberModes.NONE));
    migration.zk().awaitCondition("Ready", "False " + reason);
  }
}
