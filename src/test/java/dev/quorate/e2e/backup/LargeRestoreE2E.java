package dev.quorate.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.TestBucket;
import dev.quorate.e2e.TestEnvironment;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * Backs up a gigabyte of incompressible data to S3 and restores it into the running ensemble, using
 * pods that have as much memory as a member.
 */
@Tag("node")
class LargeRestoreE2E {
  private static final String NAMESPACE = "e2e-large";
  private static final int ZNODE_BYTES = 10_000;

  /**
   * Use one parent, because servers keep metrics for every top-level znode and would stall with
   * this many.
   */
  private static final String PARENT = "/large";

  /** Keep transactions small, because each server keeps the last 500 in memory. */
  private static final int BATCH_SIZE = 10;

  private static final int BATCHES = 1_000_000_000 / ZNODE_BYTES / BATCH_SIZE;

  private static final String ENSEMBLE =
      """
      apiVersion: zookeeper.quorate.dev/v1beta1
      kind: ZookeeperCluster
      metadata: {name: zk}
      spec:
        replicas: 3
        config: {initLimit: 60, syncLimit: 15}
        pod: {resources: {requests: {cpu: 100m, memory: 1Gi}, limits: {memory: 4Gi}}}
        storage: {data: {size: 10Gi}}
      """;

  @TempDir Path folder;
  private Instant lapStart;

  @Test
  void gigabyteOfDataIsBackedUpAndRestored(TestReporter reporter) throws Exception {
    try (var env = TestEnvironment.inNamespace(NAMESPACE);
        var bucket = new TestBucket(env, folder)) {
      var zk = env.zk();
      zk.apply(ENSEMBLE);
      zk.awaitReady();
      try (var client = env.newClient("zk-client")) {
        lapStart = Instant.now();
        fill(client);
        lap(reporter, "written");
        backUp(env, bucket);
        lap(
            reporter,
            "backup of %d bytes".formatted(bucket.backups().getFirst().backupManifest().size()));
        client.create().forPath("/accident");

        var members = zk.uids();
        zk.apply(ENSEMBLE + "  restoreFrom: {storage: %s}".formatted(bucket.storageSpec()));
        var restore =
            CliRunner.using(env.cluster().kubeconfig())
                .run("restore", "zk", "-n", NAMESPACE, "--backup", "large", "--yes");
        assertThat(restore.exitCode()).as(restore.err()).isZero();
        env.cluster().await("a member ends", NAMESPACE, () -> !zk.uids().containsAll(members));
        lap(reporter, "trial, while members serve");
        env.cluster()
            .await(
                "the data of the backup",
                NAMESPACE,
                () ->
                    Collections.disjoint(zk.uids(), members)
                        && client.checkExists().forPath("/accident") == null);
        lap(reporter, "nobody serves");
        zk.awaitReady();
        lap(reporter, "the others join");
      }
      try (var reader = env.newClient("zk-2.zk-members")) {
        assertHasEveryByte(reader);
      }
    }
  }

  private void lap(TestReporter reporter, String phase) {
    var now = Instant.now();
    reporter.publishEntry(phase, Duration.between(lapStart, now).toSeconds() + " s");
    lapStart = now;
  }

  private static void backUp(TestEnvironment env, TestBucket bucket) {
    env.zk()
        .apply(
            """
            apiVersion: zookeeper.quorate.dev/v1beta1
            kind: ZookeeperBackup
            metadata: {name: large}
            spec: {clusterRef: {name: zk}, storage: %s}
            """
                .formatted(bucket.storageSpec()));
    env.cluster()
        .await(
            NAMESPACE,
            () -> assertThat(backupStatus(env)).containsAnyOf("BackupCompleted", "BackupFailed"));
    assertThat(backupStatus(env)).contains("BackupCompleted");
  }

  private static String backupStatus(TestEnvironment env) {
    return env.cluster()
        .kubectl("-n", NAMESPACE, "get", "zkbackup/large", "-o", "jsonpath={.status}");
  }

  private static List<String> paths(int batch) {
    return IntStream.range(0, BATCH_SIZE).mapToObj(i -> PARENT + "/" + batch + "-" + i).toList();
  }

  private static byte[] nextData(Random random) {
    byte[] data = new byte[ZNODE_BYTES];
    random.nextBytes(data);
    return data;
  }

  private static void fill(CuratorFramework client) throws Exception {
    client.create().forPath(PARENT);
    var random = new Random(1);
    for (int batch = 0; batch < BATCHES; batch++) {
      List<CuratorOp> operations = new ArrayList<>();
      for (var path : paths(batch)) {
        operations.add(client.transactionOp().create().forPath(path, nextData(random)));
      }
      client.transaction().forOperations(operations);
    }
  }

  private static void assertHasEveryByte(CuratorFramework client) throws Exception {
    assertThat(client.checkExists().forPath(PARENT).getNumChildren())
        .isEqualTo(BATCHES * BATCH_SIZE);
    var session = client.getZookeeperClient().getZooKeeper();
    var random = new Random(1);
    for (int batch = 0; batch < BATCHES; batch++) {
      for (var result : session.multi(paths(batch).stream().map(Op::getData).toList())) {
        assertThat(Arrays.equals(((OpResult.GetDataResult) result).getData(), nextData(random)))
            .as("a node of batch %d is as it was written", batch)
            .isTrue();
      }
    }
  }
}
