package dev.quorate.ensemble.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.KerberosNames;
import dev.quorate.ensemble.state.AuthFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.spec.AuthSettings;
import dev.quorate.model.spec.KerberosPrincipal;
import dev.quorate.model.spec.KerberosSettings;
import dev.quorate.model.spec.ZooKeeperVersion;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ExternalCa;
import dev.quorate.testing.ObservedStates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.security.auth.kerberos.KerberosKey;
import javax.security.auth.kerberos.KeyTab;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what reaches the members from the user's Kerberos Secret. */
class MemberCredentialsTest {
  private static final String PRINCIPAL = "zookeeper/zk@A.COM";
  private static final String KRB5_CONF = "[libdefaults]\n  default_realm = A.COM\n";
  private static final ResourceNames NAMES = Ensembles.three().names();
  private static final AuthSettings SETTINGS =
      new AuthSettings(
          Optional.of(
              new AuthSettings.Sasl(
                  false,
                  Optional.of(
                      new KerberosSettings(
                          KerberosPrincipal.parse(PRINCIPAL).orElseThrow(),
                          "keys",
                          KerberosNames.SHORT,
                          List.of())))),
          false,
          List.of(),
          Optional.empty(),
          OptionalInt.empty(),
          List.of());

  private final Map<String, Map<String, String>> secrets = new HashMap<>();
  private Instant now = ObservedStates.NOW;
  private String revokeAt = "";

  private static byte[] keytab(String principal, long version, int type) {
    var key = new byte[32];
    new Random(version).nextBytes(key);
    return new Keytab(
            List.of(
                new Keytab.Entry(
                    principal, 1, version, type, Base64.getEncoder().encodeToString(key))))
        .toBytes();
  }

  /** Stores the user's Secret, and reconciles once. */
  private AuthFacts.Credentials provide(byte[] keytab, String krb5Conf) {
    var data = new TreeMap<>(SecretData.encode(Map.of("krb5.conf", krb5Conf)));
    data.put("keytab", Base64.getEncoder().encodeToString(keytab));
    secrets.put("keys", data);
    var credentials =
        MemberCredentials.collect(
            NAMES,
            SETTINGS,
            name -> Optional.ofNullable(secrets.get(name)),
            new MemberCredentials.InUse(List.of(), false),
            revokeAt,
            Probed.unknown("no member has run yet"),
            now);
    secrets.put(NAMES.credentialsSecret(), credentials.data());
    return credentials;
  }

  @Test
  void replacedKeyStaysForOneDayInAKeytabThatJavaReads(@TempDir Path folder) throws IOException {
    provide(keytab(PRINCIPAL, 255, 18), KRB5_CONF);
    var rotated = provide(keytab(PRINCIPAL, 256, 18), KRB5_CONF);

    var file =
        Files.write(
            folder.resolve("keytab"), Base64.getDecoder().decode(rotated.data().get("keytab")));
    assertThat(
            KeyTab.getUnboundInstance(file.toFile())
                .getKeys(new javax.security.auth.kerberos.KerberosPrincipal(PRINCIPAL)))
        .extracting(KerberosKey::getVersionNumber)
        .containsExactlyInAnyOrder(255, 256);
    now = now.plus(Duration.ofHours(23));
    assertThat(provide(keytab(PRINCIPAL, 256, 18), KRB5_CONF).isWritten()).isTrue();
    now = now.plus(Duration.ofHours(2));
    assertThat(provide(keytab(PRINCIPAL, 256, 18), KRB5_CONF).keyVersions()).containsExactly(256L);
  }

  private List<Long> versionsAfterProviding(long version) {
    return provide(keytab(PRINCIPAL, version, 18), KRB5_CONF).keyVersions();
  }

  @Test
  void eachNewRevocationEndsTheReplacedKeysOnce() {
    versionsAfterProviding(2);
    assertThat(versionsAfterProviding(3)).containsExactly(2L, 3L);

    revokeAt = "first";
    assertThat(versionsAfterProviding(3)).containsExactly(3L);
    assertThat(provide(keytab(PRINCIPAL, 3, 18), KRB5_CONF).isWritten()).isTrue();
    assertThat(versionsAfterProviding(4)).containsExactly(3L, 4L);

    revokeAt = "";
    assertThat(versionsAfterProviding(4)).containsExactly(3L, 4L);
    revokeAt = "second";
    assertThat(versionsAfterProviding(5)).containsExactly(5L);
  }

  @Test
  void revokedKeyDoesNotReturnWithAnOlderKeytab() {
    versionsAfterProviding(2);
    revokeAt = "first";
    versionsAfterProviding(3);
    revokeAt = "second";
    versionsAfterProviding(4);
    revokeAt = "";

    var extended = provide(concat(keytab(PRINCIPAL, 2, 18), keytab(PRINCIPAL, 5, 18)), KRB5_CONF);

    assertThat(extended.keyVersions()).containsExactly(4L);
    assertThat(extended.problems()).singleElement().asString().contains("revoked", "version 2");
    assertThat(versionsAfterProviding(3)).containsExactly(4L);
    assertThat(versionsAfterProviding(5)).containsExactly(4L, 5L);
  }

  @Test
  void revocationWithAnUnusableKeytabAlsoCoversTheCorrectedOne() {
    versionsAfterProviding(2);
    versionsAfterProviding(3);
    revokeAt = "now";

    assertThat(provide(new byte[1], KRB5_CONF).keyVersions()).containsExactly(3L);
    assertThat(versionsAfterProviding(4)).containsExactly(4L);
  }

  private static byte[] concat(byte[]... keytabs) {
    return new Keytab(
            Stream.of(keytabs)
                .flatMap(bytes -> Keytab.parse(bytes).orElseThrow().entries().stream())
                .toList())
        .toBytes();
  }

  @Test
  void newestVersionWithoutTheTypeOfTheTicketsIsCopiedAndReported() {
    var previous = concat(keytab(PRINCIPAL, 2, 20), keytab(PRINCIPAL, 2, 18));

    var lacking = provide(concat(previous, keytab(PRINCIPAL, 3, 18)), KRB5_CONF);

    assertThat(lacking.keyVersions()).containsExactly(2L, 3L);
    assertThat(lacking.problems())
        .singleElement()
        .asString()
        .contains("version 3", "lacks the type aes256-cts-hmac-sha384-192");
    assertThat(provide(concat(previous, keytab(PRINCIPAL, 3, 20)), KRB5_CONF).problems()).isEmpty();
    assertThat(provide(keytab(PRINCIPAL, 3, 18), KRB5_CONF).problems()).isEmpty();
  }

  static Stream<Arguments> unusableSecrets() {
    var good = keytab(PRINCIPAL, 3, 18);
    return Stream.of(
        Arguments.of(
            keytab("hbase/zk@A.COM", 3, 18), KRB5_CONF, "without the principal zookeeper/zk@A.COM"),
        Arguments.of(keytab(PRINCIPAL, 3, 23), KRB5_CONF, "no AES key"),
        Arguments.of(Base64.getEncoder().encode(good), KRB5_CONF, "do not encode the file"),
        Arguments.of(Arrays.copyOf(good, good.length - 9), KRB5_CONF, "no keytab file"),
        Arguments.of(good, KRB5_CONF.replace("A.COM", "B.COM"), "default_realm = A.COM"));
  }

  @ParameterizedTest
  @MethodSource("unusableSecrets")
  void unusableSecretIsReportedAndNeverReachesTheMembers(
      byte[] keytab, String krb5Conf, String cause) {
    var before = provide(keytab(PRINCIPAL, 2, 18), KRB5_CONF);

    var after = provide(keytab, krb5Conf);

    assertThat(after.data()).isEqualTo(before.data());
    assertThat(after.problems())
        .singleElement()
        .asString()
        .startsWith("spec.sasl.kerberos.secretName: Secret keys ")
        .contains(cause);
  }

  /** MIT Kerberos accepts these files, but Java does not. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "\uFEFFincludedir /etc/krb5.conf.d/\r\n[libdefaults]\r\n default_realm = A.COM\r\n",
        KRB5_CONF + "permitted_enctypes = DEFAULT -des3 -rc4\n# clockskew = 5\n",
        KRB5_CONF + "[realms]\nA.COM = {\n kdc = kdc\n} # the only realm\n"
      })
  void membersGetAMinimalKrb5Conf(String provided) {
    var copied = provide(keytab(PRINCIPAL, 2, 18), provided);

    assertThat(SecretData.decode(copied.data(), "krb5.conf")).contains(KRB5_CONF);
  }

  @Test
  void settingsThatDecideWhichTicketsAreAcceptedAreKept() {
    var settings = "  clockskew = 600\n  allow_weak_crypto = true\n";

    var copied = provide(keytab(PRINCIPAL, 2, 18), KRB5_CONF + "rdns = false\n" + settings);

    assertThat(SecretData.decode(copied.data(), "krb5.conf")).contains(KRB5_CONF + settings);
  }

  @Test
  void damagedKeytabNeverThrows() {
    var random = new Random(11);
    for (int i = 0; i < 2_000; i++) {
      var damaged = keytab(PRINCIPAL, 2, 18);
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
      secrets.clear();
      var credentials = provide(damaged, KRB5_CONF);
      assertThat(credentials.problems().isEmpty())
          .isNotEqualTo(credentials.keyVersions().isEmpty());
    }
  }

  @ParameterizedTest
  @CsvSource({"3.8.7, false", "3.9.5, false", "3.9.6, true"})
  void twoClientCasOfOneNameReachOnlyMembersThatLoadBoth(String version, boolean loadsBoth)
      throws Exception {
    var hosts = new TreeSet<>(List.of("client"));
    var old = new ExternalCa("EC").issueSecret(hosts).get("ca.crt");
    var renewed = new ExternalCa("EC").issueSecret(hosts).get("ca.crt");
    assertThat(trust(old + old, version).problems()).isEmpty();
    var both = trust(old + renewed, version);
    assertThat(both.isWritten()).isNotEqualTo(loadsBoth);
    assertThat(both.problems())
        .hasSize(loadsBoth ? 0 : 1)
        .allMatch(text -> text.contains("CN=company"));
    assertThat(trust(renewed, version).problems()).isEmpty();
  }

  private AuthFacts.Credentials trust(String cas, String version) {
    secrets.put("company", SecretData.encode(Map.of("ca.crt", cas)));
    var settings =
        new AuthSettings(
            Optional.empty(),
            false,
            List.of("company"),
            Optional.empty(),
            OptionalInt.empty(),
            List.of());
    var credentials =
        MemberCredentials.collect(
            NAMES,
            settings,
            name -> Optional.ofNullable(secrets.get(name)),
            new MemberCredentials.InUse(List.of(), false),
            "",
            Probed.known(ZooKeeperVersion.parse(version).orElseThrow()),
            now);
    secrets.put(NAMES.credentialsSecret(), credentials.data());
    return credentials;
  }
}
