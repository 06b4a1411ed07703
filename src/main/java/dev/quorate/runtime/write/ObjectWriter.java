package dev.quorate.runtime.write;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;

/**
 * Applies, creates, patches or deletes single Kubernetes objects, such as the Secret of a {@code
 * ZookeeperUser} or a backup pod, without comparing them with a cached state. A server-side apply
 * forces conflicts, so it overrides changes by other field managers.
 */
public record ObjectWriter(KubernetesClient client) {
  public void apply(HasMetadata object) {
    client.resource(object).fieldManager(Labels.MANAGER).forceConflicts().serverSideApply();
  }

  /** Applies a manifest with a separate field manager, and returns the stored object. */
  public GenericKubernetesResource apply(
      ResourceDefinitionContext kind, GenericKubernetesResource manifest, String fieldManager) {
    return client
        .genericKubernetesResources(kind)
        .inNamespace(manifest.getMetadata().getNamespace())
        .resource(manifest)
        .fieldManager(fieldManager)
        .forceConflicts()
        .serverSideApply();
  }

  /** Sends a JSON merge patch for the status. Fails if the object has changed since it was read. */
  public void mergeStatus(HasMetadata object, JsonNode status) {
    var patch = MergePatch.ifUnchanged(object).with("status", status);
    client
        .resource(object)
        .subresource("status")
        .patch(PatchContext.of(PatchType.JSON_MERGE), patch.toJson());
  }

  /** Returns the stored object. Fails with a conflict if it exists. */
  public <T extends HasMetadata> T create(T object) {
    return client.resource(object).create();
  }

  /** Creates an object that is never updated. An existing object stays unchanged. */
  public void createIfAbsent(HasMetadata object) {
    try {
      create(object);
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
    }
  }

  /** A dry run; throws what the API server would answer if the object were created. */
  public void dryRunCreate(HasMetadata object) {
    client.resource(object).dryRun().create();
  }

  /** Removes the owner references of an object whose owners have been deleted. */
  public void removeOwnerReferences(HasMetadata object) {
    mergePatch(object, MergePatch.of("metadata.ownerReferences", null));
  }

  /** Removes a finalizer. Fails if the object has changed since it was read. */
  public void removeFinalizer(HasMetadata object, String finalizer) {
    var remaining =
        object.getFinalizers().stream().filter(name -> !name.equals(finalizer)).toList();
    mergePatch(object, MergePatch.ifUnchanged(object).with("metadata.finalizers", remaining));
  }

  /**
   * Patches the object without reading it first, which the operator may not be permitted to do.
   * Returns the stored object.
   */
  public <T extends HasMetadata> T mergePatch(T object, MergePatch patch) {
    return client.resource(object).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toJson());
  }

  /** Makes the kubelet terminate the pod when it has run longer than the deadline. */
  public void setActiveDeadline(Pod pod, Duration deadline) {
    mergePatch(pod, MergePatch.of("spec.activeDeadlineSeconds", deadline.toSeconds()));
  }

  /** A dry run; throws what the API server would answer if the PVC requested this size. */
  public void dryRunExpansion(String namespace, String pvcName, long bytes) {
    client
        .resource(
            new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(pvcName)
                .endMetadata()
                .build())
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withDryRun(List.of("All"))
                .build(),
            MergePatch.of("spec.resources.requests.storage", Long.toString(bytes)).toJson());
  }

  public void delete(HasMetadata object) {
    client.resource(object).delete();
  }

  /** Like {@link #mergePatch}, for a pod of which only the name is known. */
  public void patchPod(String namespace, String name, MergePatch patch) {
    var metadata = new ObjectMetaBuilder().withNamespace(namespace).withName(name).build();
    mergePatch(new PodBuilder().withMetadata(metadata).build(), patch);
  }
}
