package dev.quorate.zookeeper.znode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quorate.testing.EmbeddedZooKeeper;
import dev.quorate.zookeeper.session.RequestFailedException;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests the ACLs of {@code /zookeeper} and the quota tree on a real server. */
class ReservedZnodesTest {
  private static final String QUOTA = "/zookeeper/quota";
  private static final String LIMITS = QUOTA + "/a/zookeeper_limits";
  private static final Set<Permission> ALL = EnumSet.allOf(Permission.class);
  private static final List<AclEntry> OPEN = List.of(AclEntry.forAnyone(ALL));
  private static final List<AclEntry> ADMIN_READS =
      List.of(AclEntry.of("digest:admin:x", Set.of(Permission.READ)));

  @AutoClose private final EmbeddedZooKeeper server = EmbeddedZooKeeper.start();
  @AutoClose private final TreeSession session = server.superuserSession();

  private ZnodeWithAcl znode(String path) throws RequestFailedException {
    return session.readAcl(path).orElseThrow();
  }

  private void setAcl(String path, List<AclEntry> acl) throws RequestFailedException {
    assertThat(session.setAcl(path, znode(path), acl)).isTrue();
  }

  private void assertReadOnly(String... paths) throws Exception {
    var client = server.newClient();
    try {
      for (var path : paths) {
        assertThat(client.getChildren(path, false)).isNotNull();
        var denied = assertThatExceptionOfType(KeeperException.NoAuthException.class).as(path);
        denied.isThrownBy(() -> client.setData(path, new byte[0], -1));
        denied.isThrownBy(() -> client.setACL(path, ZooDefs.Ids.OPEN_ACL_UNSAFE, -1));
        denied.isThrownBy(() ->
            client.create(path + "/new", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
      }
    } finally {
      client.close();
    }
  }

  @Test
  void lockCoversWhatClientsHaveCreatedAndWritesOnlyOnce() throws Exception {
    session.create(QUOTA + "/a", List.of(OPEN.getFirst(), AclEntry.of("digest:eve:x", ALL)), "");
    session.create(LIMITS, OPEN, "count=5,bytes=-1");

    ReservedZnodes.lock(session);
    var locked = session.readAcl(List.of("/zookeeper", QUOTA, QUOTA + "/a", LIMITS));
    ReservedZnodes.lock(session);

    assertReadOnly("/zookeeper", QUOTA, QUOTA + "/a", LIMITS);
    assertThat(session.readAcl(locked.keySet())).isEqualTo(locked);
    assertThat(znode(QUOTA + "/a").acl())
        .flatMap(AclEntry::permissions)
        .containsOnly(Permission.READ);
  }

  @Test
  void lockLeavesOtherZnodesAndStricterAclsAlone() throws Exception {
    setAcl(QUOTA, ADMIN_READS);
    session.create("/zookeeper/quorate", OPEN, "");
    var before = session.readAcl(List.of("/", "/zookeeper/config", "/zookeeper/quorate", QUOTA));

    ReservedZnodes.lock(session);

    assertThat(session.readAcl(before.keySet())).hasSize(4).isEqualTo(before);
  }

  @Test
  void lockGivesNoClientThePermissionToRead() throws Exception {
    setAcl(QUOTA, List.of(AclEntry.forAnyone(Set.of(Permission.CREATE))));

    ReservedZnodes.lock(session);

    assertThat(znode(QUOTA).acl()).noneMatch(AclEntry::isForAnyone);
  }

  @Test
  void lockedQuotaOfAnotherClientDoesNotBecomeTheOperators() throws Exception {
    session.create(QUOTA + "/a", OPEN, "");
    session.create(LIMITS, OPEN, "count=5,bytes=-1");

    ReservedZnodes.lock(session);
    TreeQuota.removeIfManaged(session, "/a");

    assertThat(session.read(LIMITS)).contains("count=5,bytes=-1");
  }

  @Test
  void settingAQuotaKeepsAStricterAcl() throws Exception {
    setAcl(QUOTA, ADMIN_READS);

    new TreeQuota(OptionalLong.of(9), OptionalLong.empty(), true).set(session, "/a");

    assertThat(znode(QUOTA).acl()).isEqualTo(ADMIN_READS);
  }

  @Test
  void newQuotasAreLockedOnlyInALockedTree() throws Exception {
    session.create(QUOTA + "/a", OPEN, "");
    ReservedZnodes.lockNewQuotas(session);
    assertThat(znode(QUOTA + "/a").acl()).isEqualTo(OPEN);

    setAcl(QUOTA, ADMIN_READS);
    ReservedZnodes.lockNewQuotas(session);
    assertReadOnly(QUOTA + "/a");
  }
}
