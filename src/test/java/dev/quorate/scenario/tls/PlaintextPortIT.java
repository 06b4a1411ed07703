package dev.quorate.scenario.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.cli.CliRunner;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.TlsTestClients;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.TlsSecrets;
import dev.quorate.zookeeper.session.Login;
import java.net.ConnectException;
import java.net.Socket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * An ensemble that is created on ZooKeeper 3.10 and requires TLS has no plaintext port during any
 * operation, unless the spec accepts plaintext sessions.
 */
@Tag("versions")
class PlaintextPortIT extends EnsembleTestBase {
  private static final String REQUIRED = "tls: {clients: Required}";
  private static final String ACCEPTED = "tls: {clients: Accepted}";

  private CliRunner cliRunner;

  @BeforeAll
  void startEnsembleThatRequiresTls() {
    useCluster(RunningCluster.withOperator("plaintext-port"));
    cliRunner = CliRunner.using(cluster.local().kubeconfig());
    applyAndAwaitVoters("3.10.0", 1, REQUIRED);
  }

  private void applyAndAwaitVoters(String version, int voters, String extraSpecLine) {
    applyAndAwaitReady(
        Manifests.ensemble(ZK, voters, extraSpecLine)
            .replace(Manifests.VERSION + "\"", version + "\""));
    cluster.await(() -> assertThat(liveMembers.voters()).hasSize(voters));
  }

  private void assertPlaintextPortClosed() {
    assertThat(liveMembers.addresses().values())
        .isNotEmpty()
        .allSatisfy(address ->
            assertThatThrownBy(() -> new Socket(address, ServerLine.CLIENT_PORT).close())
                .isInstanceOf(ConnectException.class));
    assertThat(liveMembers.restarts()).isZero();
  }

  private void create(String path) {
    var shell = cliRunner.run("shell", ZK, "create", path);
    assertThat(shell.exitCode()).as(shell.err()).isZero();
  }

  @Test
  @Order(1)
  void cliQueriesMembersOverTls() {
    assertPlaintextPortClosed();
    assertThat(cliRunner.run("status", ZK).out()).containsPattern("zk-0 +1 +Leader +Synced +0x");
    create("/kept");
  }

  /** If a joining member had opened the port, closing it would also stop its server. */
  @Test
  @Order(2)
  void membersJoinWithoutPlaintextPort() {
    long epoch = liveMembers.epoch();
    applyAndAwaitVoters("3.10.0", 3, REQUIRED);
    assertPlaintextPortClosed();
    assertThat(liveMembers.epoch()).isEqualTo(epoch);
  }

  @Test
  @Order(3)
  void plaintextPortIsOpenOnlyWhilePlaintextIsAccepted(TestReporter reporter) throws Exception {
    var secret = kubernetes.secrets().withName(TlsSecrets.CLIENT_SECRET);
    try (var encrypted = ClientLoad.startOverTls(liveMembers::addresses, secret.get())) {
      applyAndAwaitVoters("3.10.0", 3, ACCEPTED);
      applyAndAwaitVoters("3.10.0", 3, ACCEPTED + "\n  observers: {replicas: 1}");
      assertThat(liveMembers.pods())
          .hasSize(4)
          .allSatisfy(pod ->
              assertThat(TlsTestClients.writeInPlaintext(cluster, pod, new Login.Anonymous()))
                  .isEmpty());
      applyAndAwaitVoters("3.10.0", 3, ACCEPTED);
      applyAndAwaitVoters("3.9.6", 3, REQUIRED);
      assertPlaintextPortClosed();
      encrypted.assertGuaranteesKept(reporter);
    }
  }

  @Test
  @Order(4)
  void recreatedClusterKeepsDataAndClosedPlaintextPort() {
    user.delete(ZK);
    applyAndAwaitVoters("3.9.6", 3, REQUIRED);
    assertPlaintextPortClosed();
    assertThat(cliRunner.run("tree", ZK, "--depth=1").out()).contains("kept");
  }

  @Test
  @Order(5)
  void inPlaceRestoreKeepsPlaintextPortClosed() {
    user.apply(Manifests.BACKUP_PVC);
    user.apply(Manifests.backup("default", "today"));
    cluster.await(
        () -> assertThat(cliRunner.run("backups", ZK).out()).containsPattern("today .*Completed"));
    create("/unwanted");
    applyAndAwaitVoters("3.9.6", 3, REQUIRED + "\n  restoreFrom: {storage: {claimName: backups}}");
    var before = liveMembers.uids();

    var restore = cliRunner.run("restore", ZK, "--backup", "today", "--yes");

    assertThat(restore.exitCode()).as(restore.out() + restore.err()).isZero();
    cluster.await(
        () -> assertThat(liveMembers.uids()).hasSize(3).doesNotContainAnyElementsOf(before));
    user.awaitReady(ZK);
    assertPlaintextPortClosed();
    assertThat(cliRunner.run("tree", ZK, "--depth=1").out())
        .contains("kept")
        .doesNotContain("unwanted");
  }
}
