package dev.quorate.tenant.walk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.tenant.acl.AclPolicy;
import dev.quorate.tenant.acl.DesiredQuota;
import dev.quorate.tenant.acl.DesiredSubtree;
import dev.quorate.tenant.acl.SubtreeOwnership;
import dev.quorate.tenant.acl.UserIdentities;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.testing.EmbeddedZooKeeper;
import dev.quorate.testing.Eventually;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.Test;

/** Tests the ACL updates that the watch makes before any tree walk. */
public class NewZnodeAclUpdaterTest {
  private static final String OWNER = "orders.shop";
  private static final String TREE = "/orders";

  private static final UserIdentities TWO_PASSWORDS =
      UserIdentities.of(
          new TreeMap<>(
              Collections.singletonMap(
                  OWNER,
                  new UserIdentity(
                      OWNER, login("next"), new TreeSet<>(logins("old", "next")), false))));

  private static String login(String password) {
    return UserIdentity.passwordLogin(OWNER, password);
  }

  static List<String> logins(String... passwords) {
    return List.of(passwords).stream().map(NewZnodeAclUpdaterTest::login).toList();
  }

  /** The resource for {@code /orders/others} was created after the subtree had been resolved. */
  public static WalkTarget target() {
    return target(TREE);
  }

  static WalkTarget target(String root) {
    var subtreeOwnership = SubtreeOwnership.of(OWNER);
    var tree =
        new DesiredSubtree(
            root,
            subtreeOwnership,
            AclPolicy.preserving(subtreeOwnership, AclPolicy.OtherUsers.KEPT, false, Instant.EPOCH),
            new DesiredQuota.None(),
            false,
            false,
            new DesiredSubtree.Neighbors(Set.of(), Set.of(), Set.of(), Set.of()),
            "");
    return new WalkTarget(
        tree,
        TWO_PASSWORDS,
        () -> new DesiredSubtree.Neighbors(Set.of(TREE + "/others"), Set.of(), Set.of(), Set.of()));
  }

  @Test
  void znodesCreatedWithTheOldLoginAcceptTheNewLoginImmediately() throws Exception {
    try (var server = EmbeddedZooKeeper.start();
        var session = server.superuserSession()) {
      var client = server.newClient();
      client.addAuthInfo("digest", (OWNER + ":old").getBytes(StandardCharsets.UTF_8));
      session.create(TREE, List.of(AclEntry.forAnyone(Permission.ALL)), "");
      try (var updater = NewZnodeAclUpdater.start(server::superuserSession)) {
        var znode = new ResourceID("orders", "shop");
        updater.watch(znode, target());
        updater.awaitWatch(znode);
        for (var path : List.of("/others", "/others/one", "/one", "/one/below")) {
          client.create(
              TREE + path, new byte[0], ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        }
        for (var path : List.of("/one", "/one/below")) {
          Eventually.passes(() ->
              assertThat(session.readAcl(TREE + path).orElseThrow().acl())
                  .extracting(AclEntry::identity)
                  .containsExactlyInAnyOrderElementsOf(logins("old", "next")));
        }
        TreeWalk.run(session, target(), InstantSource.system());
        assertThat(session.readAcl(TREE + "/others/one").orElseThrow().acl())
            .extracting(AclEntry::identity)
            .containsExactly(login("old"));
        assertThat(updater.isStopped()).isFalse();
      } finally {
        client.close();
      }
    }
  }
}
