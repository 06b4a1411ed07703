package dev.quorate.cli.adopt.steps;

import static dev.quorate.cli.adopt.steps.Progress.Done.DONE;
import static dev.quorate.cli.adopt.steps.Progress.waiting;

import dev.quorate.api.AdoptedMembersSpec;
import dev.quorate.api.AdoptionSource;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.cli.adopt.SourceNameRedirector;
import dev.quorate.cli.adopt.source.PravegaResource;
import dev.quorate.cli.adopt.source.SourceInstaller;
import dev.quorate.cli.adopt.source.SourcePreparation;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.MemberScript;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Conditions;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.TlsStage;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Returns an ensemble that was adopted in place to its previous StatefulSet. The pods keep running
 * while they change their owner, and are then replaced with a {@link SourceRestart}.
 *
 * @param image replaces the previous image of the servers
 */
public record InPlaceRollback(Steps steps, ResourceNames names, Optional<String> image) {
  /**
   * A chart keeps no server list on the volume. One that stayed there would be out of date in a
   * later adoption.
   */
  private static final MemberScript REMOVE_CONFIGURATION =
      new MemberScript("rm -rf \"${QUORATE_DATA_DIR:?}/conf\"");

  private Takeover takeover() {
    return new Takeover(steps, names);
  }

  /** Rolls back to the objects that the operator has saved. */
  public void run() {
    run(SavedObjects.read(steps, names));
  }

  /** Rolls back to the source's manifests in a file. */
  public void run(Path file) {
    run(Optional.of(SavedObjects.read(steps, names, file)));
  }

  private void run(Optional<SavedObjects> found) {
    var cluster = Optional.ofNullable(takeover().resource().get());
    requireNotFinishedOrRedirected();
    if (found.isEmpty()) {
      giveUpUnstartedAdoption(cluster.isPresent());
      return;
    }
    var saved = found.get();
    cluster.ifPresent(resource -> requireUnchangedLayout(resource.getSpec(), saved.statefulSet()));
    requireServersCanRejoin(saved.statefulSet());
    previousStatefulSet(saved); // fails before anything is changed if the image is unknown
    cluster.ifPresent(_ -> deleteCluster());
    var objects = new AdoptedObjects(steps, names, saved);
    detachPods(objects);
    var previous = previousStatefulSet(saved);
    if (statefulSet().get() == null || steps.isDryRun()) {
      steps.change(
          "Recreate the previous StatefulSet, without restarting its pods",
          () -> steps.client().resource(previous).create());
    } else if (image.isPresent()) {
      steps.change(
          "Change the image in the pod template",
          previous,
          live ->
              SourceRestart.begin(
                  live, Preparation.withImage(live, image).getSpec().getTemplate(), steps.json()));
    }
    var pravega = new PravegaOwnership(steps, saved.statefulSet());
    pravega.shortenElections();
    new SourceRestart(steps, previous, Optional.empty())
        .run(pod -> removeConfiguration(saved, pod));
    steps.change(
        "Restore the previous Services and PodDisruptionBudget, and delete the operator's objects",
        objects::restore);
    pravega.restore();
    new CopiedCredentials(steps, names).delete();
    steps.change(
        "Delete Secret " + names.rollbackSecret(),
        () -> SavedObjects.secret(steps, names).delete());
    steps.conclude(
        names.cluster()
            + " runs with its previous StatefulSet again. Before you apply its old manifests, read \"After a rollback\" in docs/how-to/migrate.md#adopt-in-place.");
  }

  private void requireNotFinishedOrRedirected() {
    var services = steps.client().services().inNamespace(names.namespace());
    if (!services.withLabel(Labels.MIGRATED_TO, names.cluster()).list().getItems().isEmpty()) {
      throw new CommandException(
          "The migration of %s is finished, so it cannot be rolled back."
              .formatted(names.cluster()));
    }
    if (Optional.ofNullable(statefulSet().get())
        .filter(live -> SourceNameRedirector.isRedirected(steps.client(), live))
        .isPresent()) {
      throw new CommandException(
          "%s is the source of a migration. Run the command with the name and the namespace of the new ZookeeperCluster. If you have deleted it, run: %s"
              .formatted(names.cluster(), takeover().hints().command("adopt redirect", "--undo")));
    }
  }

  private Resource<StatefulSet> statefulSet() {
    return steps.resource(StatefulSet.class, names.namespace(), names.cluster());
  }

  /** The operator saves the objects before it changes any pod or Service. */
  private void giveUpUnstartedAdoption(boolean hasCluster) {
    var live = Optional.ofNullable(statefulSet().get());
    if (live.isEmpty() || Takeover.isManaged(live.get())) {
      throw new CommandException(
          ("There is no Secret %s in namespace %s, so there is no adoption to roll back, or it is finished. If an earlier operator"
                  + " release adopted the ensemble, give the source's manifests with --from-file.")
              .formatted(names.rollbackSecret(), names.namespace()));
    }
    if (pods().stream().anyMatch(InPlaceRollback::isMember)) {
      throw new CommandException(
          "Nothing was changed. Some pods are still members, and there is no Secret %s. Give the source's manifests with --from-file."
              .formatted(names.rollbackSecret()));
    }
    if (hasCluster) {
      requireAdopted(takeover().resource().require().getSpec());
      deleteCluster();
    }
    if (SavedObjects.secret(steps, names).get() != null) {
      throw new Steps.Stopped(
          "The operator has continued the adoption in the meantime. Run the same command again.");
    }
    steps.change(
        "Remove the operator's labels from the PVCs",
        () -> AdoptedObjects.releasePvcs(steps, names));
    new PravegaOwnership(steps, live.get()).restore();
    new CopiedCredentials(steps, names).delete();
    steps.conclude(
        "%s runs with its own StatefulSet. No pod was restarted.".formatted(names.cluster()));
  }

  private void requireAdopted(ZookeeperClusterSpec spec) {
    if (spec.adopt() == null) {
      throw new CommandException(
          "%s has neither spec.adopt nor spec.migrateFrom, so there is nothing to roll back."
              .formatted(names.cluster()));
    }
  }

  /** The previous servers know neither other members nor Quorate's certificates. */
  private void requireUnchangedLayout(ZookeeperClusterSpec spec, StatefulSet previous) {
    requireAdopted(spec);
    int replicas = Optional.ofNullable(previous.getSpec().getReplicas()).orElse(1);
    requirePreviousCredentials(spec);
    boolean isScaled =
        takeover().memberPods().size() > replicas
            || Optional.ofNullable(spec.replicas()).orElse(3) != replicas;
    if (isScaled) {
      throw new CommandException(
          ("Nothing was changed. The source had %d servers and no observers. Return spec.replicas and spec.observers"
                  + " to that state, and wait until the operator has finished.")
              .formatted(replicas));
    }
  }

  private void requireServersCanRejoin(StatefulSet previous) {
    if (SourceInstaller.of(previous) == SourceInstaller.PRAVEGA
        && previous.getSpec().getVolumeClaimTemplates().isEmpty()
        && pods().stream().anyMatch(InPlaceRollback::isMember)) {
      throw new CommandException(
          "Nothing was changed. The source had no persistent volumes, so Pravega's servers would start empty and could not join: they"
              + " register without a login, which the members reject. To return to that operator, copy the data to a new ensemble.");
    }
  }

  private void requirePreviousCredentials(ZookeeperClusterSpec spec) {
    var members = spec.adopt().members();
    var annotations =
        pods().stream()
            .filter(InPlaceRollback::isMember)
            .map(pod -> pod.getMetadata().getAnnotations())
            .toList();
    if (members == null
        && (spec.tls() != null || annotations.stream().anyMatch(a -> a.containsKey(Labels.TLS)))) {
      throw new CommandException(
          "Nothing was changed. The members use the operator's certificates, which the previous servers do not trust. If the source had"
              + " no TLS and no SASL between its servers, remove spec.tls, and set spec.memberTls to false. Otherwise a rollback works only while spec.adopt.members is set.");
    }
    if (members != null && !annotations.stream().allMatch(a -> isCompatible(a, members))) {
      throw new CommandException(
          "Nothing was changed, because some members do not use the credentials in spec.adopt.members. Wait until the operator has finished.");
    }
    if (spec.sasl() != null
        && spec.sasl().kerberos() == null
        && Objects.requireNonNullElse(spec.adopt().logins(), List.of()).isEmpty()) {
      throw new CommandException(
          "Nothing was changed. The source had no SASL logins, so clients with a login would fail permanently. Remove spec.sasl, and wait"
              + " until the operator has finished.");
    }
  }

  private static boolean isCompatible(Map<String, String> annotations, AdoptedMembersSpec members) {
    var stage = AuthStage.of(annotations);
    boolean tlsFits =
        members.tlsSecretName() == null
            ? TlsStage.ACCEPTING.text().equals(annotations.get(Labels.TLS))
            : stage.certificate() == AuthStage.PreviousCertificate.PRESENTED;
    return tlsFits
        && (members.saslSecretName() == null || stage.login() == AuthStage.PreviousLogin.REQUIRED);
  }

  private void deleteCluster() {
    var cluster = takeover().resource().require();
    if (cluster.getSpec().adopt().from() == AdoptionSource.PRAVEGA_RESOURCE) {
      var ignore = MergePatch.EMPTY.withAnnotation(Labels.IGNORE, "true");
      steps.change(
          "Set %s=true on the Pravega resource, so that the operator does not take it over again"
              .formatted(Labels.IGNORE),
          () ->
              PravegaResource.of(steps.client(), cluster)
                  .patch(PatchContext.of(PatchType.JSON_MERGE), ignore.toJson()));
    }
    var pause = MergePatch.of("spec.paused", true).withAnnotation(Labels.ALLOW_DELETION, "true");
    steps.change("Pause the operator for this ensemble", () -> takeover().patch(pause));
    steps.await(() -> hasStopped() ? DONE : waiting("the operator has not confirmed the pause"));
    steps.change(
        "Delete the ZookeeperCluster, and keep its pods, Services and volumes",
        () -> takeover().resource().withPropagationPolicy(DeletionPropagation.ORPHAN).delete());
    steps.awaitDeletion(takeover().resource(), "the ZookeeperCluster");
  }

  /** The operator reports no pause for a spec that is invalid, or that it has never seen. */
  private boolean hasStopped() {
    var progress = takeover().progress();
    return progress.resource().isMarkedForDeletion()
        || progress.resource().getStatus() == null
        || progress.condition(ConditionType.PAUSED).filter(Conditions::isTrue).isPresent()
        || progress
            .condition(ConditionType.READY)
            .filter(ready -> Takeover.is(ready, Reason.INVALID_SPEC))
            .isPresent();
  }

  private void detachPods(AdoptedObjects objects) {
    if (Optional.ofNullable(statefulSet().get()).filter(Takeover::isManaged).isPresent()) {
      steps.change(
          "Delete the operator's StatefulSet, and keep its pods",
          () -> statefulSet().withPropagationPolicy(DeletionPropagation.ORPHAN).delete());
      steps.awaitDeletion(statefulSet(), "the StatefulSet");
    }
    steps.change(
        "Give the pods their previous labels, and select them by those",
        () -> objects.relabel(pods()));
  }

  private List<Pod> pods() {
    return steps.client().pods().inNamespace(names.namespace()).list().getItems().stream()
        .filter(
            pod -> pod.getMetadata().getName().matches(Pattern.quote(names.cluster()) + "-\\d+"))
        .toList();
  }

  private static boolean isMember(Pod pod) {
    return pod.getMetadata().getAnnotations().containsKey(Labels.REVISION);
  }

  /** A server without dynamic reconfiguration may not find a leader among members that use it. */
  private StatefulSet previousStatefulSet(SavedObjects saved) {
    var source = saved.statefulSet();
    var previous =
        new StatefulSetBuilder(source)
            .withStatus(null)
            .withMetadata(
                new ObjectMetaBuilder()
                    .withName(names.cluster())
                    .withNamespace(names.namespace())
                    .withLabels(source.getMetadata().getLabels())
                    .withAnnotations(source.getMetadata().getAnnotations())
                    .build())
            .editSpec()
            .withReplicas(Optional.ofNullable(source.getSpec().getReplicas()).orElse(1))
            .endSpec()
            .build();
    boolean sharesEnsemble =
        previous.getSpec().getReplicas() > 1 && pods().stream().anyMatch(InPlaceRollback::isMember);
    var template =
        sharesEnsemble
            ? Preparation.preparedTemplate(steps, previous, image)
                .orElseThrow(() ->
                    new CommandException(
                        ("Nothing was changed, because the previous servers would start without dynamic reconfiguration, and may fail to join"
                                + " the members. First %s. To use a changed StatefulSet, give the source's manifests with --from-file.")
                            .formatted(SourcePreparation.ROLLBACK_STEPS)))
            : Preparation.withImage(previous, image).getSpec().getTemplate();
    SourceRestart.begin(previous, template, steps.json());
    return previous;
  }

  private void removeConfiguration(SavedObjects saved, Pod pod) {
    if (isMember(pod) && SourceInstaller.of(saved.statefulSet()) != SourceInstaller.PRAVEGA) {
      try {
        REMOVE_CONFIGURATION.run(
            new MemberScript.Target(steps.client(), names.namespace(), pod.getMetadata().getName()),
            InputStream::readAllBytes);
      } catch (CommandException | KubernetesClientException e) {
        steps.say(
            "Delete the directory conf next to version-2 on the volume before you adopt the ensemble again. "
                + e.getMessage());
      }
    }
  }
}
