package dev.quorate.runtime.resource;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.api.ApiServer;
import dev.quorate.runtime.loop.LoopSettings;
import dev.quorate.runtime.metrics.OperatorMeters;
import dev.quorate.testing.Eventually;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that failures of the user, znode and backup controllers are reported and retried. */
class ControllerGroupTest {
  private final ApiServer server = ApiServer.start();
  private final KubernetesClient client = server.client();
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final ControllerGroup loops =
      new ControllerGroup(
          new ControllerGroup.SharedContext(
              client,
              new LoopSettings(
                  Set.of("default"), 1, Duration.ofSeconds(10), Duration.ofSeconds(1), _ -> {}),
              new OperatorMeters(registry),
              _ -> {}),
          Duration.ofMillis(10));

  @ControllerConfiguration(name = "failing")
  static final class FailingReconciler implements Reconciler<ConfigMap> {
    @Override
    public UpdateControl<ConfigMap> reconcile(ConfigMap resource, Context<ConfigMap> context) {
      throw new IllegalStateException("this reconciler always fails");
    }
  }

  @AfterEach
  void tearDown() {
    loops.close();
    client.close();
    server.close();
  }

  @Test
  void failuresAreExportedByControllerAndNotCountedForEnsembles() {
    client
        .resource("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: one, namespace: default}")
        .create();
    loops.add(ConfigMap.class, new FailingReconciler(), (_, _) -> {});

    loops.startWhenCrdsExist(() -> {});

    Eventually.passes(() ->
        assertThat(registry.scrape())
            .containsPattern(
                "quorate_resource_reconciles_total\\{controller=\"configmap\",result=\"failure\"} [1-9]"));
    assertThat(registry.scrape()).contains("quorate_reconciles_total{result=\"failure\"} 0.0");
  }

  @Test
  void standbyReplicaDoesNotReportItsControllers() {
    loops.add(ConfigMap.class, new FailingReconciler(), (_, _) -> {});
    assertThat(registry.scrape()).doesNotContain("quorate_controller_running");

    loops.startWhenCrdsExist(() -> {});

    Eventually.passes(() ->
        assertThat(registry.scrape())
            .contains("quorate_controller_running{controller=\"configmap\"} 1.0"));
  }

  @Test
  void failedStartIsRetried() {
    var loop = loops.add(ConfigMap.class, new FailingReconciler(), (_, _) -> {});
    var attempts = new AtomicInteger();

    loops.startWhenCrdsExist(() -> {
      if (attempts.incrementAndGet() < 3) {
        throw new IllegalStateException("not yet");
      }
    });

    Eventually.holds("the third attempt", () -> attempts.get() == 3 && loop.isOpen());
  }
}
