package dev.quorate.ensemble.reconcile;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.observe.Observation;
import dev.quorate.ensemble.request.Request;
import dev.quorate.ensemble.request.RequestHistory;
import dev.quorate.model.Timestamps;
import dev.quorate.model.job.TaskJson;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.spec.CommonMetadata;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.write.ObjectWriter;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and writes the objects that hold an ensemble's destructive requests and their history. */
record RequestStore(
    KubernetesClient client,
    ZookeeperCluster cluster,
    ResourceNames names,
    Observation observation) {
  Optional<RequestHistory> readCached() {
    return observation.objects().get("ConfigMap", names.requestsConfigMap()).flatMap(this::parse);
  }

  /** Reads without a cache, which may not have the last write yet. */
  Optional<RequestHistory> read() {
    var configMap = get(ConfigMap.class, names.requestsConfigMap());
    if (configMap != null
        && !names.cluster().equals(configMap.getMetadata().getLabels().get(Labels.CLUSTER))) {
      throw new KubernetesClientException("a ConfigMap of this name belongs to something else");
    }
    return Optional.ofNullable(configMap).flatMap(this::parse);
  }

  /** Whether a restore or recovery has begun a history that the cached membership does not show. */
  boolean isObservedHistoryOutdated() {
    var live = get(ConfigMap.class, names.membershipConfigMap());
    return live != null
        && observation.state().knownMembership().isPresent()
        && !observation
            .state()
            .history()
            .equals(Optional.ofNullable(live.getData().get(RecordKeys.HISTORY)));
  }

  /** A damaged history counts as missing. Old annotations then expire by their write time. */
  private Optional<RequestHistory> parse(HasMetadata configMap) {
    try {
      return Optional.ofNullable(((ConfigMap) configMap).getData().get(RecordKeys.REQUESTS_JSON))
          .map(json -> TaskJson.read(json, RequestHistory.class));
    } catch (IllegalStateException _) {
      return Optional.empty();
    }
  }

  void write(RequestHistory history) {
    var metadata =
        OwnedObjectMetadata.metadata(cluster, names.requestsConfigMap())
            .withLabels(Labels.commonLabels(names.cluster()))
            .build();
    // Requests are recorded before the spec is validated.
    var common = CommonMetadata.ofResource(cluster);
    new ObjectWriter(client)
        .apply(
            new ConfigMapBuilder()
                .withMetadata(common.addTo(metadata))
                .addToData(RecordKeys.REQUESTS_JSON, TaskJson.write(history))
                .build());
  }

  /**
   * Returns the latest time at which the annotation can have been written, according to {@code
   * managedFields}. Only that shows the age of a request that was made while no operator ran. The
   * caches do not keep these fields.
   */
  Optional<Instant> findWriteTime(Request request) {
    Stream<? extends HasMetadata> annotated =
        request.kind() == Request.Kind.REPLACEMENT
            ? client
                .pods()
                .inNamespace(names.namespace())
                .withField("metadata.name", request.value())
                .list()
                .getItems()
                .stream()
            : Stream.ofNullable(get(ZookeeperCluster.class, names.cluster()));
    return annotated
        .flatMap(object -> object.getMetadata().getManagedFields().stream())
        .filter(entry -> ownsAnnotation(entry, request.kind().annotation()))
        .flatMap(entry -> Timestamps.parse(entry.getTime()).stream())
        .max(Comparator.naturalOrder());
  }

  private static boolean ownsAnnotation(ManagedFieldsEntry entry, String key) {
    return entry.getFieldsV1() != null
        && entry.getFieldsV1().getAdditionalProperties().get("f:metadata") instanceof Map<?, ?> meta
        && meta.get("f:annotations") instanceof Map<?, ?> annotations
        && annotations.containsKey("f:" + key);
  }

  /** Cancels a replacement as a user would. */
  void cancelReplacement(String pod) {
    forgetReplacement(pod);
    observation.objects().get("Pod", pod).ifPresent(live -> annotateReplace(live, "false"));
  }

  /** Removes the copy of the request on the PVC, which would apply to the member's next pod. */
  void forgetReplacement(String pod) {
    observation
        .objects()
        .get("PersistentVolumeClaim", MemberMount.DATA.volume() + "-" + pod)
        .filter(pvc -> !pvc.isMarkedForDeletion())
        .filter(pvc -> pvc.getMetadata().getAnnotations().containsKey(Labels.REPLACE))
        .ifPresent(pvc -> annotateReplace(pvc, null));
  }

  private void annotateReplace(HasMetadata object, String value) {
    new ObjectWriter(client)
        .mergePatch(object, MergePatch.EMPTY.withAnnotation(Labels.REPLACE, value));
  }

  private <T extends HasMetadata> T get(Class<T> type, String name) {
    return client.resources(type).inNamespace(names.namespace()).withName(name).get();
  }
}
