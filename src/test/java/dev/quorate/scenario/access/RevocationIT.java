package dev.quorate.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.backup.storage.TestBackups;
import dev.quorate.cli.CliRunner;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.UserLogin;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** Follows the guide for leaked credentials, and restores data from before a revocation. */
@Tag("sasl")
class RevocationIT extends EnsembleTestBase {
  private static final List<String> USERS = List.of("password", "certificate", "sasl");
  private static final String CHILD = "/orders/child";
  private static final String SPEC = "tls: {clients: Accepted}\n  sasl: {clients: Accepted}";

  /** The credentials that must not work after the first test. */
  private final List<UserLogin> revoked = new ArrayList<>();

  private Instant beforeRevocation;

  private UserLogin login(String name) {
    var type =
        name.equals("reports")
            ? "Password"
            : Character.toUpperCase(name.charAt(0)) + name.substring(1);
    return UserLogin.of(cluster, "default/" + name, type);
  }

  private void applyZnode(String extraAccess) {
    user.apply(
        Manifests.znode(
            "default",
            "orders",
            "path: /orders\n  protect: Everything\n  owner: password\n  access: [{user: certificate}, {user: sasl}%s]"
                .formatted(extraAccess)));
  }

  private String permissions(UserLogin login) throws Exception {
    try (var session = login.connect(cluster)) {
      return session.permissions(CHILD);
    }
  }

  @BeforeAll
  void backUpDataOfFourUsers() throws Exception {
    startEnsemble("revocation", Manifests.ensemble(ZK, 1, SPEC));
    user.apply(Manifests.user("default", "password", "Password"));
    user.apply(Manifests.user("default", "certificate", "Certificate"));
    user.apply(Manifests.user("default", "sasl", "Sasl"));
    user.apply(Manifests.user("default", "reports", "Password"));
    applyZnode(", {user: reports}");
    try (var superuser = UserLogin.superuser(cluster).connect(cluster)) {
      var client = superuser.client();
      cluster.await(() -> assertThat(client.getACL("/orders", null)).hasSize(4));
      client.create(CHILD, new byte[1], client.getACL("/orders", null), CreateMode.PERSISTENT);
    }
    user.apply(Manifests.BACKUP_PVC);
    user.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackupSchedule
        metadata: {name: nightly, namespace: default}
        spec: {clusterRef: {name: zk}, schedule: "@yearly", continuous: true, storage: {claimName: backups}}
        """);
    var schedules = kubernetes.resources(ZookeeperBackupSchedule.class).inNamespace("default");
    cluster.await(
        () -> assertThat(Serialization.asJson(schedules.list())).contains("is archived within"));
    // The first minute after a backup is not a valid target time.
    var taken = Instant.now().minusSeconds(600);
    var store =
        cluster.local().kubelet().volumeDirectory("default", "backups").resolve("default/zk");
    try (var files = Files.list(store)) {
      for (var file : files.filter(one -> one.toString().endsWith(".json")).toList()) {
        TestBackups.backdate(file, taken);
      }
    }
    user.apply(Manifests.backup("default", "before"));
    var backup =
        kubernetes.resources(ZookeeperBackup.class).inNamespace("default").withName("before");
    cluster.await(() -> assertThat(Serialization.asJson(backup.get())).contains("BackupCompleted"));
    beforeRevocation = Instant.now();
  }

  private void revoke(String name) {
    kubernetes
        .resources(ZookeeperUser.class)
        .inNamespace("default")
        .withName(name)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"%s\":\"now\"}}}".formatted(Labels.REVOKE_AT));
    var secret = kubernetes.secrets().inNamespace("default").withName(name + "-zookeeper");
    cluster.await(() ->
        assertThat(secret.get().getMetadata().getAnnotations())
            .containsEntry(Labels.REVOKE_AT, "now"));
    cluster.await(() ->
        assertThat(kubernetes.v1().events().inNamespace("default").list().getItems())
            .filteredOn(event -> event.getInvolvedObject().getName().equals(name))
            .filteredOn(event -> event.getReason().equals("CredentialsRevoked"))
            .extracting(event -> event.getMessage().contains("SASL"))
            .containsExactly(name.equals("sasl")));
  }

  @Test
  @Order(1)
  void openSessionsLoseTheirAccess(TestReporter reporter) throws Exception {
    for (var name : USERS) {
      var leaked = login(name);
      revoked.add(leaked);
      try (var open = leaked.connect(cluster)) {
        assertThat(open.permissions(CHILD)).contains("r");
        var start = Instant.now();

        revoke(name);

        reporter.publishEntry(
            "revocation of " + name, Duration.between(start, Instant.now()).toString());
        assertThat(permissions(leaked)).isEmpty();
        assertThat(permissions(login(name))).contains("r");
        if (name.equals("sasl")) {
          cluster.await(() -> assertThat(open.client().getState().isAlive()).isFalse());
        }
        assertThat(open.permissions(CHILD)).isEmpty();
      }
    }
    revoked.add(login("reports"));
    applyZnode("");
    awaitOnlyCurrentCredentialsWork();
  }

  private void awaitOnlyCurrentCredentialsWork() {
    for (var name : USERS) {
      cluster.await(() -> assertThat(permissions(login(name))).contains("r"));
    }
    for (var login : revoked) {
      cluster.await(() -> assertThat(permissions(login)).isEmpty());
    }
  }

  private void restore(TestReporter reporter, String... arguments) {
    var restore = CliRunner.using(cluster.local().kubeconfig()).run(arguments);
    assertThat(restore.exitCode()).as(restore.err()).isZero();
    var start = Instant.now();
    awaitOnlyCurrentCredentialsWork();
    reporter.publishEntry(
        "ACLs checked after " + List.of(arguments),
        Duration.between(start, Instant.now()).toString());
  }

  @Test
  @Order(2)
  void subtreeRestoreBringsNoRevokedEntryBack(TestReporter reporter) throws Exception {
    try (var owner = login("password").connect(cluster)) {
      owner.client().delete(CHILD, -1);
    }

    restore(
        reporter,
        "restore",
        ZK,
        "--path",
        CHILD,
        "--until",
        beforeRevocation.toString(),
        "--yes",
        "-n",
        "default");
  }

  @Test
  @Order(3)
  void restoreOfAllDataBringsNoRevokedEntryBack(TestReporter reporter) {
    var before = liveMembers.uids();
    user.apply(
        Manifests.ensemble(ZK, 1, SPEC + "\n  restoreFrom: {storage: {claimName: backups}}"));

    restore(reporter, "restore", ZK, "--backup", "before", "--yes", "--wait");

    assertThat(liveMembers.uids()).doesNotContainAnyElementsOf(before);
  }

  @Test
  @Order(4)
  void deletionRevokesEveryTypeOfUserAndRecreatedOnesWork() throws Exception {
    for (var name : USERS) {
      var deleted = login(name);
      var manifest = Manifests.user("default", name, deleted.type() + ", whenDeleted: Revoke");
      var resource =
          kubernetes.resources(ZookeeperUser.class).inNamespace("default").withName(name);
      user.apply(manifest);
      cluster.await(() -> assertThat(resource.get().getFinalizers()).isNotEmpty());
      try (var open = deleted.connect(cluster)) {
        assertThat(open.permissions(CHILD)).contains("r");

        resource.delete();

        cluster.await(() -> assertThat(open.permissions(CHILD)).isEmpty());
      }
      cluster.await(() -> assertThat(resource.get()).isNull());
      revoked.add(deleted);
      user.apply(manifest);
      awaitOnlyCurrentCredentialsWork();
    }
  }
}
