package dev.quorate.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.local.api.rest.FaultInjector.Fault;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Deletes a resource while it is being reconciled, as {@code kubectl replace --force} does. */
class ClusterRecreationTest extends OperatorTestBase {

  private final Map<String, Integer> reconcileCounts = new ConcurrentHashMap<>();
  private final List<String> deleted = new CopyOnWriteArrayList<>();
  private final CountDownLatch release = new CountDownLatch(1);

  @BeforeEach
  void startOperator() throws IOException {
    applyFile(CRD_FILE);
    start(
        Map.of(),
        dependencies -> {
          var controllers = OperatorWiring.assemble(dependencies);
          return TestControllers.of(
              new CountingReconciler(controllers.reconciler(), reconcileCounts),
              controllers.onClusterDeleted().andThen((_, name) -> deleted.add(name)));
        });
  }

  @AfterEach
  void releaseBlockedRequest() {
    release.countDown();
  }

  @Test
  void recreatedResourceWaitsForTheReconcileOfItsPredecessor() {
    var writesBefore = new AtomicInteger();
    Runnable recreate =
        () -> {
          delete();
          reconcileCounts.clear();
          writesBefore.set(writesSince(Instant.EPOCH).size());
          applyFile(EXAMPLE_CLUSTER_FILE);
        };
    blockDuring("apply", "statefulsets", recreate);
    applyFile(EXAMPLE_CLUSTER_FILE);
    await().until(() -> writesBefore.get() > 0 && reconcileCounts.containsKey("default"));
    assertThat(writesSince(Instant.EPOCH)).hasSize(writesBefore.get());

    release.countDown();
    await().until(this::statefulSetBelongsToTheResource);
  }

  @Test
  void stateIsDroppedAgainAfterTheReconcileOfADeletedResource() {
    blockDuring("create", "events", this::delete);
    applyFile(EXAMPLE_CLUSTER_FILE);
    await().until(() -> deleted.size() == 1);
    release.countDown();
    await().until(() -> deleted.size() == 2);
  }

  private void blockDuring(String verb, String resource, Runnable action) {
    server
        .faultInjector()
        .inject(
            r -> r.resource().equals(resource) && r.verb().equals(verb),
            new Fault.ApplyThen(() -> {
              action.run();
              awaitRelease();
            }),
            1);
  }

  private void awaitRelease() {
    try {
      release.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void delete() {
    client.resources(ZookeeperCluster.class).withName("zk").delete();
    await().until(() -> deleted.size() == 1);
  }

  private boolean statefulSetBelongsToTheResource() {
    var resource = client.resources(ZookeeperCluster.class).withName("zk").get();
    StatefulSet statefulSet = client.apps().statefulSets().withName("zk").get();
    return statefulSet != null && owner(statefulSet).equals(resource.getMetadata().getUid());
  }

  private static String owner(HasMetadata object) {
    return object.getMetadata().getOwnerReferences().getFirst().getUid();
  }
}
