package dev.quorate.scenario.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.CertificateHostNames;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.TlsTestClients;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ExternalCa;
import dev.quorate.testing.ExternalCa.KeyFormat;
import dev.quorate.zookeeper.session.ClientCertificate;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares what the operator reports about a change of CAs with what clients can do. The members
 * present an external certificate, which shows nothing of a rotation of the operator's CA.
 */
@Tag("roll")
class CaChangesIT extends EnsembleTestBase {
  private static final SortedSet<String> HOSTS =
      CertificateHostNames.all(Ensembles.of(3).inNamespace("default").tls(true).build());

  private Map<String, String> partner;

  @BeforeAll
  void startTlsEnsemble() throws Exception {
    useCluster(RunningCluster.withOperator("ca-changes"));
    store("company", new ExternalCa("EC").issueSecret(HOSTS));
    partner =
        new ExternalCa("EC")
            .issueSecret(HOSTS, KeyFormat.PKCS8, Instant.now(), KeyPurposeId.id_kp_clientAuth);
    store("partner", partner);
    applyAndAwaitReady(
        threeVoters(
            "tls: {clients: Required, certificate: {secretName: company},"
                + " trustedCAs: [{secretName: partner}]}"));
  }

  @Test
  @Order(1)
  void everyMemberRejectsTheOldCertificateWhenTheRotationIsComplete() {
    var pods = liveMembers.uids();
    var old = clientCertificate();
    runFirstTwoSteps();
    assertThat(writeToEachMember(old)).hasSize(3).allMatch(Optional::isEmpty);
    assertThat(findProblem("CaRotation")).isPresent();

    completeRotation();

    assertThat(writeToEachMember(old)).hasSize(3).allMatch(Optional::isPresent);
    assertThat(writeToEachMember(clientCertificate())).allMatch(Optional::isEmpty);
    assertThat(findProblem("CaRotation")).isEmpty();
    assertThat(liveMembers.uids()).isEqualTo(pods);
  }

  @Test
  @Order(2)
  void rotationCompletesIfTheUserKeepsTrustingTheOldCa() {
    var old = clientCertificate();
    var members = SecretData.decodeAll(kubernetes.secrets().withName("zk-tls").get().getData());
    store(
        "partner", Map.of("ca.crt", partner.get("ca.crt") + members.get(ResourceKeys.CLIENTS_CA)));

    runFirstTwoSteps();
    completeRotation();

    assertThat(writeToEachMember(old)).hasSize(3).allMatch(Optional::isEmpty);
  }

  @Test
  @Order(3)
  void removalOfATrustedCaIsReportedAndLocksOutItsClients() throws Exception {
    var certificate =
        new ClientCertificate(
            partner.get("tls.key") + partner.get("tls.crt"), clientCertificate().trusted());
    assertThat(writeToEachMember(certificate)).hasSize(3).allMatch(Optional::isEmpty);

    store("partner", new ExternalCa("EC").issueSecret(HOSTS));

    cluster.await(() -> assertThat(writeToEachMember(certificate)).allMatch(Optional::isPresent));
    assertThat(kubernetes.v1().events().inNamespace("default").list().getItems())
        .filteredOn(event -> event.getReason().equals("TrustedCaRemoved"))
        .singleElement()
        .satisfies(event ->
            assertThat(event.getType() + " " + event.getMessage())
                .startsWith("Warning")
                .contains("Secret partner", "cannot connect"));
  }

  private void runFirstTwoSteps() {
    for (var next : List.of("starts signing certificates at", "trust in the old CA ends at")) {
      requestStep();
      cluster.await(() -> assertThat(user.message(ZK, "Encrypted")).contains(next));
    }
  }

  private void completeRotation() {
    requestStep();
    cluster.await(() -> assertThat(user.message(ZK, "Encrypted")).doesNotContain("CA rotation"));
  }

  /** A request in the same second as the previous step counts as done. */
  private void requestStep() {
    user.annotate(ZK, Labels.RENEW_AUTHORITIES, Instant.now().plusSeconds(1).toString());
  }

  private ClientCertificate clientCertificate() {
    var secret = kubernetes.secrets().withName("zk-client-tls").get();
    return ClientCertificate.ofClients(secret.getData()).orElseThrow();
  }

  /** Connects to all members simultaneously, so that none gets more time to load its files. */
  private List<Optional<String>> writeToEachMember(ClientCertificate certificate) {
    try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      var writes =
          liveMembers.pods().stream()
              .map(pod ->
                  CompletableFuture.supplyAsync(
                      () -> TlsTestClients.write(cluster, pod, certificate), executor))
              .toList();
      return writes.stream().map(CompletableFuture::join).toList();
    }
  }

  private void store(String name, Map<String, String> files) {
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .withNamespace("default")
            .withName(name)
            .endMetadata()
            .withData(SecretData.encode(files))
            .build();
    kubernetes.resource(secret).fieldManager("company").forceConflicts().serverSideApply();
  }
}
