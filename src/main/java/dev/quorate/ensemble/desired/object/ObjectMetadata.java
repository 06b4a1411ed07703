package dev.quorate.ensemble.desired.object;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.Ensemble;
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
 * objects with copies of them. {@code spec.commonMetadata} is the way to add some.
 */
public final class ObjectMetadata {
  private ObjectMetadata() {}

  public static ObjectMeta of(Ensemble ensemble, String name) {
    return builder(ensemble, name).build();
  }

  /** Callers add to the labels and annotations, instead of replacing them. */
  public static ObjectMetaBuilder builder(Ensemble ensemble, String name) {
    var metadata = ensemble.commonMetadata().addTo(withoutCommonMetadata(ensemble, name).build());
    if (ensemble.names().isMountedByMembers(name)) {
      // The operator decides whether a change of its own objects needs a restart.
      metadata.getAnnotations().putIfAbsent(Labels.RELOADER_IGNORE, "true");
    }
    return metadata.edit();
  }

  /** For an object that gets the common metadata together with more specific entries. */
  public static ObjectMetaBuilder withoutCommonMetadata(Ensemble ensemble, String name) {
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
