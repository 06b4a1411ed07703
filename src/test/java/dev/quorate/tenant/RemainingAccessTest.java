package dev.quorate.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.api.rest.RequestLog;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import io.fabric8.kubernetes.api.model.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that access ends with its grant, and that the status reports any that remains. */
@Tag("slow")
class RemainingAccessTest extends UserZnodeTestBase {
  private static final Pattern COMMAND =
      Pattern.compile("kubectl annotate --overwrite (\\w+) (\\S+) -n (\\S+) (\\S+)=([^\\s;]+)");
  private static final String KEEP = ", whenDeleted: Keep";

  private void awaitProtected(String namespace, String znode, String... parts) {
    fixture.await(
        () -> assertThat(fixture.conditionText(namespace, znode, "Protected")).contains(parts));
  }

  private void runSuggestedCommand(String namespace, String znode) {
    awaitProtected(namespace, znode, "False", "kubectl annotate");
    var command =
        COMMAND.matcher(fixture.conditionText(namespace, znode, "Protected").replace("'", ""));
    assertThat(command.find()).isTrue();
    fixture.annotate(
        command.group(1).equals("zkuser")
            ? fixture.user(command.group(3), command.group(2))
            : fixture.znode(command.group(3), command.group(2)),
        command.group(4),
        command.group(5));
  }

  @ParameterizedTest
  @CsvSource({
    "password, Password",
    "certificate-with-a-name-that-has-the-maximum-length-of-63-chars, Certificate"
  })
  void deletedOwnerIsReportedWithACommandThatEndsItsAccess(String name, String type)
      throws Exception {
    var child = "/shop/" + name + "/own";
    try (var deleted = startApplication(name, type + KEEP, "")) {
      delete(fixture.user("shop", name));
      awaitProtected("shop", name, "still have access");
      assertThat(deleted.mayWrite(child)).isTrue();

      runSuggestedCommand("shop", name);

      fixture.await(() -> {
        assertThat(deleted.mayRead(child)).isFalse();
        assertThat(deleted.mayRead("/shop/" + name)).isFalse();
        assertThat(fixture.conditionText("shop", name, "Protected")).doesNotContain("still have");
      });
    }
  }

  @Test
  void replacedOwnerIsReportedWithACommandThatEndsOnlyThisAccess() throws Exception {
    try (var heir = startApplication("heir", "Password", "");
        var replaced = startApplication("replaced", "Password", "")) {
      fixture.znode("shop", "estate", "owner: replaced");
      fixture.awaitReady("shop", "estate");
      replaced.create("/shop/estate/own");
      fixture.znode("shop", "estate", "owner: heir");

      runSuggestedCommand("shop", "estate");

      awaitProtected("shop", "estate", "True");
      fixture.await(() -> assertThat(replaced.mayRead("/shop/estate/own")).isFalse());
      assertThat(replaced.mayRead("/shop/estate")).isFalse();
      assertThat(replaced.mayWrite("/shop/replaced/own")).isTrue();
      assertThat(heir.mayWrite("/shop/estate/own")).isTrue();
    }
  }

  @Test
  void deletedUserIsReportedWhileTheEnsembleIsPaused() throws Exception {
    startApplication("dormant", "Password" + KEEP, "").close();
    fixture.cacheEnsembles(false);
    try {
      delete(fixture.user("shop", "dormant"));

      fixture.await(() ->
          assertThat(fixture.conditionText("shop", "dormant", "Ready"))
              .contains("False UserMissing", "may still work", "is paused"));
    } finally {
      fixture.cacheEnsembles(true);
    }
  }

  @Test
  void recreatedUserShowsWhenThePasswordOfItsPredecessorEnds() throws Exception {
    try (var predecessor = startApplication("again", "Password" + KEEP, "")) {
      delete(fixture.user("shop", "again"));
      fixture.await(() -> assertThat(fixture.secret("shop", "again")).isNull());
      fixture.user("shop", "again", "Password" + KEEP);

      fixture.await(
          () -> assertThat(fixture.userReadyText("shop", "again")).contains("stay valid until"));
      assertThat(predecessor.mayWrite("/shop/again/own")).isTrue();

      awaitProtected("shop", "again", "earlier credentials");
      runSuggestedCommand("shop", "again");
      awaitProtected("shop", "again", "True");
      assertThat(predecessor.mayRead("/shop/again/own")).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void recreatedUserIsReportedUntilTheCertificateOfItsPredecessorIsRevoked(boolean isOperatorDown)
      throws Exception {
    var name = "successor-" + isOperatorDown;
    try (var predecessor = startApplication(name, "Certificate" + KEEP, "")) {
      awaitCertificateKnown(name);
      if (isOperatorDown) {
        fixture.stopOperator();
      }
      deleteUserWithSecret(name);
      fixture.user("shop", name, "Certificate" + KEEP);
      if (isOperatorDown) {
        fixture.startOperator();
      }

      awaitProtected("shop", name, "False UngrantedAccess", "the same certificate subject");
      assertThat(predecessor.mayWrite("/shop/" + name + "/own")).isTrue();

      runSuggestedCommand("shop", name);
      awaitProtected("shop", name, "True");
      fixture.await(() -> assertThat(predecessor.mayRead("/shop/" + name + "/own")).isFalse());
    }
  }

  @Test
  void userThatIsRestoredWithItsSecretOrLosesItHasNoPredecessor() throws Exception {
    startApplication("same", "Certificate" + KEEP, "").close();
    awaitCertificateKnown("same");
    var backup = fixture.secret("shop", "same");
    backup.getMetadata().setUid(null);
    backup.getMetadata().setResourceVersion(null);
    backup.getMetadata().setOwnerReferences(List.of());
    deleteUserWithSecret("same");
    awaitProtected("shop", "same", "still have access");

    fixture.client().resource(backup).create();
    fixture.user("shop", "same", "Certificate" + KEEP);
    fixture.await(() -> assertThat(fixture.userReadyText("shop", "same")).startsWith("True"));
    awaitProtected("shop", "same", "True");

    fixture.client().resource(backup).delete();
    fixture.await(() -> assertThat(fixture.secret("shop", "same")).isNotNull());
    fixture.znode("shop", "same", "owner: same, protect: Everything");
    fixture.await(() ->
        assertThat(fixture.znode("shop", "same").getStatus().observedGeneration()).isEqualTo(2));
    awaitProtected("shop", "same", "True");
  }

  private void awaitCertificateKnown(String name) {
    var configMap = fixture.client().configMaps().inNamespace("shop").withName(name + "-zookeeper");
    fixture.await(() ->
        assertThat(configMap.get().getMetadata().getAnnotations())
            .containsKey(Labels.CERTIFICATES_SINCE));
  }

  private void deleteUserWithSecret(String name) {
    delete(fixture.user("shop", name));
    fixture.await(() -> assertThat(fixture.secret("shop", name)).isNull());
  }

  @Test
  void deletionRevokesAUserWhoseNamespaceIsNoLongerAdmitted() throws Exception {
    try (var application = startApplication("expelled", "Password", "")) {
      fixture.admitOnly("bi");

      delete(fixture.user("shop", "expelled"));

      fixture.await(() -> assertThat(application.mayWrite("/shop/expelled/own")).isFalse());
    } finally {
      fixture.admitOnly("*");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Password", "Sasl"})
  void moveRevokesOnlyOnceTheNewEnsembleAcceptsTheType(String type) throws Exception {
    var name = "mover-" + type.length();
    var child = "/shop/" + name + "/own";
    try (var application = startApplication(name, "Password, whenDeleted: Revoke", "")) {
      fixture.requiresTls = true;
      fixture.cacheEnsembles(true);
      fixture.applyUserOf("other", "shop", name, type);
      fixture.await(() -> {
        assertThat(fixture.user("shop", name).getStatus().observedGeneration()).isEqualTo(2);
        assertThat(fixture.userReadyText("shop", name)).contains("InvalidSpec", "zoo/other");
      });
      assertThat(fixture.revocations().contains(name + ".shop")).isFalse();
      assertThat(application.mayWrite(child)).isTrue();

      fixture.applyUserOf("other", "shop", name, "Certificate");
      fixture.await(() -> assertThat(application.mayRead(child)).isFalse());
    } finally {
      fixture.requiresTls = false;
      fixture.cacheEnsembles(true);
    }
  }

  @Test
  void administratorEndsTheAccessOfAUserThatWasDeletedWithItsZnode() throws Exception {
    try (var deleted = startApplication("gone", "Certificate" + KEEP, "")) {
      delete(fixture.znode("shop", "gone"));
      delete(fixture.user("shop", "gone"));

      fixture.znode("zoo", "gone", "path: /shop/gone, adopt: true");
      fixture.annotate(fixture.znode("zoo", "gone"), Labels.REVOKE_USERS, "gone.shop");

      fixture.await(() -> {
        assertThat(deleted.mayRead("/shop/gone")).isFalse();
        assertThat(deleted.mayRead("/shop/gone/own")).isFalse();
      });
    }
  }

  @Test
  void dismissedUserCausesNoEndlessWritesOfTheConfigMap() throws Exception {
    startApplication("quiet", "Password", "").close();

    fixture.annotate(fixture.znode("shop", "quiet"), Labels.REVOKE_USERS, "former.shop");

    fixture.await(() -> {
      fixture.drainRequests();
      var requests = new ArrayList<RequestLog.Entry>();
      fixture.await(() -> {
        fixture.annotate(fixture.znode("shop", "quiet"), "example.com/look", "" + requests.size());
        fixture.drainRequests().stream()
            .filter(entry -> entry.request().resource().equals("configmaps"))
            .filter(entry -> entry.request().name().equals("quiet-zookeeper"))
            .forEach(requests::add);
        assertThat(requests).hasSizeGreaterThan(3);
      });
      assertThat(requests).noneMatch(RequestLog.Entry::isSuccessfulWrite);
    });
  }

  /** Starts with a new fixture, whose clock has not been advanced. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restoredSecretKeepsTheNewerPasswordForADay(boolean isOperatorDown) throws Exception {
    fixture.close();
    setUp();
    startApplication("restored", "Password", "").close();
    var backup = fixture.secret("shop", "restored");
    backup.getMetadata().getAnnotations().put(Labels.PASSWORD_CHANGED_AT, "2020-01-01T00:00:00Z");
    fixture.client().resource(backup).delete();
    fixture.await(
        () -> assertThat(fixture.userReadyText("shop", "restored")).contains("stay valid until"));

    try (var newer = fixture.connectAs("shop", "restored")) {
      if (isOperatorDown) {
        fixture.stopOperator();
      }
      fixture
          .client()
          .secrets()
          .inNamespace("shop")
          .withName("restored-zookeeper")
          .unlock()
          .accept(secret -> {
            secret.setData(backup.getData());
            secret.getMetadata().setAnnotations(backup.getMetadata().getAnnotations());
          });
      if (isOperatorDown) {
        fixture.startOperator();
        awaitProtected("shop", "restored", "earlier credentials");
      } else {
        fixture.await(() ->
            assertThat(fixture.client().v1().events().inNamespace("shop").list().getItems())
                .extracting(Event::getReason)
                .contains("CredentialsRotated"));
      }

      // The new reader shows that a scan has used the restored Secret.
      try (var reader = startApplication("witness", "Password", "")) {
        fixture.znode(
            "shop", "restored", "owner: restored, protect: Everything, access: [{user: witness}]");
        fixture.await(() -> assertThat(reader.mayRead("/shop/restored/own")).isTrue());
      }
      assertThat(newer.mayWrite("/shop/restored/own")).isTrue();
      assertThat(fixture.secret("shop", "restored").getData())
          .containsEntry("password", backup.getData().get("password"));

      fixture.advanceClock(MORE_THAN_A_DAY);
      fixture.await(() -> assertThat(newer.mayRead("/shop/restored/own")).isFalse());
    }
  }

  @ParameterizedTest
  @CsvSource({"reverted, '', false", "reduced, ', access: [{user: reduced-guest}]', true"})
  void grantForTheWholeSubtreeEndsThereAfterProtectIsReverted(
      String name, String access, boolean mayRead) throws Exception {
    var child = "/shop/" + name + "/own";
    try (var guest = startApplication(name + "-guest", "Password", "");
        var owner = startApplication(name, "Password", "")) {
      fixture.znode(
          "shop",
          name,
          "owner: %s, protect: Everything, access: [{user: %s-guest, permissions: [Read, Write]}]"
              .formatted(name, name));
      fixture.await(() -> assertThat(guest.mayWrite(child)).isTrue());

      fixture.stopOperator();
      fixture.znode("shop", name, "protect: Top, owner: " + name + access);
      fixture.startOperator();

      fixture.await(() -> assertThat(guest.mayWrite(child)).isFalse());
      assertThat(guest.mayRead(child)).isEqualTo(mayRead);
      assertThat(owner.mayWrite(child)).isTrue();
    }
  }

  @Test
  void usersOfAnotherNamespaceAreRemovedByAnAdoptionAndOnlyReportedLater() throws Exception {
    var original = AclEntry.of("x509:CN=orders.original", Permission.ALL);
    var unmanaged = AclEntry.of("x509:CN=ann", Permission.ALL);
    createUnmanagedZnode("/copy", unmanaged);
    createUnmanagedZnode("/copy/data", original, unmanaged);
    fixture.user("zoo", "orders", "Certificate");
    fixture.znode("zoo", "copy", "path: /copy, owner: orders, adopt: true, protect: Everything");

    var server = fixture.server();
    try (var old = ApplicationClient.authenticatedAs(server, "x509", "CN=orders.original");
        var ann = ApplicationClient.authenticatedAs(server, "x509", "CN=ann")) {
      fixture.await(() -> assertThat(old.mayRead("/copy/data")).isFalse());
      assertThat(ann.mayWrite("/copy/data")).isTrue();
      awaitProtected("zoo", "copy", "CN=ann");

      createUnmanagedZnode("/copy/later", original);
      fixture.stopOperator();
      fixture.startOperator();
      awaitProtected("zoo", "copy", "still have access: orders.original");
      assertThat(old.mayWrite("/copy/later")).isTrue();

      runSuggestedCommand("zoo", "copy");
      fixture.await(() -> assertThat(old.mayRead("/copy/later")).isFalse());
    }
  }
}
