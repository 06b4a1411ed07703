package dev.quorate.operator;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.local.api.request.ApiRequest;
import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.runtime.client.WatchSettings;
import dev.quorate.testing.Eventually;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the operator when watch events are lost between it and the API server. */
@Tag("failure")
class LostEventsIT extends OperatorTestBase {
  private static final Duration NEVER = Duration.ofHours(1);
  private static final String LABEL = "example.com/changed";
  private final AtomicBoolean losing = new AtomicBoolean();

  @BeforeEach
  void installCrd() {
    applyFile(CRD_FILE);
  }

  @Test
  void lostSpecChangeIsAppliedAfterTheRelist() throws IOException {
    loseEventsOf(request -> request.resource().equals("zookeeperclusters"));
    start(new WatchSettings(NEVER, Duration.ofSeconds(5), NEVER));
    losing.set(true);
    changeSpec();
    Eventually.holds("the change is in the StatefulSet", this::changeHasReachedTheStatefulSet);
  }

  @Test
  void clusterWhoseCreationEventWasLostIsCreatedAfterTheRelist() throws IOException {
    loseEventsOf(request -> request.resource().equals("zookeeperclusters"));
    losing.set(true);
    start(new WatchSettings(NEVER, Duration.ofSeconds(5), NEVER));
  }

  @Test
  void writeIsNotRepeatedForeverIfItsEventIsLost() throws IOException {
    loseEventsOf(request -> !request.resource().equals("zookeeperclusters"));
    start(new WatchSettings(Duration.ofSeconds(30), NEVER, NEVER));
    losing.set(true);
    changeSpec();
    Eventually.holds("the change is in the StatefulSet", this::changeHasReachedTheStatefulSet);
    awaitNoWrites();
  }

  private void loseEventsOf(Predicate<ApiRequest> watches) {
    server
        .faultInjector()
        .inject(
            request -> request.verb().equals("watch") && watches.test(request),
            new Fault.LoseEvents(_ -> losing.get()));
  }

  private void start(WatchSettings watchSettings) throws IOException {
    start(
        new OperatorProcess(
            config(Map.of("QUORATE_RESYNC", "1s")),
            server.access(),
            watchSettings,
            OperatorWiring::assemble,
            _ -> {}));
    applyFile(EXAMPLE_CLUSTER_FILE);
    Eventually.holds(
        "a StatefulSet", () -> client.apps().statefulSets().withName("zk").get() != null);
    awaitNoWrites();
  }

  private void changeSpec() {
    client
        .resources(ZookeeperCluster.class)
        .withName("zk")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"spec\":{\"pod\":{\"labels\":{\"%s\":\"yes\"}}}}".formatted(LABEL));
  }

  private boolean changeHasReachedTheStatefulSet() {
    var statefulSet = client.apps().statefulSets().withName("zk").get();
    return statefulSet.getSpec().getTemplate().getMetadata().getLabels().containsKey(LABEL);
  }
}
