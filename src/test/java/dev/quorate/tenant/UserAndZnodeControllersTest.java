package dev.quorate.tenant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.ensemble.certificate.CertificateAuthority;
import dev.quorate.ensemble.certificate.CertificateReader;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a running application keeps its access while its user and znode resources change. */
@Tag("slow")
class UserAndZnodeControllersTest extends UserZnodeTestBase {
  @Test
  void switchFromPasswordToCertificateKeepsBothLoginsValidForADay() throws Exception {
    try (var before = startApplication("kind", "Password", "")) {
      fixture.user("shop", "kind", "Certificate");
      fixture.await(() ->
          assertThat(fixture.userReadyText("shop", "kind"))
              .startsWith("True")
              .contains("the previous credentials stay valid until"));
      try (var after = fixture.connectAs("shop", "kind")) {
        assertThat(after.login()).startsWith("x509");
        assertThat(after.mayWrite("/shop/kind/own")).isTrue();
        assertThat(before.mayWrite("/shop/kind/own")).isTrue();
        assertThat(before.mayWrite("/shop/kind")).isTrue();
        fixture.advanceClock(MORE_THAN_A_DAY);
        fixture.await(() -> assertThat(before.mayRead("/shop/kind/own")).isFalse());
        assertThat(after.mayWrite("/shop/kind/own")).isTrue();
      }
    }
  }

  /**
   * When a resource is renamed in Git, GitOps tools create the new one before they delete the old
   * one.
   */
  @Test
  void renamedZnodeResourceKeepsItsData() throws Exception {
    var spec = "path: /shop/renamed, retention: Delete";
    try (var applicationClient = startApplication("renamed", "Password", ", " + spec)) {
      fixture.znode("shop", "renamed-2", "owner: renamed, " + spec);
      fixture.await(() ->
          assertThat(fixture.conditionText("shop", "renamed-2", "Ready"))
              .startsWith("False PathTaken"));
      delete(fixture.znode("shop", "renamed"));
      fixture.awaitReady("shop", "renamed-2");
      assertThat(applicationClient.mayWrite("/shop/renamed/own")).isTrue();
      delete(fixture.znode("shop", "renamed-2"));
      assertThat(applicationClient.exists("/shop")).isTrue();
      assertThatThrownBy(() -> applicationClient.mayRead("/shop/renamed"))
          .isInstanceOf(KeeperException.NoNodeException.class);
    }
  }

  /** This happens after {@code --cascade=orphan} and when Velero restores a namespace. */
  @Test
  void orphanedSecretAndConfigMapAreAdopted() throws Exception {
    try (var applicationClient = startApplication("restored", "Password, whenDeleted: Keep", "")) {
      var password = fixture.secret("shop", "restored").getData().get("password");
      for (var resource :
          List.of(fixture.znode("shop", "restored"), fixture.user("shop", "restored"))) {
        fixture
            .client()
            .resource(resource)
            .withPropagationPolicy(DeletionPropagation.ORPHAN)
            .delete();
        fixture.await(() -> assertThat(fixture.client().resource(resource).get()).isNull());
      }
      assertThat(fixture.secret("shop", "restored").getMetadata().getOwnerReferences()).isEmpty();
      fixture.user("shop", "restored", "Password");
      fixture.znode("shop", "restored", "owner: restored");
      fixture.awaitReady("shop", "restored");
      fixture.await(() -> assertThat(fixture.userReadyText("shop", "restored")).startsWith("True"));
      var secret = fixture.secret("shop", "restored");
      assertThat(secret.getData()).containsEntry("password", password);
      assertThat(secret.getMetadata().getOwnerReferences()).hasSize(1);
      assertThat(applicationClient.mayWrite("/shop/restored/own")).isTrue();
    }
  }

  @Test
  void subtreeOpensWithoutOwnerAndClosesADayAfterOneIsSet() throws Exception {
    fixture.user("shop", "reader", "Password");
    try (var applicationClient =
            startApplication("ownerless", "Password", ", access: [{user: reader}]");
        var anonymous = ApplicationClient.anonymous(fixture.server())) {
      fixture.znode("shop", "ownerless", "");
      fixture.await(() -> assertThat(anonymous.mayWrite("/shop/ownerless")).isTrue());
      assertThat(applicationClient.mayWrite("/shop/ownerless/own")).isTrue();
      fixture.znode("shop", "ownerless", "owner: ownerless");
      fixture.await(() ->
          assertThat(fixture.conditionText("shop", "ownerless", "Ready"))
              .startsWith("True")
              .contains("still have access: everybody until"));
      assertThat(anonymous.mayWrite("/shop/ownerless")).isTrue();
      fixture.advanceClock(MORE_THAN_A_DAY);
      fixture.await(() -> assertThat(anonymous.mayRead("/shop/ownerless")).isFalse());
      assertThat(applicationClient.mayWrite("/shop/ownerless/own")).isTrue();
    }
  }

  @Test
  void newOwnerGetsAccessAndPreviousOwnerKeepsItForADay() throws Exception {
    fixture.user("shop", "next", "Password");
    try (var before = startApplication("handed-over", "Password", "")) {
      fixture.znode("shop", "handed-over", "owner: next");
      fixture.await(() ->
          assertThat(fixture.conditionText("shop", "handed-over", "Ready"))
              .contains("still have access: handed-over.shop until"));
      try (var after = fixture.connectAs("shop", "next")) {
        fixture.await(() -> assertThat(after.mayWrite("/shop/handed-over/own")).isTrue());
        assertThat(before.mayWrite("/shop/handed-over/own")).isTrue();
        fixture.advanceClock(MORE_THAN_A_DAY);
        fixture.await(() -> assertThat(before.mayRead("/shop/handed-over/own")).isFalse());
        assertThat(after.mayWrite("/shop/handed-over/own")).isTrue();
      }
    }
  }

  /** Removing the entry must not give the previous owner its permissions back. */
  @Test
  void previousOwnerRemovedFromSpecAccessLosesAccessImmediately() throws Exception {
    fixture.user("shop", "heir", "Password");
    try (var before = startApplication("dismissed", "Password", "")) {
      fixture.znode("shop", "dismissed", "owner: heir, access: [{user: dismissed}]");
      fixture.await(() -> assertThat(before.mayWrite("/shop/dismissed")).isFalse());
      fixture.znode("shop", "dismissed", "owner: heir");
      for (var path : List.of("/shop/dismissed", "/shop/dismissed/own")) {
        fixture.await(() -> assertThat(before.mayRead(path)).isFalse());
      }
      fixture.await(() -> {
        try (var heir = fixture.connectAs("shop", "heir")) {
          assertThat(heir.mayWrite("/shop/dismissed/own")).isTrue();
        }
      });
    }
  }

  /** ACLs that the application created itself would not get the new password. */
  @Test
  void passwordIsNotRotatedWithoutAManagedZnode() {
    fixture.user("shop", "alone", "Password");
    fixture.await(() -> assertThat(fixture.userReadyText("shop", "alone")).startsWith("True"));
    var password = fixture.secret("shop", "alone").getData().get("password");
    fixture.rotate("shop", "alone", "today");
    fixture.await(() ->
        assertThat(fixture.userReadyText("shop", "alone"))
            .startsWith("False ChangingPassword")
            .contains("no ready ZookeeperZnode refers to this user"));
    assertThat(fixture.secret("shop", "alone").getData()).containsEntry("password", password);
  }

  /**
   * A typo in the quota must not keep a new password out of the ACLs while the Secret switches to
   * it.
   */
  @Test
  void aclsFollowARotationWhileTheZnodeSpecIsInvalid() throws Exception {
    try (var before = startApplication("mistyped", "Password", "")) {
      for (var mistake : List.of("quota: {bytes: 100m}", "access: [{user: nobody}]")) {
        fixture.znode("shop", "mistyped", "owner: mistyped, " + mistake);
        fixture.await(() ->
            assertThat(fixture.conditionText("shop", "mistyped", "Ready")).startsWith("False"));
        var password = fixture.secret("shop", "mistyped").getData().get("password");
        fixture.rotate("shop", "mistyped", mistake.substring(0, 5));
        fixture.await(() ->
            assertThat(fixture.secret("shop", "mistyped").getData())
                .doesNotContainEntry("password", password));
        try (var after = fixture.connectAs("shop", "mistyped")) {
          assertThat(after.mayWrite("/shop/mistyped/own")).isTrue();
          assertThat(before.mayWrite("/shop/mistyped/own")).isTrue();
        }
      }
    }
  }

  @Test
  void manuallyEditedPasswordIsHandledAsARotation() throws Exception {
    try (var before = startApplication("edited", "Password", "")) {
      fixture.writePassword("shop", "edited", "mine\n");
      fixture.await(() ->
          assertThat(SecretData.decode(fixture.secret("shop", "edited").getData(), "password"))
              .contains("mine"));
      try (var after = fixture.connectAs("shop", "edited")) {
        fixture.await(() -> assertThat(after.mayWrite("/shop/edited/own")).isTrue());
        assertThat(before.mayWrite("/shop/edited/own")).isTrue();
      }
    }
  }

  /** The annotations with the previous login are lost together with the Secret. */
  @Test
  void deletedSecretIsHandledAsARotation() throws Exception {
    try (var before = startApplication("lost", "Password", "")) {
      fixture.client().resource(fixture.secret("shop", "lost")).delete();
      fixture.await(() -> assertThat(fixture.secret("shop", "lost")).isNotNull());
      try (var after = fixture.connectAs("shop", "lost")) {
        assertThat(after.mayWrite("/shop/lost/own")).isTrue();
        after.create("/shop/lost/late");
        fixture.await(() -> assertThat(before.mayWrite("/shop/lost/late")).isTrue());
        fixture.await(
            () -> assertThat(fixture.userReadyText("shop", "lost")).contains("stay valid until"));
      }
    }
  }

  @Test
  void rotatedCertificateLeavesAnEventAndAnExpiryDate() {
    fixture.user("shop", "dated", "Certificate");
    fixture.await(() -> assertThat(fixture.userReadyText("shop", "dated")).startsWith("True"));
    fixture.rotate("shop", "dated", "today");
    fixture.await(() -> {
      var pem = SecretData.decodeAll(fixture.secret("shop", "dated").getData()).get("tls.crt");
      var expiry = CertificateReader.read(pem).expiresAt().toString();
      assertThat(fixture.user("shop", "dated").getStatus().notAfter()).isEqualTo(expiry);
      assertThat(fixture.client().v1().events().inNamespace("shop").list().getItems())
          .extracting(event -> event.getReason() + ": " + event.getMessage())
          .containsOnlyOnce(
              "CredentialsRotated: Secret dated-zookeeper has a new certificate, which expires at "
                  + expiry
                  + "; restart the applications that use it");
    });
  }

  /** The user's pods cannot mount a Secret from the ensemble's namespace. */
  @Test
  void passwordUserSecretContainsTheTlsTrustSettings() throws Exception {
    startApplication("careful", "Password", "").close();
    var texts = SecretData.decodeAll(fixture.secret("shop", "careful").getData());
    assertThat(texts.get("tls.client.properties"))
        .contains("trustStore.location=/zookeeper-tls/ca.pem")
        .doesNotContain("keyStore");
    var memberCa = fixture.cas().current().members().certificatePem();
    assertThat(List.of("ca.crt", "ca.pem"))
        .allSatisfy(key -> assertThat(texts.get(key)).startsWith(memberCa));
    assertThat(texts).as("binary data makes envFrom fail").doesNotContainKey("ca.p12");
  }

  @Test
  void passwordUserGetsATrustStoreWhenTwoCasShareAName() {
    fixture.user("shop", "namesakes", "Password");
    fixture.publishExternalCa(
        CertificateAuthority.create("company", fixture.now()).certificatePem()
            + CertificateAuthority.create("company", fixture.now()).certificatePem());
    fixture.await(
        () -> assertThat(fixture.secret("shop", "namesakes").getData()).containsKey("ca.p12"));

    var remaining = CertificateAuthority.create("company", fixture.now()).certificatePem();
    fixture.publishExternalCa(remaining);

    fixture.await(() -> {
      var texts = SecretData.decodeAll(fixture.secret("shop", "namesakes").getData());
      assertThat(texts.get("ca.crt")).endsWith(remaining);
      assertThat(texts).as("applications may still read it").containsKey("ca.p12");
    });
  }

  /**
   * Members may present the new certificate immediately, so the five-minute requeue would be too
   * late.
   */
  @Test
  void externalCaIsPublishedToUserSecretsImmediately() {
    fixture.user("shop", "trusting", "Certificate");
    fixture.await(() -> assertThat(fixture.userReadyText("shop", "trusting")).startsWith("True"));
    var externalCa = CertificateAuthority.create("company", fixture.now()).certificatePem();
    fixture.publishExternalCa(externalCa);
    fixture.await(() ->
        assertThat(SecretData.decodeAll(fixture.secret("shop", "trusting").getData()).get("ca.crt"))
            .endsWith(externalCa));
  }

  /** Restored znodes have old ACLs, with a password that is no longer valid. */
  @Test
  void aclsRestoredFromABackupAreUpdatedImmediately() throws Exception {
    try (var applicationClient = startApplication("rewound", "Password", ", protect: Top");
        var session = fixture.server().superuserSession()) {
      fixture.await(() ->
          assertThat(fixture.conditionText("shop", "rewound", "Protected")).startsWith("True"));
      // An ACL scan that has just seen the child must not delay the scan after the restore. The
      // next periodic one is not due for five minutes.
      fixture.advanceClock(Duration.ofMinutes(1));
      fixture.await(() ->
          assertThat(fixture.conditionText("shop", "rewound", "Protected"))
              .contains("no ACL granted access"));
      var oldAcl = List.of(new AclEntry("digest", "rewound.shop:old", Permission.ALL));
      var child = "/shop/rewound/own";
      session.setAcl(child, session.readAcl(child).orElseThrow(), oldAcl);
      assertThat(applicationClient.mayRead(child)).isFalse();

      // The operator notices the restore at the root of the subtree.
      session.setAcl("/shop/rewound", session.readAcl("/shop/rewound").orElseThrow(), oldAcl);
      fixture.reconcileAll();
      fixture.await(() -> assertThat(applicationClient.mayRead(child)).isTrue());
    }
  }

  @Test
  void restartedOperatorKeepsTheStatusUntilTheEnsembleIsReconciled() throws Exception {
    try (var _ = startApplication("restart", "Password", "")) {
      fixture.await(() ->
          assertThat(fixture.conditionText("shop", "restart", "Protected")).startsWith("True"));
      var user = fixture.user("shop", "restart").getStatus();
      var znode = fixture.znode("shop", "restart").getStatus();
      fixture.stopOperator();
      fixture.startOperatorWithEmptyCache();
      try {
        fixture.reconcileAll();
        fixture.user("shop", "fresh", "Password");
        fixture.await(() -> assertThat(fixture.userReadyText("shop", "fresh")).isNotEmpty());
      } finally {
        fixture.cacheEnsembles(true);
      }
      assertThat(fixture.user("shop", "restart").getStatus()).isEqualTo(user);
      assertThat(fixture.znode("shop", "restart").getStatus()).isEqualTo(znode);
    }
  }
}
