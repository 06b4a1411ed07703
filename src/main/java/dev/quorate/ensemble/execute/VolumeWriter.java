package dev.quorate.ensemble.execute;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.AdmissionRemedies;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.model.kubernetes.RestartMarkers;
import dev.quorate.runtime.write.ApiRejection;
import dev.quorate.runtime.write.ObjectWriter;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Writes the metadata and the size of the members' PVCs. It also deletes a StatefulSet without its
 * pods, which is needed to change a PVC template.
 */
record VolumeWriter(KubernetesClient client, String namespace) {
  /**
   * A separate field manager for the size. Each apply replaces all fields of its manager, so with a
   * shared manager the next annotation update would remove the size.
   */
  private static final String SIZE_FIELD_MANAGER = Labels.MANAGER + "-volumes";

  private static final List<String> MANAGED_ANNOTATIONS =
      List.of(
          Labels.FORMED,
          Labels.MEMBERS,
          Labels.LEFT,
          Labels.LAYOUT,
          Labels.ACCESS_RULES,
          Labels.JOINED_POD,
          Labels.REPAIR,
          Labels.REPLACE,
          Labels.RESTORE_FROM);

  /**
   * Sets the action's annotations on the PVC and removes all other annotations that the operator
   * manages.
   */
  WriteResult annotate(Action.AnnotatePvc action) {
    var desired = pvc(action.pvc(), action.uid());
    desired.getMetadata().setAnnotations(new TreeMap<>(action.annotations()));
    var pvc =
        client.resource(desired).fieldManager(Labels.MANAGER).forceConflicts().serverSideApply();
    Set<String> outdated = new TreeSet<>(pvc.getMetadata().getAnnotations().keySet());
    outdated.retainAll(MANAGED_ANNOTATIONS);
    outdated.removeAll(action.annotations().keySet());
    if (!outdated.isEmpty()) {
      removeAnnotations(outdated, pvc);
    }
    return WriteResult.changed();
  }

  /**
   * Uses a patch, because an apply removes only fields that no other manager owns, and a backup
   * tool owns everything that it has restored.
   */
  private void removeAnnotations(Set<String> annotations, PersistentVolumeClaim pvc) {
    var patch = MergePatch.ifUnchanged(pvc);
    for (String key : annotations) {
      patch = patch.withAnnotation(key, null);
    }
    new ObjectWriter(client).mergePatch(pvc, patch);
  }

  /**
   * Uses a patch, because an apply cannot remove what a PVC has got from its template. Kubernetes
   * does not remove a VolumeAttributesClass from a volume.
   */
  WriteResult update(Action.UpdatePvc action) {
    var metadata =
        Map.of(
            "uid", action.uid(),
            "labels", changes(action.from().labels(), action.to().labels()),
            "annotations",
                changes(
                    action.from().annotationsWithRecord(), action.to().annotationsWithRecord()));
    var spec = action.to().attributesClass().map(name -> Map.of("volumeAttributesClassName", name));
    var patch = MergePatch.of("metadata", metadata).with("spec", spec.orElse(Map.of()));
    new ObjectWriter(client).mergePatch(pvc(action.pvc(), action.uid()), patch);
    return WriteResult.changed();
  }

  private static Map<String, String> changes(Map<String, String> from, Map<String, String> to) {
    var changes = new TreeMap<>(to);
    from.keySet().forEach(key -> changes.putIfAbsent(key, null));
    return changes;
  }

  /**
   * Requests the new size. The API server decides whether expansion is allowed, because it knows
   * the StorageClass, the driver and the quota.
   */
  WriteResult expand(Action.GrowClaim action) {
    PersistentVolumeClaim larger =
        new PersistentVolumeClaimBuilder(pvc(action.pvc(), action.uid()))
            .editMetadata()
            .withResourceVersion(action.resourceVersion())
            .endMetadata()
            .withNewSpec()
            .withNewResources()
            .addToRequests("storage", new Quantity(action.to()))
            .endResources()
            .endSpec()
            .build();
    try {
      client.resource(larger).fieldManager(SIZE_FIELD_MANAGER).forceConflicts().serverSideApply();
      return WriteResult.changed();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN && e.getCode() != ApiRejection.INVALID) {
        throw e;
      }
      return new WriteResult.Failed(
          Reason.VOLUME_CANNOT_GROW,
          "%s: %s; %s"
              .formatted(
                  ActionDescription.of(action),
                  ApiRejection.message(e),
                  AdmissionRemedies.find(ApiRejection.message(e)).orElse(action.remedy())));
    }
  }

  WriteResult orphanPods(Action.OrphanPods action) {
    var set = client.apps().statefulSets().inNamespace(namespace).withName(action.statefulSet());
    Optional.ofNullable(set.get())
        .filter(
            live -> Labels.MANAGER.equals(live.getMetadata().getLabels().get(Labels.MANAGED_BY)))
        .ifPresent(this::copyRestartRequestToPods);
    return new ConditionalDelete(action.uid(), action.resourceVersion(), "Orphan")
        .send(
            client,
            "/apis/apps/v1/namespaces/%s/statefulsets/%s"
                .formatted(namespace, action.statefulSet()));
  }

  /** A request in the pod template would be deleted together with the StatefulSet. */
  private void copyRestartRequestToPods(StatefulSet set) {
    var pods = client.pods().inNamespace(namespace).withLabelSelector(set.getSpec().getSelector());
    for (var pod : pods.list().getItems()) {
      if (RestartMarkers.isRestartRequested(set.getSpec().getTemplate(), pod)) {
        new ObjectWriter(client)
            .mergePatch(pod, MergePatch.ifUnchanged(pod).withAnnotation(Labels.RESTART, "true"));
      }
    }
  }

  private PersistentVolumeClaim pvc(String name, String uid) {
    var metadata = new ObjectMetaBuilder().withNamespace(namespace).withName(name).withUid(uid);
    return new PersistentVolumeClaimBuilder().withMetadata(metadata.build()).build();
  }
}
