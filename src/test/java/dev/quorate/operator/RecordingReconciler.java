package dev.quorate.operator;

import dev.quorate.api.ZookeeperCluster;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.Duration;

/**
 * A reconciler that writes its replica's name to a ConfigMap many times per second. The API
 * server's request log then shows which replica was active at which time.
 */
@ControllerConfiguration(name = "recording")
final class RecordingReconciler implements Reconciler<ZookeeperCluster> {
  static final String CONFIG_MAP_NAME = "record";
  private static final Duration INTERVAL = Duration.ofMillis(20);

  private final KubernetesClient client;
  private final String replica;

  RecordingReconciler(KubernetesClient client, String replica) {
    this.client = client;
    this.replica = replica;
  }

  static OperatorProcess.ControllersFactory factory() {
    return dependencies ->
        TestControllers.of(
            new RecordingReconciler(
                dependencies.client(), dependencies.config().lease().identity().orElseThrow()),
            (_, _) -> {});
  }

  /** Creates the ConfigMap that the replicas write to. */
  static void createConfigMap(KubernetesClient client) {
    client
        .resource(
            new ConfigMapBuilder()
                .withNewMetadata()
                .withName(CONFIG_MAP_NAME)
                .endMetadata()
                .build())
        .create();
  }

  @Override
  public UpdateControl<ZookeeperCluster> reconcile(
      ZookeeperCluster cluster, Context<ZookeeperCluster> context) {
    client
        .configMaps()
        .inNamespace(cluster.getMetadata().getNamespace())
        .withName(CONFIG_MAP_NAME)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"data\":{\"by\":\"%s\",\"at\":\"%d\"}}".formatted(replica, System.nanoTime()));
    return UpdateControl.<ZookeeperCluster>noUpdate().rescheduleAfter(INTERVAL);
  }
}
