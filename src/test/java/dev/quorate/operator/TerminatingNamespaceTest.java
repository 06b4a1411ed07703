package dev.quorate.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.Namespace;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kubernetes deletes the objects of a namespace one kind at a time, so a resource can be last. */
@Tag("slow")
class TerminatingNamespaceTest extends OperatorTestBase {
  private static final String NAMESPACE = "team";

  private final Map<String, Integer> reconcileCounts = new ConcurrentHashMap<>();

  @BeforeEach
  void startOperator() throws IOException, InterruptedException {
    applyFile(CRD_FILE);
    start(
        Map.of(),
        dependencies -> {
          var controllers = OperatorWiring.assemble(dependencies);
          return TestControllers.of(
              new CountingReconciler(controllers.reconciler(), reconcileCounts),
              controllers.onClusterDeleted());
        });
    client.resource(Yaml.parse(Namespace.class, "metadata: {name: %s}", NAMESPACE)).create();
    applyFile(EXAMPLE_CLUSTER_FILE, NAMESPACE);
    Eventually.holds(
        "the StatefulSet exists",
        () -> client.apps().statefulSets().inNamespace(NAMESPACE).withName("zk").get() != null);
    server.stopGarbageCollector();
    client.namespaces().withName(NAMESPACE).delete();
  }

  @Test
  void rejectedObjectEndsAllWrites() {
    client.services().inNamespace(NAMESPACE).delete();

    assertNoWriteAfterTheFirstRejection();
  }

  /** Pods are deleted first, and the operator only writes events about that. */
  @Test
  void rejectedEventEndsAllWrites() {
    patch(MergePatch.of("spec.paused", true));

    assertNoWriteAfterTheFirstRejection();
  }

  private void assertNoWriteAfterTheFirstRejection() {
    await()
        .untilAsserted(
            () -> assertThat(writesSince(Instant.EPOCH)).anyMatch(write -> write.status() == 403));
    for (int replicas : List.of(5, 7, 3)) {
      reconcileCounts.clear();
      patch(MergePatch.of("spec.replicas", replicas));
      await().until(() -> reconcileCounts.containsKey(NAMESPACE));
    }
    assertThat(responseCodes()).containsOnlyOnce(403).endsWith(403);
  }

  private List<Integer> responseCodes() {
    return writesSince(Instant.EPOCH).stream().map(write -> write.status()).toList();
  }

  private void patch(MergePatch patch) {
    var cluster = client.resources(ZookeeperCluster.class).inNamespace(NAMESPACE).withName("zk");
    new ObjectWriter(client).mergePatch(cluster.require(), patch);
  }
}
