package dev.quorate.cli.adopt.steps;

import dev.quorate.cli.adopt.source.FluxRelease;
import dev.quorate.cli.adopt.source.HelmRelease;
import dev.quorate.cli.adopt.source.SourceOwner;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.ServiceClientPort;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The Helm release or GitOps application that installed a source.
 *
 * @param revisions Helm's records, oldest first
 */
record OldRelease(
    Steps steps, SourceOwner owner, Optional<FluxRelease> flux, List<HelmRelease> revisions) {
  static final Map<String, String> KEEP_ANNOTATIONS =
      Map.of(
          "helm.sh/resource-policy", "keep",
          "argocd.argoproj.io/sync-options", "Prune=false,Delete=false",
          "argocd.argoproj.io/compare-options", "IgnoreExtraneous",
          "kustomize.toolkit.fluxcd.io/prune", "disabled",
          "kustomize.toolkit.fluxcd.io/reconcile", "disabled");

  /**
   * Finds the release, or stops the command if objects cannot be detached from it safely.
   *
   * @param installed an object that shows who installed the source
   */
  static OldRelease require(Steps steps, HasMetadata installed, Finish.Confirmed confirmed) {
    var revisions = HelmRelease.revisionsOf(steps.client(), installed);
    var owner = SourceOwner.of(installed, revisions);
    var flux = owner.helmRelease().flatMap(_ -> FluxRelease.of(installed));
    flux.ifPresent(release -> requireSuspended(steps, release, confirmed.suspendedFlux()));
    if (owner.helmRelease().isPresent() && revisions.isEmpty() && !confirmed.missingRecord()) {
      throw new Steps.Stopped(
          ("Nothing was changed, because no Secret has Helm's record of the release %s, so an uninstall would still delete the"
                  + " ensemble's Services. If the release no longer exists, or you will never uninstall it, add --without-helm-record.")
              .formatted(owner.helmRelease().get()));
    }
    return new OldRelease(steps, owner, flux, revisions);
  }

  /** Flux compares a digest of Helm's record, and would answer its change with an upgrade. */
  private static void requireSuspended(Steps steps, FluxRelease release, boolean isConfirmed) {
    var isSuspended = release.isSuspended(steps.client());
    if (isSuspended.equals(Probed.known(false))) {
      throw new Steps.Stopped(
          ("Nothing was changed, because Flux would undo it. Set spec.suspend to true in the"
                  + " HelmRelease %s, also in Git: %s")
              .formatted(
                  release.name(),
                  ShellLine.format(
                      "flux suspend helmrelease %s -n %s", release.name(), release.namespace())));
    }
    if (isSuspended instanceof Probed.Unknown<?>(String reason) && !isConfirmed) {
      throw new Steps.Stopped(
          ("Nothing was changed, because it is unknown whether the HelmRelease %s/%s is suspended: %s. If it is active, Flux takes the"
                  + " objects back. If it is suspended or deleted, add --flux-suspended.")
              .formatted(release.namespace(), release.name(), reason));
    }
  }

  /** Detaches the objects for an ensemble, and prints what the user must do with the release. */
  void detach(List<HasMetadata> kept, String ensemble, Service clientService) {
    var newest = revisions.reversed().stream().findFirst();
    if (newest.isPresent() && owner.parentChart().isEmpty()) {
      var objects = newest.get().deletedByUninstall(kept);
      steps.say(
          "After this command, an uninstall of the old release deletes: "
              + (objects.isEmpty() ? "nothing" : String.join(", ", objects)));
    }
    for (var revision : revisions) {
      revision
          .without(kept)
          .ifPresent(secret ->
              steps.change(
                  "Remove the objects that stay in use from Helm's record "
                      + secret.getMetadata().getName(),
                  () -> steps.client().resource(secret).update()));
    }
    kept.stream()
        .filter(object -> !(object instanceof StatefulSet set) || Takeover.isManaged(set))
        .filter(object -> !object.getMetadata().getLabels().containsKey(Labels.MIGRATED_TO))
        .forEach(object ->
            steps.change(
                "Detach %s %s from its old owner"
                    .formatted(object.getKind(), object.getMetadata().getName()),
                object,
                live -> markAsKept(live, ensemble)));
    int port =
        ServiceClientPort.find(clientService)
            .map(ServicePort::getPort)
            .orElse(ServerLine.CLIENT_PORT);
    new OldReleaseAdvice(owner, flux, newest, clientService, port).lines().forEach(steps::say);
  }

  /** Helm's CLI refuses to create or take over an object that lacks its ownership metadata. */
  private static void markAsKept(HasMetadata object, String ensemble) {
    var metadata = object.getMetadata();
    metadata.getLabels().remove(Labels.MANAGED_BY, "Helm");
    metadata.getLabels().put(Labels.MIGRATED_TO, ensemble);
    metadata.getAnnotations().keySet().removeIf(key -> key.startsWith("meta.helm.sh/"));
    metadata.getAnnotations().putAll(KEEP_ANNOTATIONS);
  }
}
