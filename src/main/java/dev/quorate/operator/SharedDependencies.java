package dev.quorate.operator;

import dev.quorate.ensemble.monitor.ClusterMeters;
import dev.quorate.operator.config.OperatorConfig;
import dev.quorate.runtime.lease.Leadership;
import dev.quorate.runtime.metrics.OperatorMeters;
import dev.quorate.runtime.notify.Notification;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What the process provides to the controllers.
 *
 * @param eventSink receives events in addition to Kubernetes
 * @param leadership whether this replica may change anything
 * @param onStaleCache called when the informer caches appear to be stale
 * @param onInformerStopped called when an informer has stopped permanently
 */
public record SharedDependencies(
    OperatorConfig config,
    KubernetesClient client,
    ClusterMeters meters,
    OperatorMeters operatorMeters,
    Consumer<Notification> eventSink,
    Leadership leadership,
    Runnable onStaleCache,
    Consumer<String> onInformerStopped) {

  /** Returns the name that identifies this installation to other installations. */
  String installation() {
    return InstallationName.name(config, namespace());
  }

  String namespace() {
    return InstallationName.namespace(config, Optional.ofNullable(client.getNamespace()));
  }
}
