package dev.quorate.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.KerberosNames;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.AuthToLocalRule;
import dev.quorate.model.spec.KerberosPrincipal;
import dev.quorate.model.spec.KerberosSettings;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which Kerberos principals a revocation ends, and what makes them usable again. */
@Tag("slow")
class KerberosRevocationTest {
  @AutoClose private final UserZnodeFixture fixture = new UserZnodeFixture();

  @BeforeEach
  void createUser() {
    useRules();
    fixture.user("zoo", "app", "Sasl, login: leaked, whenDeleted: Keep");
    awaitReadyText("True UserReady");
  }

  private void useRules(AuthToLocalRule... rules) {
    var service = KerberosPrincipal.parse("zookeeper/zk@EXAMPLE.COM").orElseThrow();
    fixture.kerberos =
        Optional.of(new KerberosSettings(service, "keytab", KerberosNames.SHORT, List.of(rules)));
    fixture.cacheEnsemblesWithSasl();
  }

  private void awaitReadyText(String text) {
    fixture.await(() -> assertThat(fixture.userReadyText("zoo", "app")).contains(text));
  }

  private void requestRevocation() {
    fixture.annotate(fixture.user("zoo", "app"), Labels.REVOKE_AT, "1");
  }

  private void requestReadmission(String id) {
    fixture.annotate(fixture.user("zoo", "app"), Labels.READMIT_AT, id);
  }

  private void revoke() {
    requestRevocation();
    awaitReadyText("is revoked");
  }

  private Resource<Secret> logins() {
    return fixture.client().secrets().inNamespace("zoo").withName("zk-sasl-users");
  }

  private void replaceLogins(Map<String, String> data) {
    logins().unlock().accept(secret -> secret.setData(data));
  }

  private void assertRevokedUntilTheNextReadmission(String name) {
    fixture.await(() -> assertThat(fixture.saslLogins().get(name).isValid()).isFalse());
    awaitReadyText("do not call sasl:" + name);
    assertThat(fixture.revocations().isRevoked("sasl:leaked")).isTrue();
    requestReadmission("after the new key");
    awaitReadyText("True UserReady");
  }

  @Test
  void readmissionThatIsPendingAtTheRevocationDoesNotEndIt() {
    fixture.stopOperator();
    requestReadmission("1");
    requestRevocation();

    fixture.startOperator();

    assertRevokedUntilTheNextReadmission("leaked");
  }

  /** A GitOps tool can revert the annotation to an earlier value. */
  @Test
  void neitherARotationNorAnEarlierReadmissionEndsTheRevocation() {
    fixture.annotate(fixture.user("zoo", "app"), Labels.REVOKE_AT, "2026-02-01T12:00:00Z");
    awaitReadyText("is revoked");
    requestReadmission("2026-02-01T13:00:00+02:00");
    fixture.rotate("zoo", "app", "2026-02-01T14:00:00Z");
    // The new message shows that the operator has also seen the annotations.
    fixture
        .client()
        .resource(fixture.user("zoo", "app"))
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"login\":\"leaked/host\"}}");
    awaitReadyText("leaked/host@EXAMPLE.COM is revoked");

    requestReadmission("2026-02-01T13:00:00Z");
    awaitReadyText("True UserReady");
  }

  @Test
  void restoredLoginsDoNotRepeatAnEarlierReadmission() {
    var saved = logins().get().getData();
    requestReadmission("1");
    fixture.await(() -> assertThat(fixture.saslLogins().get("leaked").rotationId()).isEqualTo("1"));
    revoke();
    fixture.stopOperator();
    replaceLogins(saved);

    fixture.startOperator();

    fixture.await(() -> assertThat(fixture.saslLogins().get("leaked").rotationId()).isEqualTo("1"));
    assertRevokedUntilTheNextReadmission("leaked");
  }

  @Test
  void principalStaysRevokedWhenARuleRenamesIt() {
    revoke();

    useRules(new AuthToLocalRule("RULE:[1:$1](leaked)s/.*/renamed/"));

    assertRevokedUntilTheNextReadmission("renamed");
  }

  @Test
  void replacementOfARevokedPrincipalSurvivesTheRecreationOfItsUser() {
    revoke();
    fixture.stopOperator();
    fixture.client().resource(fixture.user("zoo", "app")).delete();
    fixture.await(() -> assertThat(fixture.secret("zoo", "app")).isNull());
    replaceLogins(null);
    fixture.user("zoo", "app", "Sasl, login: replacement");
    requestRevocation();

    fixture.startOperator();

    awaitReadyText("True UserReady");
    assertThat(fixture.revocations().isRevoked("sasl:leaked")).isTrue();
  }
}
