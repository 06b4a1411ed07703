package dev.quorate.ensemble.reconcile;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.observe.InformerCacheTrimmer;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.loop.ControlLoop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.javaoperatorsdk.operator.api.config.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.TransformingItemStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Creates one informer per object type, filtered by the operator's label. A change to any object of
 * an ensemble then triggers a reconciliation, and the reconciliation can read from the caches.
 */
final class ClusterEventSources {
  private static final String MANAGED_SELECTOR = Labels.MANAGED_BY + "=" + Labels.MANAGER;

  /**
   * EndpointSlices need a separate selector, because Kubernetes copies a Service's labels to the
   * slices that it creates itself.
   */
  private static final String MANAGED_SLICES_SELECTOR =
      Labels.SLICE_MANAGED_BY + "=" + Labels.MANAGER;

  private ClusterEventSources() {}

  static List<EventSource<?, ZookeeperCluster>> of(
      EventSourceContext<ZookeeperCluster> context, boolean watchEndpointSlices) {
    List<EventSource<?, ZookeeperCluster>> sources = new ArrayList<>();
    for (String namespace : namespaces(context.getControllerConfiguration())) {
      ReadableTypes.forNamespace(namespace, watchEndpointSlices, context.getClient())
          .forEach(type -> sources.add(informer(type, namespace, context)));
    }
    return sources;
  }

  /** A single special name stands for all namespaces. */
  private static Set<String> namespaces(ControllerConfiguration<ZookeeperCluster> configuration) {
    return configuration.getInformerConfig().getEffectiveNamespaces(configuration);
  }

  /**
   * Creates one event source per namespace. The informers of an event source share one item store,
   * and each would treat the objects of the other namespaces as deleted.
   */
  private static <R extends HasMetadata> EventSource<R, ZookeeperCluster> informer(
      Class<R> type, String namespace, EventSourceContext<ZookeeperCluster> context) {
    return new ClusterIndexedEventSource<>(
        InformerEventSourceConfiguration.from(type, ZookeeperCluster.class)
            .withName(name(type, namespace))
            .withLabelSelector(
                type == EndpointSlice.class ? MANAGED_SLICES_SELECTOR : MANAGED_SELECTOR)
            .withSecondaryToPrimaryMapper(object ->
                ClusterIndexedEventSource.owningCluster(object).stream()
                    .collect(Collectors.toSet()))
            .withNamespaces(Set.of(namespace))
            .withItemStore(new TransformingItemStore<>(new InformerCacheTrimmer()::trim))
            .withInformerListLimit(ControlLoop.LIST_PAGE_SIZE)
            .build(),
        context);
  }

  private static String name(Class<? extends HasMetadata> type, String namespace) {
    var kind = HasMetadata.getKind(type);
    return namespace.equals(Constants.WATCH_ALL_NAMESPACES) ? kind : kind + " in " + namespace;
  }
}
