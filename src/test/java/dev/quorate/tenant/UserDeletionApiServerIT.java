package dev.quorate.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.KerberosNames;
import dev.quorate.apiserver.ControlPlane;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.model.spec.KerberosPrincipal;
import dev.quorate.model.spec.KerberosSettings;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.testing.Eventually;
import dev.quorate.zookeeper.znode.AclEntry;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * By default, only the deliberate deletion of a user ends its access. The controllers run with the
 * shipped RBAC permissions.
 */
@Tag("apiserver")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UserDeletionApiServerIT {
  private static final String KEEP = ", whenDeleted: Keep";
  private static final List<String> NAMESPACES = List.of("shop", "preview", "team", "hidden");

  private ControlPlane kubernetes;
  private KubernetesClient admin;
  private UserZnodeFixture fixture;

  @BeforeAll
  void start() throws IOException {
    kubernetes = ControlPlane.start();
    admin = kubernetes.client();
    fixture = new UserZnodeFixture(admin, NAMESPACES.toArray(String[]::new));
    admin.resource(shippedRole()).create();
    fixture.apply(binding("ClusterRoleBinding", "default"));
    var config = Config.fromKubeconfig(kubernetes.kubeconfigOf("default", "default").toFile());
    fixture.operatorClient = new KubernetesClientBuilder().withConfig(config).build();
    restartOperator();
  }

  @AfterAll
  void tearDown() {
    fixture.close();
    fixture.operatorClient.close();
    kubernetes.close();
  }

  private ClusterRole shippedRole() throws IOException {
    try (var file = Files.newInputStream(Path.of("deploy/cluster-wide/cluster-role.yaml"))) {
      return (ClusterRole) admin.load(file).items().getFirst();
    }
  }

  private static String binding(String kind, String namespace) {
    return """
    apiVersion: rbac.authorization.k8s.io/v1
    kind: %s
    metadata: {name: quorate, namespace: %s}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorate}
    subjects: [{kind: ServiceAccount, name: default, namespace: default}]
    """
        .formatted(kind, namespace);
  }

  private void restartOperator() {
    fixture.stopOperator();
    fixture.startOperator();
  }

  private record Application(String namespace, String name, ApplicationClient client)
      implements AutoCloseable {
    String path() {
      return "/%s/%s".formatted(namespace, name);
    }

    void assertHasAccess() throws Exception {
      assertThat(client.mayWrite(path())).isTrue();
      assertThat(client.mayWrite(path() + "/own")).isTrue();
    }

    void awaitNoAccess() {
      Eventually.passes(() -> {
        assertThat(client.mayRead(path() + "/own")).isFalse();
        assertThat(client.mayRead(path())).isFalse();
      });
    }

    @Override
    public void close() {
      client.close();
    }
  }

  private Application startApplication(String namespace, String name, String type)
      throws Exception {
    provision(namespace, name, type);
    var application = new Application(namespace, name, fixture.connectAs(namespace, name));
    application.client().create(application.path() + "/own");
    return application;
  }

  private void provision(String namespace, String name, String type) {
    fixture.user(namespace, name, type);
    fixture.znode(namespace, name, "owner: " + name);
    fixture.awaitReady(namespace, name);
    awaitUser(namespace, name, "True");
    fixture.await(() ->
        assertThat(
                fixture.user(namespace, name).getMetadata().getAnnotations().get(Labels.ISSUED_FOR))
            .contains("\n/"));
  }

  private void awaitUser(String namespace, String name, String... parts) {
    fixture.await(() -> assertThat(fixture.userReadyText(namespace, name)).contains(parts));
  }

  private void awaitGone(HasMetadata resource) {
    Eventually.passes(() -> assertThat(admin.resource(resource).get()).isNull());
  }

  private void delete(HasMetadata resource) {
    admin.resource(resource).delete();
    awaitGone(resource);
  }

  private void assertNotRevoked(Application application) throws Exception {
    assertThat(fixture.revocations().contains(application.name() + "." + application.namespace()))
        .isFalse();
    application.assertHasAccess();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Password", "Certificate"})
  @Order(1)
  void deletionRevokesAndARecreatedUserGetsWorkingCredentials(String type) throws Exception {
    var name = "first-" + type.length();
    try (var deleted = startApplication("shop", name, type)) {
      delete(fixture.znode("shop", name));
      delete(fixture.user("shop", name));
      deleted.awaitNoAccess();

      provision("shop", name, type);
      try (var recreated = new Application("shop", name, fixture.connectAs("shop", name))) {
        fixture.await(recreated::assertHasAccess);
        assertThat(deleted.client().mayRead(deleted.path() + "/own")).isFalse();

        fixture.user("shop", name, type + KEEP);
        fixture.await(() -> assertThat(fixture.user("shop", name).getFinalizers()).isEmpty());
        delete(fixture.user("shop", name));
        fixture.await(() ->
            assertThat(fixture.conditionText("shop", name, "Protected")).contains("still have"));
        recreated.assertHasAccess();
      }
    }
  }

  @Test
  @Order(2)
  void namespaceThatIsDeletedWhileTheOperatorIsDownIsRevokedWhenItReturns() throws Exception {
    try (var application = startApplication("preview", "orders", "Password")) {
      fixture.stopOperator();
      var namespace = admin.namespaces().withName("preview").get();
      admin.resource(namespace).delete();
      fixture.await(() -> {
        assertThat(fixture.secret("preview", "orders")).isNull();
        assertThat(fixture.znode("preview", "orders")).isNull();
      });
      application.assertHasAccess();

      fixture.startOperator();

      application.awaitNoAccess();
      fixture.await(() -> assertThat(application.client().mayRead("/preview")).isFalse());
      awaitGone(namespace);
    }
  }

  @Test
  @Order(3)
  void pausedEnsembleReleasesTheUserAndChangesItsAclsAfterARestart() throws Exception {
    try (var application = startApplication("shop", "paused", "Certificate")) {
      fixture.cacheEnsembles(false);
      delete(fixture.znode("shop", "paused"));
      delete(fixture.user("shop", "paused"));
      application.assertHasAccess();

      restartOperator();

      application.awaitNoAccess();
    }
  }

  @Test
  @Order(4)
  void changedClusterRefRevokesOnceTheNewEnsembleExists() throws Exception {
    try (var application = startApplication("shop", "moved", "Password")) {
      var password = fixture.secret("shop", "moved").getData().get("password");
      fixture.applyUserOf("typo", "shop", "moved", "Password");
      awaitUser("shop", "moved", "ClusterMissing");
      assertNotRevoked(application);

      fixture.applyUserOf("other", "shop", "moved", "Password");
      application.awaitNoAccess();
      awaitUser("shop", "moved", "True");
      assertThat(fixture.secret("shop", "moved").getData().get("password"))
          .isNotNull()
          .isNotEqualTo(password);

      fixture.user("shop", "moved", "Password");
      fixture.await(() -> {
        try (var returned = new Application("shop", "moved", fixture.connectAs("shop", "moved"))) {
          returned.assertHasAccess();
        }
      });
      assertThat(application.client().mayRead("/shop/moved/own")).isFalse();
    }
  }

  @Test
  @Order(5)
  void unfinishedRestoreRevokesNothing() throws Exception {
    try (var application = startApplication("shop", "restored", "Certificate")) {
      fixture.stopOperator();
      var saved = fixture.user("shop", "restored");
      new ObjectWriter(admin).mergePatch(saved, MergePatch.of("metadata.finalizers", null));
      delete(saved);
      fixture.startOperator();
      fixture.await(() ->
          assertThat(fixture.conditionText("shop", "restored", "Protected"))
              .contains("still have"));
      assertNotRevoked(application);

      // The copy has the finalizer and the annotation, and is deleted to repeat the restore.
      fixture.stopOperator();
      saved.getMetadata().setUid(null);
      saved.getMetadata().setResourceVersion(null);
      admin.resource(admin.resource(saved).create()).delete();
      fixture.startOperator();

      awaitGone(saved);
      assertNotRevoked(application);
    }
  }

  @Test
  @Order(6)
  void operatorWithoutThePermissionIssuesCredentialsAndReportsTheMissingFinalizer()
      throws Exception {
    var role = shippedRole();
    role.getRules().stream()
        .filter(rule -> rule.getResources().contains("zookeeperusers"))
        .forEach(rule -> rule.getVerbs().remove("patch"));
    try (var earlier = startApplication("shop", "earlier", "Password")) {
      admin.resource(role).update();
      fixture.user("shop", "kept", "Password" + KEEP);
      fixture.user("shop", "denied", "Password");
      admin.resource(fixture.user("shop", "earlier")).delete();

      awaitUser("shop", "kept", "True");
      awaitUser("shop", "denied", "False ApiRefused spec.whenDeleted is not in effect", "RBAC");
      assertThat(fixture.secret("shop", "denied").getData()).containsKey("password");
      awaitUser("shop", "earlier", "DeletionWaits", "remove the finalizer: kubectl patch");
      earlier.awaitNoAccess();
    } finally {
      admin.resource(shippedRole()).update();
    }
    awaitUser("shop", "denied", "True");
    fixture.await(() -> assertThat(fixture.user("shop", "earlier")).isNull());
  }

  @Test
  @Order(7)
  void namespacedInstallationRevokesADeletedNamespaceButNotAnUnwatchedOne() throws Exception {
    try (var hidden = startApplication("hidden", "orders", "Password");
        var team = startApplication("team", "orders", "Password")) {
      fixture.stopOperator();
      fixture.watched = Set.of("zoo", "team");
      fixture.watched.forEach(namespace -> fixture.apply(binding("RoleBinding", namespace)));
      delete(admin.rbac().clusterRoleBindings().withName("quorate").get());
      fixture.startOperator();
      provision("team", "second", "Password");
      fixture.await(() -> assertThat(fixture.user("team", "orders").getFinalizers()).isEmpty());

      delete(admin.namespaces().withName("team").get());

      team.awaitNoAccess();
      assertNotRevoked(hidden);
    } finally {
      fixture.watched = Set.of();
      fixture.apply(binding("ClusterRoleBinding", "default"));
      restartOperator();
    }
  }

  @Test
  @Order(8)
  void kerberosPrincipalLosesItsEntriesUntilTheUserIsCreatedAgain() throws Exception {
    var service = KerberosPrincipal.parse("zookeeper/zk@EXAMPLE.COM").orElseThrow();
    fixture.kerberos =
        Optional.of(new KerberosSettings(service, "keytab", KerberosNames.SHORT, List.of()));
    fixture.cacheEnsemblesWithSasl();
    provision("zoo", "hbase", "Sasl, login: hbase");
    var principal = fixture.user("zoo", "hbase").getStatus().identity();
    assertThat(identitiesAt("/zoo/hbase")).containsExactly(principal);

    delete(fixture.user("zoo", "hbase"));
    fixture.await(() -> assertThat(identitiesAt("/zoo/hbase")).doesNotContain(principal));
    assertThat(fixture.saslLogins()).isEmpty();

    provision("zoo", "hbase", "Sasl, login: hbase");
    fixture.await(() -> assertThat(identitiesAt("/zoo/hbase")).containsExactly(principal));
  }

  private List<String> identitiesAt(String path) throws Exception {
    try (var session = fixture.server().superuserSession()) {
      return session.readAcl(path).orElseThrow().acl().stream().map(AclEntry::identity).toList();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Order(9)
  void deletedCrdRevokesNothing(boolean isUninstalled) throws Exception {
    var name = "defined-" + isUninstalled;
    var crds = admin.apiextensions().v1().customResourceDefinitions();
    var crd = crds.withName("zookeeperusers.zookeeper.quorate.dev").get();
    try (var application = startApplication("shop", name, "Password")) {
      if (isUninstalled) {
        fixture.stopOperator();
      }
      admin.resource(crd).delete();
      if (isUninstalled) {
        Eventually.holds("a deletion", () -> fixture.user("shop", name).isMarkedForDeletion());
        fixture.startOperator();
      }

      awaitGone(crd);
      assertNotRevoked(application);
    } finally {
      fixture.stopOperator();
      fixture.apply(Files.readString(Path.of("crds", crd.getMetadata().getName() + ".yaml")));
      Eventually.passes(() -> fixture.user("shop", "probe", "Password"));
      fixture.startOperator();
    }
  }

  @Test
  @Order(10)
  void deletedNamespaceOfTheEnsembleReleasesItsUsers() throws Exception {
    try (var local = startApplication("zoo", "local", "Password");
        var remote = startApplication("shop", "remote", "Password")) {
      delete(admin.namespaces().withName("zoo").get());
      delete(fixture.user("shop", "remote"));

      local.assertHasAccess();
      remote.assertHasAccess();
    }
  }
}
