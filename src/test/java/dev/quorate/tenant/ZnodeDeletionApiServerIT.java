package dev.quorate.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.apiserver.ControlPlane;
import dev.quorate.testing.Eventually;
import io.fabric8.kubernetes.api.model.HasMetadata;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** With {@code retention: Delete}, only the deliberate deletion of a resource erases its data. */
@Tag("apiserver")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ZnodeDeletionApiServerIT {
  private ControlPlane kubernetes;
  private UserZnodeFixture fixture;

  @BeforeAll
  void start() {
    kubernetes = ControlPlane.start();
    fixture = new UserZnodeFixture(kubernetes.client(), "shop", "preview");
  }

  @AfterAll
  void tearDown() {
    fixture.close();
    kubernetes.close();
  }

  private HasMetadata znode(String namespace, String name) {
    fixture.znode(namespace, name, "retention: Delete");
    fixture.awaitReady(namespace, name);
    return fixture.znode(namespace, name);
  }

  private void delete(HasMetadata resource) {
    fixture.client().resource(resource).delete();
    Eventually.passes(() -> assertThat(fixture.client().resource(resource).get()).isNull());
  }

  private boolean exists(String path) throws Exception {
    try (var anonymous = ApplicationClient.anonymous(fixture.server())) {
      return anonymous.exists(path);
    }
  }

  @Test
  @Order(1)
  void deletingTheResourceErasesTheData() throws Exception {
    delete(znode("shop", "deliberate"));

    assertThat(exists("/shop/deliberate")).isFalse();
  }

  @Test
  @Order(2)
  void deletingTheNamespaceErasesOnlyZnodesThatAllowDeletion() throws Exception {
    znode("preview", "kept");
    fixture.annotate(znode("preview", "erased"), "zookeeper.quorate.dev/allow-deletion", "true");

    delete(fixture.client().namespaces().withName("preview").get());

    assertThat(exists("/preview/kept")).isTrue();
    assertThat(exists("/preview/erased")).isFalse();
  }

  @Test
  @Order(3)
  void deletingTheEnsembleAtTheSameTimeKeepsTheData() throws Exception {
    var znode = znode("shop", "together");
    var zk = fixture.client().resources(ZookeeperCluster.class).inNamespace("zoo").withName("zk");

    fixture.client().resource(znode).delete();
    zk.delete();
    delete(znode);

    assertThat(exists("/shop/together")).isTrue();
  }

  @Test
  @Order(4)
  void recreatingTheEnsembleBeforeTheCleanupKeepsTheData() throws Exception {
    fixture.apply(UserZnodeFixture.CLUSTER);
    var znode = znode("shop", "reinstalled");
    fixture.stopOperator();

    fixture.client().resource(UserZnodeFixture.CLUSTER).delete();
    fixture.client().resource(znode).delete();
    fixture.apply(UserZnodeFixture.CLUSTER);
    fixture.startOperator();
    delete(znode);

    assertThat(exists("/shop/reinstalled")).isTrue();
  }

  @Test
  @Order(5)
  void deletingTheCrdKeepsTheData() throws Exception {
    fixture.apply(UserZnodeFixture.CLUSTER);
    fixture.annotate(znode("shop", "defined"), "zookeeper.quorate.dev/allow-deletion", "true");
    var crds = fixture.client().apiextensions().v1().customResourceDefinitions();

    delete(crds.withName("zookeeperznodes.zookeeper.quorate.dev").get());

    assertThat(exists("/shop/defined")).isTrue();
  }
}
