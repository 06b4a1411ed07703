package dev.quorate.testing;

import dev.quorate.ensemble.observe.ClusterObjectReader;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the objects in the client's namespace that have the label of one {@code ZookeeperCluster}.
 */
public final class EnsembleObjects {
  private final KubernetesClient client;
  private final String cluster;

  public EnsembleObjects(KubernetesClient client, String cluster) {
    this.client = client;
    this.cluster = cluster;
  }

  public Stream<HasMetadata> all() {
    return ClusterObjectReader.TYPES.stream().flatMap(this::ofType);
  }

  private <T extends HasMetadata> Stream<T> ofType(Class<T> type) {
    return client
        .resources(type)
        .withLabels(Labels.clusterSelector(cluster))
        .list()
        .getItems()
        .stream();
  }

  /** Returns the kind and name of each object, including PVCs. */
  public List<String> kindsAndNames() {
    return all().map(o -> o.getKind() + "/" + o.getMetadata().getName()).sorted().toList();
  }

  /** Returns the kind, name and resourceVersion of each object. */
  public List<String> resourceVersions() {
    return all()
        .map(o ->
            "%s/%s %s"
                .formatted(
                    o.getKind(), o.getMetadata().getName(), o.getMetadata().getResourceVersion()))
        .sorted()
        .toList();
  }

  /** Whether all objects have been deleted, except the PVCs and the records about users. */
  public boolean hasOnlyRetainedObjectsLeft() {
    return all()
        .filter(object -> !object.getMetadata().getName().matches(".*-(revoked|issued)-users"))
        .allMatch(PersistentVolumeClaim.class::isInstance);
  }
}
