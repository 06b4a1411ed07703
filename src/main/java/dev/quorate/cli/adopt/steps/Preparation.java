package dev.quorate.cli.adopt.steps;

import dev.quorate.cli.adopt.AdoptionCheck;
import dev.quorate.cli.adopt.source.SourceEnsemble;
import dev.quorate.cli.adopt.source.SourceEnsembleReader;
import dev.quorate.cli.adopt.source.SourceMembership;
import dev.quorate.cli.adopt.source.SourcePreparation;
import dev.quorate.cli.adopt.source.StatefulSetSettings;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.validation.context.ValidationTables;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Applies the {@link SourcePreparation} to a running source, with a {@link SourceRestart}.
 *
 * @param image replaces the image of the servers in the same restart
 */
public record Preparation(Steps steps, Optional<String> image) {

  /** Prepares the StatefulSet with this name. */
  public void run(String name) {
    var source =
        new SourceEnsembleReader(steps.api(), steps.servers()).read(name, steps.api().namespace());
    var statefulSet = source.objects().orElseThrow().statefulSet();
    var template = preparedTemplate(steps, statefulSet, image);
    boolean changesTemplate = !template.equals(statefulSet.getSpec().getTemplate());
    if (!changesTemplate && !SourceRestart.isInProgress(statefulSet)) {
      steps.say("The pod template of %s is prepared already.".formatted(name));
      return;
    }
    if (!SourceRestart.isInProgress(statefulSet)) {
      requireSafeToRestart(source, statefulSet, image);
    }
    var dominant =
        source
            .membership()
            .ifKnown()
            .flatMap(SourceMembership::findDominantServer)
            .map(server -> server.host().replaceFirst("\\..*", ""));
    dominant.ifPresent(pod ->
        steps.say(
            "%s is a quorum on its own because of its weight. It restarts first, so that no write is lost, and the ensemble is unavailable until it is back."
                .formatted(pod)));
    publishUnreadyPods(statefulSet);
    if (changesTemplate) {
      steps.change(
          "Enable dynamic reconfiguration and the commands conf and mntr in the pod template",
          () ->
              steps.edit(
                  statefulSet,
                  live ->
                      SourceRestart.begin(
                          live, template, steps.client().getKubernetesSerialization())));
    }
    new SourceRestart(steps, statefulSet, dominant).run(_ -> {});
    steps.conclude(
        "%1$s is prepared. Next: kubectl zk adopt check %1$s -n %2$s"
            .formatted(name, source.namespace()));
  }

  /** Returns the pod template with which the servers can share an ensemble with members. */
  static PodTemplateSpec preparedTemplate(
      Steps steps, StatefulSet statefulSet, Optional<String> image) {
    return SourcePreparation.prepare(
            StatefulSetSettings.of(steps.client(), withImage(statefulSet, image)))
        .orElseThrow(() ->
            new CommandException(
                "Nothing was changed, because it is unknown how the image of %s is configured. In its manifests, %s."
                    .formatted(
                        statefulSet.getMetadata().getName(), SourcePreparation.MANUAL_STEPS)));
  }

  static StatefulSet withImage(StatefulSet statefulSet, Optional<String> image) {
    var copy = new StatefulSetBuilder(statefulSet).build();
    var server = StatefulSetSettings.serverContainer(copy);
    String current = server.getImage();
    Stream.concat(
            copy.getSpec().getTemplate().getSpec().getInitContainers().stream(), Stream.of(server))
        .filter(container -> current.equals(container.getImage()))
        .forEach(container -> container.setImage(image.orElse(current).strip()));
    return copy;
  }

  private static void requireSafeToRestart(
      SourceEnsemble source, StatefulSet statefulSet, Optional<String> image) {
    findProblem(source, statefulSet)
        .or(() ->
            AdoptionCheck.findBlockedRelease(
                    source.versions(), ValidationTables.fromClasspath().versions())
                .filter(_ -> image.isEmpty())
                .map(bug ->
                    bug
                        + " A rolling restart can trigger that bug. Name a newer image with --image, or the current one to accept the risk"))
        .ifPresent(problem -> {
          throw new Steps.Stopped("Nothing was changed. " + problem + ".");
        });
  }

  private static Optional<String> findProblem(SourceEnsemble source, StatefulSet statefulSet) {
    if (statefulSet.getSpec().getReplicas() < 3) {
      return Optional.of(
          "A source with fewer than 3 servers cannot be migrated to new members; kubectl zk adopt check shows the alternatives");
    }
    if (!statefulSet.getMetadata().getOwnerReferences().isEmpty()) {
      return Optional.of(
          "A controller owns the StatefulSet, and would revert the change. Change the owner's resource instead");
    }
    return switch (source.membership()) {
      case Probed.Unknown<SourceMembership>(String reason) ->
          Optional.of("The source's server list is unknown: " + reason);
      case Probed.Known<SourceMembership>(var membership) ->
          Optional.of(
                  "A rolling restart cannot safely replace this hierarchical quorum. Stop all servers, remove the group.N and weight.N lines, and start them again")
              .filter(_ -> !membership.canChangeToMajority());
    };
  }

  /** A restarted server joins a majority only after the others can resolve its name. */
  private void publishUnreadyPods(StatefulSet statefulSet) {
    var service =
        steps
            .resource(
                Service.class,
                statefulSet.getMetadata().getNamespace(),
                statefulSet.getSpec().getServiceName())
            .get();
    if (service != null && !Boolean.TRUE.equals(service.getSpec().getPublishNotReadyAddresses())) {
      steps.change(
          "Set publishNotReadyAddresses in Service " + service.getMetadata().getName(),
          () -> steps.edit(service, live -> live.getSpec().setPublishNotReadyAddresses(true)));
    }
  }
}
