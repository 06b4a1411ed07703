package dev.quorate.runtime.write;

import dev.quorate.model.kubernetes.MergePatch;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.KubernetesClientException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rewrites the owner references that name a previous API version of their owner. Kubernetes stops
 * collecting such dependents as soon as it no longer serves that version.
 */
public record OwnerReferenceUpdater(ObjectWriter writer, HasMetadata owner) {
  private static final Logger LOG = LoggerFactory.getLogger(OwnerReferenceUpdater.class);

  /**
   * Does nothing if the object has changed since it was read, so that it cannot get back an owner
   * that was removed. Nothing waits for this write, and the next reconciliation repeats it.
   */
  public void update(HasMetadata dependent) {
    var references = dependent.getMetadata().getOwnerReferences();
    if (references.stream().noneMatch(this::isOutdated)) {
      return;
    }
    var updated = references.stream().map(this::withCurrentVersion).toList();
    try {
      writer.mergePatch(
          dependent, MergePatch.ifUnchanged(dependent).with("metadata.ownerReferences", updated));
    } catch (KubernetesClientException e) {
      LOG.debug(
          "cannot update the owner reference of {} {}: {}",
          dependent.getKind(),
          dependent.getMetadata().getName(),
          ApiRejection.message(e));
    }
  }

  private boolean isOutdated(OwnerReference reference) {
    return owner.getMetadata().getUid().equals(reference.getUid())
        && !owner.getApiVersion().equals(reference.getApiVersion());
  }

  private OwnerReference withCurrentVersion(OwnerReference reference) {
    return isOutdated(reference)
        ? reference.edit().withApiVersion(owner.getApiVersion()).build()
        : reference;
  }
}
