package dev.quorate.ensemble.observe;

import dev.quorate.model.kubernetes.FieldSets;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.RestartMarkers;
import dev.quorate.model.quorum.AdminServerAddress;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntryBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Reduces the memory use of the informer caches by removing the fields that reconciliation does not
 * read. Most of an object's size is its {@code managedFields}, of which only the operator's own
 * entry and the edits of a StatefulSet are ever compared.
 */
public final class InformerCacheTrimmer {
  /**
   * Apart from names and UIDs, the {@code managedFields} of all ensembles are equal, so each
   * subtree is stored once.
   */
  private final Map<Map<String, Object>, WeakReference<Map<String, Object>>> internedFields =
      new WeakHashMap<>();

  /** Trims the object in place and returns it. */
  public <R extends HasMetadata> R trim(R object) {
    var meta = object.getMetadata();
    meta.setManagedFields(
        object instanceof Secret
            ? meta.getManagedFields().stream().map(InformerCacheTrimmer::keepOnlyTime).toList()
            : meta.getManagedFields().stream()
                .filter(entry -> isOperatorEntry(entry) || isStatefulSetEdit(object, entry))
                .map(this::compact)
                .toList());
    if (object instanceof Pod pod && pod.getSpec() != null) {
      pod.setSpec(trimPodSpec(pod.getSpec()));
    }
    return object;
  }

  private static boolean isOperatorEntry(ManagedFieldsEntry entry) {
    return Labels.MANAGER.equals(entry.getManager()) && entry.getSubresource() == null;
  }

  private static boolean isStatefulSetEdit(HasMetadata object, ManagedFieldsEntry entry) {
    return object instanceof StatefulSet && FieldSets.of(entry).containsKey("f:spec");
  }

  /**
   * For a Secret, only the time of each change matters, regardless of the field manager. The
   * operator never uses server-side apply on Secrets.
   */
  private static ManagedFieldsEntry keepOnlyTime(ManagedFieldsEntry entry) {
    return new ManagedFieldsEntryBuilder().withTime(entry.getTime()).build();
  }

  private ManagedFieldsEntry compact(ManagedFieldsEntry entry) {
    if (entry.getFieldsV1() != null) {
      var fields = new FieldsV1();
      fields.setAdditionalProperties(compact(entry.getFieldsV1().getAdditionalProperties()));
      entry.setFieldsV1(fields);
    }
    return entry;
  }

  private Map<String, Object> compact(Map<?, ?> fields) {
    if (fields.isEmpty()) {
      return Map.of();
    }
    Map<String, Object> copy = LinkedHashMap.newLinkedHashMap(fields.size());
    fields.forEach((key, value) ->
        copy.put((String) key, value instanceof Map<?, ?> map ? compact(map) : value));
    return intern(Collections.unmodifiableMap(copy));
  }

  private Map<String, Object> intern(Map<String, Object> part) {
    synchronized (internedFields) {
      var reference = internedFields.get(part);
      var interned = reference == null ? null : reference.get();
      if (interned == null) {
        internedFields.put(part, new WeakReference<>(part));
        return part;
      }
      return interned;
    }
  }

  private static PodSpec trimPodSpec(PodSpec spec) {
    return new PodSpecBuilder()
        .withNodeName(spec.getNodeName())
        .withHostAliases(spec.getHostAliases())
        .withReadinessGates(spec.getReadinessGates())
        .withImagePullSecrets(spec.getImagePullSecrets())
        .withVolumes(spec.getVolumes().stream().filter(v -> v.getConfigMap() != null).toList())
        .withInitContainers(
            spec.getInitContainers().stream()
                .map(c ->
                    new ContainerBuilder()
                        .withName(c.getName())
                        .withRestartPolicy(c.getRestartPolicy())
                        .build())
                .toList())
        .withContainers(
            spec.getContainers().stream()
                .map(InformerCacheTrimmer::trimContainer)
                .filter(c -> c.getResources() != null || !c.getEnv().isEmpty())
                .toList())
        .build();
  }

  private static Container trimContainer(Container container) {
    var kept =
        new ContainerBuilder()
            .withName(container.getName())
            .withEnv(
                container.getEnv().stream()
                    .filter(variable ->
                        PodReader.juteMaxBuffer(variable).isPresent()
                            || ResourceKeys.HEAP_VARIABLE.equals(variable.getName())
                            || RestartMarkers.isMarker(variable)
                            || AdminServerAddress.isLoopbackVariable(variable))
                    .toList());
    return container.getResources() == null || container.getResources().getLimits().isEmpty()
        ? kept.build()
        : kept.withNewResources()
            .withLimits(container.getResources().getLimits())
            .endResources()
            .build();
  }
}
