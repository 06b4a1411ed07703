package dev.quorate.e2e.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.EnsembleOnCluster;
import dev.quorate.e2e.TestBucket;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.e2e.TestNamespace;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the failover in docs/how-to/disaster-recovery.md between two namespaces that share only a
 * real S3 server.
 */
@Tag("node")
class FailoverE2E {
  private static final String PRIMARY = "e2e-primary";
  private static final String SECONDARY = "e2e-secondary";
  private static final long MAX_LOST_MILLIS = 15_000;

  @TempDir Path folder;

  private static String ensemble(String extraSpec) {
    return """
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperCluster
    metadata: {name: zk}
    spec:
      replicas: 3
      jvm: {heap: 128Mi, options: ["-XX:TieredStopAtLevel=1"]}
      storage: {data: {size: 1Gi}}
      %s
    """
        .formatted(extraSpec);
  }

  private static String resource(String kind, String name, String spec) {
    return """
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: %s
    metadata: {name: %s}
    spec: {clusterRef: {name: zk}, %s}
    """
        .formatted(kind, name, spec);
  }

  @Test
  void failoverLosesOnlySecondsAndSwitchoverLosesNothing(TestReporter reporter) throws Exception {
    try (var env = TestEnvironment.inNamespace(PRIMARY);
        var bucket = new TestBucket(env, folder);
        var _ = TestNamespace.recreate(env.cluster(), SECONDARY)) {
      var cluster = env.cluster();
      var secondary = new EnsembleOnCluster(cluster, SECONDARY, "zk");
      secondary.apply(TestBucket.CREDENTIALS);
      var key = "--from-literal=key=" + TestBucket.KEY;
      cluster.kubectlIn(SECONDARY, "create", "secret", "generic", "backup-key", key);
      var storage = bucket.storageSpec();
      env.zk().apply(ensemble(""));
      env.zk().awaitReady();
      env.zk()
          .apply(
              resource(
                  "ZookeeperBackupSchedule",
                  "nightly",
                  "schedule: '@yearly', continuous: true, storage: " + storage));
      cluster.kubectlIn(
          PRIMARY, "wait", "--for=condition=LogStored", "--timeout=5m", "zkschedule/nightly");
      long lastWrite;
      try (var client = env.newClient("zk-client")) {
        client.create().forPath("/clock");
        // A shorter series of writes could be lost completely without exceeding the limit.
        long writeUntil = System.currentTimeMillis() + 2 * MAX_LOST_MILLIS;
        secondary.apply(resource("ZookeeperRestore", "check", "mode: Check, storage: " + storage));
        cluster.await(
            "a passed check",
            SECONDARY,
            () ->
                client.setData().forPath("/clock").getMtime() > writeUntil
                    && cluster
                        .kubectlIn(SECONDARY, "get", "zkrestore/check", "-o", "yaml")
                        .contains("DataRestorable"));
        lastWrite = client.setData().forPath("/clock").getMtime();
      }

      // A lost site makes no final upload, so the failover reads a copy of the bucket as it is now.
      bucket.copyTo("replica/zk");
      env.zk().patchSpec("{\"stopped\": true}");
      var start = Instant.now();
      secondary.apply(
          ensemble(
              "restoreFrom: {storage: %s}".formatted(storage.replace("prod/zk", "replica/zk"))));
      secondary.awaitReady();
      var failover = Duration.between(start, Instant.now());
      long lostMillis;
      int version;
      try (var client =
          CuratorFrameworkFactory.newClient(
              "zk-client.%s.svc.cluster.local:2181".formatted(SECONDARY),
              new RetryNTimes(240, 500))) {
        client.start();
        lostMillis = lastWrite - client.checkExists().forPath("/clock").getMtime();
        version = client.setData().forPath("/clock").getVersion();
      }
      reporter.publishEntry(
          "failover",
          "%d ms of writes lost, ready after %d s".formatted(lostMillis, failover.toSeconds()));
      assertThat(lostMillis).isLessThanOrEqualTo(MAX_LOST_MILLIS);

      env.zk().delete();
      env.zk().deleteVolumes();
      start = Instant.now();
      var secondStorage = storage.replace("prod/zk", "secondary/zk");
      secondary.apply(resource("ZookeeperBackup", "switchover", "storage: " + secondStorage));
      cluster.kubectlIn(
          SECONDARY, "wait", "--for=condition=Ready", "--timeout=5m", "zkbackup/switchover");
      secondary.patchSpec("{\"stopped\": true}");
      env.zk()
          .apply(
              ensemble("restoreFrom: {backup: switchover, storage: %s}".formatted(secondStorage)));
      env.zk().awaitReady();
      reporter.publishEntry(
          "switchover",
          "ready after %d s".formatted(Duration.between(start, Instant.now()).toSeconds()));
      try (var client = env.newClient("zk-client")) {
        assertThat(client.checkExists().forPath("/clock").getVersion()).isEqualTo(version);
      }
    }
  }
}
