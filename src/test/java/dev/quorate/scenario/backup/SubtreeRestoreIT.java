package dev.quorate.scenario.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.api.ZookeeperRestore;
import dev.quorate.backup.storage.TestBackups;
import dev.quorate.backup.task.ChangeReport;
import dev.quorate.cli.CliRunner;
import dev.quorate.ensemble.observe.JobPodStatus;
import dev.quorate.model.job.TaskJson;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Undoes a deletion with the CLI in an ensemble that uses TLS, and checks that its archive can be
 * restored.
 */
@Tag("storage")
class SubtreeRestoreIT extends EnsembleTestBase {
  private CliRunner cli;

  @BeforeAll
  void start() throws Exception {
    // The factor keeps the leader from sending missed transactions from its log files.
    startEnsemble(
        "subtree",
        Manifests.ensemble(
            ZK, 1, "tls: {clients: Accepted}\n  config: {snapshotSizeFactor: '-1'}"));
    cli = CliRunner.using(cluster.local().kubeconfig());
    user.apply(Manifests.BACKUP_PVC);
    user.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackupSchedule
        metadata: {name: nightly, namespace: default}
        spec: {clusterRef: {name: zk}, schedule: "@yearly", continuous: true, storage: {claimName: backups}}
        """);
    var schedule =
        kubernetes
            .resources(ZookeeperBackupSchedule.class)
            .inNamespace("default")
            .withName("nightly");
    cluster.await(
        () -> assertThat(Serialization.asJson(schedule.get())).contains("is archived within"));
    var store =
        cluster.local().kubelet().volumeDirectory("default", "backups").resolve("default/zk");
    // The first minute after a backup is not a valid target time.
    var taken = Instant.now().minusSeconds(600);
    try (var files = Files.list(store)) {
      for (var file : files.filter(one -> one.toString().endsWith(".json")).toList()) {
        TestBackups.backdate(file, taken);
      }
    }
  }

  @Test
  @Order(1)
  @SuppressWarnings("try")
  void deletionIsFoundAndUndone(TestReporter reporter) throws Exception {
    try (var client = liveMembers.connect()) {
      client.addAuthInfo("digest", "shop:password".getBytes(StandardCharsets.UTF_8));
      for (var path : List.of("/shop", "/shop/a", "/shop/b")) {
        client.create(
            path,
            "confidential".getBytes(StandardCharsets.UTF_8),
            ZooDefs.Ids.CREATOR_ALL_ACL,
            CreateMode.PERSISTENT);
      }
      long created = System.currentTimeMillis();
      cluster.await("the clock has moved", () -> System.currentTimeMillis() > created + 2);
      client.delete("/shop/a", -1);
      client.setData("/shop/b", new byte[1], -1);

      var changes = cli.run("changes", ZK, "shop/", "--since", "5m", "-n", "default");
      assertThat(changes.out())
          .as(changes.err())
          .contains("deleted 1 znodes under /shop/a")
          .doesNotContain("confidential");
      var until = changes.out().strip().replaceFirst("(?s).*--until ", "");
      var json = cli.run("changes", ZK, "/shop", "--since", "5m", "-o", "json", "-n", "default");
      assertThat(TaskJson.read(json.out(), ChangeReport.class).restorePoint()).isEqualTo(until);
      var preview = cli.run("restore", ZK, "--path", "/shop", "--until", until, "-n", "default");
      assertThat(preview.out())
          .as(preview.err())
          .contains("would create 1 znodes", "differs: /shop/b", "Nothing was changed");
      assertThat(client.exists("/shop/a", false)).isNull();
      var start = Instant.now();
      var restore =
          cli.run(
              "restore",
              ZK,
              "--path",
              "/shop",
              "--until",
              until,
              "--replace",
              "--yes",
              "-n",
              "default");

      assertThat(restore.out()).as(restore.err()).contains("has the previous data", "zxid 0x");
      for (var path : List.of("/shop/a", "/shop/b")) {
        assertThat(client.getData(path, false, null))
            .asString(StandardCharsets.UTF_8)
            .isEqualTo("confidential");
      }
      reporter.publishEntry(
          "replace in %d s".formatted(Duration.between(start, Instant.now()).toSeconds()),
          changes.out() + preview.out() + restore.out());
    }
  }

  @Test
  @Order(2)
  void badRequestsAreRejected() {
    for (var path : List.of("/", " //zookeeper/quota/")) {
      assertThat(cli.run("restore", ZK, "--path", path, "--until", "1m", "--yes").err())
          .contains("--path", "cannot be restored");
    }
    apply(
        "foreign",
        "clusterRef: {name: zk, namespace: other}, path: /shop, until: '2026-01-01T00:00:00Z', storage: {claimName: backups}");
    awaitReady("foreign", "InvalidSpec", "cannot restore into an ensemble in the namespace other");
  }

  @Test
  @Order(3)
  void checkReportsTheAgeOfTheDataWithoutAnEnsemble() {
    apply(
        "check",
        "clusterRef: {name: absent}, mode: Check, storage: {claimName: backups, path: default/zk}");
    awaitReady("check", "DataRestorable", "znodes");
    apply("empty", "clusterRef: {name: absent}, mode: Check, storage: {claimName: backups}");
    awaitReady("empty", "DataNotRestorable", "found no backup");
  }

  @Test
  @Order(4)
  @SuppressWarnings("try")
  void restoreContinuesAfterItsPodIsKilledAndAfterTheMemberRestarts() throws Exception {
    int steps = 100_000;
    var member = kubernetes.pods().inNamespace("default").withName("zk-0");
    var address = member.get().getStatus().getPodIP();
    try (var client = liveMembers.connect()) {
      deleteAndStartRestore(client, "busy", steps);
      var pod = kubernetes.pods().inNamespace("default").withName("busy-subtree");
      var killed = pod.get().getMetadata().getUid();
      pod.withGracePeriod(0).delete();

      cluster.await(() ->
          assertThat(kubernetes.pods().inNamespace("default").list().getItems())
              .anyMatch(other ->
                  other.getMetadata().getName().startsWith("busy-subtree")
                      && !other.getMetadata().getUid().equals(killed)
                      && JobPodStatus.isRunning(other)));
      int reached = client.exists("/busy", false).getVersion();
      cluster.await(
          "the new pod writes", () -> client.exists("/busy", false).getVersion() > reached);
      assertThat(client.exists("/busy", false).getVersion()).isLessThan(steps);
      member.withGracePeriod(0).delete();
    }

    awaitReady("busy", "RestoreCompleted", "busy-subtree");
    assertThat(member.get().getStatus().getPodIP()).isNotEqualTo(address);
    try (var client = liveMembers.connect()) {
      var stat = new Stat();
      assertThat(client.getData("/busy", false, stat)).containsExactly(7);
      assertThat(stat.getVersion()).isEqualTo(steps);
    }
  }

  @Test
  @Order(5)
  @SuppressWarnings("try")
  void transactionsThatTheLogPodMissedAreReportedAsAGap() throws Exception {
    var schedule =
        kubernetes
            .resources(ZookeeperBackupSchedule.class)
            .inNamespace("default")
            .withName("nightly");
    var logPod = kubernetes.pods().inNamespace("default").withName("nightly-log");
    cluster.await(() ->
        assertThat(cli.run("backups", ZK, "-n", "default").out()).contains("RESTORABLE FROM"));
    var merge = PatchContext.of(PatchType.JSON_MERGE);
    schedule.patch(merge, "{\"spec\": {\"suspend\": true}}");
    cluster.await("the log pod is deleted", () -> logPod.get() == null);
    try (var client = liveMembers.connect()) {
      // The leader keeps 500 transactions for a server that returns.
      for (int i = 0; i < 600; i++) {
        client.setData("/", new byte[1000], -1);
      }
    }
    schedule.patch(merge, "{\"spec\": {\"suspend\": false}}");

    cluster.await(() ->
        assertThat(kubernetes.v1().events().inNamespace("default").list().getItems())
            .anyMatch(
                event -> event.getReason().equals("LogGap") && event.getType().equals("Warning")));
    assertThat(cli.run("backups", ZK, "-n", "default").out())
        .contains("Warning: nightly: the archive has a gap before");
  }

  /** Returns after the first write of a restore that needs one write for each step. */
  private void deleteAndStartRestore(ZooKeeper client, String name, int steps) throws Exception {
    var path = "/" + name;
    client.create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    for (int i = 0; i < steps / 1000; i++) {
      client.multi(Collections.nCopies(1000, Op.setData(path, new byte[] {7}, -1)));
    }
    var until = Instant.now().plusMillis(2);
    cluster.await("the clock has moved", () -> Instant.now().isAfter(until.plusMillis(2)));
    client.delete(path, -1);
    var started = new CompletableFuture<Boolean>();
    client.exists(path, _ -> started.complete(true));
    apply(
        name,
        "clusterRef: {name: zk}, path: %s, until: '%s', storage: {claimName: backups}"
            .formatted(path, until));
    Eventually.awaitResult("the first write", started);
  }

  private void apply(String name, String spec) {
    user.apply(
        "{apiVersion: zookeeper.quorate.dev/v1beta1, kind: ZookeeperRestore, metadata: {name: %s, namespace: default}, spec: {%s}}"
            .formatted(name, spec)
            .replaceFirst("^", "---\n"));
  }

  private void awaitReady(String name, String reason, String message) {
    var restore =
        kubernetes.resources(ZookeeperRestore.class).inNamespace("default").withName(name);
    cluster.await(() ->
        assertThat(Serialization.asJson(restore.get().getStatus())).contains(reason, message));
  }
}
