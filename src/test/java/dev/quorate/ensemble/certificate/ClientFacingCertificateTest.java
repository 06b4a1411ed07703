package dev.quorate.ensemble.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.TlsMetrics;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.spec.CertificateSource;
import dev.quorate.model.spec.TlsSettings;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ExternalCa;
import dev.quorate.testing.ExternalCa.KeyFormat;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which certificate clients see while an external certificate is renewed, expires or gets a
 * new CA.
 */
@Tag("slow")
class ClientFacingCertificateTest {
  private static final SortedSet<String> HOSTS = new TreeSet<>(List.of("*.ns.svc"));
  private static final Duration MONTH = Duration.ofDays(30);

  private final Instant tlsEnabledAt = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private final EnsembleCas cas = EnsembleCas.create(tlsEnabledAt);
  private Map<String, String> memberSecret = new TreeMap<>();
  private Map<String, String> externalSecret = Map.of();
  private Instant now = tlsEnabledAt;
  private Optional<Instant> switchRequestedAt = Optional.empty();

  @BeforeEach
  void startWithOperatorCertificates() throws Exception {
    reconcile();
    now = now.plus(Duration.ofDays(1));
  }

  /** Updates the members' Secret from the current Secrets, as the operator does. */
  private void reconcile() throws GeneralSecurityException {
    var source = new CertificateSource("company", Optional.empty());
    var tls =
        new TlsSettings(
            true, Collections.emptySortedSet(), Optional.of(source), false, TlsMetrics.PLAINTEXT);
    var texts = new TreeMap<>(cas.issueForMembers(HOSTS, now));
    var external = readExternal();
    var keys =
        external.isPresent()
            ? ClientFacingCertificate.withExternal(
                memberSecret,
                Ensembles.of(3).tls(tls).renewCasAt(switchRequestedAt).build(),
                external.get(),
                tlsEnabledAt,
                now)
            : ClientFacingCertificate.withCurrent(memberSecret, now);
    texts.putAll(keys.toSecretData(texts));
    memberSecret = texts;
  }

  private Optional<ExternalServerCertificate> readExternal() {
    try {
      return Optional.of(ExternalServerCertificate.read(externalSecret, now));
    } catch (GeneralSecurityException _) {
      return Optional.empty();
    }
  }

  private void issue(ExternalCa ca) throws Exception {
    externalSecret = ca.issueSecret(HOSTS, KeyFormat.PKCS8, now, KeyPurposeId.id_kp_serverAuth);
  }

  private boolean presentsOperatorCertificate() {
    return memberSecret
        .get(ResourceKeys.SERVER_PEM)
        .equals(memberSecret.get(ResourceKeys.MEMBER_PEM));
  }

  private boolean presentsExternalCertificate() {
    return memberSecret
        .get(ResourceKeys.SERVER_PEM)
        .endsWith(externalSecret.get(ResourceKeys.TLS_CERTIFICATE));
  }

  /** Returns the CAs that an application trusts if it starts at this time. */
  private String publishedCas() {
    return memberSecret.get(ResourceKeys.MEMBERS_CA) + memberSecret.get(ResourceKeys.SERVER_CA);
  }

  private boolean isAcceptedBy(String trusted) throws GeneralSecurityException {
    try {
      new CertificateChain(Pem.parseCertificates(memberSecret.get(ResourceKeys.SERVER_PEM)))
          .validate(Pem.parseCertificates(trusted), now);
      return true;
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  private void switchToExternal(ExternalCa ca) throws Exception {
    issue(ca);
    reconcile();
    now = now.plus(MONTH);
    reconcile();
    assertThat(presentsExternalCertificate()).isTrue();
  }

  @Test
  void operatorCertificateIsPresentedOnlyWhileTheExternalOneIsExpiring() throws Exception {
    var ca = new ExternalCa("EC");
    switchToExternal(ca);
    var running = publishedCas();

    now = now.plus(Duration.ofDays(60)).minusSeconds(60);
    reconcile();
    assertThat(presentsOperatorCertificate()).isTrue();
    assertThat(isAcceptedBy(running)).isTrue();

    issue(ca);
    reconcile();
    assertThat(presentsExternalCertificate()).isTrue();
    assertThat(isAcceptedBy(running)).isTrue();
  }

  @Test
  void deletedSecretKeepsTheCurrentCertificate() throws Exception {
    switchToExternal(new ExternalCa("EC"));
    var presented = memberSecret.get(ResourceKeys.SERVER_PEM);
    externalSecret = Map.of();
    reconcile();
    assertThat(memberSecret).containsEntry(ResourceKeys.SERVER_PEM, presented);
  }

  @Test
  void caIsPublishedBeforeItsCertificateIsPresented() throws Exception {
    var running = publishedCas();
    switchToExternal(new ExternalCa("EC"));
    assertThat(isAcceptedBy(running)).as("it had a month").isFalse();
    running = publishedCas();

    issue(new ExternalCa("EC"));
    reconcile();
    assertThat(isAcceptedBy(running)).isTrue();
    assertThat(publishedCas()).contains(externalSecret.get(ResourceKeys.TLS_CA).strip());

    switchRequestedAt = Optional.of(now.plusSeconds(1));
    now = now.plusSeconds(2);
    reconcile();
    assertThat(presentsExternalCertificate()).as("the user requested it").isTrue();
  }

  /** If the next root is added to {@code ca.crt} early enough, the switch does not wait. */
  @Test
  void certificateOfAPublishedCaIsPresentedImmediately() throws Exception {
    var next = new ExternalCa("EC");
    issue(new ExternalCa("EC"));
    var both = new TreeMap<>(externalSecret);
    both.merge(
        ResourceKeys.TLS_CA, next.issueSecret(HOSTS).get(ResourceKeys.TLS_CA), String::concat);
    externalSecret = both;
    reconcile();
    now = now.plus(MONTH);
    issue(next);
    reconcile();
    assertThat(presentsExternalCertificate()).isTrue();
  }

  /** The issuer may need some minutes, and no application has to be restarted that early. */
  @Test
  void newEnsemblePresentsTheExternalCertificateImmediately() throws Exception {
    now = tlsEnabledAt.plus(Duration.ofMinutes(20));
    issue(new ExternalCa("RSA"));
    reconcile();
    assertThat(presentsExternalCertificate()).isTrue();
  }

  /** All CAs in this test have the same subject. */
  @Test
  void currentCaComesFirstForOpenSslAndLastForZooKeeper() throws Exception {
    switchToExternal(new ExternalCa("EC"));
    var current = externalSecret.get(ResourceKeys.TLS_CA);
    issue(new ExternalCa("EC"));
    reconcile();
    var next = externalSecret.get(ResourceKeys.TLS_CA);
    var files =
        cas.issueForClient("client", Map.of(), memberSecret.get(ResourceKeys.SERVER_CA), now);
    assertThat(files.get(ResourceKeys.TLS_CA)).endsWith(current + next);
    assertThat(files.get(ResourceKeys.MEMBERS_CA)).startsWith(next + current);
  }

  /**
   * A client that read its Secret within the last month always accepts the certificate, unless the
   * external CA is changed just before the certificate expires.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void clientsStartedWithinTheLastMonthAlwaysTrustTheCertificate(long seed) throws Exception {
    var random = new Random(Long.getLong("quorate.seed", seed));
    var ca = new ExternalCa("EC");
    var running = new ArrayList<Map.Entry<Instant, String>>();
    var renewed = now;
    issue(ca);
    for (int step = 0; step < 120; step++) {
      now = now.plus(Duration.ofDays(random.nextInt(1, 8)));
      var age = Duration.between(renewed, now).toDays();
      if (age > 90 || (age > 50 && age < 60 && random.nextBoolean())) {
        ca = random.nextInt(3) == 0 ? new ExternalCa("EC") : ca;
        issue(ca);
        renewed = now;
      }
      reconcile();
      running.add(Map.entry(now, publishedCas()));
      var month = now.minus(MONTH);
      running.removeIf(one -> one.getKey().isBefore(month));
      for (var one : running) {
        assertThat(isAcceptedBy(one.getValue())).as("%s, started %s", now, one.getKey()).isTrue();
      }
    }
  }
}
