package dev.quorate.ensemble.observe;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ServerConfig;
import dev.quorate.ensemble.state.SourceDirectories;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.CommonMetadata;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetOrdinals;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The Kubernetes objects of one {@code ZookeeperCluster} as they were at the start of a
 * reconciliation, indexed by kind and name.
 */
public final class LiveObjects {
  private record Key(String kind, String name) {}

  private final Map<Key, HasMetadata> objects = new LinkedHashMap<>();
  private final String cluster;

  /** The pods of other ensembles, by the IP addresses in their host aliases. */
  private final Map<String, String> aliasUsersByAddress;

  LiveObjects(String cluster, Collection<? extends HasMetadata> objects) {
    this(cluster, objects, Map.of());
  }

  private LiveObjects(
      String cluster,
      Collection<? extends HasMetadata> objects,
      Map<String, String> aliasUsersByAddress) {
    this.cluster = cluster;
    this.aliasUsersByAddress = aliasUsersByAddress;
    objects.forEach(o -> this.objects.put(new Key(o.getKind(), o.getMetadata().getName()), o));
  }

  LiveObjects withObjects(Collection<? extends HasMetadata> additional) {
    return new LiveObjects(
        cluster,
        Stream.concat(objects.values().stream(), additional.stream()).toList(),
        aliasUsersByAddress);
  }

  LiveObjects without(Class<? extends HasMetadata> type) {
    return new LiveObjects(
        cluster,
        objects.values().stream().filter(object -> !type.isInstance(object)).toList(),
        aliasUsersByAddress);
  }

  /**
   * Returns a copy that knows which addresses pods of other ensembles have in their host aliases.
   */
  LiveObjects withAliasUsers(Map<String, String> aliasUsersByAddress) {
    return new LiveObjects(cluster, objects.values(), aliasUsersByAddress);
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

  List<LiveObject> toFacts() {
    return objects.values().stream().map(this::toLiveObject).toList();
  }

  private LiveObject toLiveObject(HasMetadata object) {
    var meta = object.getMetadata();
    var controller =
        meta.getOwnerReferences().stream()
            .filter(o -> Boolean.TRUE.equals(o.getController()))
            .findFirst();
    var labels = meta.getLabels() == null ? Map.<String, String>of() : meta.getLabels();
    var address = object instanceof Service service ? clusterIp(service) : Optional.<String>empty();
    return new LiveObject(
        object.getKind(),
        meta.getName(),
        meta.getUid(),
        meta.getResourceVersion(),
        labels.entrySet().containsAll(Labels.clusterSelector(cluster).entrySet()),
        controller.map(OwnerReference::getUid),
        controller.map(OwnerReference::getName),
        meta.getOwnerReferences().stream()
            .filter(o ->
                HasMetadata.getKind(ZookeeperCluster.class).equals(o.getKind())
                    && o.getApiVersion().startsWith(Labels.GROUP + "/"))
            .map(OwnerReference::getUid)
            .findFirst(),
        meta.getDeletionTimestamp() != null,
        address,
        object instanceof Pod pod && !labels.containsKey(Labels.ROLE)
            ? Optional.of(JobPodStatus.toRestoreTrial(pod))
            : Optional.empty(),
        address.map(aliasUsersByAddress::get),
        flags(object),
        object instanceof PersistentVolumeClaim pvc ? storageRequest(pvc) : Optional.empty(),
        object instanceof ConfigMap configMap
            ? ServerConfig.parse(configMap.getData())
            : Optional.empty(),
        isMountable(object) ? Optional.of(CommonMetadata.recordedOn(meta)) : Optional.empty(),
        controllerRevision(object),
        sourceDirectories(object));
  }

  private static Optional<SourceDirectories> sourceDirectories(HasMetadata object) {
    return object instanceof Pod pod ? SourceDirectoriesReader.read(pod) : Optional.empty();
  }

  private static boolean isMountable(HasMetadata object) {
    return object instanceof Secret || object instanceof ConfigMap;
  }

  private static Optional<String> controllerRevision(HasMetadata object) {
    return switch (object) {
      case Pod pod ->
          Optional.ofNullable(
              NullSafe.labels(pod.getMetadata()).get(Labels.CONTROLLER_REVISION_HASH));
      case StatefulSet set ->
          Optional.ofNullable(set.getStatus()).map(status -> status.getUpdateRevision());
      default -> Optional.empty();
    };
  }

  private static Optional<Quantity> storageRequest(PersistentVolumeClaim pvc) {
    return Optional.ofNullable(pvc.getSpec())
        .map(PersistentVolumeClaimSpec::getResources)
        .map(resources -> resources.getRequests().get("storage"));
  }

  private static Set<LiveObject.Flag> flags(HasMetadata object) {
    return switch (object) {
      case PersistentVolumeClaim pvc
          when NullSafe.annotations(pvc.getMetadata()).containsKey(Labels.LEFT) ->
          Set.of(LiveObject.Flag.LEFT);
      case PodDisruptionBudget pdb when blocksEvictions(pdb) ->
          Set.of(LiveObject.Flag.BLOCKS_EVICTIONS);
      case StatefulSet set -> statefulSetFlags(set);
      case Pod pod when NullSafe.labels(pod.getMetadata()).containsKey(Labels.LOG_OF) ->
          Set.of(LiveObject.Flag.ARCHIVES_LOG);
      default ->
          isVisibleToReloader(object) ? Set.of(LiveObject.Flag.VISIBLE_TO_RELOADER) : Set.of();
    };
  }

  private static boolean isVisibleToReloader(HasMetadata object) {
    return isMountable(object)
        && !NullSafe.annotations(object.getMetadata()).containsKey(Labels.RELOADER_IGNORE);
  }

  private static Set<LiveObject.Flag> statefulSetFlags(StatefulSet set) {
    var flags = EnumSet.noneOf(LiveObject.Flag.class);
    if (deletesWhenScaled(set)) {
      flags.add(LiveObject.Flag.DELETES_CLAIMS_WHEN_SCALED);
    }
    var ordinals = Optional.ofNullable(set.getSpec()).map(StatefulSetSpec::getOrdinals);
    if (ordinals.map(StatefulSetOrdinals::getStart).orElse(0) > 0) {
      flags.add(LiveObject.Flag.SKIPS_ORDINALS);
    }
    return Set.copyOf(flags);
  }

  private static boolean blocksEvictions(PodDisruptionBudget pdb) {
    return pdb.getSpec() != null && new IntOrString(0).equals(pdb.getSpec().getMaxUnavailable());
  }

  private static boolean deletesWhenScaled(StatefulSet set) {
    return Optional.ofNullable(set.getSpec())
        .map(StatefulSetSpec::getPersistentVolumeClaimRetentionPolicy)
        .filter(policy -> "Delete".equals(policy.getWhenScaled()))
        .isPresent();
  }

  /** The cluster IP of a Service; empty for a headless Service. */
  static Optional<String> clusterIp(Service service) {
    return Optional.ofNullable(service.getSpec())
        .flatMap(spec -> Optional.ofNullable(spec.getClusterIP()))
        .filter(address -> !address.isEmpty() && !address.equals("None"));
  }
}
