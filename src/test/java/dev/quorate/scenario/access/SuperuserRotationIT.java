package dev.quorate.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.UserLogin;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Revokes a user while the restart that loads a new superuser password waits for approval. */
@Tag("sasl")
class SuperuserRotationIT extends EnsembleTestBase {
  private List<String> pods;

  @BeforeAll
  void rotateWithoutApproval() {
    startEnsemble("superuser-rotation", Manifests.ensemble(ZK, 1, "rollout: {approval: Manual}"));
    user.apply(Manifests.user("default", "orders", "Password"));
    user.apply(Manifests.znode("default", "orders", "path: /orders\n  owner: orders"));
    cluster.await(() -> assertThat(permissions(login())).isEqualTo("rw"));
    pods = liveMembers.uids();

    kubernetes.secrets().inNamespace("default").withName("zk-superuser").delete();
    cluster.await(() -> assertThat(status(user.resource(ZK))).contains("WaitingForApproval"));
  }

  private UserLogin login() {
    return UserLogin.of(cluster, "default/orders", "Password");
  }

  private String permissions(UserLogin login) throws Exception {
    try (var session = login.connect(cluster)) {
      return session.permissions("/orders");
    }
  }

  private Resource<ZookeeperUser> orders() {
    return kubernetes.resources(ZookeeperUser.class).inNamespace("default").withName("orders");
  }

  private static String status(Resource<?> resource) {
    return Serialization.asJson(resource.get());
  }

  private void awaitOnlyNewCredentialsWork(UserLogin leaked) {
    cluster.await(() -> {
      assertThat(permissions(leaked)).isEmpty();
      assertThat(permissions(login())).isEqualTo("rw");
    });
  }

  @Test
  @Order(1)
  void revocationUsesThePreviousSuperuserPassword() {
    var leaked = login();

    TenantTestBase.annotate(orders(), Map.of(Labels.REVOKE_AT, "1"));

    awaitOnlyNewCredentialsWork(leaked);
    assertThat(liveMembers.uids()).isEqualTo(pods);
  }

  @Test
  @Order(2)
  void restartedOperatorStillKnowsThePreviousPassword() {
    var leaked = login();
    cluster.operator().close();
    TenantTestBase.annotate(orders(), Map.of(Labels.REVOKE_AT, "after-restart"));
    cluster.startOperator();

    awaitOnlyNewCredentialsWork(leaked);
    assertThat(liveMembers.uids()).isEqualTo(pods);
  }

  private Resource<Secret> oldPasswords() {
    return kubernetes.secrets().inNamespace("default").withName("zk-old-superuser-passwords");
  }

  @Test
  @Order(3)
  void operatorWithoutThePreviousPasswordReportsTheWaitAndPublishesNoPasswordThatTheAclsLack()
      throws Exception {
    var leaked = login();
    var znode =
        kubernetes.resources(ZookeeperZnode.class).inNamespace("default").withName("orders");
    cluster.operator().close();
    var saved = oldPasswords().get();
    oldPasswords().delete();
    TenantTestBase.annotate(orders(), Map.of(Labels.REVOKE_AT, "2"));
    cluster.startOperator();

    cluster.await(() -> {
      assertThat(status(orders())).contains("SuperuserRefused", "may still work", "approval");
      assertThat(status(znode)).contains("SuperuserRefused").doesNotContain("ZnodeReady");
    });
    assertThat(permissions(login())).isEqualTo("rw");

    saved.getMetadata().setResourceVersion(null);
    saved.getMetadata().setManagedFields(List.of());
    kubernetes.resource(saved).create();
    user.apply(Manifests.ensemble(ZK, 1));
    awaitOnlyNewCredentialsWork(leaked);
    cluster.await(() -> assertThat(status(znode)).contains("ZnodeReady"));
  }

  @Test
  @Order(4)
  void previousPasswordIsRemovedOnceTheMembersHaveRestarted() {
    cluster.await(() -> {
      assertThat(liveMembers.uids()).doesNotContainAnyElementsOf(pods);
      assertThat(oldPasswords().get().getData()).isNullOrEmpty();
    });
  }
}
