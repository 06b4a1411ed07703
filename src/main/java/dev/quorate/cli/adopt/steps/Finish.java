package dev.quorate.cli.adopt.steps;

import static dev.quorate.cli.adopt.steps.Progress.Done.DONE;

import dev.quorate.cli.adopt.SourceNameRedirector;
import dev.quorate.cli.adopt.source.SourceObjects;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.validation.context.LabelSelectors;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.model.kubernetes.ResourceNames;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detaches what a migrated ensemble still uses from the tools that installed its source, so that
 * they can neither delete nor revert it.
 */
public record Finish(Steps steps, Takeover takeover, Confirmed confirmed) {
  private static final MergePatch REMOVE_MIGRATION = MergePatch.of("spec.migrateFrom", null);

  /**
   * What the user has confirmed, because the command cannot find it out.
   *
   * @param missingRecord Helm's record need not be changed
   * @param suspendedFlux Flux's HelmRelease is suspended or deleted
   */
  public record Confirmed(boolean missingRecord, boolean suspendedFlux) {}

  /** Finishes an adoption in place or a migration. */
  public void run(boolean deleteOldVolumes) {
    if (deleteOldVolumes
        && takeover.sourceStatefulSet().filter(set -> !isPlaceholder(set)).isEmpty()) {
      steps.say(
          "--delete-old-volumes deletes nothing, because no StatefulSet of a migration's source was found.");
    }
    if (!takeover.isMigration() && !names().isAdopted()) {
      steps.say(
          "%s has neither spec.adopt nor spec.migrateFrom, so there is nothing left to finish."
              .formatted(names().cluster()));
      return;
    }
    takeover
        .progress()
        .findRemainingWork()
        .ifPresent(work -> {
          throw new Steps.Stopped(
              "Nothing was changed, because the ensemble is not ready: %s. First complete: %s"
                  .formatted(work, takeover.command(takeover.isMigration() ? "cutover" : "start")));
        });
    var spec = takeover.resource().require().getSpec();
    if (takeover.isMigration()) {
      finishMigration(deleteOldVolumes);
    } else {
      finishAdoption();
    }
    if (spec.tls() == null && !Boolean.FALSE.equals(spec.memberTls())) {
      steps.say(
          "Next, the members switch to TLS with each other, in three rolling restarts. A single voter waits for its next restart.");
    }
    steps.conclude(
        "The migration is finished. Keep the ZookeeperCluster with your manifests: "
            + ShellLine.format(
                "kubectl get zkc %s -n %s -o yaml", names().cluster(), names().namespace()));
  }

  private ResourceNames names() {
    return takeover.names();
  }

  private void finishAdoption() {
    var statefulSet =
        steps.resource(StatefulSet.class, names().namespace(), names().cluster()).require();
    var services =
        Stream.concat(
                names().origin().previousServices().stream(),
                Stream.of(names().clientService(), names().membersService()))
            .map(name -> steps.resource(Service.class, names().namespace(), name).get())
            .filter(Objects::nonNull)
            .toList();
    List<HasMetadata> kept = new ArrayList<>(services);
    kept.addAll(otherServicesOf(statefulSet, services));
    kept.add(statefulSet);
    Stream.<Class<? extends HasMetadata>>of(PodDisruptionBudget.class, ServiceAccount.class)
        .map(type -> steps.resource(type, names().namespace(), names().cluster()).get())
        .filter(Objects::nonNull)
        .forEach(kept::add);
    // Under a default-deny policy, the members depend on the chart's own policy.
    steps
        .list(NetworkPolicy.class, names().namespace())
        .filter(policy ->
            policy.getMetadata().getName().startsWith(names().cluster())
                && policy.getMetadata().getOwnerReferences().isEmpty())
        .filter(policy ->
            LabelSelectors.matches(
                policy.getSpec().getPodSelector(),
                statefulSet.getSpec().getTemplate().getMetadata().getLabels()))
        .forEach(kept::add);
    var saved = SavedObjects.read(steps, names());
    OldRelease.require(
            steps,
            saved.map(objects -> installed(objects.statefulSet())).orElse(services.getLast()),
            confirmed)
        .detach(kept, names().cluster(), services.getFirst());
    if (!names().origin().isAdoptedStatefulSet()) {
      // The name alone does not show that the Pravega operator has created an object.
      new PravegaOwnership(steps, statefulSet)
          .leftovers().stream()
              .filter(
                  object -> names().cluster().equals(object.getMetadata().getLabels().get("app")))
              .forEach(steps::delete);
    }
    retirePreviousCredentials();
    saved.ifPresent(_ ->
        steps.change(
            "Delete Secret %s; you cannot roll back without it".formatted(names().rollbackSecret()),
            () -> SavedObjects.secret(steps, names()).delete()));
  }

  /**
   * Returns the other Services that reach members, such as a chart's load balancer for each pod.
   * The operator's own Services belong to no release.
   */
  private List<Service> otherServicesOf(StatefulSet statefulSet, List<Service> known) {
    var knownNames = known.stream().map(service -> service.getMetadata().getName()).toList();
    var podLabels = statefulSet.getSpec().getTemplate().getMetadata().getLabels();
    return steps.client().services().inNamespace(names().namespace()).list().getItems().stream()
        .filter(service -> !knownNames.contains(service.getMetadata().getName()))
        .filter(service -> service.getMetadata().getOwnerReferences().isEmpty())
        .filter(service -> SourceObjects.selects(service, podLabels, names().cluster()))
        .toList();
  }

  private void retirePreviousCredentials() {
    var members = takeover.resource().require().getSpec().adopt().members();
    if (members == null) {
      return;
    }
    steps.change(
        "Remove spec.adopt.members; the operator now restarts the members up to five times, until they use only its certificates",
        () -> takeover.patch(MergePatch.of("spec.adopt.members", null)));
    steps.say(
        "If the ZookeeperCluster is in Git, remove spec.adopt.members there now. Otherwise the next sync restores it, and the members"
            + " return to the previous credentials.");
    var secrets =
        Stream.of(members.tlsSecretName(), members.saslSecretName())
            .filter(Objects::nonNull)
            .toList();
    if (!secrets.isEmpty()) {
      steps.say(
          "When the ensemble is Ready again, delete the previous credentials: "
              + ShellLine.format("kubectl -n %s delete secret %s", names().namespace(), secrets));
    }
  }

  /** Returns the object that a chart or a GitOps tool has applied. */
  private HasMetadata installed(StatefulSet source) {
    return new PravegaOwnership(steps, source)
        .savedResource()
        .<HasMetadata>map(resource -> resource)
        .orElse(source);
  }

  private void finishMigration(boolean deleteOldVolumes) {
    var source =
        switch (takeover.readSourceStatefulSet()) {
          case Probed.Known<Optional<StatefulSet>>(var found) -> found;
          case Probed.Unknown<Optional<StatefulSet>>(String reason) ->
              throw new Steps.Stopped(
                  ("Nothing was changed, because %s. If the source runs there, get that permission. If"
                          + " it runs outside this Kubernetes cluster, only remove spec.migrateFrom: %s")
                      .formatted(
                          reason,
                          ShellLine.format(
                              "kubectl -n %s patch zkc %s --type=merge -p %s",
                              names().namespace(), names().cluster(), REMOVE_MIGRATION.toJson())));
        };
    boolean hasOldSet = source.isPresent() && !isPlaceholder(source.get());
    if (hasOldSet) {
      retire(source.get(), deleteOldVolumes);
    }
    // Without a StatefulSet, only a detached headless Service shows that the source ran in this
    // Kubernetes cluster.
    var place = takeover.source().orElse(null);
    if (hasOldSet || (source.isEmpty() && place != null && hasDetachedService(place))) {
      steps.change(
          "Create an empty StatefulSet %s with a different selector, so that the old manifests cannot start the old servers"
              .formatted(place.name()),
          () -> steps.client().resource(placeholder(place)).create());
    }
    steps.change("Remove spec.migrateFrom", () -> takeover.patch(REMOVE_MIGRATION));
  }

  private boolean hasDetachedService(Takeover.Source place) {
    var detached = Map.of(Labels.MIGRATED_TO, names().cluster());
    return steps.list(Service.class, place.namespace(), detached).findAny().isPresent();
  }

  private void retire(StatefulSet source, boolean deleteOldVolumes) {
    String namespace = source.getMetadata().getNamespace();
    if (source.getSpec().getReplicas() > 0) {
      throw new Steps.Stopped(
          "Nothing was changed, because the source still has pods, which may have formed a second ensemble with old data. Stop them: "
              + takeover.command("cutover"));
    }
    var services =
        new ArrayList<>(new SourceNameRedirector(steps.client(), source).clientServices().toList());
    services.add(
        steps.resource(Service.class, namespace, source.getSpec().getServiceName()).require());
    var release = OldRelease.require(steps, installed(source), confirmed);
    // Without spec.migrateFrom, no later command can redirect the Services.
    new Cutover(steps, takeover).withoutPodNames().redirectClients();
    release.detach(
        Stream.<HasMetadata>concat(services.stream(), Stream.of(source)).toList(),
        names().cluster(),
        services.getFirst());
    var pvcs =
        steps.client().persistentVolumeClaims().inNamespace(namespace).list().getItems().stream()
            .filter(pvc -> SourceObjects.isPvcOf(source, pvc))
            .toList();
    if (deleteOldVolumes) {
      deletePvcs(pvcs, namespace);
    } else if (!pvcs.isEmpty()) {
      steps.say(
          "The old volumes remain. To delete them: "
              + ShellLine.format(
                  "kubectl -n %s delete pvc %s",
                  namespace, pvcs.stream().map(pvc -> pvc.getMetadata().getName()).toList()));
    }
    var resource = steps.client().resource(source);
    steps.change(
        "Delete the source's StatefulSet",
        () -> resource.withPropagationPolicy(DeletionPropagation.ORPHAN).delete());
    steps.awaitDeletion(resource, "the StatefulSet");
  }

  private void deletePvcs(List<PersistentVolumeClaim> pvcs, String namespace) {
    steps.await(() -> takeover.checkVotersServe().and(() -> checkUnused(pvcs, namespace)));
    pvcs.forEach(steps::delete);
    for (var pvc : pvcs) {
      steps.awaitDeletion(steps.client().resource(pvc), "PVC " + pvc.getMetadata().getName());
    }
  }

  private Progress checkUnused(List<PersistentVolumeClaim> pvcs, String namespace) {
    var pvcNames = pvcs.stream().map(pvc -> pvc.getMetadata().getName()).toList();
    return steps.client().pods().inNamespace(namespace).list().getItems().stream()
        .flatMap(pod ->
            SourceObjects.pvcNames(pod)
                .filter(pvcNames::contains)
                .map(pvc -> "pod %s still uses PVC %s".formatted(pod.getMetadata().getName(), pvc)))
        .findFirst()
        .map(Progress::waiting)
        .orElse(DONE);
  }

  private static boolean isPlaceholder(StatefulSet statefulSet) {
    return statefulSet.getSpec().getSelector().getMatchLabels().containsKey(Labels.MIGRATED_TO);
  }

  /** The selector of a StatefulSet cannot be changed, so Kubernetes rejects the old manifest. */
  private StatefulSet placeholder(Takeover.Source place) {
    var labels = Map.of(Labels.MIGRATED_TO, names().cluster());
    return new StatefulSetBuilder()
        .withNewMetadata()
        .withNamespace(place.namespace())
        .withName(place.name())
        .withLabels(labels)
        .withAnnotations(OldRelease.KEEP_ANNOTATIONS)
        .endMetadata()
        .withNewSpec()
        .withReplicas(0)
        .withServiceName(place.name())
        .withSelector(new LabelSelector(List.of(), labels))
        .withNewTemplate()
        .withNewMetadata()
        .withLabels(labels)
        .endMetadata()
        .withNewSpec()
        .addNewContainer()
        .withName("none")
        .withImage("none")
        .withImagePullPolicy("Never")
        .endContainer()
        .endSpec()
        .endTemplate()
        .endSpec()
        .build();
  }
}
