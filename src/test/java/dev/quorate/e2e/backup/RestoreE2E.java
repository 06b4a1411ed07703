package dev.quorate.e2e.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.storage.BackupKey;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.TestBucket;
import dev.quorate.e2e.TestEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stores encrypted backups and the transaction log archive on a real S3 server while the key and
 * the operator image change. Restores the ensemble to one second before an accident, twice before
 * its next backup, and finally recreates it from the backup storage alone.
 */
@Tag("node")
class RestoreE2E {
  private static final String NAMESPACE = "e2e-restore";
  private static final String CONNECT_STRING = "zk-client." + NAMESPACE + ".svc.cluster.local:2181";
  private static final String NEW_KEY = "fedcba9876543210".repeat(4);

  @TempDir Path folder;
  private TestEnvironment env;
  private TestBucket bucket;
  private CuratorFramework client;

  /**
   * A znode was deleted by mistake while another client was writing.
   *
   * @param path the parent of all affected znodes
   * @param targetTime one second before the deletion
   * @param writes the number of writes of the other client up to that time
   */
  private record Accident(String path, Instant targetTime, int writes) {
    void assertIsUndone(CuratorFramework reader) throws Exception {
      reader.sync().forPath("/");
      assertThat(reader.getChildren().forPath(path))
          .as("neither the accident nor a lock")
          .containsExactlyInAnyOrder("precious", "writes");
      assertThat(reader.checkExists().forPath(path + "/writes").getNumChildren()).isEqualTo(writes);
    }
  }

  private static String ensemble(String extraSpec) {
    return """
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperCluster
    metadata: {name: zk}
    spec:
      replicas: 3
      jvm: {heap: 128Mi, options: ["-XX:TieredStopAtLevel=1"]}
      config: {maxSessionTimeout: %d}
      tls: {clients: Accepted}
      storage: {data: {size: 1Gi}}
      %s
    """
        .formatted(LockOwner.SESSION_MILLIS, extraSpec);
  }

  private String ensembleUntil(Instant targetTime) {
    return ensemble(
        "restoreFrom: {until: '%s', storage: %s}".formatted(targetTime, bucket.storageSpec()));
  }

  @Test
  void pointInTimeRecoveryUndoesTwoAccidents(TestReporter reporter) throws Exception {
    try (var running = TestEnvironment.inNamespace(NAMESPACE);
        var store = new TestBucket(running, folder)) {
      env = running;
      bucket = store;
      env.zk().apply(ensemble(""));
      env.zk().awaitReady();
      Accident first;
      Accident second;
      try (var application = env.newClient("zk-client")) {
        client = application;
        backUp();
        bucket.setEncryptionKeys(NEW_KEY, TestBucket.KEY);
        changeImage();
        first = causeAndUndoAccident("/first", true, reporter);
        second = causeAndUndoAccident("/second", false, reporter);
        first.assertIsUndone(client);
      }
      restoreAfterLosingAllVolumes(List.of(first, second));
    }
  }

  private void await(String description, Callable<Boolean> condition) {
    env.cluster().await(description, NAMESPACE, condition);
  }

  /** Returns a field of all objects of a kind, or an empty string if there are none. */
  private String fieldOfAll(String kind, String field) {
    return env.cluster()
        .kubectl("-n", NAMESPACE, "get", kind, "-o", "jsonpath={.items[*].%s}".formatted(field));
  }

  private void backUp() throws Exception {
    client
        .create()
        .creatingParentsIfNeeded()
        .withMode(CreateMode.PERSISTENT_SEQUENTIAL)
        .forPath("/queue/n");
    applySchedule();
    awaitUnderWrites("a backup", () -> !fieldOfAll("zkbackup", "status.taken").isEmpty());
  }

  private void awaitUnderWrites(String description, Callable<Boolean> condition) {
    await(
        description,
        () -> {
          for (int i = 0; i < 20; i++) {
            client.setData().forPath("/queue");
          }
          return condition.call();
        });
  }

  /** The schedule takes only its first backup. */
  private void applySchedule() {
    env.zk()
        .apply(
            """
            apiVersion: zookeeper.quorate.dev/v1beta1
            kind: ZookeeperBackupSchedule
            metadata: {name: nightly}
            spec: {clusterRef: {name: zk}, schedule: "@yearly", continuous: true, storage: %s}
            """
                .formatted(bucket.storageSpec()));
  }

  /** Changes the image under more writes than a leader keeps in memory for a returning server. */
  private void changeImage() {
    var currentImage = backupImages().replaceFirst(" .*", "");
    awaitUnderWrites(
        "the new key in the log, without a restart",
        () -> {
          var plain = folder.resolve("plain");
          Files.deleteIfExists(plain);
          BackupKey.parse(NEW_KEY).decrypt(bucket.lastLogFile(), plain);
          return true;
        });
    var newImage = "docker.io/library/" + currentImage;
    env.operator().setEnv("QUORATE_BACKUP_IMAGE", newImage);
    awaitUnderWrites("a log pod of the other image alone", () -> backupImages().equals(newImage));
  }

  private String backupImages() {
    return fieldOfAll("pods", "spec.containers[?(@.name=='backup')].image");
  }

  /** Clocks may differ, so the first minute of a history's log cannot be a restore target. */
  private void awaitOneMinuteOfLog() {
    await(
        "a minute of the log",
        () -> {
          long epoch = client.setData().forPath("/queue").getMzxid() >>> Integer.SIZE;
          return bucket.backups().stream()
              .filter(StoredBackup::isLogBase)
              .filter(backup -> backup.zxid() >>> Integer.SIZE == epoch)
              .map(StoredBackup::takenAt)
              .min(Comparator.naturalOrder())
              .filter(firstBackupTime -> firstBackupTime.plusSeconds(61).isBefore(Instant.now()))
              .isPresent();
        });
  }

  /** One lock is part of the restored data, and one was acquired after the target time. */
  private Accident causeAndUndoAccident(String path, boolean lacksKey, TestReporter reporter)
      throws Exception {
    awaitOneMinuteOfLog();
    client.create().creatingParentsIfNeeded().forPath(path + "/precious");
    try (var early = new LockOwner(CONNECT_STRING, path + "/early")) {
      var accident = causeAccident(path);
      try (var late = new LockOwner(CONNECT_STRING, path + "/late")) {
        env.zk().apply(ensembleUntil(accident.targetTime()));
        if (lacksKey) {
          assertRestoreFailsWithoutNewKey();
        }
        var start = Instant.now();
        restore();
        await(
            "the data of that moment",
            () ->
                client.setData().forPath("/queue") != null
                    && client.checkExists().forPath(path + "/accident") == null);
        var served = Duration.between(start, Instant.now());
        accident.assertIsUndone(client);
        assertEachLockHasOneOwner(path, early, late);
        env.zk().awaitReady();
        reporter.publishEntry(
            path,
            "%d writes until %s are served %d s after the request, by three members after %d s"
                .formatted(
                    accident.writes(),
                    accident.targetTime(),
                    served.toSeconds(),
                    Duration.between(start, Instant.now()).toSeconds()));
        return accident;
      }
    }
  }

  private void assertEachLockHasOneOwner(String path, LockOwner early, LockOwner late)
      throws Exception {
    try (var next = new LockOwner(CONNECT_STRING, path + "/early");
        var other = new LockOwner(CONNECT_STRING, path + "/late")) {
      env.cluster()
          .await(
              NAMESPACE,
              () ->
                  assertThat(
                          Stream.of(early, late, next, other).filter(LockOwner::assumesItHoldsLock))
                      .containsExactly(next, other));
    }
  }

  private Accident causeAccident(String path) throws Exception {
    int acknowledged;
    try (var writes = new NumberedZnodeWriter(client, path + "/writes")) {
      var deadline = Instant.now().plusSeconds(2);
      await("writes", () -> Instant.now().isAfter(deadline));
      client
          .transaction()
          .forOperations(
              client.transactionOp().delete().forPath(path + "/precious"),
              client.transactionOp().create().forPath(path + "/accident"));
      acknowledged = writes.acknowledged();
    }
    var targetTime = creationTime(path + "/accident").minusSeconds(1);
    int expectedWrites = 0;
    while (expectedWrites < acknowledged
        && !creationTime(path + "/writes/" + expectedWrites).isAfter(targetTime)) {
      expectedWrites++;
    }
    return new Accident(path, targetTime, expectedWrites);
  }

  private Instant creationTime(String path) throws Exception {
    return Instant.ofEpochMilli(client.checkExists().forPath(path).getCtime());
  }

  /**
   * Only one {@code ZookeeperBackup} is visible to the user, and it was taken before the first
   * accident.
   */
  private void restore() {
    var cliRunner = CliRunner.using(env.cluster().kubeconfig());
    var name = fieldOfAll("zkbackup", "metadata.name");
    var preview = cliRunner.run("restore", "zk", "-n", NAMESPACE, "--backup", name);
    assertThat(preview.out()).contains("All later writes are lost", "--yes");
    var request =
        cliRunner.run("restore", "zk", "-n", NAMESPACE, "--backup", name, "--yes", "--no-wait");
    assertThat(request.exitCode()).as(request.out() + request.err()).isZero();
  }

  private void assertRestoreFailsWithoutNewKey() throws IOException {
    var before = env.zk().podFingerprints();
    bucket.setEncryptionKeys(TestBucket.KEY);
    restore();
    env.zk().awaitMessage("Stalled", "the key " + BackupKey.parse(NEW_KEY).fingerprint());
    assertThat(env.zk().podFingerprints()).isEqualTo(before);
    env.cluster().kubectl("-n", NAMESPACE, "annotate", "zkc/zk", "zookeeper.quorate.dev/restore-");
    bucket.setEncryptionKeys(NEW_KEY, TestBucket.KEY);
  }

  /** Recreates the cluster under the same name, with only the backup storage left. */
  private void restoreAfterLosingAllVolumes(List<Accident> accidents) throws Exception {
    var zk = env.zk();
    zk.delete();
    zk.deleteVolumes();
    zk.apply(ensembleUntil(accidents.getLast().targetTime()));
    zk.awaitReady();
    for (String member : List.of("zk-0", "zk-1", "zk-2")) {
      try (var reader = env.newClient(member + ".zk-members")) {
        for (var accident : accidents) {
          accident.assertIsUndone(reader);
        }
        assertThat(new String(reader.getConfig().forEnsemble(), UTF_8)).contains("server.3=zk-2.");
      }
    }
    try (var writer = env.newClient("zk-client")) {
      assertThat(writer.create().withMode(CreateMode.PERSISTENT_SEQUENTIAL).forPath("/queue/n"))
          .isEqualTo("/queue/n0000000001");
    }
  }
}
