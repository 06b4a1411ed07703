package dev.quorate.ensemble.execute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.api.TlsMetrics;
import dev.quorate.ensemble.certificate.CertificateReader;
import dev.quorate.ensemble.certificate.EnsembleCas;
import dev.quorate.ensemble.desired.CertificateHostNames;
import dev.quorate.ensemble.desired.CertificateSecrets;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.ensemble.state.CaFacts;
import dev.quorate.ensemble.state.CertificateFacts;
import dev.quorate.local.api.rest.FaultInjector;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.spec.CertificateSource;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.TlsSettings;
import dev.quorate.testing.ApiServerTestBase;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ExternalCa;
import dev.quorate.testing.ObservedStates;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests writing the TLS Secrets, mainly when the cache differs from the API server. */
class CertificateWriterTest extends ApiServerTestBase {
  private static final Ensemble ENSEMBLE = Ensembles.of(3).inNamespace("default").tls(true).build();
  private static final Ensemble MEMBERS_ONLY =
      Ensembles.of(3).inNamespace("default").memberTls().build();
  private static final Instant NOW = ObservedStates.NOW;

  private Secret secret(String name) {
    return client.secrets().withName(name).get();
  }

  private static Secret caSecret(EnsembleCas keys) {
    return CertificateSecrets.caSecret(ENSEMBLE, keys.toSecretData());
  }

  private CertificateWriter writer(Map<String, ? extends HasMetadata> cached) {
    return new CertificateWriter(ENSEMBLE, name -> Optional.ofNullable(cached.get(name)), client);
  }

  /** Running members would not trust a member with a certificate from a different CA. */
  @Test
  void caKeysThatWereJustDeletedAreNotRegenerated() {
    var result =
        writer(Map.of("zk-ca", caSecret(EnsembleCas.create(NOW))))
            .write(CertificateWriter::createCertificates, NOW);

    assertThat(result).isInstanceOf(WriteResult.Failed.class);
    assertThat(secret("zk-ca")).isNull();
    assertThat(secret("zk-tls")).isNull();
  }

  /** No application has an earlier CA, so a provided certificate is not a change of CA. */
  @Test
  void firstSpecTlsOfAnOldEnsemblePublishesItsCasAndShortensTheCertificate() throws Exception {
    liveWriter(MEMBERS_ONLY).createCertificates(NOW);
    assertThat(memberCertificate().expiresAt()).isEqualTo(cas().expiresAt());
    assertThat(secret("zk-client-tls")).isNull();

    var later = NOW.plus(Duration.ofDays(100));
    liveWriter(ENSEMBLE).createCertificates(later);

    assertThat(cas().createdAt()).isEqualTo(later);
    assertThat(cas().isForMembersOnly()).isFalse();
    assertThat(memberCertificate().expiresAt()).isEqualTo(later.plus(Duration.ofDays(365)));
  }

  @Test
  void interruptedReplacementOfLostCasIsRepeated() throws Exception {
    liveWriter(MEMBERS_ONLY).createCertificates(NOW);
    client.secrets().withName("zk-ca").delete();
    var writes = new AtomicInteger();
    var crash = new FaultInjector.Fault.Reject(403, "Forbidden", "the operator has crashed");
    try (var _ =
        server
            .faultInjector()
            .inject(r -> !r.verb().equals("get") && writes.getAndIncrement() > 0, crash)) {
      assertThatThrownBy(() -> liveWriter(MEMBERS_ONLY).createCertificates(NOW.plusSeconds(1)))
          .hasMessageContaining("crashed");
    }

    liveWriter(MEMBERS_ONLY).createCertificates(NOW.plusSeconds(2));

    assertThat(memberCertificate().issuer()).isEqualTo(cas().signingCa());
  }

  private CertificateWriter liveWriter(Ensemble ensemble) {
    return new CertificateWriter(ensemble, name -> Optional.ofNullable(secret(name)), client);
  }

  private CaFacts cas() throws GeneralSecurityException {
    return EnsembleCas.read(SecretData.decodeAll(secret("zk-ca").getData())).toFacts();
  }

  private CertificateFacts memberCertificate() {
    return CertificateReader.read(
        SecretData.decode(secret("zk-tls").getData(), ResourceKeys.MEMBER_PEM).orElseThrow());
  }

  /** The previous CA may no longer be trusted. */
  @Test
  void certificatesAreSignedByTheLiveCaAndNotTheCachedOne() {
    var current = EnsembleCas.create(NOW.plusSeconds(60));
    client.resource(caSecret(current)).create();

    writer(Map.of("zk-ca", caSecret(EnsembleCas.create(NOW))))
        .write(CertificateWriter::createCertificates, NOW);

    var certificate =
        SecretData.decode(secret("zk-tls").getData(), ResourceKeys.MEMBER_PEM).orElseThrow();
    assertThat(CertificateReader.read(certificate).issuer())
        .isEqualTo(current.toFacts().signingCa());
  }

  /** Two operators, or one with a stale cache, must advance the rotation by only one step. */
  @Test
  void caRotationStepIsPerformedOnlyOnce() {
    var first = client.resource(caSecret(EnsembleCas.create(NOW))).create();
    var writer = writer(Map.of("zk-ca", first));
    writer.write(CertificateWriter::advanceCaRotation, NOW);
    var after = secret("zk-ca").getData();

    assertThatThrownBy(() -> writer.write(CertificateWriter::advanceCaRotation, NOW.plusSeconds(1)))
        .hasMessageContaining("409");
    assertThat(secret("zk-ca").getData()).isEqualTo(after);
  }

  /** When Java reads PEM, it keeps only the last CA with each subject name. */
  @Test
  void twoCasWithTheSameNameAreWrittenToATrustStore() throws Exception {
    var source = new CertificateSource("company", Optional.empty());
    var ensemble =
        Ensembles.of(3)
            .inNamespace("default")
            .tls(
                new TlsSettings(
                    true,
                    Collections.emptySortedSet(),
                    Optional.of(source),
                    false,
                    TlsMetrics.PLAINTEXT))
            .build();
    var hosts = new TreeSet<>(CertificateHostNames.all(ensemble));
    var certificate = new TreeMap<>(new ExternalCa("EC").issueSecret(hosts));
    writeWithExternalCertificate(ensemble, certificate);
    int before = trustStoreSize();

    certificate.merge(
        ResourceKeys.TLS_CA,
        new ExternalCa("EC").issueSecret(hosts).get(ResourceKeys.TLS_CA),
        String::concat);
    writeWithExternalCertificate(ensemble, certificate);
    assertThat(trustStoreSize()).isEqualTo(before + 1);
  }

  private int trustStoreSize() throws Exception {
    var encoded = secret("zk-client-tls").getData().get(ResourceKeys.TRUST_STORE);
    var store = KeyStore.getInstance("PKCS12");
    store.load(new ByteArrayInputStream(Base64.getDecoder().decode(encoded)), null);
    return store.size();
  }

  private void writeWithExternalCertificate(Ensemble ensemble, Map<String, String> certificate) {
    var company = new SecretBuilder().withData(SecretData.encode(certificate)).build();
    new CertificateWriter(
            ensemble,
            name ->
                name.equals("company") ? Optional.of(company) : Optional.ofNullable(secret(name)),
            client)
        .write(CertificateWriter::createCertificates, Instant.now());
  }
}
