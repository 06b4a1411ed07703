package dev.quorate.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.NodeTestBase;
import dev.quorate.testing.Kubectl;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kubernetes deletes a member's PVC only if the current {@code whenDeleted} asks for it. */
@Tag("node")
public class PvcRetentionE2E extends NodeTestBase {
  /** One voter and one observer, each with a data and a log PVC. */
  public static final String MANIFEST =
      """
      apiVersion: zookeeper.quorate.dev/v1beta1
      kind: ZookeeperCluster
      metadata:
        name: zk
        annotations: {zookeeper.quorate.dev/allow-deletion: "true"}
      spec:
        replicas: 1
        observers: {replicas: 1}
        jvm: {heap: 96Mi, options: ["-XX:TieredStopAtLevel=1"]}
        pod: {resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 256Mi}}}
        storage: {data: {size: 1Gi}, log: {size: 1Gi}, retention: {whenDeleted: Delete}}
      """;

  static final String RETAIN = "{\"storage\":{\"retention\":{\"whenDeleted\":\"Retain\"}}}";

  private static final String NAMESPACE = "e2e-retention";
  private static final String ZNODE = "/orders";
  private static final String FLUX = "system:serviceaccount:flux-system:kustomize-controller";

  private List<String> pvcs;

  @BeforeAll
  void install() throws Exception {
    setUpInNamespace(NAMESPACE);
    cluster.kubectl("apply", "-k", "deploy/protection");
    kubectl("create", "rolebinding", "flux", "--clusterrole=cluster-admin", "--user=" + FLUX);
    startWithDelete();
    try (var client = env.newClient("zk-client")) {
      client.create().forPath(ZNODE);
    }
    pvcs = zk.livePvcs();
    assertThat(pvcs).hasSize(4);
  }

  @AfterAll
  void removeProtection() {
    if (env != null) {
      cluster.kubectl("delete", "-k", "deploy/protection", "--ignore-not-found");
    }
  }

  @BeforeEach
  void startWithDelete() {
    zk.apply(MANIFEST);
    zk.awaitReadyWithObservers(1);
  }

  @Order(1)
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"stopped":true}                     | Stopped     | background
          {"stopped":true}                     | Stopped     | foreground
          {"paused":true}                      | Paused      | foreground
          {"config":{"dataDir":"/elsewhere"}}  | InvalidSpec | background
          """)
  void retainAppliesInEveryState(String state, String reason, String cascade) throws Exception {
    zk.patchSpec(state);
    await(() -> assertThat(kubectl("get", "zkc", "zk", "-o=yaml")).contains("reason: " + reason));
    await("the pods have stopped", () -> !reason.equals("Stopped") || zk.uids().isEmpty());

    zk.patchSpec(RETAIN);
    zk.awaitObservedGeneration();
    kubectl("delete", "zkc", "zk", "--cascade=" + cascade);
    zk.awaitGone();

    assertDataIsKept();
  }

  @Order(2)
  @ParameterizedTest
  @ValueSource(strings = {"background", "foreground"})
  void deletingTheStatefulSetsKeepsThePvcs(String cascade) throws Exception {
    var pods = zk.uids();

    kubectl("delete", "statefulset", "zk", "zk-observer", "--cascade=" + cascade, "--wait=false");
    await(() -> assertThat(zk.uids()).doesNotContainAnyElementsOf(pods));

    assertDataIsKept();
  }

  @Order(3)
  @Test
  void deletionIsRejectedWhileTheOperatorIsDownAndTheWayOutKeepsTheData() throws Exception {
    env.operator().scale(0);
    zk.patchSpec(RETAIN);

    assertThat(tryDeletion("--as=" + FLUX).text()).contains("Retain is not in effect");
    assertThat(tryDeletion("--cascade=foreground").text()).contains("Retain is not in effect");
    var wayOut = tryDeletion("--cascade=background").text().split("run: kubectl ", 2)[1];
    cluster.kubectl(wayOut.strip().split(" "));
    assertThat(zk.resource().get()).isNull();
    kubectl("delete", "statefulset", "zk", "zk-observer", "--cascade=foreground");

    env.operator().scale(1);
    assertDataIsKept();
  }

  @Order(4)
  @ParameterizedTest
  @ValueSource(strings = {"background", "foreground"})
  void ensembleThatIsDeletedAndAppliedAgainAtOnceStartsEmpty(String cascade) throws Exception {
    var deleted = zk.livePvcs();

    kubectl("delete", "zkc", "zk", "--cascade=" + cascade);
    startWithDelete();

    assertThat(zk.livePvcs()).hasSize(4).doesNotContainAnyElementsOf(deleted);
    try (var client = env.newClient("zk-client")) {
      assertThat(client.checkExists().forPath(ZNODE)).isNull();
      client.create().forPath(ZNODE);
    }
  }

  @Order(5)
  @Test
  void deleteRemovesPvcsWithoutAPodButNotThoseOfObserversThatRetain() {
    zk.patchSpec(
        """
        {"stopped": true, "observers": {"storage": {
          "data": {"size": "1Gi"}, "log": {"size": "1Gi"}, "retention": {"whenDeleted": "Retain"}}}}
        """);
    zk.awaitObservedGeneration();
    await("the pods have stopped", () -> zk.uids().isEmpty());

    kubectl("delete", "zkc", "zk", "--cascade=foreground");

    await(() ->
        assertThat(zk.pvcNames()).containsExactly("data-zk-observer-0", "datalog-zk-observer-0"));
    assertThat(zk.livePvcs()).hasSize(2);
  }

  @Order(6)
  @Test
  void deleteRemovesAllPvcs() {
    zk.delete();

    await(() -> assertThat(zk.pvcNames()).isEmpty());
  }

  private Kubectl.Output tryDeletion(String option) {
    return cluster.tryKubectl("", "-n", NAMESPACE, "delete", "zkc", "zk", option);
  }

  private void assertDataIsKept() throws Exception {
    assertThat(zk.livePvcs()).isEqualTo(pvcs);
    startWithDelete();
    assertThat(zk.livePvcs()).isEqualTo(pvcs);
    try (var client = env.newClient("zk-client")) {
      assertThat(client.checkExists().forPath(ZNODE)).isNotNull();
    }
  }
}
