package dev.quorate.tenant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.local.api.rest.RequestLog;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.testing.Kstatus;
import dev.quorate.testing.Yaml;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import dev.quorate.zookeeper.znode.TreeQuota;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a ZookeeperZnode gets the owner in its spec, and that its status reports what it waits
 * for.
 */
@Tag("slow")
class ZnodeControllerTest extends UserZnodeTestBase {
  /** The status, and not only the operator's log, must explain why {@code kubectl delete} hangs. */
  @Test
  void blockedDeletionReportsTheReasonAndTheRemedy() throws Exception {
    try (var _ = startApplication("held", "Password", ", quota: {nodes: 100}")) {
      assertThat(fixture.conditionText("shop", "held", "Ready"))
          .as("an operator that is gone, or has lost its rights, cannot say it any more")
          .contains("kubectl patch zkznode/held -n shop");
      fixture.cacheEnsembles(false);
      fixture.client().resource(fixture.znode("shop", "held")).delete();
      fixture.await(() ->
          assertThat(fixture.conditionText("shop", "held", "Ready"))
              .startsWith("False DeletionWaits ZookeeperCluster zoo/zk is paused")
              .contains("kubectl patch zkznode/held -n shop"));
    } finally {
      fixture.cacheEnsembles(true);
    }
    fixture.await(() -> assertThat(fixture.znode("shop", "held")).isNull());
  }

  /**
   * Otherwise GitOps tools wait until their timeout. The failure is delayed, because a missing
   * dependency may be applied shortly.
   */
  @Test
  void kstatusIsFailedWhenManualActionIsRequired() {
    fixture
        .client()
        .resource(
            Yaml.parse(Secret.class, "{metadata: {name: blocked-zookeeper, namespace: shop}}"))
        .create();
    fixture.user("shop", "blocked", "Password");
    fixture.znode("bi", "wrong", "path: /shop/wrong");
    fixture.await(() -> {
      assertThat(fixture.userReadyText("shop", "blocked")).startsWith("False NameConflict");
      assertThat(fixture.conditionText("bi", "wrong", "Ready")).startsWith("False InvalidSpec");
    });
    assertThat(Kstatus.of(fixture.user("shop", "blocked"))).isEqualTo(Kstatus.IN_PROGRESS);
    assertThat(Kstatus.of(fixture.znode("bi", "wrong"))).isEqualTo(Kstatus.IN_PROGRESS);

    fixture.advanceClock(ResourceRequeueDelays.WHILE_WAITING);
    fixture.await(() -> {
      assertThat(Kstatus.of(fixture.user("shop", "blocked"))).isEqualTo(Kstatus.FAILED);
      assertThat(Kstatus.of(fixture.znode("bi", "wrong"))).isEqualTo(Kstatus.FAILED);
    });

    fixture.client().secrets().inNamespace("shop").withName("blocked-zookeeper").delete();
    fixture.reconcileAll();
    fixture.await(
        () -> assertThat(Kstatus.of(fixture.user("shop", "blocked"))).isEqualTo(Kstatus.CURRENT));
  }

  @Test
  void userGetsAStatusAndASecretEvenIfItsZnodeIsNeverReady() {
    fixture.user("shop", "waiting", "Password");
    fixture.znode("bi", "bad", "path: /shop/waiting, owner: shop/waiting");
    fixture.await(
        () -> assertThat(fixture.userReadyText("shop", "waiting")).startsWith("True UserReady"));
    assertThat(fixture.secret("shop", "waiting")).isNotNull();
  }

  /** Otherwise anyone who can create a resource could occupy the paths of others. */
  @Test
  void rejectedResourceDoesNotReserveItsPath() {
    fixture.znode("bi", "thief", "path: /shop/wanted");
    fixture.await(() ->
        assertThat(fixture.conditionText("bi", "thief", "Ready")).startsWith("False InvalidSpec"));
    fixture.znode("shop", "wanted", "");
    fixture.awaitReady("shop", "wanted");
  }

  /**
   * Otherwise the nested path would stay open, and the deletion would wait for the rejected
   * resource.
   */
  @ParameterizedTest
  @CsvSource({"bi, '', PathTaken", "zoo, ', protect: Everything', InvalidSpec"})
  void rejectedNestedResourceBlocksNeitherProtectionNorDeletion(
      String namespace, String spec, String reason) throws Exception {
    var top = "/bi/of-" + namespace;
    var name = "above-" + namespace;
    fixture.user("zoo", name, "Password");
    fixture.znode("bi", "first", "");
    fixture.awaitReady("bi", "first");
    var above = "path: %s, owner: %s, retention: Delete".formatted(top, name);
    fixture.znode("zoo", name, above + ", protect: Top");
    fixture.awaitReady("zoo", name);
    createUnmanagedZnode(top + "/below", everybody());
    fixture.znode(namespace, "refused", "path: %s/below%s".formatted(top, spec));
    fixture.await(() ->
        assertThat(fixture.conditionText(namespace, "refused", "Ready"))
            .startsWith("False " + reason));

    fixture.znode("zoo", name, above + ", protect: Everything");
    try (var anonymous = ApplicationClient.anonymous(fixture.server())) {
      fixture.await(() -> assertThat(anonymous.mayRead(top + "/below")).isFalse());
    }
    delete(fixture.znode("zoo", name));
  }

  @ParameterizedTest
  @ValueSource(strings = {"100m", "10Ei", "-1", "0"})
  void quotaThatIsNotAPositiveByteCountIsRejected(String bytes) {
    var name = "quota-" + bytes.toLowerCase(Locale.ROOT);
    fixture.znode("shop", name, "quota: {bytes: %s}".formatted(bytes));
    fixture.await(() ->
        assertThat(fixture.conditionText("shop", name, "Ready"))
            .startsWith("False InvalidSpec spec.quota.bytes")
            .contains("is not a valid size"));
  }

  @Test
  void creatorOfAReassignedPathLosesAccessAfterADay() throws Exception {
    fixture.user("shop", "second", "Password");
    try (var creator = startApplication("first", "Password", "")) {
      creator.create("/shop/given");
      creator.create("/shop/given/data");
      fixture.znode("shop", "given", "owner: second");
      fixture.awaitReady("shop", "given");
      fixture.await(() -> assertThat(fixture.secret("shop", "second")).isNotNull());
      assertThat(creator.mayWrite("/shop/given")).isTrue();
      fixture.advanceClock(MORE_THAN_A_DAY);
      try (var owner = fixture.connectAs("shop", "second")) {
        for (var path : List.of("/shop/given", "/shop/given/data")) {
          fixture.await(() -> assertThat(creator.mayRead(path)).isFalse());
          assertThat(owner.mayWrite(path)).isTrue();
        }
      }
    }
  }

  /** Pods of the previous owner keep creating znodes until they get the new credentials. */
  @Test
  void newOwnerCanUseZnodesThatThePreviousOwnerCreates() throws Exception {
    fixture.user("shop", "next", "Password");
    try (var previousOwner = startApplication("passed", "Password", "")) {
      fixture.znode("shop", "passed", "owner: next");
      fixture.await(() -> assertThat(fixture.userReadyText("shop", "next")).startsWith("True"));
      try (var next = fixture.connectAs("shop", "next")) {
        fixture.await(() -> assertThat(next.mayRead("/shop/passed/own")).isTrue());
        previousOwner.create("/shop/passed/late");
        fixture.await(() -> assertThat(next.mayRead("/shop/passed/late")).isTrue());
      }
    }
  }

  /** Code that creates a path segment by segment first checks whether each segment exists. */
  @Test
  void ownerCanSeeEveryAncestorOfItsPath() throws Exception {
    fixture.user("shop", "deep", "Password");
    fixture.znode("shop", "deep", "path: /shop/a/b/c, owner: deep");
    fixture.awaitReady("shop", "deep");
    fixture.await(() -> assertThat(fixture.userReadyText("shop", "deep")).startsWith("True"));
    try (var deep = fixture.connectAs("shop", "deep")) {
      for (var path : List.of("/shop", "/shop/a", "/shop/a/b")) {
        assertThat(deep.exists(path)).isTrue();
      }
    }
  }

  @Test
  void deletedUsersAreRemovedFromAncestorAcls() throws Exception {
    for (var name : List.of("pull-1", "pull-2")) {
      startApplication(name, "Password", "").close();
      delete(fixture.znode("shop", name));
      delete(fixture.user("shop", name));
    }
    try (var _ = startApplication("stays", "Password", "")) {
      fixture.reconcileAll();
      fixture.await(() -> {
        fixture.advanceClock(Duration.ofMinutes(61));
        try (var session = fixture.server().superuserSession()) {
          assertThat(session.readAcl("/shop").orElseThrow().acl())
              .extracting(AclEntry::id)
              .noneMatch(id -> id.startsWith("pull-"))
              .anyMatch(id -> id.startsWith("stays"));
        }
      });
    }
  }

  @Test
  void incompleteQuotaIsRepairedAndANestedQuotaIsReported() throws Exception {
    try (var _ = startApplication("limited", "Password", ", quota: {nodes: 100, bytes: 1000000}");
        var session = fixture.server().superuserSession()) {
      var quota = "/zookeeper/quota/shop/limited";
      session.deleteRecursively(quota + "/zookeeper_stats");
      fixture.reconcileAll();
      fixture.await(
          () -> assertThat(session.read(quota + "/zookeeper_stats")).contains("count=2,bytes=1"));
      // Create a quota as zkCli.sh does.
      createUnmanagedZnode(quota + "/own", everybody());
      session.create(quota + "/own/zookeeper_limits", List.of(everybody()), "count=5,bytes=-1");
      fixture.reconcileAll();
      fixture.await(() ->
          assertThat(fixture.conditionText("shop", "limited", "Ready"))
              .startsWith("False InvalidSpec spec.quota: /shop/limited/own already has a quota"));
    }
  }

  /** A client can set such a quota between the operator's check and its write. */
  @Test
  void settingAQuotaDoesNotClaimANestedOne() throws Exception {
    try (var session = fixture.server().superuserSession()) {
      for (var path : List.of("/raced", "/zookeeper/quota/raced", "/zookeeper/quota/raced/own")) {
        createUnmanagedZnode(path, everybody());
      }
      session.create(
          "/zookeeper/quota/raced/own/zookeeper_limits", List.of(everybody()), "count=5,bytes=-1");

      new TreeQuota(OptionalLong.of(9), OptionalLong.empty(), true).set(session, "/raced");

      assertThat(TreeQuota.findDescendantWithUnmanagedQuota(session, "/raced"))
          .contains("/raced/own");
    }
  }

  @Test
  void deletedConfigMapIsRecreatedWithoutRejectingThePath() throws Exception {
    fixture.znode("zoo", "open", "path: /open");
    fixture.awaitReady("zoo", "open");
    createUnmanagedZnode("/open/data", everybody());
    fixture.stopOperator();
    fixture.client().configMaps().inNamespace("zoo").withName("open-zookeeper").delete();
    fixture.startOperator();
    fixture.await(() ->
        assertThat(
                fixture.client().configMaps().inNamespace("zoo").withName("open-zookeeper").get())
            .isNotNull());
    assertThat(fixture.conditionText("zoo", "open", "Ready")).startsWith("True");
  }

  @Test
  void emptyContainerZnodeIsRecreatedAndEphemeralZnodeIsRejected() throws Exception {
    try (var client = ApplicationClient.anonymous(fixture.server())) {
      client
          .client()
          .create("/container", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
      client.create("/ephemeral", ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
      long createdZxid = client.client().exists("/container", false).getCzxid();
      fixture.znode("zoo", "container", "path: /container, adopt: true");
      fixture.znode("zoo", "ephemeral", "path: /ephemeral, adopt: true");
      fixture.awaitReady("zoo", "container");
      assertThat(client.client().exists("/container", false).getCzxid()).isGreaterThan(createdZxid);
      fixture.await(() ->
          assertThat(fixture.conditionText("zoo", "ephemeral", "Ready"))
              .startsWith("False InvalidSpec spec.path: /ephemeral is an ephemeral znode"));
      fixture.znode("zoo", "below", "path: /ephemeral/below");
      fixture.await(() ->
          assertThat(fixture.conditionText("zoo", "below", "Ready"))
              .startsWith("False InvalidSpec spec.path: a parent of /ephemeral/below"));
    }
  }

  /**
   * Servers do not reveal that a znode is a container, and delete it together with its last child.
   */
  @Test
  void possibleContainerZnodeIsReportedAndRecreatedAfterDeletion() throws Exception {
    try (var client = ApplicationClient.anonymous(fixture.server())) {
      client.create("/locks", ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
      client.create("/locks/lock", ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
      fixture.znode("zoo", "locks", "path: /locks, adopt: true");
      fixture.awaitReady("zoo", "locks");
      assertThat(fixture.conditionText("zoo", "locks", "Ready")).contains("if it is a container");
      fixture.stopOperator();
      client.client().delete("/locks/lock", -1);
      client.client().delete("/locks", -1);
      fixture.startOperator();
      fixture.await(() ->
          assertThat(fixture.conditionText("zoo", "locks", "Ready"))
              .isEqualTo(
                  "True ZnodeReady the znode exists, and the ConfigMap contains the connection details"));
      assertThat(client.exists("/locks")).isTrue();
    }
  }

  /** Applications rely on unique sequence numbers, and a recreated znode would start again at 0. */
  @Test
  void adoptedZnodeKeepsItsSequenceCounter() throws Exception {
    try (var client = ApplicationClient.anonymous(fixture.server())) {
      client
          .client()
          .create("/ids", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      client.client().delete(createSequential(client), -1);
      fixture.znode("zoo", "ids", "path: /ids, adopt: true");
      fixture.awaitReady("zoo", "ids");
      assertThat(createSequential(client)).isEqualTo("/ids/0000000001");
    }
  }

  private static String createSequential(ApplicationClient client) throws Exception {
    return client
        .client()
        .create(
            "/ids/", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
  }

  /** The default path of this namespace would be below ZooKeeper's reserved path. */
  @Test
  void namespaceNamedZookeeperGetsADifferentRootPath() {
    fixture.znode("zookeeper", "app", "");
    fixture.awaitReady("zookeeper", "app");
    assertThat(fixture.znode("zookeeper", "app").getStatus().path())
        .isEqualTo("/zookeeper.apps/app");
  }

  @Test
  void worldReadableZnodeIsNotProtected() throws Exception {
    try (var applicationClient = startApplication("readable", "Password", ", protect: Top")) {
      applicationClient.create(
          "/shop/readable/public", ZooDefs.Ids.READ_ACL_UNSAFE, CreateMode.PERSISTENT);
      fixture.advanceClock(Duration.ofMinutes(10));
      fixture.await(() ->
          assertThat(fixture.conditionText("shop", "readable", "Protected"))
              .startsWith("False OpenNodes 1 znode is readable by any client"));
    }
  }

  /**
   * Entries with a scheme that servers do not know grant nothing, and must not prevent the update
   * of other entries.
   */
  @Test
  void aclWithAnUnknownSchemeIsStillUpdated() throws Exception {
    try (var session = fixture.server().superuserSession()) {
      assertThatThrownBy(() ->
              session.create(
                  "/custom", List.of(new AclEntry("custom", "kafka", Permission.ALL)), "data"))
          .hasMessageContaining("do not support one of its authentication schemes");
      createUnmanagedZnode("/custom", everybody());
      var node = session.readAcl("/custom").orElseThrow();
      assertThat(
              session.setAcl(
                  "/custom",
                  node,
                  List.of(
                      new AclEntry("custom", "kafka", Permission.ALL),
                      new AclEntry("digest", "a.b:c", Set.of(Permission.READ)))))
          .isTrue();
      assertThat(session.readAcl("/custom").orElseThrow().acl())
          .extracting(AclEntry::scheme)
          .containsExactly("digest");
    }
  }

  /**
   * With the default buffer, a client reads about 25,000 names and closes its connection on a
   * longer response.
   */
  @Test
  void sessionReadsAVeryLargeChildList() throws Exception {
    try (var session = fixture.server().superuserSession()) {
      createUnmanagedZnode("/many", everybody());
      var name = "n".repeat(200);
      for (int batch = 0; batch < 60; batch++) {
        var nodes = new TreeMap<String, String>();
        for (int i = 0; i < 100; i++) {
          nodes.put("/many/%s-%d-%d".formatted(name, batch, i), "");
        }
        session.create(nodes, List.of(everybody()));
      }
      assertThat(session.children("/many")).hasSize(6000);
    }
  }

  @Test
  void steadyStateCausesNoWrites() throws Exception {
    for (var type : List.of("Password", "Certificate")) {
      startApplication("rest-" + type.toLowerCase(Locale.ROOT), type, ", quota: {nodes: 100}")
          .close();
    }
    fixture.await(() -> {
      var seen = new ArrayList<RequestLog.Entry>();
      fixture.drainRequests();
      fixture.reconcileAll();
      for (var kind : List.of("secrets", "configmaps")) {
        fixture.await(() -> {
          seen.addAll(fixture.drainRequests());
          assertThat(seen).anyMatch(e -> e.request().resource().equals(kind));
        });
      }
      assertThat(seen)
          .filteredOn(RequestLog.Entry::isSuccessfulWrite)
          .filteredOn(e -> e.request().fieldManager().equals("quorate"))
          .isEmpty();
    });
  }

  /** The user's certificate and the address in its Secret belong to the other ensemble. */
  @Test
  void userOfAnotherEnsembleCannotOwnAPath() {
    fixture.applyUserOf("other", "shop", "elsewhere", "Password");
    fixture.await(() -> assertThat(fixture.userReadyText("shop", "elsewhere")).startsWith("True"));
    fixture.znode("shop", "elsewhere", "owner: elsewhere");
    fixture.await(() ->
        assertThat(fixture.conditionText("shop", "elsewhere", "Ready"))
            .startsWith("False InvalidSpec")
            .contains("belongs to ZookeeperCluster zoo/other"));
  }
}
