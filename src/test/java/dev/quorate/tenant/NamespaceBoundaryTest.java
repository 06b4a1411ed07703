package dev.quorate.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.ConnectionDetails;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the namespace checks for users and znodes. The ensemble admits the namespace shop but not
 * bi.
 */
@Tag("slow")
class NamespaceBoundaryTest extends UserZnodeTestBase {

  private static final String DENIED = "False NamespaceNotAdmitted ";

  @BeforeEach
  void admitShop() {
    fixture.admitOnly("shop");
  }

  private void awaitZnode(String namespace, String name, String status) {
    fixture.await(
        () -> assertThat(fixture.conditionText(namespace, name, "Ready")).startsWith(status));
  }

  private boolean exists(String path) throws Exception {
    try (var anonymous = ApplicationClient.anonymous(fixture.server())) {
      return anonymous.exists(path);
    }
  }

  /** A manifest that was exported from another resource includes its finalizer. */
  @ParameterizedTest
  @CsvSource({"bi, NamespaceNotAdmitted", "shop, InvalidSpec", "zoo, PathTaken"})
  void copiedFinalizerDoesNotDeleteAPathThatTheResourceNeverOwned(String namespace, String reason)
      throws Exception {
    var path = "/data-beside-" + namespace;
    createUnmanagedZnode(path, everybody());
    fixture.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperZnode
        metadata: {name: copied, namespace: %s, finalizers: [%s]}
        spec: {clusterRef: {name: zk, namespace: zoo}, path: %s, retention: Delete}
        """
            .formatted(namespace, Labels.ZNODE_FINALIZER, path));
    awaitZnode(namespace, "copied", "False " + reason);

    delete(fixture.znode(namespace, "copied"));

    assertThat(exists(path)).isTrue();
  }

  @Test
  void copiedConfigMapGrantsNoPathOutsideTheNamespace() throws Exception {
    createUnmanagedZnode("/outside", everybody());
    fixture.apply(
        """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: outside-zookeeper, namespace: shop, labels: {%s: outside}}
        data: {%s: /outside}
        """
            .formatted(Labels.ZNODE, ConnectionDetails.CHROOT));

    fixture.znode("shop", "outside", "path: /outside");

    awaitZnode("shop", "outside", "False InvalidSpec");
    assertThat(fixture.znode("shop", "outside").getStatus().configMapName()).isNull();
  }

  @Test
  void revocationReportsThatItWaitsForTheAdmissionOfItsNamespace() throws Exception {
    try (var leaked = startApplication("leaving", "Password", "")) {
      fixture.admitOnly("bi");

      fixture.annotate(fixture.user("shop", "leaving"), Labels.REVOKE_AT, "1");

      fixture.await(() ->
          assertThat(fixture.userReadyText("shop", "leaving"))
              .startsWith(DENIED + "the revocation is waiting"));
      fixture.admitOnly("shop");
      fixture.await(() -> assertThat(leaked.mayRead("/shop/leaving")).isFalse());
    }
  }

  @Test
  void revocationReportsThatItWaitsForAnUnknownEnsemble() throws Exception {
    startApplication("early", "Password", "").close();
    fixture.stopOperator();
    fixture.annotate(fixture.user("shop", "early"), Labels.REVOKE_AT, "1");

    fixture.startOperatorWithEmptyCache();

    fixture.await(() ->
        assertThat(fixture.userReadyText("shop", "early"))
            .startsWith("False WaitingForCluster the revocation is waiting"));
  }

  @Test
  void quotaForANamespaceCanExistBeforeItsFirstZnode() {
    fixture.admitOnly("shop", "zookeeper");
    fixture.znode("zoo", "limit", "path: /zookeeper.apps, adopt: true, quota: {nodes: 10}");
    fixture.awaitReady("zoo", "limit");

    fixture.znode("zookeeper", "limited", "");

    fixture.awaitReady("zookeeper", "limited");
  }

  @Test
  void namespaceThatIsNoLongerAdmittedDeletesNoData() throws Exception {
    fixture.admitOnly("shop", "bi");
    fixture.znode("bi", "former", "retention: Delete");
    fixture.awaitReady("bi", "former");
    fixture.admitOnly("shop");
    awaitZnode("bi", "former", DENIED);

    delete(fixture.znode("bi", "former"));

    assertThat(exists("/bi/former")).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "owned | owner: bi/reports | spec.owner",
        "shared | owner: shared, access: [{user: ' bi / reports'}] | spec.access.user"
      })
  void znodeCannotNameAUserOfANamespaceThatIsNotAdmitted(String name, String spec, String field) {
    fixture.znode("shop", name, spec);

    awaitZnode(
        "shop",
        name,
        DENIED
            + field
            + ": ZookeeperCluster zoo/zk does not allow access from the namespace bi; add");
  }

  @Test
  void znodeStatusDoesNotRevealTheEnsembleOfAUserInAnotherNamespace() {
    fixture.applyUserOf("other", "zoo", "private", "Password");
    fixture.await(() -> assertThat(fixture.userReadyText("zoo", "private")).startsWith("True"));

    fixture.znode("shop", "curious", "owner: zoo/private");

    awaitZnode("shop", "curious", "False UserMissing");
    assertThat(fixture.conditionText("shop", "curious", "Ready")).doesNotContain("zoo/other");
  }

  @Test
  void deniedUserGetsNoEnsembleDetailsAndNoIdentityFromACopiedSecret() {
    fixture.apply(
        """
        apiVersion: v1
        kind: Secret
        metadata: {name: denied-zookeeper, namespace: bi, labels: {%s: denied}}
        stringData: {%s: chosen-by-hand}
        """
            .formatted(Labels.USER, ResourceKeys.PASSWORD));
    fixture.cacheEnsembles(false);

    fixture.user("bi", "denied", "Password");

    fixture.await(() -> assertThat(fixture.userReadyText("bi", "denied")).startsWith(DENIED));
    assertThat(fixture.userReadyText("bi", "denied")).doesNotContain("paused");
    assertThat(fixture.user("bi", "denied").getStatus().identity()).isNull();
  }

  @Test
  void znodesWithoutAccessDoNotBlockThePasswordRotationOfAUser() throws Exception {
    startApplication("rotated", "Password", "").close();
    var before = fixture.secret("shop", "rotated").getData().get(ResourceKeys.PASSWORD);
    fixture.znode("bi", "naming", "owner: shop/rotated");
    fixture.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperZnode
        metadata: {name: astray, namespace: bi}
        spec: {clusterRef: {name: missing}, owner: shop/rotated}
        """);
    awaitZnode("bi", "naming", DENIED);
    awaitZnode("bi", "astray", "False ClusterMissing");

    fixture.rotate("shop", "rotated", "now");

    fixture.await(
        () -> assertThat(fixture.secret("shop", "rotated").getData()).doesNotContainValue(before));
  }

  @Test
  void userThatNeverHadCredentialsCanBeDeletedAfterItsNamespaceWasRemoved() {
    fixture.admitOnly("shop", "bi");
    fixture.user("bi", "blocked", "Sasl");
    fixture.await(() -> assertThat(fixture.userReadyText("bi", "blocked")).contains("InvalidSpec"));
    fixture.admitOnly("shop");

    fixture.client().resource(fixture.user("bi", "blocked")).delete();

    fixture.await(() -> assertThat(fixture.user("bi", "blocked")).isNull());
  }
}
