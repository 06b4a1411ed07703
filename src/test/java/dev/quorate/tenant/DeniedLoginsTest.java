package dev.quorate.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.KerberosNames;
import dev.quorate.ensemble.lookup.AccessEnforcement;
import dev.quorate.model.PasswordDigest;
import dev.quorate.model.PendingRevocation;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.spec.KerberosPrincipal;
import dev.quorate.model.spec.KerberosSettings;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.shared.revocation.RevocationStore;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the records from which the members deny revoked logins, and the pending revocations. */
@Tag("slow")
class DeniedLoginsTest {
  @AutoClose private final UserZnodeFixture fixture = new UserZnodeFixture("shop");

  @BeforeEach
  void enforce() {
    fixture.access = AccessEnforcement.COMPLETE;
    fixture.cacheEnsembles(true);
  }

  /** Creates a user, and returns its login. */
  private String create(String namespace, String name, String spec) {
    fixture.user(namespace, name, spec);
    awaitUser(namespace, name, "True UserReady");
    return loginOf(namespace, name);
  }

  private String loginOf(String namespace, String name) {
    return fixture.secret(namespace, name).getMetadata().getAnnotations().get(Labels.LOGIN);
  }

  private void awaitUser(String namespace, String name, String text) {
    fixture.await(() -> assertThat(fixture.userReadyText(namespace, name)).contains(text));
  }

  private void delete(HasMetadata resource) {
    fixture.client().resource(resource).delete();
    fixture.await(() -> assertThat(fixture.client().resource(resource).get()).isNull());
  }

  private void deleteUser(String namespace, String name) {
    delete(fixture.user(namespace, name));
    fixture.await(() -> assertThat(fixture.secret(namespace, name)).isNull());
  }

  private boolean isDenied(String login) throws Exception {
    var name = PasswordDigest.of("", login).substring(1, 17).replace('+', '-').replace('/', '_');
    try (var session = fixture.server().superuserSession()) {
      var path = "/zookeeper/quorate/access/revoked/%s/%s".formatted(name.charAt(0), name);
      return session.read(path).isPresent();
    }
  }

  private void awaitDenied(String login) {
    fixture.await(() -> assertThat(isDenied(login)).as(login).isTrue());
  }

  private void awaitPending(String... users) {
    fixture.await(() ->
        assertThat(fixture.pendingRevocations().orElseThrow())
            .extracting(PendingRevocation::user)
            .containsExactly(users));
  }

  private void restartOperator() {
    fixture.stopOperator();
    fixture.startOperator();
  }

  private void useKerberos() {
    var service = KerberosPrincipal.parse("zookeeper/zk@EXAMPLE.COM").orElseThrow();
    fixture.kerberos =
        Optional.of(new KerberosSettings(service, "keytab", KerberosNames.SHORT, List.of()));
    fixture.cacheEnsemblesWithSasl();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Password", "Certificate"})
  void deletedUserIsDeniedByDefaultAlsoAfterARestoreOfOlderData(String type) throws Exception {
    fixture.user("shop", "kept", type + ", whenDeleted: Keep");
    var deleted = create("shop", "app", type);
    assertThat(fixture.user("shop", "app").getFinalizers()).containsExactly(Labels.REVOKE);
    awaitUser("shop", "kept", "True");
    var kept = loginOf("shop", "kept");

    deleteUser("shop", "kept");
    deleteUser("shop", "app");

    awaitDenied(deleted);
    awaitPending();
    var recreated = create("shop", "app", type);
    fixture.isFormed = false;
    fixture.cacheEnsembles(true);
    try (var session = fixture.server().superuserSession()) {
      session.deleteRecursively("/zookeeper/quorate");
    }
    fixture.isFormed = true;
    fixture.cacheEnsembles(true);
    awaitDenied(deleted);
    assertThat(isDenied(kept)).isFalse();
    assertThat(isDenied(recreated)).isFalse();
  }

  @Test
  void passwordIsDeniedIfItsSecretWasDeletedWhileTheOperatorWasDown() {
    var login = create("shop", "app", "Password");
    fixture.stopOperator();
    delete(fixture.secret("shop", "app"));
    fixture.client().resource(fixture.user("shop", "app")).delete();

    fixture.startOperator();

    awaitDenied(login);
  }

  @Test
  void deletedUserIsDeniedEvenIfItsReferenceIsBlank() {
    var login = create("shop", "app", "Password");
    fixture.applyUserOf("' '", "shop", "app", "Password");
    awaitUser("shop", "app", "spec.clusterRef.name: is required");

    deleteUser("shop", "app");

    awaitDenied(login);
  }

  @Test
  void tenantGetsOnlyItsOwnLoginsDenied() throws Exception {
    var own = create("shop", "app", "Password");
    var foreign =
        List.of(
            "x509:CN=client",
            "sasl:kafka",
            "x509:CN=app.bi",
            UserIdentity.passwordLogin("super", "a"));
    fixture.stopOperator();
    var claims = foreign.stream().map(login -> "2099-01-01T00:00:00Z/" + login).toList();
    fixture.annotate(fixture.secret("shop", "app"), Labels.FORMER_LOGINS, String.join(" ", claims));
    fixture.annotate(fixture.secret("shop", "app"), Labels.LOGIN, foreign.getFirst());
    fixture.annotate(fixture.user("shop", "app"), Labels.REVOKE_AT, "1");

    fixture.startOperator();

    awaitDenied(own);
    awaitPending();
    for (var login : foreign) {
      assertThat(isDenied(login)).as(login).isFalse();
    }
  }

  @Test
  void revocationIsPendingUntilAPausedEnsembleResumes() throws Exception {
    awaitPending();
    var login = create("shop", "app", "Password");
    fixture.cacheEnsembles(false);
    deleteUser("shop", "app");
    awaitPending("shop/app");

    fixture.stopOperator();
    fixture.startOperatorWithEmptyCache();
    fixture.cacheEnsembles(false);
    awaitPending("shop/app");
    assertThat(fixture.pendingRevocations().orElseThrow().getFirst().cause()).contains("paused");
    assertThat(isDenied(login)).isFalse();

    fixture.cacheEnsembles(true);
    awaitPending();
    assertThat(isDenied(login)).isTrue();
  }

  @Test
  void pathsOutlastAReplacedManifestAndRecordsWaitForTheEnforcement() throws Exception {
    fixture.access = AccessEnforcement.inactive("the members are too old");
    fixture.cacheEnsembles(true);
    fixture.znode("shop", "app", "owner: app");
    var login = create("shop", "app", "Password, whenDeleted: Keep");
    fixture.awaitReady("shop", "app");
    try (var application = fixture.connectAs("shop", "app")) {
      delete(fixture.znode("shop", "app"));
      fixture.stopOperator();
      var user = fixture.user("shop", "app");
      fixture.client().resource(user).unlock().accept(u -> u.getMetadata().setAnnotations(null));
      fixture.user("shop", "app", "Password");
      fixture.startOperator();
      fixture.await(() -> assertThat(fixture.user("shop", "app").getFinalizers()).isNotEmpty());

      deleteUser("shop", "app");

      fixture.await(() -> assertThat(application.mayWrite("/shop/app")).isFalse());
    }
    awaitPending();
    assertThat(isDenied(login)).isFalse();
    enforce();
    awaitDenied(login);
  }

  @Test
  void digestNameIsDeniedOnlyWhileItsUserIsDeleted() throws Exception {
    fixture.cacheEnsemblesWithSasl();
    var login = create("shop", "app", "Sasl");
    fixture.annotate(fixture.user("shop", "app"), Labels.REVOKE_AT, "1");
    fixture.await(() ->
        assertThat(fixture.secret("shop", "app").getMetadata().getAnnotations())
            .containsEntry(Labels.REVOKE_AT, "1"));
    assertThat(isDenied(login)).isFalse();

    deleteUser("shop", "app");
    awaitDenied(login);

    create("shop", "app", "Sasl");
    assertThat(isDenied(login)).isFalse();
  }

  @Test
  void lostRecordReadmitsNoPrincipalUntilItIsRequested() throws Exception {
    useKerberos();
    var login = create("zoo", "app", "Sasl, login: hbase");
    deleteUser("zoo", "app");
    awaitDenied(login);
    awaitPending();
    fixture.stopOperator();
    fixture.replaceRevocations(Map.of());
    fixture.startOperator();

    fixture.user("zoo", "app", "Sasl, login: hbase");

    awaitUser("zoo", "app", "readmit-at");
    assertThat(isDenied(login)).isTrue();
    fixture.annotate(fixture.user("zoo", "app"), Labels.READMIT_AT, "1");
    awaitUser("zoo", "app", "True UserReady");
    assertThat(isDenied(login)).isFalse();
  }

  @Test
  void olderRecordDoesNotReadmitAPrincipalThatWasRevokedAgain() throws Exception {
    useKerberos();
    var login = create("zoo", "app", "Sasl, login: hbase");
    deleteUser("zoo", "app");
    awaitDenied(login);
    create("zoo", "app", "Sasl, login: hbase");
    assertThat(isDenied(login)).isFalse();
    var older = fixture.client().secrets().inNamespace("zoo").withName("zk-revoked-users").get();
    deleteUser("zoo", "app");
    awaitDenied(login);
    fixture.stopOperator();
    fixture.replaceRevocations(SecretData.decodeAll(older.getData()));
    new RevocationStore(fixture.client(), fixture.ensemble().ensemble())
        .update(all ->
            all.with("a.shop", all.of("a.shop").next("", fixture.now(), "1").plus(List.of("a"))));

    fixture.startOperator();

    awaitDenied("a");
    awaitPending();
    assertThat(isDenied(login)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void namespacedInstallationRevokesWithoutAFinalizer(boolean isRecreated) throws Exception {
    fixture.watched = Set.of("zoo", "shop");
    restartOperator();
    fixture.user("shop", "kept", "Password, whenDeleted: Keep");
    fixture.user("shop", "seen", "Password");
    var missed = create("shop", "missed", "Password");
    var seen = create("shop", "seen", "Password");
    var kept = create("shop", "kept", "Password, whenDeleted: Keep");
    assertThat(fixture.user("shop", "seen").getFinalizers()).isEmpty();

    deleteUser("shop", "kept");
    deleteUser("shop", "seen");
    awaitDenied(seen);
    assertThat(isDenied(missed)).isFalse();

    fixture.stopOperator();
    deleteUser("shop", "missed");
    if (isRecreated) {
      fixture.user("shop", "missed", "Password");
    }
    fixture.startOperator();
    awaitDenied(missed);
    assertThat(isDenied(create("shop", "missed", "Password"))).isFalse();
    assertThat(isDenied(kept)).isFalse();
  }
}
