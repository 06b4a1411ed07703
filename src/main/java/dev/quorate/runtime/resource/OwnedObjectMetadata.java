package dev.quorate.runtime.resource;

import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.CommonMetadata;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.runtime.write.ObjectWriter;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Builds and checks the metadata of objects that belong to a custom resource, such as the Secret of
 * a ZookeeperUser or the ConfigMap of a ZookeeperZnode.
 */
public final class OwnedObjectMetadata {
  private static final String NAME_SUFFIX = "-zookeeper";

  private OwnedObjectMetadata() {}

  public static String name(HasMetadata owner) {
    return owner.getMetadata().getName() + NAME_SUFFIX;
  }

  /** Adds to the reason for a wait that the owner's Secret or ConfigMap was deleted. */
  public static ConditionValue withMissingObject(
      String kind, HasMetadata owner, ConditionValue blocker) {
    return blocker.withMessage(
        "%s %s does not exist, and cannot be recreated yet: %s"
            .formatted(kind, name(owner), blocker.message()));
  }

  /**
   * Builds the metadata of the owner's Secret or ConfigMap.
   *
   * @param label the key of the label whose value is the owner's name
   */
  public static ObjectMeta metadata(
      HasMetadata owner, String label, Map<String, String> annotations, Ensemble ensemble) {
    var metadata =
        metadata(owner, name(owner))
            .withLabels(Map.of(label, owner.getMetadata().getName(), Labels.NAME, "zookeeper"))
            .withAnnotations(annotations)
            .addToAnnotations(Labels.MADE_FOR, owner.getMetadata().getUid())
            .build();
    return ensemble.commonMetadata().addTo(metadata);
  }

  /** Starts the metadata of an object that is garbage-collected with its owner. */
  public static ObjectMetaBuilder metadata(HasMetadata owner, String name) {
    return new ObjectMetaBuilder()
        .withName(name)
        .withNamespace(owner.getMetadata().getNamespace())
        .addNewOwnerReference()
        .withApiVersion(owner.getApiVersion())
        .withKind(owner.getKind())
        .withName(owner.getMetadata().getName())
        .withUid(owner.getMetadata().getUid())
        .withController(true)
        .withBlockOwnerDeletion(true)
        .endOwnerReference();
  }

  /**
   * Returns whether an existing object belongs to the owner. After a deletion with the orphan
   * policy or a restore of Kubernetes objects, the object has no owner reference, or refers to a
   * deleted resource with the same name; the label decides in these cases.
   *
   * @param label the key of the label whose value is the owner's name
   */
  public static boolean belongsTo(HasMetadata object, HasMetadata owner, String label) {
    var labels = object.getMetadata().getLabels();
    return ownerReferences(object).anyMatch(reference -> refersTo(reference, owner))
        || (labels != null
            && owner.getMetadata().getName().equals(labels.get(label))
            && ownerReferences(object)
                .allMatch(reference -> refersToSameKindAndName(reference, owner)));
  }

  private static Stream<OwnerReference> ownerReferences(HasMetadata object) {
    return object.getMetadata().getOwnerReferences().stream();
  }

  private static boolean refersTo(OwnerReference reference, HasMetadata owner) {
    return reference.getUid().equals(owner.getMetadata().getUid());
  }

  private static boolean refersToSameKindAndName(OwnerReference reference, HasMetadata owner) {
    return reference.getKind().equals(owner.getKind())
        && reference.getName().equals(owner.getMetadata().getName());
  }

  /**
   * Removes the reference to a deleted owner of the same name, because an object can have only one
   * controller.
   */
  public static void removeStaleOwner(HasMetadata object, HasMetadata owner, ObjectWriter writer) {
    if (ownerReferences(object)
        .anyMatch(reference ->
            !refersTo(reference, owner) && refersToSameKindAndName(reference, owner))) {
      writer.removeOwnerReferences(object);
    }
  }

  /**
   * Returns whether the object has all desired labels and annotations. Additional ones are ignored,
   * unless they came from {@code spec.commonMetadata}.
   */
  public static boolean hasDesiredMetadata(ObjectMeta desired, ObjectMeta actual) {
    return containsAll(actual.getLabels(), desired.getLabels())
        && containsAll(actual.getAnnotations(), desired.getAnnotations())
        && CommonMetadata.recordedOn(actual).equals(CommonMetadata.recordedOn(desired));
  }

  private static boolean containsAll(Map<String, String> actual, Map<String, String> desired) {
    return desired.isEmpty()
        || (actual != null && actual.entrySet().containsAll(desired.entrySet()));
  }

  /** Returns an informer that reconciles the owner when an object with the label changes. */
  public static <R extends HasMetadata, P extends HasMetadata> EventSource<R, P> eventSource(
      Class<R> type, String label, EventSourceContext<P> context) {
    var objects = InformerEventSourceConfiguration.from(type, context.getPrimaryResourceClass());
    return new InformerEventSource<>(objects.withLabelSelector(label).build(), context);
  }

  public static String annotation(HasMetadata object, String key) {
    var annotations = object.getMetadata().getAnnotations();
    return annotations == null ? "" : annotations.getOrDefault(key, "");
  }
}
