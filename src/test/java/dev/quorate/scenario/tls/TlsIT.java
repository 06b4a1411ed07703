package dev.quorate.scenario.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.SecretLeakScanner;
import dev.quorate.scenario.TlsTestClients;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.HelmTestScript;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.MemberModes;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import dev.quorate.zookeeper.session.Login;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a new ensemble that uses TLS from the start and is then scaled up. */
class TlsIT extends EnsembleTestBase {
  private static final String PROBE_ENABLED =
      "diagnosis: {performanceProbe: {enabled: true, intervalSeconds: 5}}";

  @BeforeAll
  void applyTlsEnsemble() {
    useCluster(RunningCluster.withOperator("tls"));
    user.apply(Manifests.ensemble(ZK, 1, "tls: {clients: Required}\n  " + PROBE_ENABLED));
  }

  @Test
  @Order(1)
  void ensembleStartsEncryptedWithoutRestart() {
    user.awaitReady(ZK);
    user.awaitCondition(ZK, "Encrypted", "True AsExpected");
    assertThat(user.status(ZK).orElseThrow().endpoint()).endsWith(":2281");
    assertThat(liveMembers.restarts()).isZero();
  }

  @Test
  @Order(2)
  void onlyClientsWithCertificateAreServed() {
    assertThat(TlsTestClients.write(cluster, "zk-0")).isEmpty();
    var superuser =
        Login.Superuser.of(kubernetes.secrets().withName("zk-superuser").get().getData());
    for (var login :
        List.of(
            new Login.Anonymous(),
            new Login.Superuser("guess", Optional.empty()),
            superuser.orElseThrow())) {
      assertThat(TlsTestClients.writeInPlaintext(cluster, "zk-0", login))
          .as("%s", login)
          .isPresent();
    }
  }

  @Test
  @Order(3)
  void performanceProbeWorksOverTls() {
    cluster.await("a round", () -> cluster.operatorMetrics().probeRounds("zk-0", "passed") > 0);
  }

  /** Otherwise, any client could take part in the quorum. */
  @Test
  @Order(4)
  void clientCertificateIsRejectedOnElectionPort() throws Exception {
    assertThat(TlsTestClients.isAcceptedAsPeer(cluster, "zk-0", "zk-client-tls", "client.pem"))
        .isFalse();
    assertThat(TlsTestClients.isAcceptedAsPeer(cluster, "zk-0", "zk-tls", "member.pem")).isTrue();
  }

  /**
   * The certificate file is replaced as the kubelet does it, which ZooKeeper does not notice by
   * itself.
   */
  @Test
  @Order(5)
  void newCertificateIsLoadedWithoutRestart() {
    user.apply(Manifests.ensemble(ZK, 1, "tls: {clients: Required, names: [zk.example.com]}"));
    for (int port : List.of(ServerLine.TLS_CLIENT_PORT, ServerLine.ELECTION_PORT)) {
      cluster.await(() ->
          assertThat(TlsTestClients.presentedNames(cluster, "zk-0", port))
              .contains("zk.example.com"));
    }
    assertThat(liveMembers.restarts()).isZero();
  }

  @Test
  @Order(6)
  void cliWorksOverTls() {
    var cliRunner = CliRunner.using(cluster.local().kubeconfig());
    for (var option : List.of("--depth=1", "--superuser")) {
      var tree = cliRunner.run("tree", ZK, option);
      assertThat(tree.out()).as(tree.err()).contains("zookeeper");
    }
    var shell = cliRunner.run("shell", ZK, "--superuser", "create", "/by-hand");
    assertThat(shell.exitCode()).as(shell.err()).isZero();
    assertThat(cliRunner.run("tree", ZK, "--depth=1").out()).contains("by-hand");
  }

  /**
   * Gives the script the files that its pod mounts. Service names do not resolve on this machine.
   */
  @Test
  @Order(7)
  void helmTestWorksOverTls(@TempDir Path folder) throws Exception {
    var client = kubernetes;
    var connection = client.configMaps().withName("zk-connection").get();
    var certificate = client.secrets().withName("zk-client-tls").get();
    var address = liveMembers.addresses().get("zk-0") + ":2281";
    var files = new TreeMap<>(SecretData.decodeAll(certificate.getData()));
    files.putAll(connection.getData());
    files.put("endpoint", address);
    files.merge("client.properties", "zookeeper.ssl.hostnameVerification=false\n", String::concat);
    var script = new HelmTestScript(folder);
    script.createLoginFolder("anybody", files);

    var result = script.run("127.0.0.1:1", Eventually.REQUEST_TIMEOUT);
    assertThat(result.output()).startsWith("created, read and deleted").contains(address);
    assertThat(result.exitCode()).isZero();
  }

  /**
   * An application discovers the new members and continues when the first member is restarted. If
   * the server lines contain no client port, it can discover them only through the connect string.
   */
  @Test
  @Order(8)
  void membersJoinOverTls() throws Exception {
    if (!MemberModes.query(liveMembers.addresses().get("zk-0"), FourLetterCommand.CONF)
        .contains(":participant;")) {
      scaleToThree();
    }
    try (var application = new CuratorTestApplication(cluster)) {
      cluster.await("it writes", () -> application.writeCount() > 0);
      scaleToThree();
      kubernetes.pods().withName("zk-0").delete();
      cluster.await("zk-0 is away", () -> liveMembers.mode("zk-0").equals(MemberModes.NONE));
      long before = application.writeCount();
      cluster.await("it goes on", () -> application.writeCount() > before);
      assertThat(application.wasSessionLost()).isFalse();
    }
    user.awaitReady(ZK);
    assertThat(TlsTestClients.write(cluster, "zk-0")).isEmpty();
  }

  private void scaleToThree() {
    user.apply(threeVoters("tls: {clients: Required}"));
    cluster.await(() -> assertThat(liveMembers.pods()).hasSize(3));
    user.awaitReady(ZK);
  }

  @Test
  @Order(9)
  void keysAndPasswordAppearOnlyInSecrets() throws Exception {
    assertThat(SecretLeakScanner.findLeaks(cluster, ZK, Path.of("target/scenarios/tls"))).isEmpty();
  }
}
