package dev.quorate.ensemble.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.testing.ExternalCa;
import dev.quorate.testing.ExternalCa.KeyFormat;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests reading and validating TLS Secrets as users and cert-manager write them. */
@Tag("slow")
class ExternalServerCertificateTest {
  private static final SortedSet<String> HOSTS = new TreeSet<>(List.of("*.ns.svc"));

  private final Instant now = Instant.now();

  private Map<String, String> secret(KeyFormat keyFormat, Instant begin, KeyPurposeId use)
      throws Exception {
    return new TreeMap<>(new ExternalCa("EC").issueSecret(HOSTS, keyFormat, begin, use));
  }

  private Map<String, String> defaultSecret() throws Exception {
    return secret(KeyFormat.PKCS8, now, KeyPurposeId.id_kp_serverAuth);
  }

  private void assertRejected(Map<String, String> secretData, String expectedMessage) {
    assertThatThrownBy(() -> ExternalServerCertificate.read(secretData, now))
        .isInstanceOf(GeneralSecurityException.class)
        .hasMessageContaining(expectedMessage);
  }

  /** ZooKeeper reads only PKCS#8 keys; cert-manager writes other formats by default. */
  @ParameterizedTest
  @CsvSource({"RSA, TRADITIONAL", "RSA, PKCS8", "EC, TRADITIONAL", "EC, PKCS8"})
  void commonKeyFormatsAreConvertedToPkcs8(String algorithm, KeyFormat keyFormat) throws Exception {
    var secretData =
        new ExternalCa(algorithm).issueSecret(HOSTS, keyFormat, now, KeyPurposeId.id_kp_serverAuth);
    var read = ExternalServerCertificate.read(secretData, now);

    assertThat(read.pem()).startsWith("-----BEGIN PRIVATE KEY-----").contains("CERTIFICATE");
    assertThat(read.caPem()).isEqualToIgnoringNewLines(secretData.get(ResourceKeys.TLS_CA));
    assertThat(read.facts().matchesHost("zk-client.ns.svc")).isTrue();
    assertThat(read.toString()).doesNotContain("PRIVATE");
  }

  @Test
  void byteOrderMarkAndCrlfAreAccepted() throws Exception {
    var secretData = defaultSecret();
    var saved = new TreeMap<>(secretData);
    saved.replaceAll((_, text) -> "\uFEFF" + text.replace("\n", "\r\n") + "\r\n\r\n");
    assertThat(ExternalServerCertificate.read(saved, now))
        .isEqualTo(ExternalServerCertificate.read(secretData, now));
  }

  @Test
  void certificateWithWrongValidityOrKeyUsageIsRejected() throws Exception {
    var server = KeyPurposeId.id_kp_serverAuth;
    assertRejected(
        secret(KeyFormat.PKCS8, now.minus(Duration.ofDays(100)), server),
        "the certificate expired at");
    assertRejected(
        secret(KeyFormat.PKCS8, now.plus(Duration.ofDays(2)), server), "is not valid before");
    assertRejected(
        secret(KeyFormat.PKCS8, now, KeyPurposeId.id_kp_clientAuth),
        "lacks the extended key usage serverAuth");
    var enciphering =
        Extension.create(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyEncipherment));
    assertRejected(
        new ExternalCa("EC").issueSecret(HOSTS, KeyFormat.PKCS8, now, server, enciphering),
        "key usage digitalSignature");
  }

  @Test
  void mismatchedKeyChainOrCaIsRejected() throws Exception {
    var secretData = defaultSecret();
    assertRejected(
        with(secretData, ResourceKeys.TLS_KEY, defaultSecret().get(ResourceKeys.TLS_KEY)),
        "does not match the certificate");
    assertRejected(
        with(secretData, ResourceKeys.TLS_CA, defaultSecret().get(ResourceKeys.TLS_CA)),
        "has signed the last certificate");
    assertRejected(
        with(
            secretData,
            ResourceKeys.TLS_CERTIFICATE,
            secretData.get(ResourceKeys.TLS_CERTIFICATE)
                + secretData.get(ResourceKeys.TLS_CA)
                + defaultSecret().get(ResourceKeys.TLS_CA)),
        "certificate 2 is not signed by the next certificate");
  }

  @Test
  void errorNamesTheMissingOrInvalidSecretKey() throws Exception {
    for (var key :
        List.of(ResourceKeys.TLS_KEY, ResourceKeys.TLS_CERTIFICATE, ResourceKeys.TLS_CA)) {
      var secretData = defaultSecret();
      secretData.remove(key);
      assertRejected(secretData, key);
      assertRejected(with(defaultSecret(), key, "nonsense"), key);
    }
  }

  /** A template writes an empty entry if its value is not set. */
  @Test
  void emptyCaCrtFallsBackToTheChainInTlsCrt() throws Exception {
    var secretData = defaultSecret();
    secretData.put(
        ResourceKeys.TLS_CERTIFICATE,
        secretData.get(ResourceKeys.TLS_CERTIFICATE) + secretData.get(ResourceKeys.TLS_CA));
    secretData.put(ResourceKeys.TLS_CA, "");
    assertThat(ExternalServerCertificate.read(secretData, now).caPem())
        .contains("BEGIN CERTIFICATE");
  }

  @Test
  void indentedKeyIsReadAndUnsupportedKeyTypesAreRejected() throws Exception {
    var secretData = defaultSecret();
    var indented =
        with(secretData, ResourceKeys.TLS_KEY, secretData.get(ResourceKeys.TLS_KEY).indent(4));
    assertThat(ExternalServerCertificate.read(indented, now))
        .isEqualTo(ExternalServerCertificate.read(secretData, now));

    var curve = KeyPairGenerator.getInstance("EC", new BouncyCastleProvider());
    curve.initialize(new ECGenParameterSpec("secp256k1"));
    for (var kind :
        List.of(
            KeyPairGenerator.getInstance("Ed25519"),
            KeyPairGenerator.getInstance("RSASSA-PSS"),
            curve)) {
      var other = kind.generateKeyPair().getPrivate();
      assertRejected(
          with(secretData, ResourceKeys.TLS_KEY, Pem.encode(other)),
          "use a PEM-encoded RSA key, or an EC key");
    }
  }

  /** Moves all CAs to {@code ca.crt}, as some issuers do. Java does not validate the CAs there. */
  private static Map<String, String> withLeafAlone(Map<String, String> secretData)
      throws Exception {
    var chain = Pem.parseCertificates(secretData.get(ResourceKeys.TLS_CERTIFICATE));
    var intermediates = chain.stream().skip(1).map(Pem::encode).collect(Collectors.joining());
    return with(
        with(secretData, ResourceKeys.TLS_CA, intermediates + secretData.get(ResourceKeys.TLS_CA)),
        ResourceKeys.TLS_CERTIFICATE,
        Pem.encode(chain.getFirst()));
  }

  private static Extension nameConstraint(String domain) throws Exception {
    var permitted = new GeneralSubtree(new GeneralName(GeneralName.dNSName, domain));
    return Extension.create(
        Extension.nameConstraints,
        true,
        new NameConstraints(new GeneralSubtree[] {permitted}, null));
  }

  @Test
  void chainThatViolatesCaConstraintsIsRejected() throws Exception {
    var externalCa = new ExternalCa("EC");
    var later = now.plus(Duration.ofDays(30));
    var earlier = now.minus(Duration.ofDays(1));
    for (var secretData :
        List.of(
            externalCa.issueSecretViaIntermediate(HOSTS, earlier, true),
            externalCa.issueSecretViaIntermediate(HOSTS, later, false),
            externalCa.issueSecretViaIntermediate(
                HOSTS, later, true, nameConstraint("example.com")),
            new ExternalCa("EC", nameConstraint("example.com")).issueSecret(HOSTS),
            new ExternalCa("EC", earlier).issueSecretViaIntermediate(HOSTS, later, true))) {
      assertRejected(secretData, "clients reject");
      assertRejected(withLeafAlone(secretData), "clients reject");
    }
    var withoutRoot =
        with(externalCa.issueSecretViaIntermediate(HOSTS, later, false), ResourceKeys.TLS_CA, "");
    assertRejected(withoutRoot, "CN=company department: it is not a CA certificate");
  }

  @Test
  void certificateExpiresWithTheEarliestCaInItsChain() throws Exception {
    var first = now.plus(Duration.ofDays(30)).truncatedTo(ChronoUnit.SECONDS);
    var later = now.plus(Duration.ofDays(300));
    for (var secretData :
        List.of(
            new ExternalCa("EC")
                .issueSecretViaIntermediate(HOSTS, first, true, nameConstraint("svc")),
            new ExternalCa("EC", first, nameConstraint("svc"))
                .issueSecretViaIntermediate(HOSTS, later, true))) {
      assertThat(ExternalServerCertificate.read(secretData, now).facts().expiresAt())
          .isEqualTo(first);
      assertThat(ExternalServerCertificate.read(withLeafAlone(secretData), now).facts().expiresAt())
          .isEqualTo(first);
    }
  }

  @Test
  void unrelatedCaWithTheSameSubjectDoesNotExtendTheExpiry() throws Exception {
    var end = now.plus(Duration.ofDays(30)).truncatedTo(ChronoUnit.SECONDS);
    var secretData = new ExternalCa("EC", end).issueSecret(HOSTS);
    var both =
        with(
            secretData,
            ResourceKeys.TLS_CA,
            defaultSecret().get(ResourceKeys.TLS_CA) + secretData.get(ResourceKeys.TLS_CA));

    assertThat(ExternalServerCertificate.read(both, now).facts().expiresAt()).isEqualTo(end);
  }

  /** Issuers for public CAs omit {@code ca.crt}. */
  @Test
  void missingCaCrtFallsBackToTheLastCertificateOfTheChain() throws Exception {
    var secretData = defaultSecret();
    secretData.put(
        ResourceKeys.TLS_CERTIFICATE,
        secretData.get(ResourceKeys.TLS_CERTIFICATE) + secretData.get(ResourceKeys.TLS_CA));
    var caPem = secretData.remove(ResourceKeys.TLS_CA);
    assertThat(ExternalServerCertificate.read(secretData, now).caPem())
        .isEqualToIgnoringNewLines(caPem);
  }

  /** Java accepts an intermediate CA as a trust anchor, but OpenSSL also requires the root. */
  @Test
  void missingRootCaIsDetected() throws Exception {
    var secretData =
        new ExternalCa("EC").issueSecretViaIntermediate(HOSTS, now.plus(Duration.ofDays(30)), true);
    assertThat(
            ExternalServerCertificate.read(secretData, now)
                .assessClientTrust(Map.of(), now)
                .hasRootCa())
        .isTrue();

    secretData.remove(ResourceKeys.TLS_CA);
    var without = ExternalServerCertificate.read(secretData, now);
    assertThat(without.assessClientTrust(Map.of(), now).hasRootCa()).isFalse();
    assertThat(without.caPem()).as("as before").contains("BEGIN CERTIFICATE");
  }

  private static Map<String, String> with(Map<String, String> secretData, String key, String text) {
    var changed = new TreeMap<>(secretData);
    changed.put(key, text);
    return changed;
  }
}
