package dev.quorate.tenant;

import static dev.quorate.tenant.acl.SubtreeRule.EVERYTHING;
import static dev.quorate.tenant.acl.SubtreeRule.OPEN;
import static dev.quorate.tenant.acl.SubtreeRule.TOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.lookup.AccessEnforcement;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which rules the operator records for the members, and which scans remain. */
@Tag("slow")
class SubtreeRuleTest extends SubtreeRuleTestBase {
  private static final String ENFORCED = "True AsExpected the members deny";

  @Test
  void ruleExistsWhenANewResourceIsReady() throws Exception {
    startApplication("owned", "Password", "").close();
    assertThat(rule("/shop/owned")).contains(EVERYTHING);

    startApplication("shallow", "Password", ", protect: Top").close();
    assertThat(rule("/shop/shallow")).contains(TOP);

    fixture.znode("shop", "ownerless", "");
    fixture.awaitReady("shop", "ownerless");
    assertThat(rule("/shop/ownerless")).contains(OPEN);
  }

  @Test
  void resourceWritesNoRuleForAPathThatItHasNotWon() throws Exception {
    startApplication("winner", "Password", "").close();
    createUnmanagedZnode("/occupied", everybody());

    fixture.znode("shop", "loser", "path: /shop/winner");
    fixture.znode("zoo", "occupied", "path: /occupied, owner: shop/winner");
    fixture.znode("bi", "intruder", "path: /shop/winner/hole");

    awaitCondition("shop", "loser", "Ready", "PathTaken");
    awaitCondition("zoo", "occupied", "Ready", "PathTaken");
    awaitCondition("bi", "intruder", "Ready", "InvalidSpec");
    assertThat(rule("/shop/winner")).contains(EVERYTHING);
    assertThat(rule("/occupied")).isEmpty();
    assertThat(rule("/shop/winner/hole")).isEmpty();
  }

  @Test
  void scanContinuesAndSaysWhyUntilEnforcementIsComplete() throws Exception {
    setEnforcement(INACTIVE);
    try (var _ = startApplication("early", "Password", "");
        var anonymous = ApplicationClient.anonymous(fixture.server())) {
      awaitCondition("shop", "early", "Protected", "at the last check", "zk-0 needs a restart");
      assertThat(rule("/shop/early")).isEmpty();

      setEnforcement(new AccessEnforcement(true, Optional.of("3.9.5 has a way around")));
      awaitRule("/shop/early", EVERYTHING);
      awaitCondition("shop", "early", "Protected", "at the last check", "3.9.5 has a way around");
      createUnmanagedZnode("/shop/early/open", everybody());
      fixture.advanceClock(Duration.ofMinutes(10));
      fixture.await(() -> assertThat(anonymous.mayRead("/shop/early/open")).isFalse());

      setEnforcement(AccessEnforcement.COMPLETE);
      awaitCondition("shop", "early", "Protected", ENFORCED);
    }
  }

  @Test
  void onlyASubtreeWithGrantsIsScannedPeriodically() throws Exception {
    try (var reader = startApplication("quiet", "Password", "");
        var owner = startApplication("granting", "Password", ", access: [{user: quiet}]");
        var anonymous = ApplicationClient.anonymous(fixture.server())) {
      // A restart ends the walks that the first logins of the users have caused.
      fixture.stopOperator();
      createUnmanagedZnode("/shop/quiet/first", everybody());
      fixture.startOperator();
      fixture.await(() -> assertThat(anonymous.mayRead("/shop/quiet/first")).isFalse());
      createUnmanagedZnode("/shop/quiet/open", everybody());

      for (var child : new String[] {"/shop/granting/a", "/shop/granting/b"}) {
        owner.create(child);
        fixture.await(() -> {
          fixture.advanceClock(Duration.ofMinutes(10));
          assertThat(reader.mayRead(child)).isTrue();
        });
      }

      assertThat(anonymous.mayRead("/shop/quiet/open")).as("its ACL is unchanged").isTrue();
      awaitCondition("shop", "quiet", "Protected", ENFORCED);
    }
  }

  @Test
  void topLevelZnodeIsProtectedBelowAnOpenRootOnceEnforcementIsComplete() {
    createUser("zoo", "high");
    setEnforcement(INACTIVE);
    fixture.znode("zoo", "high", "path: /high, owner: high, protect: Top");
    awaitCondition("zoo", "high", "Protected", "False OpenNodes the ACL of /", "needs a restart");

    setEnforcement(AccessEnforcement.COMPLETE);

    awaitCondition("zoo", "high", "Protected", "True");
  }

  @Test
  void identityThatIsAddedToTheTopZnodeIsReportedWithoutAScan() throws Exception {
    try (var _ = startApplication("widened", "Password", "");
        var session = fixture.server().superuserSession()) {
      awaitCondition("shop", "widened", "Protected", ENFORCED);
      var top = session.readAcl("/shop/widened").orElseThrow();
      var acl = new ArrayList<>(top.acl());
      acl.add(AclEntry.of("ip:10.0.0.0/8", Permission.ALL));
      session.setAcl("/shop/widened", top, acl);

      fixture.reconcileAll();

      awaitCondition("shop", "widened", "Protected", "False UngrantedAccess", "ip:10.0.0.0/8");
      assertThat(rule("/shop/widened")).contains(EVERYTHING);
    }
  }

  @Test
  void subtreeWithOtherIdentitiesKeepsTheScanUntilTheyAreGone() throws Exception {
    createUser("zoo", "legacy");
    createUnmanagedZnode("/legacy", everybody());
    createUnmanagedZnode("/legacy/data", AclEntry.of("x509:CN=ann", Permission.ALL));

    fixture.znode(
        "zoo", "legacy", "path: /legacy, owner: legacy, adopt: true, protect: Everything");

    awaitCondition("zoo", "legacy", "Protected", "False", "CN=ann at /legacy/data", "lock");
    assertThat(rule("/legacy")).contains(TOP);

    deleteAsSuperuser("/legacy/data");
    fixture.advanceClock(Duration.ofMinutes(10));
    awaitRule("/legacy", EVERYTHING);
  }

  @Test
  void ruleOutlastsItsResourceUnlessTheDataIsDeleted() throws Exception {
    startApplication("retained", "Password", ", quota: {nodes: 9}").close();
    startApplication("erased", "Password", ", retention: Delete").close();
    assertThat(rule("/shop/erased")).contains(EVERYTHING);

    delete(fixture.znode("shop", "retained"));
    delete(fixture.znode("shop", "erased"));

    assertThat(rule("/shop/retained")).contains(EVERYTHING);
    assertThat(rule("/shop/erased")).isEmpty();
  }

  @Test
  void ruleReturnsAfterARestoreAlsoIfTheOwnerWasDeleted() throws Exception {
    startApplication("restored", "Password", "").close();
    startApplication("abandoned", "Password", "").close();
    delete(fixture.user("shop", "abandoned"));
    awaitCondition("shop", "abandoned", "Ready", "UserMissing");

    deleteAsSuperuser(RULES + "/shop/restored");
    deleteAsSuperuser(RULES + "/shop/abandoned");
    fixture.reconcileAll();

    awaitRule("/shop/restored", EVERYTHING);
    awaitRule("/shop/abandoned", EVERYTHING);
  }

  @Test
  void previousOwnerAndRotatedPasswordPassTheTopZnode() throws Exception {
    createUser("shop", "heir");
    try (var previous = startApplication("estate", "Password", "");
        var heir = fixture.connectAs("shop", "heir")) {
      fixture.znode("shop", "estate", "owner: heir");
      fixture.await(() -> assertThat(heir.mayWrite("/shop/estate/own")).isTrue());
      var password = fixture.secret("shop", "heir").getData().get("password");
      fixture.rotate("shop", "heir", "1");
      fixture.await(() ->
          assertThat(fixture.secret("shop", "heir").getData())
              .doesNotContainEntry("password", password));

      try (var rotated = fixture.connectAs("shop", "heir")) {
        assertThat(rotated.mayWrite("/shop/estate")).isTrue();
      }
      assertThat(heir.mayWrite("/shop/estate")).isTrue();
      assertThat(previous.mayWrite("/shop/estate")).isTrue();
      assertThat(rule("/shop/estate")).contains(EVERYTHING);
      awaitCondition("shop", "estate", "Protected", "False", "previous owners keep their access");
    }
  }

  @Test
  void outerRuleSparesAPathThatATenantKeepsWithoutAResource() throws Exception {
    setEnforcement(INACTIVE);
    createUser("zoo", "admin");
    fixture.znode("bi", "kept", "");
    fixture.awaitReady("bi", "kept");
    fixture.znode("zoo", "bi", "path: /bi, adopt: true, owner: admin, protect: Everything");
    fixture.awaitReady("zoo", "bi");
    delete(fixture.znode("bi", "kept"));

    setEnforcement(AccessEnforcement.COMPLETE);

    awaitRule("/bi", EVERYTHING);
    assertThat(rule("/bi/kept")).contains(OPEN);
  }

  @Test
  void outerRuleWaitsForANestedResourceThatIsNotReady() throws Exception {
    setEnforcement(INACTIVE);
    startApplication("waiting", "Password", "").close();
    fixture.znode("shop", "typo", "path: /shop/waiting/own, owner: nobody");
    awaitCondition("shop", "typo", "Ready", "UserMissing");

    setEnforcement(AccessEnforcement.COMPLETE);
    awaitCondition("shop", "waiting", "Protected", "not ready requests /shop/waiting/own");
    awaitRule("/shop/waiting", TOP);

    delete(fixture.znode("shop", "typo"));
    fixture.reconcileAll();
    awaitRule("/shop/waiting", EVERYTHING);
  }

  /** The nearest rule decides, so a leftover one would be a hole that nothing scans. */
  @Test
  void outerRuleTakesOverFromADeletedNestedResource() throws Exception {
    startApplication("outer", "Password", "").close();
    fixture.znode("shop", "inner", "path: /shop/outer/a/inner");
    fixture.awaitReady("shop", "inner");
    assertThat(rule("/shop/outer/a/inner")).contains(OPEN);

    delete(fixture.znode("shop", "inner"));

    fixture.await(() -> assertThat(rule("/shop/outer/a/inner")).isEmpty());
  }

  /** An entry in the ACL of the top znode would count for the whole subtree. */
  @Test
  void nestedOwnerGetsNoPermissionOnTheTopZnodeOfADeletedResource() throws Exception {
    createUser("shop", "lodger");
    startApplication("landlord", "Password", "").close();
    deleteLongAgo("shop", "landlord");

    fixture.znode("shop", "lodger", "path: /shop/landlord/room, owner: lodger");
    fixture.awaitReady("shop", "lodger");

    try (var session = fixture.server().superuserSession()) {
      assertThat(session.readAcl("/shop/landlord").orElseThrow().acl())
          .noneMatch(entry -> entry.id().startsWith("lodger"));
    }
  }

  /** The tenant loses Delete on its top znode, and must still be able to delete further down. */
  @Test
  void scanReplacesTheRuleOfATenantWhoseChildIsTakenOver() throws Exception {
    try (var _ = startApplication("split", "Password", "");
        var anonymous = ApplicationClient.anonymous(fixture.server())) {
      createUnmanagedZnode("/shop/split/open", everybody());

      fixture.znode("zoo", "part", "path: /shop/split/part");
      fixture.awaitReady("zoo", "part");

      awaitRule("/shop/split", TOP);
      assertThat(anonymous.mayRead("/shop/split/open")).isFalse();
    }
  }
}
