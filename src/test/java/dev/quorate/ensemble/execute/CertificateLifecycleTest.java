package dev.quorate.ensemble.execute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.TlsMetrics;
import dev.quorate.ensemble.certificate.CertificateReader;
import dev.quorate.ensemble.certificate.EnsembleCas;
import dev.quorate.ensemble.desired.CertificateHostNames;
import dev.quorate.ensemble.observe.TlsObservations;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.planner.PlannerFixture;
import dev.quorate.ensemble.state.CaFacts.RotationStep;
import dev.quorate.ensemble.state.TlsFacts;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.CertificateSource;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.TlsSettings;
import dev.quorate.testing.ApiServerTestBase;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ExternalCa;
import dev.quorate.testing.ExternalCa.KeyFormat;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.TlsSecrets;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Observes, plans and writes real certificates over months, so that a write happens only if the
 * planner notices that it is needed.
 */
@Tag("slow")
class CertificateLifecycleTest extends ApiServerTestBase {
  private static final int MAX_RECONCILIATIONS = 6;

  private Ensemble ensemble = ensemble(Optional.empty());
  private final SortedSet<String> hosts = CertificateHostNames.all(ensemble);
  private Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private ExternalCa company;
  private Plan plan;

  private static Ensemble ensemble(Optional<Instant> requestedAt) {
    var source = Optional.of(new CertificateSource("company", Optional.empty()));
    var names = new TreeSet<>(List.of("zk.example.com"));
    return Ensembles.of(3)
        .tls(new TlsSettings(false, names, source, false, TlsMetrics.PLAINTEXT))
        .renewCasAt(requestedAt)
        .inNamespace("default")
        .build();
  }

  @BeforeEach
  void createCompanyCa() throws Exception {
    company = new ExternalCa("EC");
  }

  @Test
  void newCaWaitsForApplicationsRightAfterARotationOfTheOperatorsCa() throws Exception {
    var first = provide(issue(company));
    passDays(10);
    rotateOperatorCa();
    provide(issue(new ExternalCa("EC")));
    assertPresented(first);
    assertThat(blockers()).contains("ChangingAuthorities");
  }

  @Test
  void requestWithAFractionOfASecondStartsOnlyOneStep() throws Exception {
    provide(issue(company));
    requestStepAfter(Duration.ofMillis(60_200));
    assertThat(TlsObservations.read(ensemble, client, now).cas().orElseThrow().step())
        .isEqualTo(RotationStep.INTRODUCED);
  }

  @Test
  void rewriteOfTheMembersSecretKeepsTheDeadlineOfEachRotationStep() throws Exception {
    provide(issue(company));
    requestStepAfter(Duration.ofMinutes(10));
    for (var step : List.of(RotationStep.INTRODUCED, RotationStep.REPLACED)) {
      passDays(29);
      client.secrets().withName("zk-tls").delete();
      reconcile();
      assertThat(rotationStep()).isEqualTo(step);
      passDays(1);
      assertThat(rotationStep()).isNotEqualTo(step);
    }
    assertThat(rotationStep()).isEqualTo(RotationStep.SETTLED);
  }

  @Test
  void rotationThatAnEarlierReleaseBeganKeepsItsDeadline() throws Exception {
    provide(issue(company));
    requestStepAfter(Duration.ofMinutes(10));
    var records = List.of(RecordKeys.STEP_PUBLISHED_AT, RecordKeys.REMOVED_CLIENT_CA);
    client.secrets().withName("zk-ca").accept(cas -> records.forEach(cas.getData()::remove));
    passDays(29);
    var members = secret("zk-tls");
    provide(issue(new ExternalCa("EC")));
    assertThat(secret("zk-tls").get(ResourceKeys.MEMBER_PEM))
        .isNotEqualTo(members.get(ResourceKeys.MEMBER_PEM));
    assertThat(rotationStep()).isEqualTo(RotationStep.INTRODUCED);
    passDays(1);
    assertThat(rotationStep()).isEqualTo(RotationStep.REPLACED);
  }

  /** The operator may stop between its writes, and applications must still get 30 days. */
  @Test
  void gracePeriodStartsWhenApplicationsGetTheStep() throws Exception {
    provide(issue(company));
    store("zk-ca", EnsembleCas.read(secret("zk-ca")).advanceRotation(inDays(1)).toSecretData());
    passDays(40);
    passDays(29);
    assertThat(rotationStep()).isEqualTo(RotationStep.INTRODUCED);
  }

  @Test
  void restoredCaSecretFromTheEndOfARotationIsCompletedAgain() throws Exception {
    provide(issue(company));
    rotateOperatorCa();
    var backup = new TreeMap<>(secret("zk-ca"));
    backup.put(RecordKeys.REMOVED_CLIENT_CA, "CN=old");
    client.secrets().withName("zk-ca").delete();
    store("zk-ca", backup);
    reconcile();
    assertThat(rotationStep()).isEqualTo(RotationStep.SETTLED);
  }

  private RotationStep rotationStep() {
    return TlsObservations.read(ensemble, client, now).cas().orElseThrow().step();
  }

  /** The CA issuer of cert-manager signs certificates that outlive their CA. */
  @Test
  void certificateExpiresWithItsRoot() throws Exception {
    provide(issue(new ExternalCa("EC", inDays(20))));
    passDays(20);
    assertOperatorCertificatePresented();
  }

  @Test
  void switchToANewCaDoesNotWaitBeyondTheExpiryOfTheOldRoot() throws Exception {
    var expiry = inDays(20);
    provide(issue(new ExternalCa("EC", expiry)));
    passDays(18);
    var next = provide(issue(company));
    assertThat(blockers()).contains("serve it from " + expiry.minusSeconds(300));
    passDays(2);
    assertPresented(next);
  }

  @Test
  void renewedRootKeepsTheCertificateInUse() throws Exception {
    var root = new ExternalCa("EC", inDays(20));
    var files = provide(issue(root));
    files.put("ca.crt", root.certify(root, inDays(500)));
    provide(files);
    passDays(21);
    assertPresented(files);
  }

  @Test
  void renewedIntermediateReachesMembersWithoutANewServerCertificate() throws Exception {
    var department = new ExternalCa("EC");
    var files = issue(department);
    var leaf = files.get("tls.crt");
    files.put("ca.crt", issue(company).get("ca.crt"));
    for (int days : List.of(20, 500)) {
      files.put("tls.crt", leaf + company.certify(department, inDays(days)));
      assertPresented(provide(files));
    }
  }

  @Test
  void lateRenewalIsPresentedAtOnceEveryTime() throws Exception {
    provide(issueForOneDay(new ExternalCa("EC")));
    now = now.plus(Duration.ofHours(12));
    provide(issueForOneDay(company));
    now = now.plus(Duration.ofHours(12));
    reconcile();
    for (int i = 0; i < 2; i++) {
      passDays(2);
      assertOperatorCertificatePresented();
      assertPresented(provide(issueForOneDay(company)));
    }
  }

  @Test
  void olderCopyOfTheClientSecretIsReplaced() throws Exception {
    provide(issue(company));
    var backup = secret("zk-client-tls");
    rotateOperatorCa();
    var trusted = secret("zk-client-tls").get("ca.crt");
    store("zk-client-tls", backup);
    reconcile();
    assertThat(secret("zk-client-tls").get("ca.crt")).isEqualTo(trusted);
    assertThat(secret("zk-client-tls").get("tls.crt")).isNotEqualTo(backup.get("tls.crt"));
  }

  /** Curator connects to the host names of the dynamic configuration. */
  @Test
  void certificateWithoutThePodNamesDoesNotReplaceOneThatHasThem() throws Exception {
    var first = provide(issue(company));
    hosts.removeIf(host -> host.contains("zk-members"));
    provide(issue(company));
    assertPresented(first);
    assertThat(blockers()).contains("CertificateInvalid", "zk-0.zk-members.default.svc");
  }

  @Test
  void renewalWithoutTheShortNameIsServedOnlyOnRequest() throws Exception {
    var first = provide(issue(company));
    hosts.remove("zk-client");
    var renewed = provide(issue(company));
    assertPresented(first);
    assertThat(blockers()).contains("CertificateInvalid", "not valid for zk-client;");
    rotateOperatorCa();
    assertPresented(first);
    client.secrets().withName("zk-tls").delete();
    assertPresented(provide(renewed));
  }

  @Test
  void certificateThatNeverHadTheShortNameIsRenewed() throws Exception {
    hosts.remove("zk-client");
    provide(issue(company));
    assertPresented(provide(issue(company)));
    assertThat(blockers()).doesNotContain("zk-client");
  }

  @Test
  void certificateThatNeverHadThePodNamesIsRenewedWithAWarning() throws Exception {
    hosts.removeIf(host -> host.contains("zk-members"));
    provide(issue(company));
    assertPresented(provide(issue(company)));
    assertThat(blockers()).contains("SpecWarning", "zk-0.zk-members.default.svc");
  }

  /** A client that cannot reconnect has no session, so the change would not wait for it. */
  @Test
  void certificatesStayWhileTlsIsBeingDisabled() throws Exception {
    var files = provide(issue(company));
    ensemble = Ensembles.of(3).inNamespace("default").build();
    passDays(1);
    assertPresented(files);
    assertThat(plan.actions().toString()).contains("KeyToPath(key=" + ResourceKeys.SERVER_PEM);
    passDays(90);
    assertOperatorCertificatePresented();
    assertThat(CertificateReader.read(presented()).dnsNames()).contains("zk.example.com");
  }

  /** A new member certificate would cancel a request for the next step of a CA rotation. */
  @Test
  void trustStoreIsAddedToTheSecretOfAnEarlierReleaseWithoutReissuingAnything() throws Exception {
    provide(issue(company));
    var members = secret("zk-tls");
    var clients = secret("zk-client-tls");
    assertThat(clients).containsKey(ResourceKeys.TRUST_STORE);
    client
        .secrets()
        .withName("zk-client-tls")
        .accept(earlier -> earlier.getData().remove(ResourceKeys.TRUST_STORE));

    passDays(1);

    assertThat(secret("zk-client-tls")).isEqualTo(clients);
    assertThat(secret("zk-tls")).isEqualTo(members);
  }

  @Test
  void noticeOfANewCaNamesWhatARestartDoesNotFix() throws Exception {
    provide(issue(company));
    passDays(1);
    var sameName = new ExternalCa("EC");
    assertThat(TlsObservations.read(ensemble, client, now).clientSecret())
        .isEqualTo(new TlsFacts.ClientSecret(true, false));
    provide(issue(sameName));
    assertThat(blockers()).contains("ca.p12").doesNotContain("zk-client,");
    hosts.remove("zk-client");
    provide(issue(sameName));
    assertThat(blockers()).contains("not valid for zk-client,");
  }

  @Test
  void newCaWithoutTheShortNameWaitsForARequestOrTheExpiry() throws Exception {
    var first = provide(issue(company));
    passDays(1);
    hosts.remove("zk-client");
    var next = provide(issue(new ExternalCa("EC")));
    passDays(31);
    assertPresented(first);
    assertThat(blockers()).contains("serve it from " + inDays(58).minusSeconds(300));
    requestStepAfter(Duration.ofMinutes(10));
    assertPresented(next);
  }

  @Test
  void operatorCertificateStaysIfItsReplacementLacksTheShortName() throws Exception {
    provide(Map.of("tls.crt", ""));
    passDays(1);
    hosts.remove("zk-client");
    provide(issue(company));
    passDays(31);
    assertOperatorCertificatePresented();
    assertThat(blockers()).contains("only on request", "not valid for zk-client,");
  }

  @Test
  void renewalThatWaitsForApplicationsIsNotReportedAsMissing() throws Exception {
    provide(issue(company));
    passDays(70);
    assertThat(blockers()).contains("store a renewed certificate");
    provide(issue(new ExternalCa("EC")));
    assertThat(blockers())
        .contains("CertificateExpiring", "its replacement has a new CA")
        .doesNotContain("store a renewed certificate");
  }

  /** Vault returns only its intermediate CA unless the root was imported. */
  @Test
  void operatorCertificateStaysUntilApplicationsHaveTheRootCa() throws Exception {
    provide(Map.of("tls.crt", ""));
    passDays(1);
    var files = company.issueSecretViaIntermediate(hosts, inDays(500), true);
    var root = files.remove("ca.crt");
    provide(files);
    passDays(31);
    assertOperatorCertificatePresented();
    assertThat(blockers()).contains("only on request", "lacks the root CA");
    files.put("ca.crt", root);
    provide(files);
    assertOperatorCertificatePresented();
    passDays(31);
    assertPresented(files);
  }

  @Test
  void certificateWithoutItsRootIsPresentedOnRequest() throws Exception {
    provide(Map.of("tls.crt", ""));
    passDays(1);
    var files = company.issueSecretViaIntermediate(hosts, inDays(500), true);
    files.remove("ca.crt");
    provide(files);
    requestStepAfter(Duration.ofMinutes(10));
    assertPresented(files);
  }

  @Test
  void lostCaIsReportedWithTheFirstExpiryAndDoesNotBlameTheIssuer() throws Exception {
    var expiry = inDays(90).toString();
    provide(issue(company));
    client.secrets().withName("zk-ca").delete();
    reconcile();
    assertThat(blockers()).contains("zk-ca", expiry);
    passDays(70);
    provide(issue(company));
    assertThat(blockers())
        .contains("CertificatesLost", expiry)
        .doesNotContain("store a renewed certificate");
  }

  private Map<String, String> issue(ExternalCa ca) throws Exception {
    return ca.issueSecret(hosts, KeyFormat.PKCS8, now, KeyPurposeId.id_kp_serverAuth);
  }

  private Map<String, String> issueForOneDay(ExternalCa ca) throws Exception {
    return ca.issueSecret(hosts, KeyFormat.PKCS8, inDays(-89), KeyPurposeId.id_kp_serverAuth);
  }

  private Map<String, String> provide(Map<String, String> files) {
    store("company", files);
    reconcile();
    return files;
  }

  private Instant inDays(int days) {
    return now.plus(Duration.ofDays(days));
  }

  private void passDays(int days) {
    now = inDays(days);
    reconcile();
  }

  private void rotateOperatorCa() {
    for (int i = 0; i < 3; i++) {
      requestStepAfter(Duration.ofMinutes(10));
    }
  }

  private void requestStepAfter(Duration delay) {
    now = now.plus(delay);
    ensemble = ensemble(Optional.of(now));
    reconcile();
  }

  private void reconcile() {
    var writer =
        new CertificateWriter(
            ensemble, name -> Optional.ofNullable(client.secrets().withName(name).get()), client);
    for (int i = 0; i < MAX_RECONCILIATIONS; i++) {
      var states =
          TlsSecrets.addTo(ObservedStates.healthy(3).tls(TlsStage.REQUIRED), ensemble)
              .certificates(TlsObservations.read(ensemble, client, now))
              .at(now);
      plan = new PlannerFixture().plan(ensemble, states);
      if (plan.actions().contains(new Action.CreateCertificates())) {
        writer.write(CertificateWriter::createCertificates, now);
      } else if (plan.actions().contains(new Action.AdvanceCaRotation())) {
        writer.write(CertificateWriter::advanceCaRotation, now);
      } else {
        return;
      }
    }
    throw new AssertionError("the operator keeps writing certificates");
  }

  private String blockers() {
    return plan.blockers().toString();
  }

  private Map<String, String> secret(String name) {
    return SecretData.decodeAll(client.secrets().withName(name).get().getData());
  }

  private void store(String name, Map<String, String> data) {
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .withName(name)
            .endMetadata()
            .withData(SecretData.encode(data))
            .build();
    client.resource(secret).forceConflicts().serverSideApply();
  }

  private String presented() {
    return secret("zk-tls").get(ResourceKeys.SERVER_PEM);
  }

  private void assertPresented(Map<String, String> files) {
    assertThat(presented()).endsWith(files.get("tls.crt"));
  }

  private void assertOperatorCertificatePresented() {
    assertThat(CertificateReader.read(presented()).issuer()).contains("ZooKeeper members");
  }
}
