package dev.quorate.cli.adopt.steps;

import static dev.quorate.cli.adopt.steps.Progress.Done.DONE;

import dev.quorate.cli.adopt.source.PravegaResource;
import dev.quorate.cli.adopt.source.SourceInstaller;
import dev.quorate.cli.adopt.source.SourceObjects;
import dev.quorate.cli.adopt.source.SourcePreparation;
import dev.quorate.model.PravegaOperator;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Takes a source away from the Pravega operator, and gives it back. In between, its resource is
 * kept in an annotation of the StatefulSet. For other sources, nothing happens.
 */
record PravegaOwnership(Steps steps, StatefulSet statefulSet) {
  /** Deletes the Pravega resource, and keeps everything that it owns. */
  void release() {
    var resource = PravegaResource.of(steps.client(), statefulSet);
    var owner = isPravega() ? resource.get() : null;
    if (owner == null) {
      return;
    }
    if (!owner.getMetadata().getOwnerReferences().isEmpty()) {
      throw new Steps.Stopped(
          "A controller owns the Pravega resource and would recreate it; kubectl zk adopt check shows what to do.");
    }
    steps.change(
        "Release the ensemble from the Pravega operator, and keep its resource for a rollback",
        () -> {
          if (!owner.isMarkedForDeletion()) {
            steps.edit(
                statefulSet,
                live ->
                    live.getMetadata()
                        .getAnnotations()
                        .putIfAbsent(Labels.PREVIOUS_OWNER, toJson(owner)));
          }
          // That operator deletes PVCs by a label, and its cache may miss that we remove the label.
          // It cannot miss this change, because it sees the deletion in the same resource.
          if (owner.get("spec", "persistence") != null) {
            resource.patch(
                PatchContext.of(PatchType.JSON_MERGE),
                MergePatch.of("spec.persistence.reclaimPolicy", "Retain").toJson());
          }
          steps
              .list(PersistentVolumeClaim.class, namespace())
              .filter(pvc -> pvc.getMetadata().getLabels().containsKey("uid"))
              .filter(pvc -> SourceObjects.isPvcOf(statefulSet, pvc))
              .forEach(
                  pvc -> steps.edit(pvc, live -> live.getMetadata().getLabels().remove("uid")));
          resource.withPropagationPolicy(DeletionPropagation.ORPHAN).delete();
        });
    steps.runUntilDone(() -> {
      var live = resource.get();
      boolean isHeld = live != null && live.getFinalizers().contains(PravegaOperator.FINALIZER);
      return isHeld ? new NextStep.Change(() -> removeFinalizer(live), DONE) : DONE;
    });
    steps.awaitDeletion(resource, "the Pravega resource");
  }

  /** That operator may be gone. Kubernetes' own finalizer must stay, because it keeps the pods. */
  private void removeFinalizer(GenericKubernetesResource live) {
    live.getMetadata().getFinalizers().remove(PravegaOperator.FINALIZER);
    resourceFor(live).lockResourceVersion().update();
  }

  private Resource<GenericKubernetesResource> resourceFor(GenericKubernetesResource object) {
    var resources = steps.client().genericKubernetesResources(PravegaResource.KIND);
    return resources.inNamespace(namespace()).resource(object);
  }

  private String toJson(GenericKubernetesResource owner) {
    var copy = new GenericKubernetesResource();
    copy.setApiVersion(owner.getApiVersion());
    copy.setKind(owner.getKind());
    var metadata = owner.getMetadata();
    copy.setMetadata(
        new ObjectMetaBuilder()
            .withName(metadata.getName())
            .withNamespace(metadata.getNamespace())
            .withLabels(metadata.getLabels())
            .withAnnotations(metadata.getAnnotations())
            .build());
    copy.setAdditionalProperty("spec", owner.get("spec"));
    return steps.json().asJson(copy);
  }

  /** Returns the Pravega resource as it was when it was released. */
  Optional<GenericKubernetesResource> savedResource() {
    return Optional.ofNullable(
            statefulSet.getMetadata().getAnnotations().get(Labels.PREVIOUS_OWNER))
        .map(json -> steps.json().unmarshal(json, GenericKubernetesResource.class));
  }

  /**
   * Recreates the Pravega resource if it was deleted, and makes it the owner of its objects again.
   */
  void restore() {
    var saved = savedResource();
    var resource = PravegaResource.of(steps.client(), statefulSet);
    if (saved.isEmpty() && (!isPravega() || resource.get() == null)) {
      if (isPravega()) {
        steps.say("The Pravega resource was not saved. Create it again from your own copy.");
      }
      return;
    }
    steps.change(
        saved.isPresent()
            ? "Recreate the Pravega resource"
            : "Make the Pravega resource the controller of its objects again",
        () -> {
          var owner =
              Objects.requireNonNullElseGet(
                  resource.get(), () -> resourceFor(saved.get()).create());
          var reference =
              new OwnerReferenceBuilder()
                  .withApiVersion(owner.getApiVersion())
                  .withKind(owner.getKind())
                  .withName(name())
                  .withUid(owner.getMetadata().getUid())
                  .withController(true)
                  .withBlockOwnerDeletion(true)
                  .build();
          Stream.concat(
                  leftovers().stream(),
                  existing(
                      find(Service.class, "-headless"),
                      find(Service.class, "-client"),
                      find(PodDisruptionBudget.class, "")))
              .forEach(object ->
                  steps.edit(
                      object, live -> live.getMetadata().setOwnerReferences(List.of(reference))));
          steps.edit(
              statefulSet,
              live -> {
                live.getMetadata().setOwnerReferences(List.of(reference));
                live.getMetadata().getAnnotations().remove(Labels.PREVIOUS_OWNER);
              });
        });
  }

  /**
   * Gives the returning servers the members' election timeouts. They go into the ConfigMap, which
   * the Pravega operator later resets without a restart, unlike the pod template.
   */
  void shortenElections() {
    String settings = String.join("\n", SourcePreparation.FAST_ELECTION) + "\n";
    if (isPravega() && find(ConfigMap.class, "-configmap") instanceof ConfigMap configMap) {
      steps.change(
          "Shorten the election timeouts in ConfigMap " + configMap.getMetadata().getName(),
          configMap,
          live ->
              live.getData()
                  .computeIfPresent(
                      "zoo.cfg", (_, text) -> text.startsWith(settings) ? text : settings + text));
    }
  }

  /** Returns the objects of the Pravega operator that members do not use. */
  List<HasMetadata> leftovers() {
    return existing(find(ConfigMap.class, "-configmap"), find(Service.class, "-admin-server"))
        .toList();
  }

  private static Stream<HasMetadata> existing(HasMetadata... objects) {
    return Stream.of(objects).filter(Objects::nonNull);
  }

  private HasMetadata find(Class<? extends HasMetadata> type, String suffix) {
    return steps.resource(type, namespace(), name() + suffix).get();
  }

  private boolean isPravega() {
    return SourceInstaller.of(statefulSet) == SourceInstaller.PRAVEGA;
  }

  private String name() {
    return statefulSet.getMetadata().getName();
  }

  private String namespace() {
    return statefulSet.getMetadata().getNamespace();
  }
}
