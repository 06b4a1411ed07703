package dev.quorate.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.SlowlyTerminatingPod;
import dev.quorate.e2e.TestBucket;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.model.job.CloudVendor;
import dev.quorate.testing.CloudEmulator;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Archives an ensemble under load in the emulators of Azure and Google Cloud, with encryption. Then
 * checks the archive, and restores a subtree, the running ensemble and a new ensemble to a point in
 * time.
 */
@Tag("node")
class CloudRestoreE2E {
  private static final String NAMESPACE = "e2e-cloud";

  @TempDir Path folder;
  private TestEnvironment env;
  private String storage;
  private String backup;

  /**
   * The moment before a znode was deleted by mistake.
   *
   * @param writes the number of writes of another client up to that time
   */
  private record Target(Instant time, int writes) {
    void assertIsRestored(CuratorFramework client) throws Exception {
      client.sync().forPath("/");
      assertThat(client.checkExists().forPath("/precious/data")).isNotNull();
      assertThat(client.checkExists().forPath("/writes").getNumChildren()).isEqualTo(writes);
    }
  }

  @ParameterizedTest
  @EnumSource
  void pointInTimeRecoveryUndoesAnAccident(CloudVendor vendor, TestReporter reporter)
      throws Exception {
    try (var running = TestEnvironment.inNamespace(NAMESPACE);
        var emulator =
            new CloudEmulator(vendor, folder, running.cluster().nodeAddress(), Map.of())) {
      env = running;
      storage = "{keySecretName: backup-key, %s}".formatted(emulator.section("store"));
      applyEnsemble("");
      env.zk().awaitReady();
      Target target;
      try (var client = env.newClient("zk-client")) {
        client.create().creatingParentsIfNeeded().forPath("/precious/data");
        target = archiveUntilAnAccident(client, emulator);
        restore("check", "mode: Check");
        restore("subtree", "mode: Replace, path: /precious, until: '%s'".formatted(target.time()));
        client.sync().forPath("/");
        assertThat(client.checkExists().forPath("/precious/data")).isNotNull();
        client.delete().forPath("/precious/data");
      }
      var start = Instant.now();
      restoreInPlace(target);
      reporter.publishEntry(
          vendor.field(),
          "%d writes until %s are restored after %d s"
              .formatted(
                  target.writes(),
                  target.time(),
                  Duration.between(start, Instant.now()).toSeconds()));
      restoreAfterLosingAllVolumes(target);
    }
  }

  private void applyEnsemble(String extraSpec) {
    env.zk()
        .apply(
            """
            apiVersion: zookeeper.quorate.dev/v1beta1
            kind: ZookeeperCluster
            metadata: {name: zk}
            spec:
              replicas: 3
              jvm: {heap: 128Mi, options: ["-XX:TieredStopAtLevel=1"]}
              storage: {data: {size: 1Gi}}
              %s
            """
                .formatted(extraSpec));
  }

  private String kubectl(String... arguments) {
    return env.cluster()
        .kubectl(
            Stream.concat(Stream.of("-n", NAMESPACE), Stream.of(arguments)).toArray(String[]::new));
  }

  /** The schedule's Secret arrives after it, as with a GitOps tool. */
  private void startSchedule(CloudEmulator emulator) {
    kubectl("create", "secret", "generic", "backup-key", "--from-literal=key=" + TestBucket.KEY);
    env.zk()
        .apply(
            """
            apiVersion: zookeeper.quorate.dev/v1beta1
            kind: ZookeeperBackupSchedule
            metadata: {name: nightly}
            spec: {clusterRef: {name: zk}, schedule: "@yearly", continuous: true, storage: %s}
            """
                .formatted(storage));
    env.cluster()
        .await(
            NAMESPACE,
            () ->
                assertThat(kubectl("get", "zkschedule/nightly", "-o", "jsonpath={.status}"))
                    .contains("Secret store does not exist"));
    env.zk().apply(emulator.secretManifest("store"));
    kubectl("wait", "--for=condition=Ready", "--timeout=4m", "zkschedule/nightly");
  }

  private Target archiveUntilAnAccident(CuratorFramework client, CloudEmulator emulator)
      throws Exception {
    startSchedule(emulator);
    Instant time;
    int acknowledged;
    try (var writes = new NumberedZnodeWriter(client, "/writes")) {
      env.cluster().await("a backup", NAMESPACE, () -> !backupField("status.taken").isEmpty());
      backup = backupField("metadata.name");
      // The archive may start after the schedule's first backup.
      kubectl("wait", "--for=condition=LogStored", "--timeout=4m", "zkschedule/nightly");
      // Clocks may differ, so the first minute after a backup is no target for a subtree.
      var earliest = Instant.now().plusSeconds(63);
      env.cluster().await("a minute of the log", NAMESPACE, () -> Instant.now().isAfter(earliest));
      client.delete().forPath("/precious/data");
      time = Instant.ofEpochMilli(client.setData().forPath("/precious").getMtime()).minusSeconds(2);
      acknowledged = writes.acknowledged();
    }
    while (client.checkExists().forPath("/writes/" + (acknowledged - 1)).getCtime()
        > time.toEpochMilli()) {
      acknowledged--;
    }
    return new Target(time, acknowledged);
  }

  private String backupField(String field) {
    return kubectl("get", "zkbackup", "-o", "jsonpath={.items[*].%s}".formatted(field));
  }

  private void restore(String name, String spec) {
    env.zk()
        .apply(
            """
            apiVersion: zookeeper.quorate.dev/v1beta1
            kind: ZookeeperRestore
            metadata: {name: %s}
            spec: {clusterRef: {name: zk}, storage: %s, %s}
            """
                .formatted(name, storage, spec));
    kubectl("wait", "--for=condition=Ready", "--timeout=4m", "zkrestore/" + name);
  }

  private String restoreFrom(Target target) {
    return "restoreFrom: {until: '%s', storage: %s}".formatted(target.time(), storage);
  }

  private void restoreInPlace(Target target) throws Exception {
    applyEnsemble(restoreFrom(target));
    try (var _ = new SlowlyTerminatingPod(env.cluster(), NAMESPACE, env.zk().leader())) {
      var result =
          CliRunner.using(env.cluster().kubeconfig())
              .run("restore", "zk", "-n", NAMESPACE, "--backup", backup, "--yes");
      assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    }
    env.zk().awaitReady();
    try (var client = env.newClient("zk-client")) {
      target.assertIsRestored(client);
    }
  }

  private void restoreAfterLosingAllVolumes(Target target) throws Exception {
    kubectl("delete", "zkschedule/nightly");
    env.zk().delete();
    env.zk().deleteVolumes();
    applyEnsemble(restoreFrom(target));
    env.zk().awaitReady();
    try (var client = env.newClient("zk-client")) {
      target.assertIsRestored(client);
    }
  }
}
