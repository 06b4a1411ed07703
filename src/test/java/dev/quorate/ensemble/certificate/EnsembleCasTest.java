package dev.quorate.ensemble.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.ensemble.desired.CertificateHostNames;
import dev.quorate.ensemble.state.CaFacts.RotationStep;
import dev.quorate.ensemble.state.CertificateFacts;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.HostName;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.RequiresLinux;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnsembleCasTest {
  private static final Instant NOW = Instant.parse("2026-12-21T06:00:00Z");
  private static final SortedSet<String> HOSTS =
      CertificateHostNames.all(Ensembles.of(3).inNamespace("shop").tls(true).build());

  private final EnsembleCas cas = EnsembleCas.create(NOW);

  @Test
  void casSurviveARoundTripThroughTheSecret() throws Exception {
    assertThat(EnsembleCas.read(cas.toSecretData())).isEqualTo(cas);
  }

  /** Any holder of a certificate from the member CA can take part in the quorum. */
  @Test
  void memberCaSignsOnlyMemberCertificates() throws Exception {
    var members = cas.current().members().certificate().getPublicKey();
    var ofMembers = cas.issueForMembers(HOSTS, NOW);
    Pem.parseCertificate(ofMembers.get(ResourceKeys.MEMBER_PEM)).verify(members);

    for (var other :
        new String[] {
          ofMembers.get(ResourceKeys.OPERATOR_PEM),
          cas.issueForClient("client", Map.of(), "", NOW).get(ResourceKeys.CLIENT_PEM)
        }) {
      assertThatThrownBy(() -> Pem.parseCertificate(other).verify(members))
          .isInstanceOf(GeneralSecurityException.class);
      Pem.parseCertificate(other).verify(cas.current().clients().certificate().getPublicKey());
    }
  }

  @Test
  void memberCertificateCoversEveryHostNameThatClientsUse() {
    var facts = read(cas.issueForMembers(HOSTS, NOW));

    assertThat(facts.dnsNames())
        .isEqualTo(HOSTS)
        .contains(
            "*.zk-members.shop.svc.cluster.local",
            "zk-client.shop.svc.cluster.local",
            "zk-client.shop",
            "zk-member-0.shop.svc.cluster.local",
            "zk-observer-client.shop.svc");
  }

  /** Python's default SSL context verifies strictly since version 3.13. */
  @Test
  @RequiresLinux
  void certificatesPassStrictOpenSslVerification(@TempDir Path folder) throws Exception {
    var members = cas.issueForMembers(HOSTS, NOW);
    var ca = Files.writeString(folder.resolve("ca"), members.get(ResourceKeys.MEMBERS_CA));
    var member = Files.writeString(folder.resolve("member"), members.get(ResourceKeys.MEMBER_PEM));
    var openssl =
        new ProcessBuilder(
                "openssl",
                "verify",
                "-x509_strict",
                "-attime",
                Long.toString(NOW.getEpochSecond()),
                "-CAfile",
                ca.toString(),
                member.toString())
            .redirectErrorStream(true)
            .start();
    var output = openssl.inputReader().readAllAsString();
    assertThat(openssl.waitFor()).as(output).isZero();
  }

  @Test
  void memberCertificateIncludesIpAddresses() {
    var hosts = new TreeSet<String>();
    for (var typed : List.of("203.0.113.7", "FD00::5", "ZK.example.com")) {
      hosts.add(HostName.normalize(typed).orElseThrow());
    }
    assertThat(read(cas.issueForMembers(hosts, NOW)).dnsNames()).isEqualTo(hosts);
  }

  @Test
  void memberCertificateIsRenewedAfterTwoThirdsOfAYear() {
    assertThat(read(cas.issueForMembers(HOSTS, NOW)).renewalTime())
        .isBetween(NOW.plus(Duration.ofDays(240)), NOW.plus(Duration.ofDays(245)));
    assertThat(CertificateReader.read("nonsense")).isEqualTo(CertificateFacts.UNREADABLE);
  }

  private static CertificateFacts read(Map<String, String> secretData) {
    return CertificateReader.read(secretData.get(ResourceKeys.MEMBER_PEM));
  }

  /** The certificates of each rotation step are compatible with those of the next step. */
  @Test
  void eachCaIsTrustedOneStepBeforeAndAfterItSigns() throws Exception {
    var now = NOW;
    var step = cas;
    var members = step.issueForMembers(HOSTS, now);
    var clients = step.issueForClient("client", Map.of(), "", now);
    for (int i = 0; i < 3; i++) {
      now = now.plus(Duration.ofDays(30));
      var next = EnsembleCas.read(step.advanceRotation(now).toSecretData());
      var nextMembers = next.issueForMembers(HOSTS, now);
      var nextClients = next.issueForClient("client", clients, "", now);

      assertTrusts(members.get(ResourceKeys.MEMBERS_CA), nextMembers.get(ResourceKeys.MEMBER_PEM));
      assertTrusts(nextMembers.get(ResourceKeys.MEMBERS_CA), members.get(ResourceKeys.MEMBER_PEM));
      assertTrusts(clients.get(ResourceKeys.TLS_CA), nextMembers.get(ResourceKeys.MEMBER_PEM));
      assertTrusts(members.get(ResourceKeys.CLIENTS_CA), nextClients.get(ResourceKeys.CLIENT_PEM));
      assertTrusts(
          members.get(ResourceKeys.CLIENTS_CA), nextMembers.get(ResourceKeys.OPERATOR_PEM));
      assertTrusts(nextMembers.get(ResourceKeys.CLIENTS_CA), clients.get(ResourceKeys.CLIENT_PEM));
      step = next;
      members = nextMembers;
      clients = nextClients;
    }
    assertThat(step.toFacts().step()).isEqualTo(RotationStep.REMOVED);
    assertThat(step.advanceRotation(now).toFacts().step()).isEqualTo(RotationStep.SETTLED);
    assertThat(step.toFacts().trustedCas()).hasSize(1).isNotEqualTo(cas.toFacts().trustedCas());
  }

  private static void assertTrusts(String trustedCas, String presented) throws Exception {
    var issuer = CertificateReader.read(presented).issuer();
    var ca =
        Pem.parseCertificates(trustedCas).stream()
            .filter(a -> CertificateReader.subject(a).equals(issuer))
            .findFirst()
            .orElseThrow();
    Pem.parseCertificate(presented).verify(ca.getPublicKey());
  }

  /** A new certificate would require restarting the application. */
  @Test
  void clientCertificateIsReusedWhileItsCaSigns() throws Exception {
    var clients = cas.issueForClient("client", Map.of(), "", NOW);
    assertThat(cas.issueForClient("client", clients, "", NOW.plusSeconds(60))).isEqualTo(clients);
  }

  @Test
  void incompleteCaSecretIsRejected() {
    var secretData = new HashMap<>(cas.toSecretData());
    secretData.remove(ResourceKeys.CLIENTS_CA_KEY);
    assertThatThrownBy(() -> EnsembleCas.read(secretData))
        .isInstanceOf(GeneralSecurityException.class)
        .hasMessage("the key clients-ca.key is missing");
    secretData.put(ResourceKeys.CLIENTS_CA_KEY, "nonsense");
    assertThatThrownBy(() -> EnsembleCas.read(secretData))
        .isInstanceOf(GeneralSecurityException.class);
  }

  @Test
  void toStringContainsNoPrivateKey() {
    assertThat(cas.toString()).doesNotContain("PRIVATE", "EC").contains("ZooKeeper members");
  }
}
