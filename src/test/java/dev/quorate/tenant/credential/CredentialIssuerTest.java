package dev.quorate.tenant.credential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.UserType;
import dev.quorate.ensemble.certificate.EnsembleCas;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests that a credential rotation locks out no client, even if the operator stops at any step. */
class CredentialIssuerTest {
  private static final Instant NOW = Instant.parse("2026-12-21T12:00:00Z");
  private static final UserAcls ACLS_UPDATED = acls(Optional.empty(), true);
  private static final UserAcls ACLS_NOT_UPDATED = acls(Optional.empty(), false);
  private static final UserAcls ACLS_UNMANAGED = acls(Optional.of("nobody keeps them"), true);
  private static final String CERTIFICATE = "x509:CN=orders.shop";

  private final AtomicInteger generatedPasswords = new AtomicInteger();
  private final CredentialIssuer issuer =
      new CredentialIssuer("orders.shop", () -> "secret-" + generatedPasswords.incrementAndGet());
  private final ClientCertificateIssuer.CaMaterial caMaterial =
      new ClientCertificateIssuer.CaMaterial(EnsembleCas.create(NOW).toSecretData(), "");

  private static UserAcls acls(Optional<String> blocker, boolean areUpdated) {
    return new UserAcls() {
      @Override
      public Optional<String> findRotationBlocker() {
        return blocker;
      }

      @Override
      public boolean allContain(SortedSet<String> logins) {
        return areUpdated;
      }
    };
  }

  private static String password(IssuedCredentials credentials) {
    return SecretData.decode(credentials.data(), ResourceKeys.PASSWORD).orElseThrow();
  }

  private static String passwordLogin(String password) {
    return UserIdentity.passwordLogin("orders.shop", password);
  }

  private IssuedCredentials issueFirst() throws GeneralSecurityException {
    return issue(Map.of(), Map.of(), UserType.PASSWORD, "", ACLS_UPDATED, NOW);
  }

  private IssuedCredentials issue(
      Map<String, String> data,
      Map<String, String> annotations,
      UserType type,
      String rotationId,
      UserAcls acls,
      Instant now)
      throws GeneralSecurityException {
    return issuer.issue(
        new CredentialIssuer.Request(type, rotationId, () -> caMaterial, Optional.empty()),
        new CredentialIssuer.CurrentSecret(data, annotations),
        acls,
        now);
  }

  private IssuedCredentials issueAfter(
      IssuedCredentials before, String rotationId, UserAcls acls, Instant now)
      throws GeneralSecurityException {
    return issue(before.data(), before.annotations(), UserType.PASSWORD, rotationId, acls, now);
  }

  @Test
  void passwordStaysTheSameWithoutARotationRequest() throws Exception {
    var first = issueFirst();

    assertThat(password(issueAfter(first, "", ACLS_UPDATED, NOW.plusSeconds(60))))
        .isEqualTo(password(first));
    assertThat(generatedPasswords).hasValue(1);
  }

  /** A password that reaches the Secret before the ACLs would be denied everywhere. */
  @Test
  void secretSwitchesToTheNewPasswordOnlyWhenEveryAclHasIt() throws Exception {
    var pending = issueAfter(issueFirst(), "today", ACLS_NOT_UPDATED, NOW);
    var waiting = issueAfter(pending, "today", ACLS_NOT_UPDATED, NOW.plusSeconds(60));

    assertThat(password(waiting)).isEqualTo("secret-1");
    assertThat(waiting.userIdentity().logins())
        .containsExactlyInAnyOrder(passwordLogin("secret-1"), passwordLogin("secret-2"));
    assertThat(waiting.condition().isTrue()).isFalse();

    var changed = issueAfter(waiting, "today", ACLS_UPDATED, NOW.plusSeconds(90));
    assertThat(password(changed)).isEqualTo("secret-2");
    assertThat(changed.condition().isTrue()).isTrue();
    assertThat(changed.previousValidUntil()).contains(NOW.plusSeconds(90).plus(Duration.ofDays(1)));
    assertThat(SecretData.decode(changed.data(), CredentialIssuer.NEXT_PASSWORD_KEY)).isEmpty();
    assertThat(generatedPasswords).hasValue(2);
  }

  /**
   * Otherwise ACLs could contain a password that is in no Secret, if the operator stops before it
   * writes the Secret.
   */
  @Test
  void newPasswordIsSavedBeforeAclsAreChecked() throws Exception {
    var pending = issueAfter(issueFirst(), "today", ACLS_UPDATED, NOW);

    assertThat(password(pending)).isEqualTo("secret-1");
    assertThat(SecretData.decode(pending.data(), CredentialIssuer.NEXT_PASSWORD_KEY))
        .contains("secret-2");
  }

  @Test
  void eachPreviousPasswordStaysValidForADay() throws Exception {
    var credentials = issueFirst();
    for (int hours = 0; hours < 2; hours++) {
      var now = NOW.plus(Duration.ofHours(hours));
      credentials = issueAfter(credentials, "wish " + hours, ACLS_UPDATED, now);
      credentials = issueAfter(credentials, "wish " + hours, ACLS_UPDATED, now);
    }
    var later =
        issueAfter(credentials, "wish 1", ACLS_UPDATED, NOW.plus(Duration.ofMinutes(24 * 60 - 1)));
    var expired = issueAfter(later, "wish 1", ACLS_UPDATED, NOW.plus(Duration.ofHours(26)));

    assertThat(later.userIdentity().logins())
        .containsExactlyInAnyOrder(
            passwordLogin("secret-1"), passwordLogin("secret-2"), passwordLogin("secret-3"));
    assertThat(later.userIdentity().isSettled()).isFalse();
    assertThat(expired.userIdentity().logins()).containsExactly(passwordLogin("secret-3"));
    assertThat(expired.userIdentity().isSettled()).isTrue();
  }

  /** A status message recommends this switch, so it must not lock the application out. */
  @Test
  void switchToACertificateFollowsTheRotationSteps() throws Exception {
    var first = issueFirst();
    var waiting =
        issue(first.data(), first.annotations(), UserType.CERTIFICATE, "", ACLS_NOT_UPDATED, NOW);
    var changed =
        issue(waiting.data(), waiting.annotations(), UserType.CERTIFICATE, "", ACLS_UPDATED, NOW);
    var expired =
        issue(
            changed.data(),
            changed.annotations(),
            UserType.CERTIFICATE,
            "",
            ACLS_UPDATED,
            NOW.plus(Duration.ofHours(25)));

    assertThat(waiting.userIdentity().logins())
        .containsExactlyInAnyOrder(passwordLogin("secret-1"), CERTIFICATE);
    assertThat(waiting.data()).doesNotContainKey(ResourceKeys.CLIENT_PEM);
    assertThat(changed.userIdentity().currentLogin()).isEqualTo(CERTIFICATE);
    assertThat(changed.userIdentity().logins()).contains(passwordLogin("secret-1"));
    assertThat(changed.data()).containsKeys(ResourceKeys.CLIENT_PEM, ResourceKeys.PASSWORD);
    assertThat(expired.userIdentity().logins()).containsExactly(CERTIFICATE);
    assertThat(expired.data())
        .containsKey(ResourceKeys.CLIENT_PEM)
        .doesNotContainKey(ResourceKeys.PASSWORD);
  }

  @Test
  void rotationIsBlockedWhileTheAclsAreUnmanaged() throws Exception {
    var first = issueFirst();
    for (var type : UserType.values()) {
      var blocked = issue(first.data(), first.annotations(), type, "today", ACLS_UNMANAGED, NOW);

      assertThat(password(blocked)).isEqualTo("secret-1");
      assertThat(blocked.condition().isTrue()).isFalse();
      assertThat(blocked.condition().message()).contains("nobody keeps them");
      assertThat(blocked.userIdentity().logins()).containsExactly(passwordLogin("secret-1"));
    }
  }

  @Test
  void manuallyEditedPasswordIsHandledAsARotation() throws Exception {
    var first = issueFirst();
    var edited = new TreeMap<>(first.data());
    edited.putAll(SecretData.encode(Map.of(ResourceKeys.PASSWORD, "mine\n")));
    var changed = issue(edited, first.annotations(), UserType.PASSWORD, "", ACLS_UPDATED, NOW);

    assertThat(password(changed)).isEqualTo("mine");
    assertThat(changed.userIdentity().currentLogin()).isEqualTo(passwordLogin("mine"));
    assertThat(changed.userIdentity().logins())
        .containsExactlyInAnyOrder(
            passwordLogin("secret-1"), passwordLogin("mine\n"), passwordLogin("mine"));
  }

  @Test
  void deletedSecretGetsANewPassword() throws Exception {
    issueFirst();

    assertThat(password(issueFirst())).isEqualTo("secret-2");
  }

  /** These are the annotations that 0.1.0 wrote before it supported several previous logins. */
  @Test
  void annotationsOfEarlierReleasesAreStillRead() throws Exception {
    var annotations =
        Map.of(
            "zookeeper.quorate.dev/password-changed-at",
            NOW.minusSeconds(3600).toString(),
            "zookeeper.quorate.dev/former-digest",
            "orders.shop:abc=");
    var read = issue(issueFirst().data(), annotations, UserType.PASSWORD, "", ACLS_UPDATED, NOW);

    assertThat(read.userIdentity().logins())
        .containsExactlyInAnyOrder("digest:orders.shop:abc=", passwordLogin("secret-1"));
  }

  /** {@code kubectl edit} can leave such values. */
  @Test
  void invalidAnnotationsAreIgnored() throws Exception {
    var annotations =
        Map.of(
            "zookeeper.quorate.dev/password-changed-at",
            "yesterday",
            "zookeeper.quorate.dev/former-logins",
            "never/mind this");

    assertThat(
            password(
                issue(issueFirst().data(), annotations, UserType.PASSWORD, "", ACLS_UPDATED, NOW)))
        .isEqualTo("secret-1");
  }
}
