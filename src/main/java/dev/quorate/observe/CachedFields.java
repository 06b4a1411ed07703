package dev.quorate.observe;

import dev.quorate.model.AdminServerAddress;
import dev.quorate.model.Labels;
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
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * What the caches keep of an object: what a pass reads of it. The greater part of an object is the
 * record of who owns which field, and of that only the operator's own is ever compared.
 */
public final class CachedFields {
  /**
   * Below the names and uids, the records of all ensembles are the same: each part is kept once.
   */
  private final Map<Map<String, Object>, WeakReference<Map<String, Object>>> records =
      new WeakHashMap<>();

  /** The same object, with less in it. */
  public <R extends HasMetadata> R of(R object) {
    var meta = object.getMetadata();
    meta.setManagedFields(
        object instanceof Secret
            ? meta.getManagedFields().stream().map(CachedFields::time).toList()
            : meta.getManagedFields().stream()
                .filter(CachedFields::isOurs)
                .map(this::compact)
                .toList());
    if (object instanceof Pod pod && pod.getSpec() != null) {
      pod.setSpec(spec(pod.getSpec()));
    }
    return object;
  }

  private static boolean isOurs(ManagedFieldsEntry entry) {
    return Labels.MANAGER.equals(entry.getManager()) && entry.getSubresource() == null;
  }

  /** Of a Secret it matters when it was changed, by whomever; the operator never applies one. */
  private static ManagedFieldsEntry time(ManagedFieldsEntry entry) {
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
    return shared(Collections.unmodifiableMap(copy));
  }

  private Map<String, Object> shared(Map<String, Object> part) {
    synchronized (records) {
      var known = records.get(part);
      var same = known == null ? null : known.get();
      if (same == null) {
        records.put(part, new WeakReference<>(part));
        return part;
      }
      return same;
    }
  }

  private static PodSpec spec(PodSpec spec) {
    return new PodSpecBuilder()
        .withNodeName(spec.getNodeName())
        .withHostAliases(spec.getHostAliases())
        .withReadinessGates(spec.getReadinessGates())
        .withImagePullSecrets(spec.getImagePullSecrets())
        .withVolumes(spec.getVolumes().stream().filter(v -> v.getConfigMap() != null).toList())
        .withInitContainers(
            spec.getInitContainers().stream()
                .filter(Obstacles::isSidecar)
                .map(c ->
                    new ContainerBuilder()
                        .withName(c.getName())
                        .withRestartPolicy(c.getRestartPolicy())
                        .build())
                .toList())
        .withContainers(
            spec.getContainers().stream()
                .map(CachedFields::limits)
                .filter(c -> c.getResources() != null || !c.getEnv().isEmpty())
                .toList())
        .build();
  }

  private static Container limits(Container container) {
    var kept =
        new ContainerBuilder()
            .withName(container.getName())
            .withEnv(
                container.getEnv().stream()
                    .filter(variable ->
                        PodReader.requestLimit(variable).isPresent()
                            || AdminServerAddress.isIn(variable))
                    .toList());
    return PodReader.cpuLimit(container).isEmpty()
        ? kept.build()
        : kept.withNewResources()
            .withLimits(container.getResources().getLimits())
            .endResources()
            .build();
  }
}
