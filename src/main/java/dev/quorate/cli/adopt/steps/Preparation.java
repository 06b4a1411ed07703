package dev.quorate.cli.adopt.steps;

import dev.quorate.cli.adopt.AdoptionCheck;
import dev.quorate.cli.adopt.source.ShortHostNames;
import dev.quorate.cli.adopt.source.SourceEnsemble;
import dev.quorate.cli.adopt.source.SourceEnsembleReader;
import dev.quorate.cli.adopt.source.SourceMembership;
import dev.quorate.cli.adopt.source.SourcePreparation;
import dev.quorate.cli.adopt.source.StatefulSetSettings;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.model.ShellLine;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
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
  private static final String REMOVE_HIERARCHY =
      "Stop all servers, remove the group.N and weight.N lines, and start them again";

  /** Prepares the StatefulSet with this name. */
  public void run(String name) {
    var source = read(name);
    if (source.objects().orElseThrow().isDeployment() || !source.isRedundant()) {
      throw refusal(
          "Only a StatefulSet with at least 3 servers in one ensemble can be migrated to new members; kubectl zk adopt check shows the alternatives");
    }
    if (!new ShortHostNames(source).areInDynamicConfig()) {
      prepare(source);
      return;
    }
    resetServerList(source);
    if (steps.isDryRun()) {
      steps.change("Prepare the source in a second rolling restart", () -> {});
      steps.conclude("");
    } else {
      prepare(read(name));
    }
  }

  /** The servers use the list in their pod template only when none has dynamic reconfiguration. */
  private void resetServerList(SourceEnsemble source) {
    var statefulSet = source.objects().orElseThrow().statefulSet();
    var template = withImage(withQualifiedNames(source), image).getSpec().getTemplate();
    if (!SourcePreparation.isInProgress(statefulSet)) {
      requireSafeToRestart(source, statefulSet);
    }
    new SourceServers(steps).publishUnreadyPods(statefulSet);
    steps.change(
        "Qualify the host names in the pod template, and disable dynamic reconfiguration until all servers have them",
        statefulSet,
        live -> SourceRestart.begin(live, template, steps.json()));
    new SourceRestart(steps, statefulSet, Optional.empty()).run(_ -> {});
  }

  private static StatefulSet withQualifiedNames(SourceEnsemble source) {
    var names = new ShortHostNames(source);
    return names.exist() || names.areInDynamicConfig()
        ? names
            .qualify()
            .orElseThrow(() -> new Steps.Stopped("Nothing was changed. " + names.describe()))
        : source.objects().orElseThrow().statefulSet();
  }

  private void prepare(SourceEnsemble source) {
    String name = source.name();
    var statefulSet = source.objects().orElseThrow().statefulSet();
    var current = statefulSet.getSpec().getTemplate();
    boolean isResumed = SourcePreparation.isInProgress(statefulSet);
    boolean needsNoTemplate = image.isEmpty() && (isResumed || !source.needsPreparation());
    var prepared = preparedTemplate(steps, withQualifiedNames(source), image);
    if (prepared.isEmpty() && !needsNoTemplate) {
      throw new Steps.Stopped(
          "Nothing was changed, because this command cannot configure the image or the start script of %s. Instead, %s."
              .formatted(name, SourcePreparation.MANUAL_STEPS));
    }
    var template = prepared.orElse(current);
    boolean changesTemplate = !template.equals(current);
    if (!changesTemplate && !isResumed) {
      reportResult(source);
      return;
    }
    if (!isResumed) {
      requireSafeToRestart(source, statefulSet);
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
    new SourceServers(steps).publishUnreadyPods(statefulSet);
    if (changesTemplate) {
      steps.change(
          "Prepare the pod template: dynamic reconfiguration, the commands conf and mntr, and qualified host names",
          statefulSet,
          live -> SourceRestart.begin(live, template, steps.json()));
    }
    new SourceRestart(steps, statefulSet, dominant).checking(this::requireEffect).run(_ -> {});
    if (steps.isDryRun()) {
      steps.conclude("");
    } else {
      reportResult(read(name));
    }
  }

  private SourceEnsemble read(String name) {
    return new SourceEnsembleReader(steps.api(), steps.servers())
        .read(name, steps.api().namespace());
  }

  /** Without its zoo.cfg, the result shows only after the last restart. */
  private void requireEffect(Pod pod) {
    String name = pod.getMetadata().getName();
    var isPrepared = steps.servers().hasPreparedSettings(pod);
    if (isPrepared instanceof Probed.Unknown<?>(String reason)) {
      steps.say("It is unknown whether %s has the new settings: %s".formatted(name, reason));
    } else if (isPrepared.equals(Probed.known(false))) {
      throw new Steps.Stopped(
          ("%1$s has restarted without the new settings, so no other pod was restarted. Its image or start script ignores the pod"
                  + " template. Instead, %2$s. When %1$s has the settings, run this command again: it restarts the remaining pods, and"
                  + " restores the update strategy of the StatefulSet, which is OnDelete until then.")
              .formatted(name, SourcePreparation.MANUAL_STEPS));
    }
  }

  /** Judges the running servers by the same rule as {@code adopt check}. */
  private void reportResult(SourceEnsemble source) {
    source.members().forEach(Preparation::requireKnown);
    requireKnown("the server list", source.membership());
    if (new ShortHostNames(source).exist()) {
      throw new Steps.Stopped(
          "The running servers of %s still have short host names, although the pod template has qualified ones. If a volume keeps their zoo.cfg, correct the names there. %s"
              .formatted(source.name(), ShortHostNames.RESET_STEPS));
    }
    if (source.needsPreparation()) {
      throw new Steps.Stopped(
          "The running servers of %s are not prepared, and this command can change nothing more. %s."
              .formatted(
                  source.name(),
                  source.isHierarchical()
                      ? REMOVE_HIERARCHY
                      : "Instead, " + SourcePreparation.MANUAL_STEPS));
    }
    steps.say(
        "%s is prepared. Next: %s"
            .formatted(
                source.name(),
                ShellLine.format(
                    "kubectl zk adopt check %s -n %s", source.name(), source.namespace())));
  }

  private static void requireKnown(String subject, Probed<?> fact) {
    if (fact instanceof Probed.Unknown<?>(String reason)) {
      throw new Steps.Stopped(
          "It is unknown whether the source is prepared, because %s cannot be read: %s. Run the same command again when all servers serve."
              .formatted(subject, reason));
    }
  }

  /** Returns the pod template with which the servers can share an ensemble with members. */
  static Optional<PodTemplateSpec> preparedTemplate(
      Steps steps, StatefulSet statefulSet, Optional<String> image) {
    return SourcePreparation.prepare(
        StatefulSetSettings.of(steps.client(), withImage(statefulSet, image)));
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

  private void requireSafeToRestart(SourceEnsemble source, StatefulSet statefulSet) {
    if (!statefulSet.getMetadata().getOwnerReferences().isEmpty()) {
      throw refusal(
          "A controller owns the StatefulSet, and would revert the change. Change the owner's resource instead");
    }
    if (source.membership() instanceof Probed.Unknown<?>(String reason)) {
      throw refusal("The source's server list is unknown: " + reason);
    }
    if (source.isHierarchical()) {
      requireRemovableHierarchy(source);
    }
    var releases = ValidationTables.fromClasspath().versions();
    var bug = AdoptionCheck.findBlockedRelease(source.versions(), releases);
    if (bug.isPresent() && image.isEmpty()) {
      throw refusal(
          bug.get()
              + " A rolling restart can trigger that bug. Name a newer image with --image, or the current one to accept the risk");
    }
  }

  static void requireRemovableHierarchy(SourceEnsemble source) {
    var objects = source.objects().orElseThrow();
    if (objects.pvcTemplateNames().isEmpty()) {
      throw refusal(
          "With a hierarchical quorum and without PVCs, a restart can lose acknowledged writes. Import the data offline instead (docs/how-to/migrate.md#migrate-offline)");
    }
    if (!source.membership().ifKnown().orElseThrow().canChangeToMajority()
        || !SourcePreparation.removesHierarchy(objects.template())) {
      throw refusal(
          "A rolling restart cannot safely replace this hierarchical quorum. " + REMOVE_HIERARCHY);
    }
  }

  private static Steps.Stopped refusal(String problem) {
    return new Steps.Stopped("Nothing was changed. " + problem + ".");
  }
}
