package dev.quorate.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Runs the real operator against an API server. */
class WarmUpTest extends OperatorTestBase {
  private int warmUps;

  private void start() throws IOException {
    start(
        Map.of(),
        dependencies -> {
          var controllers = OperatorWiring.assemble(dependencies);
          return TestControllers.of(
              controllers.reconciler(),
              controllers.onClusterDeleted(),
              () -> {
                controllers.warmUp().run();
                warmUps++;
              });
        });
  }

  @Test
  void idleReplicaWarmsUpWithoutWriting() throws Exception {
    applyFile(CRD_FILE);

    start();

    assertThat(warmUps).isEqualTo(1);
    assertThat(writesSince(Instant.EPOCH)).isEmpty();
  }

  @Test
  void replicaWithAClusterSkipsTheWarmUp() throws Exception {
    applyFile(CRD_FILE);
    applyFile(EXAMPLE_CLUSTER_FILE);

    start();

    await().until(() -> client.apps().statefulSets().withName("zk").get() != null);
    assertThat(warmUps).isZero();
  }
}
