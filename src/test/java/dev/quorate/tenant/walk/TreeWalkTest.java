package dev.quorate.tenant.walk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.tenant.acl.UserIdentities;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.testing.EmbeddedZooKeeper;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;

class TreeWalkTest {
  private static final String OWNER = "orders.shop";
  private final List<String> created = new ArrayList<>();

  @Test
  @SuppressWarnings("try")
  void revokedClientKeepsNoZnodeThatItCreatesDuringTheWalk() throws Exception {
    var tree = NewZnodeAclUpdaterTest.target().tree();
    var revoked = UserIdentity.revoked(OWNER);
    var users = UserIdentities.of(new TreeMap<>(Map.of(OWNER, revoked)));
    var acl = List.of(AclEntry.of(UserIdentity.passwordLogin(OWNER, "leaked"), Permission.ALL));
    try (var server = EmbeddedZooKeeper.start();
        var session = server.superuserSession();
        var client = server.newClient()) {
      client.addAuthInfo("digest", (OWNER + ":leaked").getBytes(StandardCharsets.UTF_8));
      session.create("/orders", acl, "");
      session.create("/orders/queue", acl, "");
      // The walk calls the supplier between reading and writing ACLs.
      var target =
          new WalkTarget(
              tree,
              users,
              () -> {
                enqueue(client);
                return tree.neighbors();
              });

      TreeWalk.run(session, target, InstantSource.system());

      assertThat(session.readAcl(created).values())
          .flatExtracting(node -> node.acl())
          .containsOnly(AclEntry.of(revoked.currentLogin(), Permission.ALL));
    }
  }

  private void enqueue(ZooKeeper client) {
    try {
      created.add(
          client.create(
              "/orders/queue/",
              null,
              ZooDefs.Ids.CREATOR_ALL_ACL,
              CreateMode.PERSISTENT_SEQUENTIAL));
    } catch (KeeperException | InterruptedException e) {
      assertThat(e).isInstanceOf(KeeperException.NoAuthException.class);
    }
  }
}
