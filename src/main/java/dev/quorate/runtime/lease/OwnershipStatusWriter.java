package dev.quorate.runtime.lease;

import dev.quorate.model.kubernetes.MergePatch;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

/**
 * Writes the ownership fields ({@code status.operator}) of a resource and leaves the rest of the
 * status unchanged.
 */
public record OwnershipStatusWriter(KubernetesClient client) {

  /** Writes only the name of the owner. */
  public <R extends HasMetadata> R writeOwner(R resource, String name) {
    return patch(resource, MergePatch.of("status.operator.name", name));
  }

  /**
   * Writes all ownership fields, provided that the resource has not changed since it was read.
   *
   * @param askedBy the challenger; null if there is none
   * @param other another known installation; null if there is none
   */
  public <R extends HasMetadata> R write(R resource, String name, String askedBy, String other) {
    return patch(
        resource,
        MergePatch.ifUnchanged(resource)
            .with("status.operator.name", name)
            .with("status.operator.askedBy", askedBy)
            .with("status.operator.other", other));
  }

  private <R extends HasMetadata> R patch(R resource, MergePatch patch) {
    return client
        .resource(resource)
        .subresource("status")
        .patch(PatchContext.of(PatchType.JSON_MERGE), patch.toJson());
  }
}
