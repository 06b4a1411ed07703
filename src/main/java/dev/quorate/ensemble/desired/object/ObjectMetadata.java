package dev.quorate.ensemble.desired.object;

import dev.quorate.model.Ensemble;
import dev.quorate.model.Labels;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;

/**
 * Builds the metadata that all objects of an ensemble have: name, namespace, labels and owner
 * reference.
 *
 * <p>The labels and annotations of the {@code ZookeeperCluster} are not copied. GitOps tools track
 * objects by {@code app.kubernetes.io/instance} or {@code argocd.argoproj.io/*} and would prune
 * objects with copies of them.
 */
public final class ObjectMetadata {
  private ObjectMetadata() {}

  public static ObjectMeta of(Ensemble ensemble, String name) {
    return builder(ensemble, name).build();
  }

  public static ObjectMetaBuilder builder(Ensemble ensemble, String name) {
    return new ObjectMetaBuilder()
        .withName(name)
        .withNamespace(ensemble.names().namespace())
        .withLabels(Labels.commonLabels(ensemble.names().cluster()))
        .withOwnerReferences(ownerReference(ensemble.owner()));
  }

  private static OwnerReference ownerReference(Ensemble.Owner owner) {
    return new OwnerReferenceBuilder()
        .withApiVersion(owner.apiVersion())
        .withKind(owner.kind())
        .withName(owner.name())
        .withUid(owner.uid())
        .withController(true)
        .withBlockOwnerDeletion(true)
        .build();
  }
}
