package dev.quorate.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.StatusConditions;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.UserLogin;
import dev.quorate.scenario.access.TenantModel.Tree;
import dev.quorate.scenario.access.TenantModel.User;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;

/** An ensemble with tenants, and the steps that they and the administrator take. */
abstract class TenantTestBase extends EnsembleTestBase {
  static final String SPEC =
      """
      tls: {clients: Accepted}
        sasl: {clients: Accepted}
        config: {enforceQuota: "true"}
        applications: {namespaces: [bi, shop, limited, legacy]}
      """;

  @AutoClose UserLogin.Session superuser;
  final List<String> trace = new ArrayList<>();
  int counter;

  @BeforeAll
  void startEnsembleForTwoTenants() throws Exception {
    startEnsemble("tenant-isolation", Manifests.ensemble(ZK, 1, SPEC));
    List.of("bi", "shop", "limited", "legacy")
        .forEach(
            name -> user.apply("apiVersion: v1\nkind: Namespace\nmetadata: {name: " + name + "}"));
    superuser = UserLogin.superuser(cluster).connect(cluster);
  }

  /**
   * Waits for a scan that started after all earlier changes. A changed spec starts one, and it
   * closes a new open znode.
   */
  void awaitAclScan(Tree tree) {
    var marker = tree.path + "/marker-" + ++counter;
    await(() ->
        superuser
            .client()
            .create(marker, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
    var quota = "\n  quota: {nodes: %d}".formatted(1000 + counter);
    user.apply(Manifests.znode(tree.namespace, tree.name, tree.spec() + quota));
    await(() ->
        assertThat(superuser.client().getACL(marker, null))
            .noneMatch(entry -> entry.getId().equals(ZooDefs.Ids.ANYONE_ID_UNSAFE)));
  }

  void apply(User account) {
    user.apply(
        Manifests.user(account.namespace, account.name, account.type + ", whenDeleted: Keep"));
  }

  void apply(Tree tree) {
    trace.add("apply %s: %s".formatted(tree, tree.spec().replace("\n ", ",")));
    user.apply(Manifests.znode(tree.namespace, tree.name, tree.spec()));
    await(() -> {
      var znode = znode(tree.namespace, tree.name).get();
      var conditions = znode.getStatus().conditions();
      assertThat(StatusConditions.isReady(conditions, znode.getMetadata().getGeneration()))
          .as("%s", conditions)
          .isTrue();
    });
  }

  UserLogin readLogin(User account) {
    return UserLogin.of(cluster, account.toString(), account.type);
  }

  UserLogin awaitLogin(User account) {
    await(() -> {
      var resource = resource(account).get();
      var conditions = resource.getStatus().conditions();
      assertThat(StatusConditions.isReady(conditions, resource.getMetadata().getGeneration()))
          .as("%s: %s", account, conditions)
          .isTrue();
      assertThat(readLogin(account).credential()).isNotNull();
    });
    return readLogin(account);
  }

  void request(User account, String annotation) {
    annotate(resource(account), Map.of(annotation, "request-" + ++counter));
  }

  static <T> T annotate(Resource<T> resource, Map<String, String> annotations) {
    return resource.patch(
        PatchContext.of(PatchType.JSON_MERGE),
        Serialization.asJson(Map.of("metadata", Map.of("annotations", annotations))));
  }

  Resource<ZookeeperUser> resource(User account) {
    return kubernetes
        .resources(ZookeeperUser.class)
        .inNamespace(account.namespace)
        .withName(account.name);
  }

  Resource<Secret> secret(User account) {
    return kubernetes
        .secrets()
        .inNamespace(account.namespace)
        .withName(account.name + "-zookeeper");
  }

  Resource<ZookeeperZnode> znode(String namespace, String name) {
    return kubernetes.resources(ZookeeperZnode.class).inNamespace(namespace).withName(name);
  }

  void await(ThrowingRunnable assertions) {
    Eventually.passes(assertions, () -> String.join("\n", trace));
  }

  /** Applies a ZookeeperZnode, and returns its Ready condition when the operator has decided. */
  String applyZnode(String namespace, String name, String... fields) {
    user.apply(Manifests.znode(namespace, name, String.join("\n  ", fields)));
    await(() -> {
      var znode = znode(namespace, name).get();
      assertThat(znode.getStatus().observedGeneration())
          .isEqualTo(znode.getMetadata().getGeneration());
      assertThat(condition(namespace, name, "Ready")).doesNotContain("Waiting", "UserMissing");
    });
    return condition(namespace, name, "Ready");
  }

  String condition(String namespace, String name, String type) {
    return format(znode(namespace, name).get().getStatus().conditions(), type);
  }

  String readyCondition(User account) {
    return format(resource(account).get().getStatus().conditions(), "Ready");
  }

  private static String format(List<Condition> conditions, String type) {
    return conditions.stream()
        .filter(condition -> condition.type().equals(type))
        .map(found -> String.join(" ", found.status(), found.reason(), found.message()))
        .collect(Collectors.joining());
  }

  /** Creates a protected subtree, and an owner with the same name. */
  Tree createTree(String namespace, String name, String path, String type) {
    var tree = new Tree(namespace, name, path, new User(namespace, name, type));
    apply(tree.owner);
    apply(tree);
    return tree;
  }

  String permissions(UserLogin login, String path) throws Exception {
    try (var session = login.connect(cluster)) {
      return session.permissions(path);
    }
  }

  /** Waits until the operator has accepted or rejected what the user's Secret contains. */
  void awaitDecision(User account) {
    await(
        () -> assertThat(readyCondition(account)).containsAnyOf("UserReady", "CredentialsInvalid"));
  }

  /** Revokes the credentials of a user, and returns them. */
  UserLogin revokeAndAwait(User account) {
    var leaked = awaitLogin(account);
    request(account, Labels.REVOKE_AT);

    await(() ->
        assertThat(
                secret(account).get().getMetadata().getAnnotations().get(Labels.REVOKE_AT)
                    + readyCondition(account))
            .containsAnyOf("request-" + counter, "CredentialsInvalid"));
    return leaked;
  }

  void delete(User account) {
    resource(account).delete();
    await(() -> assertThat(secret(account).get()).isNull());
  }

  void delete(Tree tree) {
    znode(tree.namespace, tree.name).delete();
    await(() -> assertThat(configMap(tree).get()).isNull());
  }

  Resource<ConfigMap> configMap(Tree tree) {
    return kubernetes.configMaps().inNamespace(tree.namespace).withName(tree.name + "-zookeeper");
  }

  Resource<Secret> ensembleSecret(String name) {
    return kubernetes.secrets().inNamespace("default").withName(name);
  }

  /** Replaces the operator, the ensemble, its users and its znodes. Keeps a backup and the CA. */
  void failOver() throws Exception {
    user.apply(Manifests.BACKUP_PVC);
    user.apply(Manifests.backup("default", "last"));
    var backup =
        kubernetes.resources(ZookeeperBackup.class).inNamespace("default").withName("last");
    await(() -> assertThat(Serialization.asJson(backup.get())).contains("BackupCompleted"));
    var ca = ensembleSecret("zk-ca").get();
    superuser.close();
    user.resource(ZK).delete();
    for (var type : List.of(ZookeeperUser.class, ZookeeperZnode.class)) {
      var resources = kubernetes.resources(type).inAnyNamespace();
      resources.list().getItems().forEach(resource -> kubernetes.resource(resource).delete());
      await(() -> assertThat(resources.list().getItems()).isEmpty());
    }
    cluster.operator().close();
    var volume = kubernetes.persistentVolumeClaims().inNamespace("default").withName("data-zk-0");
    await(() -> assertThat(liveMembers.uids()).isEmpty());
    volume.delete();
    await(() -> assertThat(volume.get()).isNull());
    ensembleSecret("zk-revoked-users").delete();
    ensembleSecret("zk-issued-users").delete();

    restoreObject(ca);
    cluster.startOperator();
    applyAndAwaitReady(
        Manifests.ensemble(
            ZK, 1, SPEC + "  restoreFrom: {storage: {claimName: backups, path: default/zk}}"));
    superuser = UserLogin.superuser(cluster).connect(cluster);
  }

  /** Writes a saved object without its identity and owners, as Velero does. */
  void restoreObject(HasMetadata saved) {
    var metadata = saved.getMetadata();
    saved.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace(metadata.getNamespace())
            .withName(metadata.getName())
            .withLabels(metadata.getLabels())
            .withAnnotations(metadata.getAnnotations())
            .build());
    kubernetes.resource(saved).createOr(existing -> existing.unlock().update());
  }
}
