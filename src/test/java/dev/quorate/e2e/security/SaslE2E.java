package dev.quorate.e2e.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.SlowlyTerminatingPod;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.scenario.login.SaslScenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * Switches DIGEST-MD5 on and off in a running ensemble, with a slow pod, and kills the operator in
 * every stage.
 */
@Tag("node")
class SaslE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-sasl";

  @AutoClose private SaslScenario scenario;

  @BeforeAll
  void startEnsembleWithoutSasl() throws IOException {
    setUpInNamespace(NAMESPACE);
    zk.apply(TestEnvironment.threeMemberManifest());
    zk.awaitReady();
    scenario =
        new SaslScenario(cluster.client(), NAMESPACE, zk::addresses, env.operator()::failOver);
  }

  @Test
  @Order(1)
  void loginsArePublishedOnlyAfterAllMembersHaveSasl(TestReporter reporter) throws Exception {
    try (var _ = new SlowlyTerminatingPod(cluster, NAMESPACE, zk.leader())) {
      scenario.enable(reporter);
    }
  }

  @Test
  @Order(2)
  void addingAndRemovingAUserRestartsNoMember(TestReporter reporter) throws Exception {
    scenario.addAndRemoveUser(reporter);
  }

  @Test
  @Order(3)
  void loginEndsWhenItsUserMovesToAnotherEnsemble() throws Exception {
    scenario.moveUser(() ->
        zk.apply(
            """
            apiVersion: zookeeper.quorate.dev/v1beta1
            kind: ZookeeperCluster
            metadata: {name: other}
            spec:
              replicas: 1
              jvm: {heap: 128Mi}
              storage: {data: {size: 1Gi}}
              sasl: {clients: Accepted}
            """));
    kubectl("delete", "zkc", "other");
  }

  @Test
  @Order(4)
  void bothPasswordsWorkAfterARotation(TestReporter reporter) throws Exception {
    scenario.rotatePassword(reporter);
  }

  @Test
  @Order(5)
  void requiredWaitsForAnonymousClients(TestReporter reporter) throws Exception {
    scenario.require(reporter);
  }

  @Test
  @Order(6)
  void cliAndBackupsWorkWhileSaslIsRequired(@TempDir Path folder) {
    var cli = CliRunner.using(cluster.kubeconfig());
    assertThat(cli.run("tree", "zk", "-n", NAMESPACE, "--depth", "1").out()).contains("orders");
    assertThat(cli.run("shell", "zk", "-n", NAMESPACE, "get", "/orders/first").exitCode())
        .as("the CLI is admitted without the superuser's permissions")
        .isNotZero();
    assertThat(
            cli.run("shell", "zk", "-n", NAMESPACE, "--superuser", "get", "/orders/first")
                .exitCode())
        .isZero();
    var download =
        cli.run("backup", "zk", "-n", NAMESPACE, "--file", folder.resolve("backup.gz").toString());
    assertThat(download.exitCode()).as(download.err()).isZero();
    zk.apply(
        """
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: backups}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        """);
    scenario.apply("ZookeeperBackup", "today", "storage: {claimName: backups}");
    kubectl("wait", "--for=condition=Ready", "zkbackup/today", "--timeout=3m");
  }

  @Test
  @Order(7)
  void noPasswordAppearsInConfigMapsEventsLogsOrTheSupportBundle(@TempDir Path folder)
      throws IOException {
    var bundle = folder.resolve("bundle.tar.gz");
    var result =
        CliRunner.using(cluster.kubeconfig())
            .run("bundle", "zk", "-n", NAMESPACE, "--file", bundle.toString());
    assertThat(result.exitCode()).as(result.err()).isZero();
    try (var files = new GZIPInputStream(Files.newInputStream(bundle))) {
      var texts =
          List.of(
              new String(files.readAllBytes(), UTF_8),
              kubectl("get", "configmaps,events,pods,zkc,zkuser", "-o", "yaml"),
              kubectl("logs", "zk-0"),
              String.join("\n", env.operator().log()));
      assertThat(texts)
          .allSatisfy(text ->
              assertThat(text)
                  .isNotEmpty()
                  .doesNotContain(scenario.secret("orders").get("password"), "wörd"));
    }
  }

  @Test
  @Order(8)
  void removalWaitsForUsersAndClientsWithALogin(TestReporter reporter) throws Exception {
    scenario.disable(reporter);
  }
}
