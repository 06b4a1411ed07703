package dev.quorate.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.UserSession;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Teams in other namespaces get their own users and znode paths in one ensemble. */
class UsersIT extends EnsembleTestBase {
  private static final String ACCEPTED = "tls: {clients: Accepted}";

  @BeforeAll
  void startEnsembleForTwoTeams() {
    useCluster(RunningCluster.withOperator("users"));
    for (var namespace : List.of("shop", "bi")) {
      kubernetes
          .resource(
              new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build())
          .create();
    }
    user.apply(
        Manifests.ensemble(
            "zk",
            1,
            "config: {enforceQuota: true}\n  applications: {namespaces: [shop]}\n  " + ACCEPTED));
    user.apply(Manifests.user("shop", "orders", "Password"));
    user.apply(Manifests.user("shop", "payments", "Certificate"));
    user.apply(Manifests.znode("shop", "orders", "owner: orders"));
    user.apply(Manifests.znode("shop", "payments", "owner: payments\n  protect: Top"));
  }

  private String userReadyCondition(String namespace, String name) {
    var found =
        kubernetes.resources(ZookeeperUser.class).inNamespace(namespace).withName(name).get();
    return found.getStatus() == null
        ? ""
        : formatCondition(found.getStatus().conditions(), "Ready");
  }

  private String znodeCondition(String namespace, String name, String type) {
    var found =
        kubernetes.resources(ZookeeperZnode.class).inNamespace(namespace).withName(name).get();
    return found.getStatus() == null ? "" : formatCondition(found.getStatus().conditions(), type);
  }

  private static String formatCondition(List<Condition> conditions, String type) {
    return conditions.stream()
        .filter(c -> c.type().equals(type))
        .map(c -> "%s %s %s".formatted(c.status(), c.reason(), c.message()).strip())
        .findFirst()
        .orElse("");
  }

  @Test
  @Order(1)
  void eachTeamGetsItsOwnPath() throws Exception {
    for (var name : List.of("orders", "payments")) {
      cluster.await(() ->
          assertThat(userReadyCondition("shop", name))
              .isEqualTo(
                  "True UserReady the Secret contains the credentials and the connection details"));
      cluster.await(() ->
          assertThat(znodeCondition("shop", name, "Protected")).startsWith("True AsExpected"));
      cluster.await(() ->
          assertThat(UserSession.secretData(cluster, "shop/" + name + "-zookeeper"))
              .containsKey("ZOOKEEPER_CHROOT"));
    }
    try (var orders = UserSession.of(cluster, "shop/orders-zookeeper");
        var payments = UserSession.of(cluster, "shop/payments-zookeeper")) {
      orders.create("/own");
      payments.create("/own");
      assertThat(orders.read("/own")).hasSize(1);
      assertThat(payments.read("/own")).hasSize(1);
    }
  }

  @Test
  @Order(2)
  void clientsCannotReadOrOccupyPathsOfOthers() throws Exception {
    try (var anonymous = UserSession.anonymous(cluster, "")) {
      assertThatThrownBy(() -> anonymous.read("/shop/orders"))
          .isInstanceOf(KeeperException.NoAuthException.class);
      assertThatThrownBy(() -> anonymous.createOpen("/shop/invoices"))
          .isInstanceOf(KeeperException.NoAuthException.class);
    }
    // The owner of a path may create sibling znodes, but does not keep them.
    try (var orders = UserSession.withChroot(cluster, "shop/orders-zookeeper", "")) {
      orders.createEmptyOpen("/shop/early");
      user.apply(Manifests.znode("shop", "early", "owner: payments"));
      cluster.await(
          () -> assertThat(znodeCondition("shop", "early", "Ready")).startsWith("True ZnodeReady"));
      assertThatThrownBy(() -> orders.createOpen("/shop/early/taken"))
          .isInstanceOf(KeeperException.NoAuthException.class);
      delete(ZookeeperZnode.class, "early");
    }
  }

  /**
   * Clients that start by creating their own path would fail if they lacked permission to create
   * the existing znode.
   */
  @Test
  @Order(3)
  void ownerGetsNodeExistsWhenCreatingItsPathAgain() throws Exception {
    try (var orders = UserSession.withChroot(cluster, "shop/orders-zookeeper", "")) {
      assertThatThrownBy(() -> orders.createOpen("/shop/orders"))
          .isInstanceOf(KeeperException.NodeExistsException.class);
    }
  }

  @Test
  @Order(4)
  void invalidUsersAndZnodesAreReportedWithRemedy() {
    user.apply(Manifests.user("bi", "reports", "Password"));
    user.apply(Manifests.znode("shop", "taken", "path: /bi/reports"));
    user.apply(Manifests.znode("shop", "late", "path: /shop/orders/"));
    user.apply(Manifests.znode("shop", "lost", "owner: nobody"));
    cluster.await(() ->
        assertThat(userReadyCondition("bi", "reports"))
            .startsWith("False NamespaceNotAdmitted")
            .contains("spec.applications.namespaces"));
    cluster.await(() ->
        assertThat(znodeCondition("shop", "taken", "Ready"))
            .startsWith("False InvalidSpec spec.path: /bi/reports is not under /shop/"));
    cluster.await(() ->
        assertThat(znodeCondition("shop", "late", "Ready"))
            .startsWith(
                "False PathTaken path /shop/orders is already managed by ZookeeperZnode shop/orders"));
    cluster.await(
        () -> assertThat(znodeCondition("shop", "lost", "Ready")).startsWith("False UserMissing"));
    for (var name : List.of("taken", "late", "lost")) {
      delete(ZookeeperZnode.class, name);
    }
  }

  /** Clients with the previous password and clients with the new password both keep working. */
  @Test
  @Order(5)
  void passwordRotationRejectsNoClient() throws Exception {
    try (var before = UserSession.of(cluster, "shop/orders-zookeeper")) {
      before.create("/own/early");
      var password = UserSession.secretData(cluster, "shop/orders-zookeeper").get("password");
      annotate("orders", "zookeeper.quorate.dev/rotate-at", "today");
      while (UserSession.secretData(cluster, "shop/orders-zookeeper")
          .get("password")
          .equals(password)) {
        assertThat(before.read("/own/early")).hasSize(1);
      }
      try (var after = UserSession.of(cluster, "shop/orders-zookeeper")) {
        assertThat(after.read("/own/early")).hasSize(1);
        after.create("/own/late");
        assertThat(before.read("/own/early")).hasSize(1);
        cluster.await(
            "the previous credentials are in every ACL", () -> before.canRead("/own/late"));
      }
    }
  }

  @Test
  @Order(5)
  void certificateRotationRejectsNoClient() throws Exception {
    try (var before = UserSession.of(cluster, "shop/payments-zookeeper")) {
      var certificate = UserSession.secretData(cluster, "shop/payments-zookeeper").get("tls.crt");
      annotate("payments", "zookeeper.quorate.dev/rotate-at", "today");
      cluster.await(
          "another certificate",
          () ->
              !UserSession.secretData(cluster, "shop/payments-zookeeper")
                  .get("tls.crt")
                  .equals(certificate));
      try (var after = UserSession.of(cluster, "shop/payments-zookeeper")) {
        assertThat(after.read("/own")).hasSize(1);
        assertThat(before.read("/own")).hasSize(1);
      }
    }
  }

  /** The operator requires this change before members reject plaintext. */
  @Test
  @Order(5)
  void switchFromPasswordToCertificateRejectsNoClient() throws Exception {
    user.apply(Manifests.user("shop", "billing", "Password"));
    user.apply(Manifests.znode("shop", "billing", "owner: billing"));
    cluster.await(
        () -> assertThat(userReadyCondition("shop", "billing")).startsWith("True UserReady"));
    try (var before = UserSession.of(cluster, "shop/billing-zookeeper")) {
      before.create("/own");
      user.apply(Manifests.user("shop", "billing", "Certificate"));
      cluster.await(() ->
          assertThat(userReadyCondition("shop", "billing"))
              .contains("the previous credentials stay valid until"));
      try (var after = UserSession.of(cluster, "shop/billing-zookeeper")) {
        assertThat(after.read("/own")).hasSize(1);
        assertThat(before.read("/own")).hasSize(1);
      }
    }
    delete(ZookeeperZnode.class, "billing");
    delete(ZookeeperUser.class, "billing");
  }

  /** Without TLS, the next connection of those users would be rejected. */
  @Test
  @Order(5)
  void tlsCannotBeRemovedWhileUsersNeedIt() {
    user.apply(Manifests.ensemble("zk", 1, "applications: {namespaces: [shop]}"));
    cluster.await(() ->
        assertThat(user.message("zk", "Ready")).contains("spec.tls").contains("shop/payments"));
    applyAndAwaitReady(
        Manifests.ensemble(
            "zk",
            1,
            "config: {enforceQuota: true}\n  applications: {namespaces: [shop]}\n  " + ACCEPTED));
  }

  @Test
  @Order(6)
  void openZnodesAreProtectedOnRequest() throws Exception {
    try (var payments = UserSession.of(cluster, "shop/payments-zookeeper");
        var anonymous = UserSession.anonymous(cluster, "")) {
      payments.createOpen("/open");
      payments.createOpen("/open/child");
      assertThat(anonymous.read("/shop/payments/open/child")).hasSize(1);
      user.apply(Manifests.znode("shop", "payments", "owner: payments\n  protect: Everything"));
      cluster.await("it is closed", () -> !anonymous.canRead("/shop/payments/open/child"));
      assertThat(payments.read("/open/child")).hasSize(1);
      cluster.await(() ->
          assertThat(znodeCondition("shop", "payments", "Protected"))
              .startsWith("True AsExpected"));
    }
  }

  @Test
  @Order(7)
  void otherUsersCanReadOnlyWhileGrantedAccess() throws Exception {
    var everything = "owner: payments\n  protect: Everything";
    try (var orders = UserSession.withChroot(cluster, "shop/orders-zookeeper", "")) {
      assertThat(orders.canRead("/shop/payments/open")).isFalse();
      user.apply(Manifests.znode("shop", "payments", everything + "\n  access: [{user: orders}]"));
      cluster.await("it may read", () -> orders.canRead("/shop/payments/open"));
      user.apply(Manifests.znode("shop", "payments", everything));
      cluster.await("it may not", () -> !orders.canRead("/shop/payments/open"));
    }
  }

  @Test
  @Order(8)
  void quotaIsEnforcedAndClientsCannotChangeIt() throws Exception {
    user.apply(
        Manifests.znode(
            "shop", "small", "owner: payments\n  quota: {nodes: 2, enforcement: Hard}"));
    cluster.await(
        () -> assertThat(znodeCondition("shop", "small", "Ready")).startsWith("True ZnodeReady"));
    try (var payments = UserSession.withChroot(cluster, "shop/payments-zookeeper", "")) {
      payments.create("/shop/small/one");
      assertThatThrownBy(() -> payments.create("/shop/small/two"))
          .isInstanceOf(KeeperException.QuotaExceededException.class);
      assertThatThrownBy(() -> payments.createOpen("/zookeeper/quota/shop/other"))
          .isInstanceOf(KeeperException.NoAuthException.class);
      user.apply(
          Manifests.znode(
              "shop", "small", "owner: payments\n  quota: {nodes: 3, enforcement: Hard}"));
      cluster.await(() ->
          assertThatCode(() -> payments.create("/shop/small/two")).doesNotThrowAnyException());
      user.apply(Manifests.znode("shop", "small", "owner: payments"));
      cluster.await(
          "the quota goes", () -> !payments.exists("/zookeeper/quota/shop/small/zookeeper_limits"));
      payments.create("/shop/small/three");
      delete(ZookeeperZnode.class, "small");
      assertThat(payments.exists("/zookeeper/quota/shop")).isFalse();
    }
  }

  @Test
  @Order(8)
  void znodeDataIsDeletedOnlyWithRetentionDelete() throws Exception {
    user.apply(Manifests.znode("shop", "kept", "owner: payments"));
    user.apply(Manifests.znode("shop", "dropped", "owner: payments\n  retention: Delete"));
    for (var name : List.of("kept", "dropped")) {
      cluster.await(
          () -> assertThat(znodeCondition("shop", name, "Ready")).startsWith("True ZnodeReady"));
    }
    try (var payments = UserSession.withChroot(cluster, "shop/payments-zookeeper", "/shop")) {
      payments.create("/kept/data");
      payments.create("/dropped/data");
      delete(ZookeeperZnode.class, "kept");
      delete(ZookeeperZnode.class, "dropped");
      assertThat(payments.exists("/kept/data")).isTrue();
      assertThat(payments.exists("/dropped")).isFalse();
    }
  }

  /** Users and znodes can be deleted in either order. The data in the ensemble remains. */
  @Test
  @Order(9)
  void deletingUsersAndZnodesLeavesNoSecretsOrConfigMaps() {
    delete(ZookeeperUser.class, "orders");
    cluster.await(() ->
        assertThat(znodeCondition("shop", "orders", "Ready")).startsWith("False UserMissing"));
    delete(ZookeeperZnode.class, "orders");
    delete(ZookeeperZnode.class, "payments");
    delete(ZookeeperUser.class, "payments");
    var client = kubernetes;
    cluster.await(() -> {
      assertThat(client.secrets().inNamespace("shop").list().getItems()).isEmpty();
      assertThat(client.configMaps().inNamespace("shop").list().getItems()).isEmpty();
    });
  }

  /** A finalizer must not wait for an ensemble that no longer exists. */
  @Test
  @Order(10)
  void usersAndZnodesCanBeDeletedAfterEnsemble() {
    user.apply(Manifests.user("shop", "last", "Password"));
    user.apply(Manifests.znode("shop", "last", "owner: last\n  retention: Delete"));
    cluster.await(
        () -> assertThat(znodeCondition("shop", "last", "Ready")).startsWith("True ZnodeReady"));
    user.delete("zk");
    cluster.await(
        () -> assertThat(userReadyCondition("shop", "last")).startsWith("False ClusterMissing"));
    delete(ZookeeperZnode.class, "last");
    delete(ZookeeperUser.class, "last");
  }

  private void annotate(String name, String key, String value) {
    kubernetes
        .resources(ZookeeperUser.class)
        .inNamespace("shop")
        .withName(name)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}}}".formatted(key, value));
  }

  /** Deletes the resource and waits until it is gone. */
  private void delete(Class<? extends HasMetadata> type, String name) {
    var resource = kubernetes.resources(type).inNamespace("shop").withName(name);
    resource.delete();
    cluster.await(name + " is gone", () -> resource.get() == null);
  }
}
