package dev.quorate.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.store.BackupKey;
import dev.quorate.backup.store.StoredBackup;
import dev.quorate.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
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
 * Backups and the log go into a real object store, encrypted, while the key and the operator's
 * image change. The ensemble goes back to a second before an accident, twice before its next
 * backup, and at last begins again with nothing but the store.
 */
@Tag("node")
class RestoreE2E {
  private static final String NAMESPACE = "e2e-restore";
  private static final String CLIENTS = "zk-client." + NAMESPACE + ".svc.cluster.local:2181";
  private static final String NEW_KEY = "fedcba9876543210".repeat(4);

  @TempDir Path folder;
  private Story story;
  private BucketOnNode bucket;
  private CuratorFramework client;

  /**
   * Somebody has deleted a node while another client wrote.
   *
   * @param path below which all of that has happened
   * @param moment a second before
   * @param writes of the other client until that moment
   */
  private record Accident(String path, Instant moment, int writes) {
    void assertIsUndone(CuratorFramework reader) throws Exception {
      reader.sync().forPath("/");
      assertThat(reader.getChildren().forPath(path))
          .as("neither the accident nor a lock")
          .containsExactlyInAnyOrder("precious", "writes");
      assertThat(reader.checkExists().forPath(path + "/writes").getNumChildren()).isEqualTo(writes);
    }
  }

  private static String ensemble(String more) {
    return """
    apiVersion: zookeeper.quorate.dev/v1alpha1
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
        .formatted(LockOwner.SESSION_MILLIS, more);
  }

  private String ensembleUntil(Instant moment) {
    return ensemble("restoreFrom: {until: '%s', storage: %s}".formatted(moment, bucket.storage()));
  }

  @Test
  void anEnsembleGoesBackToASecondBeforeAnAccidentTwice(TestReporter reporter) throws Exception {
    try (var running = Story.in(NAMESPACE);
        var store = new BucketOnNode(running, folder)) {
      story = running;
      bucket = store;
      story.zk().apply(ensemble(""));
      story.zk().awaitReady();
      Accident first;
      Accident second;
      try (var application = story.client("zk-client")) {
        client = application;
        backUp();
        bucket.keys(NEW_KEY, BucketOnNode.KEY);
        changeImage();
        first = undo("/first", true, reporter);
        second = undo("/second", false, reporter);
        first.assertIsUndone(client);
      }
      loseEveryVolume(List.of(first, second));
    }
  }

  private void await(String what, Callable<Boolean> condition) {
    story.cluster().await(what, NAMESPACE, condition);
  }

  /** A field of all objects of a kind; empty before there is one. */
  private String all(String kind, String field) {
    return story
        .cluster()
        .kubectl("-n", NAMESPACE, "get", kind, "-o", "jsonpath={.items[*].%s}".formatted(field));
  }

  private void backUp() throws Exception {
    client
        .create()
        .creatingParentsIfNeeded()
        .withMode(CreateMode.PERSISTENT_SEQUENTIAL)
        .forPath("/queue/n");
    schedule();
    awaitUnderWrites("a backup", () -> !all("zkbackup", "status.taken").isEmpty());
  }

  private void awaitUnderWrites(String what, Callable<Boolean> condition) {
    await(
        what,
        () -> {
          for (int i = 0; i < 20; i++) {
            client.setData().forPath("/queue");
          }
          return condition.call();
        });
  }

  /** Due in the next minute, and then a day later. */
  private void schedule() {
    var due = Instant.now().plus(65, ChronoUnit.SECONDS).atZone(ZoneOffset.UTC);
    story
        .zk()
        .apply(
            """
            apiVersion: zookeeper.quorate.dev/v1alpha1
            kind: ZookeeperBackupSchedule
            metadata: {name: nightly}
            spec: {clusterRef: {name: zk}, schedule: "%d %d * * *", continuous: true, storage: %s}
            """
                .formatted(due.getMinute(), due.getHour(), bucket.storage()));
  }

  /** Under more writes than a leader remembers for a server that was away. */
  private void changeImage() {
    var present = images().replaceFirst(" .*", "");
    awaitUnderWrites(
        "the new key in the log, without a restart",
        () -> {
          var plain = folder.resolve("plain");
          Files.deleteIfExists(plain);
          BackupKey.parse(NEW_KEY).decrypt(bucket.endOfLog(), plain);
          return true;
        });
    var other = "docker.io/library/" + present;
    story.operator().set("QUORATE_BACKUP_IMAGE", other);
    awaitUnderWrites("a log pod of the other image alone", () -> images().equals(other));
  }

  private String images() {
    return all("pods", "spec.containers[?(@.name=='backup')].image");
  }

  /** Clocks may differ, so the first minute of a history's log cannot be reached. */
  private void awaitLog() {
    await(
        "a minute of the log",
        () -> {
          long epoch = client.setData().forPath("/queue").getMzxid() >>> Integer.SIZE;
          return bucket.backups().stream()
              .filter(backup -> backup.zxid() >>> Integer.SIZE == epoch)
              .map(StoredBackup::time)
              .min(Comparator.naturalOrder())
              .filter(begin -> begin.plusSeconds(61).isBefore(Instant.now()))
              .isPresent();
        });
  }

  /** One lock is in the data that come back, and one was taken later. */
  private Accident undo(String path, boolean lacksKey, TestReporter reporter) throws Exception {
    awaitLog();
    client.create().creatingParentsIfNeeded().forPath(path + "/precious");
    try (var early = new LockOwner(CLIENTS, path + "/early")) {
      var accident = accident(path);
      try (var late = new LockOwner(CLIENTS, path + "/late")) {
        story.zk().apply(ensembleUntil(accident.moment()));
        if (lacksKey) {
          refuseWithoutTheNewKey();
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
        assertHaveOneOwner(path, early, late);
        story.zk().awaitReady();
        reporter.publishEntry(
            path,
            "%d writes until %s are served %d s after the request, by three members after %d s"
                .formatted(
                    accident.writes(),
                    accident.moment(),
                    served.toSeconds(),
                    Duration.between(start, Instant.now()).toSeconds()));
        return accident;
      }
    }
  }

  private void assertHaveOneOwner(String path, LockOwner early, LockOwner late) throws Exception {
    try (var next = new LockOwner(CLIENTS, path + "/early");
        var other = new LockOwner(CLIENTS, path + "/late")) {
      story
          .cluster()
          .await(
              NAMESPACE,
              () ->
                  assertThat(Stream.of(early, late, next, other).filter(LockOwner::believesInIt))
                      .containsExactly(next, other));
    }
  }

  private Accident accident(String path) throws Exception {
    int acknowledged;
    try (var writes = new NumberedNodes(client, path + "/writes")) {
      var enough = Instant.now().plusSeconds(2);
      await("writes", () -> Instant.now().isAfter(enough));
      client
          .transaction()
          .forOperations(
              client.transactionOp().delete().forPath(path + "/precious"),
              client.transactionOp().create().forPath(path + "/accident"));
      acknowledged = writes.acknowledged();
    }
    var moment = created(path + "/accident").minusSeconds(1);
    int wanted = 0;
    while (wanted < acknowledged && !created(path + "/writes/" + wanted).isAfter(moment)) {
      wanted++;
    }
    return new Accident(path, moment, wanted);
  }

  private Instant created(String path) throws Exception {
    return Instant.ofEpochMilli(client.checkExists().forPath(path).getCtime());
  }

  /** There is only one that a person knows of, and it was taken before the first accident. */
  private void restore() {
    var terminal = Terminal.at(story.cluster().kubeconfig());
    var name = all("zkbackup", "metadata.name");
    var shown = terminal.type("restore", "zk", "-n", NAMESPACE, "--backup", name);
    assertThat(shown.out()).contains("Everything that was written since is gone", "--yes");
    var asked =
        terminal.type("restore", "zk", "-n", NAMESPACE, "--backup", name, "--yes", "--no-wait");
    assertThat(asked.exitCode()).as(asked.err()).isZero();
  }

  private void refuseWithoutTheNewKey() throws IOException {
    var lives = story.zk().lives();
    bucket.keys(BucketOnNode.KEY);
    restore();
    story.zk().awaitMessage("Stalled", "the key " + BackupKey.parse(NEW_KEY).fingerprint());
    assertThat(story.zk().lives()).isEqualTo(lives);
    story
        .cluster()
        .kubectl("-n", NAMESPACE, "annotate", "zkc/zk", "zookeeper.quorate.dev/restore-");
    bucket.keys(NEW_KEY, BucketOnNode.KEY);
  }

  /** The cluster is made again under its name, and has nothing but the store. */
  private void loseEveryVolume(List<Accident> accidents) throws Exception {
    var zk = story.zk();
    zk.delete();
    zk.deleteVolumes();
    zk.apply(ensembleUntil(accidents.getLast().moment()));
    zk.awaitReady();
    for (String member : List.of("zk-0", "zk-1", "zk-2")) {
      try (var reader = story.client(member + ".zk-members")) {
        for (var accident : accidents) {
          accident.assertIsUndone(reader);
        }
        assertThat(new String(reader.getConfig().forEnsemble(), UTF_8)).contains("server.3=zk-2.");
      }
    }
    try (var writer = story.client("zk-client")) {
      assertThat(writer.create().withMode(CreateMode.PERSISTENT_SEQUENTIAL).forPath("/queue/n"))
          .isEqualTo("/queue/n0000000001");
    }
  }
}
