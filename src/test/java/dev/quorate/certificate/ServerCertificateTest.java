package dev.quorate.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.model.Keys;
import dev.quorate.testing.CompanyAuthority;
import dev.quorate.testing.CompanyAuthority.Form;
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

/** Secrets as people and cert-manager write them, and what is wrong with others. */
@Tag("slow")
class ServerCertificateTest {
  private static final SortedSet<String> HOSTS = new TreeSet<>(List.of("*.ns.svc"));

  private final Instant now = Instant.now();

  private Map<String, String> secret(Form form, Instant begin, KeyPurposeId use) throws Exception {
    return new TreeMap<>(new CompanyAuthority("EC").secret(HOSTS, form, begin, use));
  }

  private Map<String, String> usual() throws Exception {
    return secret(Form.PKCS8, now, KeyPurposeId.id_kp_serverAuth);
  }

  private void assertRefused(Map<String, String> texts, String why) {
    assertThatThrownBy(() -> ServerCertificate.read(texts, now))
        .isInstanceOf(GeneralSecurityException.class)
        .hasMessageContaining(why);
  }

  /** ZooKeeper reads keys in PKCS#8 only; cert-manager writes others by default. */
  @ParameterizedTest
  @CsvSource({"RSA, TRADITIONAL", "RSA, PKCS8", "EC, TRADITIONAL", "EC, PKCS8"})
  void everyUsualKeyIsConverted(String algorithm, Form form) throws Exception {
    var texts =
        new CompanyAuthority(algorithm).secret(HOSTS, form, now, KeyPurposeId.id_kp_serverAuth);
    var read = ServerCertificate.read(texts, now);

    assertThat(read.pem()).startsWith("-----BEGIN PRIVATE KEY-----").contains("CERTIFICATE");
    assertThat(read.authorities()).isEqualToIgnoringNewLines(texts.get(Keys.TLS_CA));
    assertThat(read.facts().isFor("zk-client.ns.svc")).isTrue();
    assertThat(read.toString()).doesNotContain("PRIVATE");
  }

  @Test
  void aSecretAsWindowsSavesItIsTheSame() throws Exception {
    var texts = usual();
    var saved = new TreeMap<>(texts);
    saved.replaceAll((_, text) -> "\uFEFF" + text.replace("\n", "\r\n") + "\r\n\r\n");
    assertThat(ServerCertificate.read(saved, now)).isEqualTo(ServerCertificate.read(texts, now));
  }

  @Test
  void whatMembersOrClientsCouldNotUseIsRefused() throws Exception {
    var server = KeyPurposeId.id_kp_serverAuth;
    assertRefused(secret(Form.PKCS8, now.minus(Duration.ofDays(100)), server), "was valid until");
    assertRefused(secret(Form.PKCS8, now.plus(Duration.ofDays(2)), server), "valid only from");
    assertRefused(
        secret(Form.PKCS8, now, KeyPurposeId.id_kp_clientAuth), "is not made for servers");
    var enciphering =
        Extension.create(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyEncipherment));
    assertRefused(
        new CompanyAuthority("EC").secret(HOSTS, Form.PKCS8, now, server, enciphering),
        "key usage digitalSignature");
  }

  @Test
  void partsThatDoNotBelongTogetherAreRefused() throws Exception {
    var texts = usual();
    assertRefused(with(texts, Keys.TLS_KEY, usual().get(Keys.TLS_KEY)), "does not belong to");
    assertRefused(with(texts, Keys.TLS_CA, usual().get(Keys.TLS_CA)), "has signed the last one");
    assertRefused(
        with(
            texts,
            Keys.TLS_CERTIFICATE,
            texts.get(Keys.TLS_CERTIFICATE) + texts.get(Keys.TLS_CA) + usual().get(Keys.TLS_CA)),
        "certificate 2 is not signed by the next one");
  }

  @Test
  void whatIsMissingIsNamed() throws Exception {
    for (var key : List.of(Keys.TLS_KEY, Keys.TLS_CERTIFICATE, Keys.TLS_CA)) {
      var texts = usual();
      texts.remove(key);
      assertRefused(texts, key);
      assertRefused(with(usual(), key, "nonsense"), key);
    }
  }

  /** As a template writes it from a value that nobody has set. */
  @Test
  void anEmptyAuthorityIsNone() throws Exception {
    var texts = usual();
    texts.put(Keys.TLS_CERTIFICATE, texts.get(Keys.TLS_CERTIFICATE) + texts.get(Keys.TLS_CA));
    texts.put(Keys.TLS_CA, "");
    assertThat(ServerCertificate.read(texts, now).authorities()).contains("BEGIN CERTIFICATE");
  }

  @Test
  void aKeyThatWasIndentedIsReadAndOneOfAnotherKindIsNamed() throws Exception {
    var texts = usual();
    var indented = with(texts, Keys.TLS_KEY, texts.get(Keys.TLS_KEY).indent(4));
    assertThat(ServerCertificate.read(indented, now)).isEqualTo(ServerCertificate.read(texts, now));

    var curve = KeyPairGenerator.getInstance("EC", new BouncyCastleProvider());
    curve.initialize(new ECGenParameterSpec("secp256k1"));
    for (var kind :
        List.of(
            KeyPairGenerator.getInstance("Ed25519"),
            KeyPairGenerator.getInstance("RSASSA-PSS"),
            curve)) {
      var other = kind.generateKeyPair().getPrivate();
      assertRefused(with(texts, Keys.TLS_KEY, Pem.of(other)), "use an RSA key, or an EC key");
    }
  }

  /** As some write it: with all authorities in ca.crt, where Java looks at none of them closely. */
  private static Map<String, String> withLeafAlone(Map<String, String> texts) throws Exception {
    var chain = Pem.certificates(texts.get(Keys.TLS_CERTIFICATE));
    var between = chain.stream().skip(1).map(Pem::of).collect(Collectors.joining());
    return with(
        with(texts, Keys.TLS_CA, between + texts.get(Keys.TLS_CA)),
        Keys.TLS_CERTIFICATE,
        Pem.of(chain.getFirst()));
  }

  private static Extension onlyFor(String domain) throws Exception {
    var permitted = new GeneralSubtree(new GeneralName(GeneralName.dNSName, domain));
    return Extension.create(
        Extension.nameConstraints,
        true,
        new NameConstraints(new GeneralSubtree[] {permitted}, null));
  }

  @Test
  void whatAnAuthorityMayNotSignIsRefusedAsClientsDo() throws Exception {
    var company = new CompanyAuthority("EC");
    var later = now.plus(Duration.ofDays(30));
    var earlier = now.minus(Duration.ofDays(1));
    for (var texts :
        List.of(
            company.throughIntermediate(HOSTS, earlier, true),
            company.throughIntermediate(HOSTS, later, false),
            company.throughIntermediate(HOSTS, later, true, onlyFor("example.com")),
            new CompanyAuthority("EC", onlyFor("example.com")).secret(HOSTS),
            new CompanyAuthority("EC", earlier).throughIntermediate(HOSTS, later, true))) {
      assertRefused(texts, "clients refuse");
      assertRefused(withLeafAlone(texts), "clients refuse");
    }
    var withoutRoot = with(company.throughIntermediate(HOSTS, later, false), Keys.TLS_CA, "");
    assertRefused(withoutRoot, "CN=company department: it may not sign");
  }

  @Test
  void itEndsWithTheFirstOneOnTheWayToItsRoot() throws Exception {
    var first = now.plus(Duration.ofDays(30)).truncatedTo(ChronoUnit.SECONDS);
    var later = now.plus(Duration.ofDays(300));
    for (var texts :
        List.of(
            new CompanyAuthority("EC").throughIntermediate(HOSTS, first, true, onlyFor("svc")),
            new CompanyAuthority("EC", first, onlyFor("svc"))
                .throughIntermediate(HOSTS, later, true))) {
      assertThat(ServerCertificate.read(texts, now).facts().end()).isEqualTo(first);
      assertThat(ServerCertificate.read(withLeafAlone(texts), now).facts().end()).isEqualTo(first);
    }
  }

  @Test
  void anotherAuthorityOfTheSameNameDoesNotLengthenItsLife() throws Exception {
    var end = now.plus(Duration.ofDays(30)).truncatedTo(ChronoUnit.SECONDS);
    var texts = new CompanyAuthority("EC", end).secret(HOSTS);
    var both = with(texts, Keys.TLS_CA, usual().get(Keys.TLS_CA) + texts.get(Keys.TLS_CA));

    assertThat(ServerCertificate.read(both, now).facts().end()).isEqualTo(end);
  }

  /** Those who issue for a public authority leave it out. */
  @Test
  void theLastOfAChainStandsForItsAuthority() throws Exception {
    var texts = usual();
    texts.put(Keys.TLS_CERTIFICATE, texts.get(Keys.TLS_CERTIFICATE) + texts.get(Keys.TLS_CA));
    var authority = texts.remove(Keys.TLS_CA);
    assertThat(ServerCertificate.read(texts, now).authorities())
        .isEqualToIgnoringNewLines(authority);
  }

  /** Java takes an authority that another one has signed, and OpenSSL asks for that one, too. */
  @Test
  void aMissingRootIsNoticed() throws Exception {
    var texts =
        new CompanyAuthority("EC").throughIntermediate(HOSTS, now.plus(Duration.ofDays(30)), true);
    assertThat(ServerCertificate.read(texts, now).trust(Map.of(), now).rooted()).isTrue();

    texts.remove(Keys.TLS_CA);
    var without = ServerCertificate.read(texts, now);
    assertThat(without.trust(Map.of(), now).rooted()).isFalse();
    assertThat(without.authorities()).as("as before").contains("BEGIN CERTIFICATE");
  }

  private static Map<String, String> with(Map<String, String> texts, String key, String text) {
    var changed = new TreeMap<>(texts);
    changed.put(key, text);
    return changed;
  }
}
