package dev.quorate.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.SecretData;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the logins and passwords of ZookeeperUsers of type Sasl. */
@Tag("slow")
class SaslUsersTest {
  @AutoClose private final UserZnodeFixture fixture = new UserZnodeFixture("shop");

  @BeforeEach
  void enableSasl() {
    fixture.cacheEnsemblesWithSasl();
  }

  private void awaitReadyText(String namespace, String user, String... parts) {
    fixture.await(() -> assertThat(fixture.userReadyText(namespace, user)).contains(parts));
  }

  private String password(String namespace, String user) {
    return SecretData.decode(fixture.secret(namespace, user).getData(), "password").orElseThrow();
  }

  @Test
  void passwordIsPublishedOnlyAfterTheMembersHaveItAndTheOldOneExpires() {
    fixture.memberRevision.set(0);
    fixture.user("shop", "orders", "Sasl");
    awaitReadyText("shop", "orders", "WaitingForCluster", "to receive the password");
    assertThat(fixture.secret("shop", "orders")).isNull();
    fixture.memberRevision.set(fixture.saslLogins().get("orders.shop").revision());
    fixture.advanceClock(Duration.ofMinutes(1));
    awaitReadyText("shop", "orders", "True UserReady");
    var first = password("shop", "orders");

    fixture.rotate("shop", "orders", "1");
    awaitReadyText("shop", "orders", "ChangingPassword");
    assertThat(password("shop", "orders")).isEqualTo(first);
    var pending = fixture.saslLogins().get("orders.shop");
    fixture.stopOperator();
    fixture.memberRevision.set(pending.revision());
    fixture.startOperator();

    awaitReadyText("shop", "orders", "True UserReady", "the previous credentials stay valid");
    assertThat(pending.password()).contains(password("shop", "orders"));
    assertThat(pending.previous()).containsOnlyKeys(first);
    fixture.advanceClock(Duration.ofHours(25));
    fixture.await(() -> assertThat(fixture.saslLogins().get("orders.shop").previous()).isEmpty());
  }

  @Test
  void badInputIsRejectedAndRegistersNoLogin() {
    fixture.apply(
        """
        apiVersion: v1
        kind: Secret
        metadata: {name: previous, namespace: zoo}
        data: {password: %s}
        """
            .formatted(SecretData.encode(Map.of("password", "a${secret}")).get("password")));
    fixture.user("zoo", "kafka", "Sasl, login: kafka");
    awaitReadyText("zoo", "kafka", "True UserReady");

    fixture.user("zoo", "admin", "Sasl, login: super");
    fixture.user("zoo", "twin", "Sasl, login: ' kafka '");
    fixture.user("shop", "thief", "Sasl, login: solr");
    fixture.user("zoo", "expanded", "Sasl, passwordSecretName: previous");
    fixture.user("zoo", "missing", "Sasl, passwordSecretName: absent");
    fixture.user("zoo", "plain", "Password, login: plain");

    awaitReadyText("zoo", "admin", "InvalidSpec spec.login", "bypasses all ACLs");
    awaitReadyText("zoo", "twin", "NameConflict", "zoo/kafka");
    awaitReadyText("shop", "thief", "InvalidSpec spec.login", "create this user in namespace zoo");
    awaitReadyText("zoo", "expanded", "CredentialsInvalid spec.passwordSecretName", "contains ${");
    awaitReadyText(
        "zoo", "missing", "CredentialsInvalid spec.passwordSecretName", "does not exist");
    awaitReadyText("zoo", "plain", "InvalidSpec spec.login", "only used with spec.type Sasl");
    assertThat(fixture.userReadyText("zoo", "expanded")).doesNotContain("${secret}");
    assertThat(fixture.saslLogins()).containsOnlyKeys("kafka");
  }

  @Test
  void loginOfAUserThatWasDeletedWhileTheOperatorWasDownIsRemoved() {
    fixture.user("shop", "orders", "Sasl");
    fixture.user("shop", "reports", "Sasl");
    fixture.await(() -> assertThat(fixture.saslLogins()).hasSize(2));
    fixture.stopOperator();

    fixture.client().resource(fixture.user("shop", "orders")).delete();
    fixture.startOperator();

    fixture.await(() -> assertThat(fixture.saslLogins()).containsOnlyKeys("reports.shop"));
  }

  @Test
  void emptiedSecretOfTheMembersIsRebuiltWithThePublishedPassword() {
    fixture.user("shop", "orders", "Sasl");
    awaitReadyText("shop", "orders", "True UserReady");
    fixture.cacheEnsemblesWithSasl();

    // A real deletion would let the operator recreate the Secret with an owner that does not exist
    // here, so it would be garbage collected.
    fixture
        .client()
        .secrets()
        .inNamespace("zoo")
        .withName("zk-sasl-users")
        .accept(secret -> secret.setData(null));
    fixture.cacheEnsemblesWithSasl();

    fixture.await(() -> assertThat(fixture.saslLogins()).containsKey("orders.shop"));
    assertThat(fixture.saslLogins().get("orders.shop").password())
        .contains(password("shop", "orders"));
  }
}
