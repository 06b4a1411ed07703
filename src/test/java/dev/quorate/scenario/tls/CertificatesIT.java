package dev.quorate.scenario.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.CertificateHostNames;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.TlsTestClients;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ExternalCa;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** Rotates certificates and CAs under client load. */
@Tag("roll")
class CertificatesIT extends EnsembleTestBase {
  private static final String EXTERNAL_CERTIFICATE =
      "tls: {clients: Accepted, certificate: {secretName: company}}";

  @BeforeAll
  void startTlsEnsembleUnderLoad() throws Exception {
    startEnsembleUnderLoad("certificates", threeVoters("tls: {clients: Accepted}"));
  }

  /** Writes the Secret as cert-manager does. Each call uses a new CA with the same subject name. */
  private void issueExternalCertificate(String name) throws Exception {
    var hosts =
        new TreeSet<>(
            CertificateHostNames.all(Ensembles.of(3).inNamespace("default").tls(true).build()));
    hosts.add(name);
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .withNamespace("default")
            .withName("company")
            .withLabels(Labels.clusterSelector(ZK))
            .endMetadata()
            .withData(SecretData.encode(new ExternalCa("RSA").issueSecret(hosts)))
            .build();
    kubernetes.resource(secret).fieldManager("company").forceConflicts().serverSideApply();
  }

  private void awaitPresented(String name) {
    for (var pod : liveMembers.pods()) {
      cluster.await(() ->
          assertThat(TlsTestClients.presentedNames(cluster, pod, ServerLine.TLS_CLIENT_PORT))
              .contains(name));
    }
    assertThat(TlsTestClients.write(cluster, liveMembers.pods().getFirst())).isEmpty();
  }

  @Test
  @Order(1)
  void membersPresentExternalCertificateToClients(TestReporter reporter) throws Exception {
    issueExternalCertificate("first.example.com");
    assertRollingRestart(
        "certificate of the company",
        () -> user.apply(threeVoters(EXTERNAL_CERTIFICATE)),
        reporter);
    awaitPresented("first.example.com");
  }

  @Test
  @Order(2)
  void renewedExternalCertificateIsLoadedWithoutRestart() throws Exception {
    var before = liveMembers.uids();
    issueExternalCertificate("second.example.com");
    awaitPresented("second.example.com");
    assertThat(liveMembers.uids()).isEqualTo(before);
  }

  /**
   * All members complete each step before the next one starts, so a member that restarts can always
   * rejoin.
   */
  @Test
  @Order(3)
  void restartedMemberRejoinsAtEveryStepOfCaRotation() {
    for (var expectedSuffix :
        new String[] {
          "starts signing certificates", "trust in the old CA ends", "can use TLS or plaintext"
        }) {
      user.annotate(
          ZK, Labels.RENEW_AUTHORITIES, Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
      cluster.await(() ->
          assertThat(user.message(ZK, "Encrypted").replaceAll(" (at|as soon as) .*", ""))
              .endsWith(expectedSuffix));
      var follower = liveMembers.followers().getFirst();
      long epoch = liveMembers.epoch();
      kubernetes.pods().withName(follower).delete();
      cluster.await(() -> assertThat(liveMembers.pods()).hasSize(3));
      user.awaitReady(ZK);
      assertThat(liveMembers.epoch()).isEqualTo(epoch);
      assertThat(TlsTestClients.write(cluster, follower)).isEmpty();
    }
  }

  /** The client load uses plaintext connections. */
  @Test
  @Order(4)
  void requiringTlsIsBlockedWhilePlaintextClientsAreConnected() {
    var before = liveMembers.uids();
    user.apply(threeVoters(EXTERNAL_CERTIFICATE.replace("Accepted", "Required")));
    cluster.await(() ->
        assertThat(user.status(ZK).orElseThrow().blocked())
            .anySatisfy(b ->
                assertThat(b.reason() + ": " + b.message())
                    .startsWith("ClientsInPlaintext: requiring TLS would disconnect clients")));
    assertThat(user.condition(ZK, "Encrypted")).isEqualTo("False SwitchingTls");
    applyAndAwaitReady(threeVoters(EXTERNAL_CERTIFICATE));
    assertThat(liveMembers.uids()).isEqualTo(before);
  }
}
