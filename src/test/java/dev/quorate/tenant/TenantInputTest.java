package dev.quorate.tenant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.tenant.shared.OperatorZnodes;
import dev.quorate.testing.EmbeddedZooKeeper;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that nothing that a tenant writes in its namespace affects the data of others. */
@Tag("slow")
class TenantInputTest extends UserZnodeTestBase {
  private static final String FORMER_LOGINS = Labels.GROUP + "/former-logins";
  private static final String FOREVER = "2999-01-01T00:00:00Z/";

  private void createUser(String namespace, String name) {
    fixture.user(namespace, name, "Password");
    fixture.await(() -> assertThat(fixture.userReadyText(namespace, name)).startsWith("True"));
  }

  private List<String> identities(String path) throws Exception {
    try (var session = fixture.server().superuserSession()) {
      return session.readAcl(path).orElseThrow().acl().stream().map(AclEntry::identity).toList();
    }
  }

  @Test
  void readerAddsOnlyAFewOfItsOwnLoginsToTheAclsOfOthers() throws Exception {
    createUser("bi", "reader");
    startApplication("shared", "Password", ", access: [{user: bi/reader}]").close();
    var own =
        IntStream.range(10, 99)
            .mapToObj(i -> FOREVER + "digest:reader.bi:" + "A".repeat(25) + i + "=")
            .collect(Collectors.joining(" "));
    var foreign =
        List.of("world:anyone", "x509:CN=other.shop", "digest:other.shop:a", "ip:10.0.0.1").stream()
            .map(login -> FOREVER + login)
            .collect(Collectors.joining(" "));

    fixture.annotate(fixture.secret("bi", "reader"), FORMER_LOGINS, own + " " + foreign);

    fixture.await(() -> assertThat(identities("/shop/shared")).hasSizeGreaterThan(2));
    assertThat(identities("/shop/shared"))
        .allMatch(id -> id.startsWith("digest:reader.bi:") || id.startsWith("digest:shared.shop:"))
        .hasSizeLessThanOrEqualTo(12);
  }

  @Test
  void znodeOfADifferentTenantDoesNotBecomeTheChroot() {
    createUser("shop", "lured");
    fixture.znode("bi", "lure", "owner: shop/lured");
    fixture.awaitReady("bi", "lure");
    fixture.client().resource(fixture.secret("shop", "lured")).delete();

    fixture.await(() -> assertThat(fixture.secret("shop", "lured")).isNotNull());
    assertThat(SecretData.decodeAll(fixture.secret("shop", "lured").getData()))
        .doesNotContainKey("ZOOKEEPER_CHROOT");
  }

  private void forgeZnode(String namespace, String name, String path, String victim) {
    fixture.apply(
        """
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: %1$s-zookeeper
          namespace: %2$s
          labels: {%3$s/znode: %1$s}
          annotations: {%3$s/owner: %1$s.%2$s, %3$s/former-owners: "%4$s"}
        data: {ZOOKEEPER_CHROOT: %5$s}
        """
            .formatted(name, namespace, Labels.GROUP, FOREVER + victim, path));
    fixture.znode(namespace, name, "path: %s, owner: %s, retention: Delete".formatted(path, name));
    fixture.await(() -> assertThat(fixture.conditionText(namespace, name, "Ready")).isNotEmpty());
  }

  private void forgeStatusAndFinalizer(String namespace, String name) {
    var resource = fixture.client().resource(fixture.znode(namespace, name));
    var merge = PatchContext.of(PatchType.JSON_MERGE);
    resource.patch(
        merge, "{\"metadata\":{\"finalizers\":[\"%s\"]}}".formatted(Labels.ZNODE_FINALIZER));
    resource.subresource("status").patch(merge, "{\"status\":{\"configMapName\":\"forged\"}}");
  }

  @ParameterizedTest
  @CsvSource({"same, ''", "below, /child"})
  void forgedConfigMapGrantsNothingInASubtreeOfTheAdministrator(String name, String suffix)
      throws Exception {
    var path = "/bi/vault-" + name;
    createUser("zoo", name);
    fixture.znode("zoo", name, "path: %s, owner: %s".formatted(path, name));
    fixture.awaitReady("zoo", name);
    try (var owner = fixture.connectAs("zoo", name)) {
      owner.create(path + "/child");
    }

    createUser("bi", name);

    forgeZnode("bi", name, path + suffix, name + ".zoo");

    assertThat(fixture.conditionText("bi", name, "Ready")).startsWith("False PathTaken");
    assertThat(fixture.znode("bi", name).getStatus().configMapName()).isNull();
    forgeStatusAndFinalizer("bi", name);
    delete(fixture.znode("bi", name));
    assertThat(identities(path + "/child")).allMatch(id -> id.contains(".zoo:"));
  }

  /** The namespace has the same name as the top znode of unrelated data. */
  @Test
  void forgedConfigMapAndStatusGrantNothingInUnmanagedData() throws Exception {
    var legacy = new AclEntry("digest", "legacy:a", Permission.ALL);
    createUnmanagedZnode("/zookeeper.apps", legacy);
    createUnmanagedZnode("/zookeeper.apps/data", legacy);
    createUser("zookeeper", "taker");

    forgeZnode("zookeeper", "taker", "/zookeeper.apps/data", "legacy");

    assertThat(fixture.znode("zookeeper", "taker").getStatus().configMapName()).isNull();
    forgeStatusAndFinalizer("zookeeper", "taker");
    delete(fixture.znode("zookeeper", "taker"));
    assertThat(identities("/zookeeper.apps")).containsExactly("digest:legacy:a");
    assertThat(identities("/zookeeper.apps/data")).containsExactly("digest:legacy:a");
  }

  @Test
  void forgedConfigMapAboveAZnodeOfTheAdministratorDoesNotAllowItsDeletion() throws Exception {
    createUser("zoo", "above");
    fixture.znode("zoo", "above", "path: /bi/above/db, owner: above");
    fixture.awaitReady("zoo", "above");
    createUser("bi", "above");

    forgeZnode("bi", "above", "/bi/above", "above.zoo");

    try (var tenant = fixture.connectAs("bi", "above")) {
      fixture.await(() -> assertThat(tenant.mayRead("/bi/above")).isTrue());
      assertThatThrownBy(() -> tenant.client().delete("/bi/above/db", -1))
          .isInstanceOf(KeeperException.NoAuthException.class);
      assertThat(tenant.mayRead("/bi/above/db")).isFalse();
    }
  }

  @Test
  void recordsThatAClientHasCreatedAreIgnoredAndReplaced() throws Exception {
    try (var server = EmbeddedZooKeeper.start();
        var session = server.superuserSession();
        var client = ApplicationClient.anonymous(server)) {
      client.create("/zookeeper/quorate", ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      client.create(
          "/zookeeper/quorate/forged", ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      client.client().setACL("/zookeeper/quorate", ZooDefs.Ids.READ_ACL_UNSAFE, -1);
      var records = new OperatorZnodes(session);
      assertThat(records.read("forged")).isEmpty();

      records.write("real", "text");

      assertThat(records.read("forged")).isEmpty();
      assertThat(records.read("real")).contains("text");
      assertThat(client.mayRead("/zookeeper/quorate/real")).isFalse();
    }
  }

  @Test
  void nestedPathOfAnEarlierReleaseIsRecorded() throws Exception {
    fixture.znode("bi", "older", "path: /bi/upgraded/older");
    fixture.awaitReady("bi", "older");
    // A new user takes some seconds, so the next resource has a later creation time.
    createUser("zoo", "upgraded");
    fixture.znode("zoo", "upgraded", "path: /bi/upgraded, owner: upgraded, adopt: true");
    fixture.awaitReady("zoo", "upgraded");
    fixture.stopOperator();
    try (var session = fixture.server().superuserSession()) {
      session.deleteRecursively("/zookeeper/quorate");

      fixture.startOperator();

      fixture.await(() ->
          assertThat(session.read("/zookeeper/quorate/tenant-paths-%2Fbi%2Fupgraded"))
              .contains("/bi/upgraded/older"));
    }
  }

  @Test
  void forgedStatusDoesNotReserveThePathOfADifferentTenant() {
    fixture.znode("bi", "squatter", "path: /shop/wanted");
    fixture.await(() -> assertThat(fixture.conditionText("bi", "squatter", "Ready")).isNotEmpty());
    forgeStatusAndFinalizer("bi", "squatter");

    fixture.znode("shop", "wanted", "");

    fixture.await(() -> assertThat(fixture.conditionText("shop", "wanted", "Ready")).isNotEmpty());
    assertThat(fixture.conditionText("shop", "wanted", "Ready")).startsWith("True");
  }

  @Test
  void userThatIsNeverReconciledDoesNotStopTheScansOfOthers() throws Exception {
    createUser("bi", "stuck");
    startApplication("scanned", "Password", ", protect: Everything, access: [{user: bi/stuck}]")
        .close();
    fixture.stopOperator();
    var stuck = fixture.client().resource(fixture.user("bi", "stuck"));
    stuck.patch(
        PatchContext.of(PatchType.JSON_MERGE),
        "{\"metadata\":{\"finalizers\":[\"example.com/hold\"]}}");
    stuck.delete();
    createUnmanagedZnode(
        "/shop/scanned/leak", new AclEntry("x509", "CN=reports.bi", Permission.ALL));
    fixture.user("bi", "reports", "Password");

    fixture.startOperator();

    fixture.await(() ->
        assertThat(identities("/shop/scanned/leak"))
            .allMatch(id -> id.startsWith("digest:scanned.shop:")));
  }

  @Test
  void entryThatTheSpecDoesNotGrantIsReported() throws Exception {
    createUser("bi", "intruder");
    startApplication("audited", "Password", ", protect: Top").close();
    createUnmanagedZnode(
        "/shop/audited/leak",
        new AclEntry("x509", "CN=intruder.bi", Permission.ALL),
        new AclEntry("digest", "stranger:hash", Permission.ALL));

    fixture.advanceClock(Duration.ofMinutes(10));

    fixture.await(() -> {
      assertThat(fixture.conditionText("shop", "audited", "Protected"))
          .contains("ZookeeperUser bi/intruder", "digest:stranger", "/shop/audited/leak")
          .doesNotContain("hash");
      assertThat(fixture.client().v1().events().inNamespace("shop").list().getItems())
          .anyMatch(event ->
              event.getReason().equals("UngrantedAccess")
                  && event.getMessage().contains("bi/intruder"));
    });
  }
}
