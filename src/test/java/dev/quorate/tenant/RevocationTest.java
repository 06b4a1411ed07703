package dev.quorate.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.zookeeper.znode.AclEntry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that revoked credentials and permissions stay revoked. */
@Tag("slow")
class RevocationTest extends UserZnodeTestBase {
  private List<AclEntry> acl(String path) throws Exception {
    try (var session = fixture.server().superuserSession()) {
      return session.readAcl(path).orElseThrow().acl();
    }
  }

  private void restoreAcl(String path, List<AclEntry> acl) throws Exception {
    try (var session = fixture.server().superuserSession()) {
      assertThat(session.setAcl(path, session.readAcl(path).orElseThrow(), acl)).isTrue();
    }
  }

  private void revoke(String user, String id) {
    fixture.annotate(fixture.user("shop", user), Labels.REVOKE_AT, id);
    fixture.await(() ->
        assertThat(OwnedObjectMetadata.annotation(fixture.secret("shop", user), Labels.REVOKE_AT))
            .isEqualTo(id));
  }

  @ParameterizedTest
  @CsvSource({
    "password, Password",
    "certificate-with-a-name-that-has-the-maximum-length-of-63-chars, Certificate"
  })
  void revokedCredentialsStayInvalidAfterARecreationAndARestore(String name, String type)
      throws Exception {
    var child = "/shop/" + name + "/own";
    try (var leaked = startApplication(name, type + ", whenDeleted: Keep", "")) {
      var backup = acl(child);

      revoke(name, "1");

      assertThat(leaked.mayRead(child)).isFalse();
      assertThat(leaked.mayRead("/shop/" + name)).isFalse();
      try (var renewed = fixture.connectAs("shop", name)) {
        assertThat(renewed.mayWrite(child)).isTrue();
      }

      // Git applies the manifest again, without the annotation.
      delete(fixture.user("shop", name));
      fixture.await(() -> assertThat(fixture.secret("shop", name)).isNull());
      fixture.stopOperator();
      restoreAcl(child, backup);
      fixture.user("shop", name, type);
      fixture.startOperator();

      fixture.await(() -> {
        try (var recreated = fixture.connectAs("shop", name)) {
          assertThat(recreated.mayWrite(child)).isTrue();
        }
        assertThat(leaked.mayRead(child)).isFalse();
      });
    }
  }

  @ParameterizedTest
  @CsvSource({"upgraded-password, Password", "upgraded-certificate, Certificate"})
  void entryOfAnEarlierReleaseKeepsTheCurrentCredentialsAndEndsRestoredOnes(
      String name, String type) throws Exception {
    try (var leaked = startApplication(name, type, "")) {
      var saved = fixture.secret("shop", name);
      revoke(name, "1");
      var current = fixture.secret("shop", name).getData();
      fixture.stopOperator();
      fixture.replaceRevocations(Map.of(name + ".shop", ""));

      fixture.startOperator();

      fixture.await(
          () -> assertThat(fixture.revocations().of(name + ".shop").wasRecordedFor("1")).isTrue());
      fixture.stopOperator();
      assertThat(fixture.secret("shop", name).getData()).isEqualTo(current);

      // Like kubectl apply, this keeps the annotations that only the newer Secret has.
      fixture
          .client()
          .resource(fixture.secret("shop", name))
          .unlock()
          .accept(secret -> {
            secret.setData(saved.getData());
            secret.getMetadata().getAnnotations().putAll(saved.getMetadata().getAnnotations());
          });
      fixture.startOperator();
      fixture.await(() -> {
        try (var renewed = fixture.connectAs("shop", name)) {
          assertThat(renewed.mayRead("/shop/" + name)).isTrue();
        }
      });
      assertThat(leaked.mayRead("/shop/" + name)).isFalse();
    }
  }

  @Test
  void restoredEntryOfARevokedAndDeletedUserIsRemoved() throws Exception {
    try (var leaked = startApplication("left", "Password, whenDeleted: Keep", "")) {
      var backup = acl("/shop/left/own");
      revoke("left", "1");
      delete(fixture.user("shop", "left"));
      fixture.stopOperator();
      restoreAcl("/shop/left/own", backup);

      fixture.startOperator();

      fixture.await(() -> assertThat(leaked.mayRead("/shop/left/own")).isFalse());
    }
  }

  @Test
  void lostRecordIsReportedAndNoPasswordIsAcceptedUntilTheNextRevocation() throws Exception {
    try (var leaked = startApplication("lost", "Password", "")) {
      var password = SecretData.decodeAll(fixture.secret("shop", "lost").getData()).get("password");
      revoke("lost", "1");
      try (var current = fixture.connectAs("shop", "lost")) {
        fixture.stopOperator();
        fixture.replaceRevocations(Map.of());
        fixture.writePassword("shop", "lost", password);
        fixture.znode("shop", "lost-too", "owner: lost");

        fixture.startOperator();

        fixture.awaitReady("shop", "lost-too");
        fixture.await(() ->
            assertThat(fixture.userReadyText("shop", "lost"))
                .startsWith("False RevocationsMissing Secret zoo/zk-revoked-users"));
        assertThat(current.mayRead("/shop/lost-too")).isTrue();
        assertThat(leaked.mayRead("/shop/lost-too")).isFalse();
      }
      revoke("lost", "2");
      fixture.await(() -> assertThat(fixture.userReadyText("shop", "lost")).startsWith("True"));
    }
  }

  @ParameterizedTest
  @CsvSource({"kept, false, ''", "deleted, true, ''", "invalid, false, ', access: [{user: typo}]'"})
  void restoredEntryOfAUserWithoutAGrantIsRemoved(String name, boolean isDeleted, String mistake)
      throws Exception {
    var child = "/shop/" + name + "/own";
    var everything = "owner: %s, protect: Everything".formatted(name);
    fixture.user("bi", name, "Certificate, whenDeleted: Keep");
    startApplication(name, "Password", "").close();
    fixture.znode("shop", name, everything + ", access: [{user: bi/%s}]".formatted(name));
    fixture.await(() -> assertThat(fixture.secret("bi", name)).isNotNull());
    try (var reader = fixture.connectAs("bi", name)) {
      fixture.await(() -> assertThat(reader.mayRead(child)).isTrue());
      var backup = acl(child);
      fixture.znode("shop", name, everything);
      var configMap =
          fixture.client().configMaps().inNamespace("shop").withName(name + "-zookeeper");
      fixture.await(() ->
          assertThat(OwnedObjectMetadata.annotation(configMap.get(), Labels.GROUP + "/granted"))
              .isEqualTo(name + ".shop"));
      if (isDeleted) {
        delete(fixture.user("bi", name));
      }
      fixture.stopOperator();
      fixture.znode("shop", name, everything + mistake);

      restoreAcl(child, backup);
      fixture.startOperator();
      fixture.advanceClock(Duration.ofMinutes(2));

      fixture.await(() -> assertThat(reader.mayRead(child)).isFalse());
    }
  }

  @Test
  void revocationCompletesWhileARejectedSpecNamesTheUser() throws Exception {
    fixture.znode("bi", "misspelled", "");
    fixture.awaitReady("bi", "misspelled");
    try (var leaked = startApplication("named", "Password", "")) {
      fixture.znode("bi", "misspelled", "owner: nobody, access: [{user: shop/named}]");
      fixture.await(() ->
          assertThat(fixture.conditionText("bi", "misspelled", "Ready")).contains("UserMissing"));

      revoke("named", "1");

      assertThat(leaked.mayRead("/shop/named/own")).isFalse();
    }
  }

  /** The next periodic scan of this subtree is due in five minutes. */
  @Test
  void endOfASubtreeRestoreStartsAScan() throws Exception {
    try (var leaked = startApplication("prompt", "Password", ", protect: Top")) {
      var backup = acl("/shop/prompt/own");
      revoke("prompt", "1");
      restoreAcl("/shop/prompt/own", backup);

      fixture.finishSubtreeRestore("/shop/prompt/own");

      fixture.await(() -> assertThat(leaked.mayRead("/shop/prompt/own")).isFalse());
    }
  }

  @Test
  void previousOwnerKeepsItsDayWhenTheConfigMapIsDeleted() throws Exception {
    fixture.user("shop", "heir", "Password");
    try (var previous = startApplication("passed", "Password", "")) {
      fixture.znode("shop", "passed", "owner: heir, protect: Everything");
      fixture.await(() ->
          assertThat(fixture.conditionText("shop", "passed", "Ready"))
              .contains("passed.shop until"));
      var configMap =
          fixture.client().configMaps().inNamespace("shop").withName("passed-zookeeper");

      configMap.delete();

      fixture.await(() -> assertThat(configMap.get()).isNotNull());
      assertThat(previous.mayWrite("/shop/passed")).isTrue();
    }
  }
}
