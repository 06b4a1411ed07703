package dev.quorate.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.KerberosNames;
import dev.quorate.model.SaslLogin;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.spec.KerberosPrincipal;
import dev.quorate.model.spec.KerberosSettings;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
  void loginStaysUntilTheNewClusterRefNamesAnEnsemble() {
    var password = createOrders();
    fixture.user("shop", "witness", "Sasl");
    awaitReadyText("shop", "witness", "True UserReady");
    fixture.cacheEnsembles(true);
    fixture.applyUserOf("typo", "shop", "orders", "Sasl");
    awaitReadyText("shop", "orders", "ClusterMissing");

    fixture.client().resource(fixture.user("shop", "witness")).delete();

    fixture.await(() -> assertThat(fixture.saslLogins()).doesNotContainKey("witness.shop"));
    assertThat(fixture.saslLogins()).containsOnlyKeys("orders.shop");
    assertThat(acceptedPasswords("orders.shop")).containsExactly(password);

    fixture.applyUserOf("other", "shop", "orders", "Sasl");
    fixture.await(() -> assertThat(fixture.saslLogins()).isEmpty());
  }

  @Test
  void loginStaysWhileTheNewEnsembleIsPaused() {
    createOrders();
    fixture.user("shop", "witness", "Sasl");
    awaitReadyText("shop", "witness", "True UserReady");
    fixture.cacheEnsembles(false);
    fixture.applyUserOf("other", "shop", "orders", "Sasl");
    awaitReadyText("shop", "orders", "zoo/other is paused");

    fixture.client().resource(fixture.user("shop", "witness")).delete();

    fixture.await(() -> assertThat(fixture.saslLogins()).doesNotContainKey("witness.shop"));
    assertThat(fixture.saslLogins()).containsOnlyKeys("orders.shop");

    fixture.cacheEnsembles(true);
    fixture.await(() -> assertThat(fixture.saslLogins()).isEmpty());
  }

  @Test
  void loginEndsWhenTheUserMovesToAnEnsembleOfAnotherInstallation() {
    createOrders();
    fixture.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperCluster
        metadata: {name: foreign, namespace: zoo}
        spec: {}
        status: {operator: {name: second}}
        """);

    fixture.applyUserOf("foreign", "shop", "orders", "Sasl");

    fixture.await(() -> assertThat(fixture.saslLogins()).isEmpty());
  }

  @Test
  void certificateOfASaslUserIsNotReportedAsAnEarlierCredential() throws Exception {
    fixture.user("shop", "orders", "Sasl");
    fixture.znode("shop", "orders", "owner: orders");
    fixture.awaitReady("shop", "orders");
    awaitReadyText("shop", "orders", "True UserReady");
    try (var session = fixture.server().superuserSession()) {
      // With the scheme auth, a client that uses TLS gets both of its identities into the ACL.
      session.create(
          "/shop/orders/own",
          List.of(
              AclEntry.of("sasl:orders.shop", Permission.ALL),
              AclEntry.of("x509:CN=orders.shop", Permission.ALL)),
          "");
    }

    fixture.finishSubtreeRestore("/shop/orders");

    fixture.await(() ->
        assertThat(fixture.conditionText("shop", "orders", "Protected"))
            .startsWith("True")
            .doesNotContain("no children"));
    assertThat(fixture.userReadyText("shop", "orders")).doesNotContain("previous credentials");
  }

  @Test
  void loginOfAUserInANamespaceThatIsNoLongerWatchedIsKept() {
    fixture.user("shop", "orders", "Sasl");
    fixture.user("zoo", "reports", "Sasl");
    fixture.await(() -> assertThat(fixture.saslLogins()).hasSize(2));
    fixture.stopOperator();

    fixture.client().resource(fixture.user("zoo", "reports")).delete();
    fixture.watched = Set.of("zoo");
    fixture.startOperator();

    fixture.await(() -> assertThat(fixture.saslLogins()).doesNotContainKey("reports.zoo"));
    assertThat(fixture.saslLogins()).containsOnlyKeys("orders.shop");
  }

  @Test
  void emptiedSecretOfTheMembersIsRebuiltWithThePublishedPassword() {
    createOrders();

    // A real deletion would let the operator recreate the Secret with an owner that does not exist
    // here, so it would be garbage collected.
    fixture
        .client()
        .secrets()
        .inNamespace("zoo")
        .withName("zk-sasl-users")
        .unlock()
        .accept(secret -> secret.setData(null));
    fixture.cacheEnsemblesWithSasl();

    fixture.await(() -> assertThat(fixture.saslLogins()).containsKey("orders.shop"));
    assertThat(fixture.saslLogins().get("orders.shop").password())
        .contains(password("shop", "orders"));
  }

  private String createOrders() {
    fixture.user("shop", "orders", "Sasl");
    awaitReadyText("shop", "orders", "True UserReady");
    fixture.await(() -> assertThat(entry("orders.shop")).doesNotContain("state"));
    fixture.cacheEnsemblesWithSasl();
    return password("shop", "orders");
  }

  private String entry(String login) {
    return fixture.saslLogins().get(login).toText();
  }

  private List<String> acceptedPasswords(String name) {
    var login = fixture.saslLogins().get(name);
    return Stream.concat(login.password().stream(), login.previous().keySet().stream()).toList();
  }

  private void awaitOtherPassword(String first) {
    fixture.await(() -> assertThat(password("shop", "orders")).isNotEqualTo(first));
  }

  @Test
  void loginOfADifferentUserCannotBeClaimed() {
    createOrders();
    fixture.user("shop", "audit", "Password");
    awaitReadyText("shop", "audit", "True UserReady");
    var key = Labels.GROUP + "/former-logins";

    fixture.annotate(fixture.secret("shop", "audit"), key, "2999-01-01T00:00:00Z/sasl:orders.shop");

    fixture.await(() ->
        assertThat(fixture.secret("shop", "audit").getMetadata().getAnnotations())
            .containsEntry(key, ""));
  }

  @Test
  void revocationEndsThePasswordEvenWhileTheEnsembleIsPaused() {
    var leaked = createOrders();
    fixture.cacheEnsembles(false);

    fixture.annotate(fixture.user("shop", "orders"), Labels.REVOKE_AT, "1");

    fixture.await(() -> assertThat(acceptedPasswords("orders.shop")).doesNotContain(leaked));
    fixture.cacheEnsembles(true);
    awaitOtherPassword(leaked);
    var renewed = password("shop", "orders");
    fixture.writePassword("shop", "orders", leaked);
    fixture.await(() -> assertThat(password("shop", "orders")).isEqualTo(renewed));
    assertThat(acceptedPasswords("orders.shop")).containsExactly(renewed);
  }

  private void replaceLogins(Map<String, String> data) {
    fixture
        .client()
        .secrets()
        .inNamespace("zoo")
        .withName("zk-sasl-users")
        .unlock()
        .accept(secret -> secret.setData(data));
  }

  @Test
  void revokedPasswordIsRemovedFromARestoredSecretOfTheMembers() {
    var leaked = createOrders();
    var saved = fixture.client().secrets().inNamespace("zoo").withName("zk-sasl-users").get();
    fixture.annotate(fixture.user("shop", "orders"), Labels.REVOKE_AT, "1");
    awaitOtherPassword(leaked);
    var renewed = password("shop", "orders");

    replaceLogins(saved.getData());
    fixture.reconcileAll();

    fixture.await(() -> assertThat(acceptedPasswords("orders.shop")).containsExactly(renewed));
  }

  @Test
  void revokedPasswordFromASecretIsRejectedUntilItIsReplaced() {
    var secret =
        "apiVersion: v1\nkind: Secret\nmetadata: {name: own, namespace: shop}\ndata: {password: %s}";
    fixture.apply(secret.formatted("YQ=="));
    fixture.user("shop", "orders", "Sasl, passwordSecretName: own");
    awaitReadyText("shop", "orders", "True UserReady");

    fixture.annotate(fixture.user("shop", "orders"), Labels.REVOKE_AT, "1");

    awaitReadyText("shop", "orders", "CredentialsInvalid", "is revoked");
    assertThat(acceptedPasswords("orders.shop")).isEmpty();
    fixture.apply(secret.formatted("Yg=="));
    fixture.reconcileAll();
    awaitReadyText("shop", "orders", "True UserReady");
    assertThat(acceptedPasswords("orders.shop")).containsExactly("b");
  }

  @Test
  void recreatedUserLosesItsPasswordUnlessItsSecretWasKept() {
    var first = createOrders();
    fixture.user("shop", "orders", "Sasl, whenDeleted: Keep");
    fixture.await(() -> assertThat(fixture.user("shop", "orders").getFinalizers()).isEmpty());
    fixture.stopOperator();
    var orders = fixture.client().resource(fixture.user("shop", "orders"));
    orders.withPropagationPolicy(DeletionPropagation.ORPHAN).delete();
    fixture.await(() -> assertThat(orders.get()).isNull());
    fixture.user("shop", "orders", "Sasl, whenDeleted: Keep");
    fixture.startOperator();
    awaitReadyText("shop", "orders", "True UserReady");
    assertThat(password("shop", "orders")).isEqualTo(first);

    fixture.stopOperator();
    orders.delete();
    fixture.await(() -> assertThat(fixture.secret("shop", "orders")).isNull());
    fixture.user("shop", "orders", "Sasl, whenDeleted: Keep");
    fixture.startOperator();

    awaitReadyText("shop", "orders", "True UserReady");
    assertThat(acceptedPasswords("orders.shop")).hasSize(1).doesNotContain(first);
  }

  @ParameterizedTest
  @ValueSource(strings = {", protect: Top", ", protect: Everything"})
  void chosenLoginOfADeletedUserLosesItsEntriesWithItsGrant(String protection) throws Exception {
    var spec = "path: /shared, owner: owner" + protection;
    fixture.user("zoo", "owner", "Password");
    fixture.user("zoo", "broker", "Sasl, login: kafka, whenDeleted: Keep");
    awaitReadyText("zoo", "broker", "True UserReady");
    fixture.znode("zoo", "shared", spec + ", access: [{user: broker}]");
    fixture.awaitReady("zoo", "shared");
    fixture.await(() -> assertThat(identitiesInAcl("/shared")).contains("sasl:kafka"));
    fixture.stopOperator();

    fixture.client().resource(fixture.user("zoo", "broker")).delete();
    fixture.client().secrets().inNamespace("zoo").withName("zk-sasl-users").delete();
    fixture.znode("zoo", "shared", spec);
    fixture.startOperator();

    var configMap = fixture.client().configMaps().inNamespace("zoo").withName("shared-zookeeper");
    fixture.await(() ->
        assertThat(OwnedObjectMetadata.annotation(configMap.get(), Labels.GROUP + "/granted"))
            .isEqualTo("owner.zoo"));
    assertThat(identitiesInAcl("/shared")).doesNotContain("sasl:kafka");
  }

  private List<String> identitiesInAcl(String path) throws Exception {
    try (var session = fixture.server().superuserSession()) {
      return session.readAcl(path).orElseThrow().acl().stream().map(AclEntry::identity).toList();
    }
  }

  @Test
  void loginOfADeletedUserIsRemovedWhileTheEnsembleIsPaused() {
    createOrders();
    fixture.cacheEnsembles(false);

    fixture.client().resource(fixture.user("shop", "orders")).delete();

    fixture.await(() -> assertThat(fixture.saslLogins()).isEmpty());
  }

  @Test
  void tenantCannotFillTheSecretOfTheMembers() {
    createOrders();
    fixture.writePassword("shop", "orders", "a".repeat(10_000));
    awaitReadyText("shop", "orders", "CredentialsInvalid", "is longer than 256 bytes");

    for (int i = 0; i < 12; i++) {
      var password = "password-" + i;
      fixture.writePassword("shop", "orders", password);
      fixture.await(() ->
          assertThat(
                  SecretData.decodeAll(fixture.secret("shop", "orders").getData()).get("jaas.conf"))
              .contains(password));
    }
    fixture.rotate("shop", "orders", "b".repeat(10_000));
    awaitOtherPassword("password-11");

    assertThat(acceptedPasswords("orders.shop")).hasSize(11).contains("password-11");
    assertThat(entry("orders.shop")).hasSizeLessThan(1000);
  }

  @Test
  void loginsOfARecreatedEnsembleAreRegisteredBeforeItsFirstQuorum() {
    var password = createOrders();
    fixture.stopOperator();
    fixture
        .client()
        .secrets()
        .inNamespace("zoo")
        .withName("zk-sasl-users")
        .unlock()
        .accept(secret -> secret.setData(null));
    fixture.memberRevision.set(0);
    fixture.isFormed = false;

    fixture.startOperator();

    fixture.await(() -> assertThat(acceptedPasswords("orders.shop")).containsExactly(password));
    fixture.isFormed = true;
    fixture.cacheEnsemblesWithSasl();
    awaitReadyText("shop", "orders", "False WaitingForCluster", "to receive the password");
  }

  @Test
  void userHasItsCertificateAndTlsSettingsBeforeAndAfterTlsIsRequired() {
    createOrders();
    // The test server has no SASL, so the user cannot own a path.
    fixture
        .client()
        .resource(fixture.secret("shop", "orders"))
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"data\":{\"ZOOKEEPER_CHROOT\":\"L2E=\"}}");
    fixture.await(() ->
        assertThat(fixture.secret("shop", "orders").getData())
            .containsKey("tls.client.properties"));
    var accepted = SecretData.decodeAll(fixture.secret("shop", "orders").getData());
    assertThat(accepted).containsKey("client.pem");
    assertThat(accepted.get("tls.client.properties")).contains("keyStore", "sasl.client=true");
    assertThat(accepted).containsEntry("port", "2181");

    fixture.requiresTls = true;
    fixture.cacheEnsemblesWithSasl();

    fixture.await(() ->
        assertThat(SecretData.decodeAll(fixture.secret("shop", "orders").getData()))
            .containsEntry("port", "2281")
            .containsEntry("client.pem", accepted.get("client.pem"))
            .containsEntry("tls.client.properties", accepted.get("tls.client.properties")));
  }

  @Test
  void revokedKerberosPrincipalIsUnusableUntilItIsRotated() {
    var service = KerberosPrincipal.parse("zookeeper/zk@EXAMPLE.COM").orElseThrow();
    fixture.kerberos =
        Optional.of(new KerberosSettings(service, "keytab", KerberosNames.SHORT, List.of()));
    fixture.cacheEnsemblesWithSasl();
    fixture.user("zoo", "hbase", "Sasl, login: hbase, whenDeleted: Keep");
    awaitReadyText("zoo", "hbase", "True UserReady");

    fixture.annotate(fixture.user("zoo", "hbase"), Labels.REVOKE_AT, "1");

    awaitReadyText("zoo", "hbase", "CredentialsInvalid", "hbase@EXAMPLE.COM is revoked");
    fixture.znode("zoo", "hbase", "path: /hbase, owner: hbase");
    fixture.await(() -> {
      try (var session = fixture.server().superuserSession()) {
        assertThat(session.readAcl("/hbase").orElseThrow().acl())
            .extracting(AclEntry::identity)
            .containsExactly("digest:hbase.zoo:revoked");
      }
    });
    fixture.stopOperator();
    fixture.client().resource(fixture.user("zoo", "hbase")).delete();
    fixture.await(() -> assertThat(fixture.secret("zoo", "hbase")).isNull());
    replaceLogins(null);
    fixture.user("zoo", "hbase", "Sasl, login: hbase");
    fixture.startOperator();
    awaitReadyText("zoo", "hbase", "CredentialsInvalid", "hbase@EXAMPLE.COM is revoked");

    fixture.annotate(fixture.user("zoo", "hbase"), Labels.READMIT_AT, "1");
    fixture.await(() -> assertThat(fixture.revocations().isRevoked("sasl:hbase")).isFalse());
    // The test server has no SASL, so the Secret would wait for the ACL.
    fixture.client().resource(fixture.znode("zoo", "hbase")).delete();
    fixture.await(() ->
        assertThat(fixture.user("zoo", "hbase").getStatus().identity()).isEqualTo("sasl:hbase"));
  }

  @Test
  void namespaceThatHasUsedItsShareGetsNoMoreLogins() {
    createOrders();
    var large =
        Map.of(
            SaslLogin.keyOf("large.shop"), "owner shop/orders\npassword " + "YWFh".repeat(17_000));
    fixture
        .client()
        .secrets()
        .inNamespace("zoo")
        .withName("zk-sasl-users")
        .unlock()
        .accept(secret -> secret.getData().putAll(SecretData.encode(large)));

    fixture.user("shop", "late", "Sasl");
    fixture.user("zoo", "other", "Sasl");

    awaitReadyText("shop", "late", "CredentialsInvalid", "no space for more SASL passwords");
    awaitReadyText("zoo", "other", "True UserReady");
    assertThat(fixture.userReadyText("shop", "orders")).startsWith("True");
  }

  @Test
  void entryOfAnEarlierReleaseKeepsItsPassword() {
    var password = createOrders();
    fixture.stopOperator();
    var earlier =
        Map.of(SaslLogin.keyOf("orders.shop"), entry("orders.shop").replaceFirst("uid .*\n", ""));
    fixture
        .client()
        .secrets()
        .inNamespace("zoo")
        .withName("zk-sasl-users")
        .unlock()
        .accept(secret -> secret.getData().putAll(SecretData.encode(earlier)));

    fixture.startOperator();

    fixture.await(() -> assertThat(entry("orders.shop")).contains("uid "));
    assertThat(acceptedPasswords("orders.shop")).containsExactly(password);
  }
}
