package dev.quorate.observe;

import dev.quorate.facts.LiveObject;
import dev.quorate.model.Labels;
import dev.quorate.model.Storage;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The cluster's objects as the API server had them when the pass began. */
public final class LiveObjects {
  private record Key(String kind, String name) {}

  private final Map<Key, HasMetadata> objects = new LinkedHashMap<>();
  private final String cluster;

  /** Pods of other ensembles by the addresses that they were told. */
  private final Map<String, String> told;

  LiveObjects(String cluster, Collection<? extends HasMetadata> objects) {
    this(cluster, objects, Map.of());
  }

  private LiveObjects(
      String cluster, Collection<? extends HasMetadata> objects, Map<String, String> told) {
    this.cluster = cluster;
    this.told = told;
    objects.forEach(o -> this.objects.put(new Key(o.getKind(), o.getMetadata().getName()), o));
  }

  /** The same with more objects. */
  LiveObjects with(Collection<? extends HasMetadata> more) {
    return new LiveObjects(
        cluster, Stream.concat(objects.values().stream(), more.stream()).toList(), told);
  }

  /** The same beside other ensembles. */
  LiveObjects beside(Map<String, String> told) {
    return new LiveObjects(cluster, objects.values(), told);
  }

  public Optional<HasMetadata> get(String kind, String name) {
    return Optional.ofNullable(objects.get(new Key(kind, name)));
  }

  <T extends HasMetadata> Optional<T> get(Class<T> type, String name) {
    return get(HasMetadata.getKind(type), name).map(type::cast);
  }

  <T extends HasMetadata> Stream<T> all(Class<T> type) {
    return objects.values().stream().filter(type::isInstance).map(type::cast);
  }

  List<LiveObject> facts() {
    return objects.values().stream().map(this::fact).toList();
  }

  private LiveObject fact(HasMetadata object) {
    var meta = object.getMetadata();
    var controller =
        meta.getOwnerReferences().stream()
            .filter(o -> Boolean.TRUE.equals(o.getController()))
            .findFirst();
    var labels = meta.getLabels() == null ? Map.<String, String>of() : meta.getLabels();
    var address = object instanceof Service service ? address(service) : Optional.<String>empty();
    return new LiveObject(
        object.getKind(),
        meta.getName(),
        meta.getUid(),
        meta.getResourceVersion(),
        labels.entrySet().containsAll(Labels.cluster(cluster).entrySet()),
        controller.map(OwnerReference::getUid),
        controller.map(OwnerReference::getName),
        meta.getDeletionTimestamp() != null,
        address,
        object instanceof Pod pod && !labels.containsKey(Labels.ROLE)
            ? Optional.of(JobPod.trial(pod))
            : Optional.empty(),
        address.map(told::get),
        flags(object));
  }

  private static Set<LiveObject.Flag> flags(HasMetadata object) {
    return switch (object) {
      case PersistentVolumeClaim claim
          when ApiDefaults.annotations(claim.getMetadata()).containsKey(Labels.LEFT) ->
          Set.of(LiveObject.Flag.LEFT);
      case PodDisruptionBudget budget when blocksEvictions(budget) ->
          Set.of(LiveObject.Flag.BLOCKS_EVICTIONS);
      case StatefulSet set when deletesWhenScaled(set) ->
          Set.of(LiveObject.Flag.DELETES_CLAIMS_WHEN_SCALED);
      default -> Set.of();
    };
  }

  private static boolean blocksEvictions(PodDisruptionBudget budget) {
    return budget.getSpec() != null
        && new IntOrString(0).equals(budget.getSpec().getMaxUnavailable());
  }

  private static boolean deletesWhenScaled(StatefulSet set) {
    return Optional.ofNullable(set.getSpec())
        .map(StatefulSetSpec::getPersistentVolumeClaimRetentionPolicy)
        .filter(policy -> Storage.Policy.DELETE.keyword().equals(policy.getWhenScaled()))
        .isPresent();
  }

  /** Headless Services have none. */
  static Optional<String> address(Service service) {
    return Optional.ofNullable(service.getSpec())
        .flatMap(spec -> Optional.ofNullable(spec.getClusterIP()))
        .filter(address -> !address.isEmpty() && !address.equals("None"));
  }
}
