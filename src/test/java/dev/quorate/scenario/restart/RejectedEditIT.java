package dev.quorate.scenario.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.ensemble.certificate.EnsembleCas;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.TlsTestClients;
import dev.quorate.scenario.UserLogin;
import dev.quorate.testing.ExternalCa;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.OpenSslClient;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A rejected spec, certificate or CA is not applied, and everything else keeps working. */
@Tag("sasl")
class RejectedEditIT extends EnsembleTestBase {
  private static final String HOST = "zk.example.com";
  private static final String TLS =
      "tls: {clients: Accepted, names: [zk.example.com], certificate: {secretName: company}}\n  diagnosis: {performanceProbe: {enabled: true}}";
  private static final String TYPO = "\n  config: {tickTime: soon}";
  private static final String OTHER_SECRET = TLS.replace("company", "other");

  private ExternalCa company;
  private List<String> pods;

  @BeforeAll
  void startEnsembleWithOwnCertificateAndAUser() throws Exception {
    useCluster(RunningCluster.withOperator("rejected-edit"));
    company = new ExternalCa("EC");
    storeCertificate(HOST);
    applyAndAwaitReady(Manifests.ensemble(ZK, 1, TLS));
    user.apply(Manifests.user("default", "orders", "Certificate"));
    user.apply(
        Manifests.znode(
            "default", "orders", "path: /orders\n  protect: Everything\n  owner: orders"));
    cluster.await(() -> assertThat(secret("orders-zookeeper").get()).isNotNull());
    try (var superuser = UserLogin.superuser(cluster).connect(cluster)) {
      cluster.await(() -> assertThat(superuser.client().exists("/orders", false)).isNotNull());
    }
    cluster.await(() -> assertThat(permissions(login())).isEqualTo("rw"));
    pods = liveMembers.uids();
  }

  @AfterEach
  void noMemberHasRestarted() {
    assertThat(liveMembers.uids()).isEqualTo(pods);
  }

  @Test
  @Order(1)
  void invalidSpecStopsNothingElseEvenAfterAnOperatorRestart() throws Exception {
    apply(OTHER_SECRET.replace("Accepted", "Required") + TYPO, "InvalidSpec");
    cluster.operator().close();
    cluster.startOperator();
    assertUpkeepContinues("invalid");
    assertThat(user.condition(ZK, "Encrypted")).isEqualTo("True AsExpected");
    cluster.await(() -> assertThat(cluster.operatorMetrics().isProbing()).isTrue());
    cluster.awaitReconcilesWithoutWrites(3);
  }

  @Test
  @Order(2)
  void pauseInAnInvalidSpecIsHonored() throws Exception {
    apply(TLS + TYPO + "\n  paused: true", "InvalidSpec");
    cluster.await(() -> assertThat(cluster.operatorMetrics().isProbing()).isFalse());
    var before = secret("zk-tls").get().getData();
    storeCertificate(HOST, "paused.example.com");
    cluster.awaitReconciles(3);
    assertThat(secret("zk-tls").get().getData()).isEqualTo(before);
  }

  @Test
  @Order(3)
  void failedPreconditionStopsNothingElse() throws Exception {
    apply(
        OTHER_SECRET.replace("names:", "trustedCAs: [{secretName: missing}], names:"),
        "CredentialsInvalid");
    assertUpkeepContinues("precondition");
    cluster.awaitReconcilesWithoutWrites(3);
  }

  /** Earlier releases of the operator did not record the accepted spec. */
  @Test
  @Order(4)
  void specThatWasInvalidBeforeAnOperatorUpgradeStopsNothingElse() throws Exception {
    apply(TLS + TYPO, "InvalidSpec");
    cluster.operator().close();
    assertThat(kubernetes.configMaps().withName("zk-accepted-spec").delete()).hasSize(1);
    cluster.startOperator();
    assertUpkeepContinues("upgrade");
  }

  @Test
  @Order(5)
  void certificateWithoutAConfiguredNameIsReportedBesideTheInvalidSpec() throws Exception {
    storeCertificate();
    awaitBlocker("the certificate is not valid for " + HOST);
    assertHandshake(HOST);
    storeCertificate(HOST);
    applyAndAwaitReady(Manifests.ensemble(ZK, 1, TLS));
  }

  @Test
  @Order(6)
  void caSecretWithDifferentCasIsReportedAndLocksOutNoClient() throws Exception {
    var running = login();
    var working = secret("zk-ca").get().getData();
    var outdated =
        SecretData.encode(EnsembleCas.create(Instant.now().minusSeconds(86_400)).toSecretData());
    secret("zk-ca").edit(live -> live.edit().withData(outdated).build());
    awaitBlocker("does not have the CAs that are in use");
    cluster.awaitReconcilesWithoutWrites(3);
    assertThat(permissions(running)).isEqualTo("rw");
    assertThat(TlsTestClients.write(cluster, "zk-0")).isEmpty();
    assertThat(login().credential()).isEqualTo(running.credential());
    secret("zk-ca").edit(live -> live.edit().withData(working).build());
    cluster.await(() -> assertThat(user.status(ZK).orElseThrow().blocked()).isEmpty());
  }

  private void assertUpkeepContinues(String step) throws Exception {
    var pdb = kubernetes.policy().v1().podDisruptionBudget().withName(ZK);
    assertThat(pdb.delete()).hasSize(1);
    storeCertificate(HOST, step + ".example.com");
    var leaked = login();
    kubernetes
        .resources(ZookeeperUser.class)
        .withName("orders")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            Serialization.asJson(
                Map.of("metadata", Map.of("annotations", Map.of(Labels.REVOKE_AT, step)))));
    cluster.await(() -> assertThat(pdb.get()).as("the PDB").isNotNull());
    cluster.await(() -> assertHandshake(step + ".example.com"));
    cluster.await(() -> assertThat(permissions(leaked)).isEmpty());
    cluster.await(() -> assertThat(permissions(login())).isEqualTo("rw"));
  }

  private void apply(String spec, String expectedReason) {
    user.apply(Manifests.ensemble(ZK, 1, spec));
    user.awaitCondition(ZK, "Ready", "False " + expectedReason);
  }

  private void awaitBlocker(String text) {
    cluster.await(() ->
        assertThat(user.status(ZK).orElseThrow().blocked())
            .anyMatch(blocked -> blocked.message().contains(text)));
  }

  private void assertHandshake(String host) throws Exception {
    OpenSslClient.assertAccepts(
        liveMembers.addresses().get("zk-0") + ":" + ServerLine.TLS_CLIENT_PORT,
        host,
        SecretData.decode(secret("zk-client-tls").get().getData(), "ca.crt").orElseThrow());
  }

  private void storeCertificate(String... names) throws Exception {
    var hosts = new TreeSet<>(List.of(names));
    hosts.add("*.default.svc.cluster.local");
    hosts.add("*.zk-members.default.svc.cluster.local");
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .withName("company")
            .endMetadata()
            .withData(SecretData.encode(company.issueSecret(hosts)))
            .build();
    kubernetes.resource(secret).fieldManager("company").forceConflicts().serverSideApply();
  }

  private Resource<Secret> secret(String name) {
    return kubernetes.secrets().withName(name);
  }

  private UserLogin login() {
    return UserLogin.of(cluster, "default/orders", "Certificate");
  }

  private String permissions(UserLogin login) throws Exception {
    try (var session = login.connect(cluster)) {
      return session.permissions("/orders");
    }
  }
}
