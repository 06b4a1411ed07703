package dev.quorate.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a problem with one user or resource leaves no unreported gap in a subtree's ACLs. */
@Tag("slow")
class SubtreeProtectionTest extends UserZnodeTestBase {
  private void awaitCondition(String namespace, String znode, String type, String... parts) {
    fixture.await(() -> assertThat(fixture.conditionText(namespace, znode, type)).contains(parts));
  }

  @Test
  void deletedReaderStopsNeitherProtectionNorTheRemovalOfAGrant() throws Exception {
    var spec = ", protect: Everything, access: [{user: bi/gone}%s]";
    fixture.user("bi", "gone", "Password");
    try (var removed = startApplication("removed", "Password", "");
        var owner = startApplication("shared", "Password", spec.formatted(", {user: removed}"));
        var anonymous = ApplicationClient.anonymous(fixture.server())) {
      delete(fixture.user("bi", "gone"));
      awaitCondition("shop", "shared", "Ready", "False UserMissing");
      createUnmanagedZnode("/shop/shared/new", everybody());

      fixture.znode("shop", "shared", "owner: shared" + spec.formatted(""));

      fixture.await(() -> {
        assertThat(removed.mayRead("/shop/shared")).isFalse();
        assertThat(anonymous.mayRead("/shop/shared/new")).isFalse();
      });
      assertThat(owner.mayWrite("/shop/shared/new")).isTrue();
      awaitCondition("shop", "shared", "Ready", "False UserMissing");
    }
  }

  @Test
  void misspelledUserRemovesNoGrantAndTheSubtreeIsNotProtected() throws Exception {
    try (var reader = startApplication("reader", "Password", "");
        var _ = startApplication("edited", "Password", ", access: [{user: reader}]")) {
      fixture.znode("shop", "edited", "owner: edited, access: [{user: raeder}]");

      awaitCondition("shop", "edited", "Protected", "False UserMissing");
      assertThat(reader.mayRead("/shop/edited")).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({"taken, '', PathTaken", "missing, ', owner: typo', UserMissing"})
  void revocationReachesThePathOfARejectedNestedResource(String name, String spec, String reason)
      throws Exception {
    var inner = "/" + name + "/inner";
    var outerSpec = "path: /%s, owner: shop/%s, protect: Everything".formatted(name, name);
    try (var leaked = startApplication(name, "Password", "")) {
      fixture.znode("zoo", name, outerSpec);
      fixture.awaitReady("zoo", name);
      leaked.create(inner);
      leaked.create(inner + "/data");
      fixture.znode("zoo", name + "-inner", "path: " + inner + spec);
      awaitCondition("zoo", name + "-inner", "Ready", reason);
      createUnmanagedZnode(inner + "/open", everybody());

      fixture.annotate(fixture.user("shop", name), Labels.REVOKE_AT, "1");

      fixture.await(() ->
          assertThat(OwnedObjectMetadata.annotation(fixture.secret("shop", name), Labels.REVOKE_AT))
              .isEqualTo("1"));
      assertThat(leaked.mayRead(inner + "/data")).isFalse();
      assertThat(leaked.mayRead(inner + "/open")).as("the outer grants do not apply").isTrue();
      try (var renewed = fixture.connectAs("shop", name)) {
        assertThat(renewed.mayWrite(inner + "/data")).isTrue();
      }
      awaitCondition("zoo", name, "Protected", "False", "not ready requests " + inner);

      delete(fixture.znode("zoo", name + "-inner"));
      fixture.advanceClock(Duration.ofMinutes(2));
      fixture.await(() -> assertThat(leaked.mayRead(inner + "/open")).isFalse());
    }
  }

  @Test
  void subtreeThatCanNoLongerBeCheckedIsNotProtected() throws Exception {
    try (var _ = startApplication("wide", "Password", ", protect: Everything")) {
      awaitCondition("shop", "wide", "Protected", "True");
      // With the owner's entry, this ACL exceeds the server's limit for a request.
      createUnmanagedZnode(
          "/shop/wide/x", AclEntry.of("digest:a:" + "b".repeat(1_048_490), Permission.ALL));

      fixture.advanceClock(Duration.ofMinutes(10));

      awaitCondition("shop", "wide", "Protected", "False", "cannot check the ACLs");
    } finally {
      delete(fixture.znode("shop", "wide"));
    }
  }

  @Test
  void znodeIsCreatedWithoutTheLoginsThatServersNoLongerSupport() throws Exception {
    var current = AclEntry.of("digest:orders:hash", Permission.ALL);

    createUnmanagedZnode("/changed-type", AclEntry.of("disabled:orders", Permission.ALL), current);

    try (var session = fixture.server().superuserSession()) {
      assertThat(session.readAcl("/changed-type").orElseThrow().acl()).containsExactly(current);
    }
  }

  @Test
  void nestedResourcesThatAreAppliedTogetherBecomeReady() {
    var names = List.of("a", "b", "c", "d", "e");
    fixture.stopOperator();
    var path = new StringBuilder();
    names
        .reversed()
        .forEach(name -> fixture.znode("zoo", name, "path: " + path.append("/together")));
    fixture.startOperator();

    names.forEach(name -> awaitCondition("zoo", name, "Ready", "True"));
  }

  @Test
  void recreatedInnerResourceRegainsItsSubtreeByProtectingEverything() throws Exception {
    var path = "/shop/outer/inner";
    var spec = "owner: inner, path: " + path;
    try (var _ = startApplication("outer", "Password", ", protect: Everything");
        var inner = startApplication("inner", "Password", "")) {
      fixture.znode("shop", "nested", spec + ", protect: Top");
      fixture.awaitReady("shop", "nested");
      inner.create(path + "/data");
      delete(fixture.znode("shop", "nested"));
      fixture.await(() -> assertThat(inner.mayRead(path + "/data")).isFalse());
      fixture.znode("shop", "nested", spec + ", protect: Top");
      awaitCondition("shop", "nested", "Protected", "False UngrantedAccess");
      assertThat(inner.mayRead(path + "/data")).isFalse();

      fixture.znode("shop", "nested", spec + ", protect: Everything");

      fixture.await(() -> assertThat(inner.mayWrite(path + "/data")).isTrue());
    }
  }

  @Test
  void accessEntryLimitsAPreviousOwnerInTheWholeSubtree() throws Exception {
    try (var heir = startApplication("heir", "Password", "");
        var previous = startApplication("demoted", "Password", ", protect: Top")) {
      fixture.znode("shop", "demoted", "owner: heir, protect: Top, access: [{user: demoted}]");

      fixture.await(() -> assertThat(heir.mayWrite("/shop/demoted/own")).isTrue());
      assertThat(previous.mayWrite("/shop/demoted/own")).isFalse();
      assertThat(previous.mayRead("/shop/demoted/own")).isTrue();
    }
  }

  @Test
  void nestedZnodeWarnsIfOnlyTheOuterOneProtectsEverything() throws Exception {
    startApplication("strict", "Password", ", protect: Everything").close();
    fixture.znode("shop", "lenient", "path: /shop/strict/lenient, owner: strict, protect: Top");
    awaitCondition(
        "shop", "lenient", "Ready", "True", "ZookeeperZnode strict has protect: Everything");

    fixture.znode(
        "shop", "lenient", "path: /shop/strict/lenient, owner: strict, protect: Everything");

    fixture.await(() ->
        assertThat(fixture.conditionText("shop", "lenient", "Ready"))
            .startsWith("True")
            .doesNotContain("protect: Everything"));
  }
}
