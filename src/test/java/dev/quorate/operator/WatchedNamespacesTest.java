package dev.quorate.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.quorate.local.api.rest.RequestLog;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests an operator that watches only some namespaces, against an API server. */
@Tag("slow")
class WatchedNamespacesTest extends OperatorTestBase {
  private final Map<String, Integer> reconcileCounts = new ConcurrentHashMap<>();

  @BeforeEach
  void createClusterInEachNamespace() {
    applyFile(CRD_FILE, "default");
    for (String namespace : List.of("one", "two", "three")) {
      client
          .resource(
              new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build())
          .create();
      applyFile(EXAMPLE_CLUSTER_FILE, namespace);
    }
  }

  @Test
  void onlyConfiguredNamespacesAreReconciled() throws IOException {
    start("one,two");
    await().until(() -> wasReconciled("one", 1) && wasReconciled("two", 1));
    stopOperators();
    assertThat(reconcileCounts).containsOnlyKeys("one", "two");
  }

  @Test
  void informerOfOneNamespaceDoesNotEvictObjectsOfAnother() throws IOException {
    start("");
    await().until(() -> wasReconciled("one", 2) && wasReconciled("two", 2));
    stopOperators();
    reconcileCounts.clear();
    server.requestLog().clear();
    start("one,two");
    await().until(() -> wasReconciled("one", 3) && wasReconciled("two", 3));
    stopOperators();
    assertThat(requests("statefulsets")).allMatch(e -> !e.request().verb().equals("get"));
  }

  private boolean wasReconciled(String namespace, int times) {
    return reconcileCounts.getOrDefault(namespace, 0) >= times;
  }

  private List<RequestLog.Entry> requests(String resource) {
    return server
        .requestLog()
        .entries(e -> e.userAgent().equals("quorate") && e.request().resource().equals(resource));
  }

  private void start(String namespaces) throws IOException {
    start(
        Map.of("QUORATE_NAMESPACES", namespaces),
        dependencies -> {
          var controllers = OperatorWiring.assemble(dependencies);
          return TestControllers.of(
              new CountingReconciler(controllers.reconciler(), reconcileCounts),
              controllers.onClusterDeleted());
        });
  }
}
