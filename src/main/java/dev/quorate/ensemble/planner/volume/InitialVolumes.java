package dev.quorate.ensemble.planner.volume;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.VolumeFacts;
import dev.quorate.model.ShellLine;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Applies a corrected {@code spec.storage} to the voters of an ensemble that has never formed. It
 * replaces the StatefulSet, and then the PVCs that provably never had data (invariant I15). For
 * every other PVC that may keep the ensemble from starting, it tells the user what to do.
 */
public final class InitialVolumes {
  private final PlanInput input;
  private final PvcTemplates templates;

  private InitialVolumes(PlanInput input, PvcTemplates templates) {
    this.input = input;
    this.templates = templates;
  }

  /** Returns empty while the voters have no StatefulSet. */
  public static Optional<InitialVolumes> of(PlanInput input) {
    return PvcTemplates.all(input)
        .filter(templates -> templates.role() == Role.VOTER)
        .findFirst()
        .map(templates -> new InitialVolumes(input, templates));
  }

  /** Returns empty if the operator has nothing to correct. */
  public Optional<RuleResult> nextStep(Stage stage) {
    var replacement = new StatefulSetReplacement(input, templates);
    if (templates.hasCreationSettingChanged() || templates.hasSizeChanged()) {
      return replacement.waitIfInProgress().or(() -> Optional.of(replacement.start()));
    }
    return volumes().stream()
        .filter(this::mayBeRecreated)
        .findFirst()
        .map(volume -> new RuleResult.Act(stage, recreate(volume.member())));
  }

  /** Expands a volume that is too small, for example for a restore. Only bound PVCs can grow. */
  public Optional<RuleResult> expand(Stage stage) {
    return volumes().stream().allMatch(volume -> volume.capacity().isPresent())
        ? UrgentExpansion.expandForUnsyncedMember(input, stage)
        : Optional.empty();
  }

  /** A copy of a PVC that had data also has the records of its member. */
  private boolean mayBeRecreated(VolumeFacts volume) {
    var current = templates.liveOrigin(volume.template());
    return volume
            .neverBoundOrigin()
            .filter(origin -> origin.clusterUid().equals(input.ensemble().owner().uid()))
            .filter(origin -> current.isPresent() && !origin.equals(current.get()))
            .isPresent()
        && input
            .state()
            .member(volume.member())
            .pvc()
            .filter(pvc -> !pvc.records().members().isEmpty())
            .isEmpty();
  }

  private Action recreate(MemberId member) {
    var outdated =
        volumes().stream().filter(v -> v.member().equals(member) && mayBeRecreated(v)).toList();
    return new Action.RecreateUnboundPvcs(
        outdated,
        input.pod(member).map(pod -> new Action.Prune("Pod", pod.name(), pod.uid())),
        "recreating %s with the corrected spec.storage; no volume was ever bound"
            .formatted(names(outdated)));
  }

  /** Returns advice to append to the status message, or an empty string. */
  public String describeObstacles() {
    var kept = volumes().stream().filter(volume -> !mayBeRecreated(volume)).toList();
    var differing = kept.stream().filter(v -> differsFromSpec(v) && mayBeAnObstacle(v)).toList();
    if (!differing.isEmpty()) {
      return describeDiffering(differing);
    }
    return kept.stream()
        .filter(volume -> volume.capacity().isEmpty() && isUnschedulable(volume.member()))
        .findFirst()
        .map(this::describeUnbound)
        .orElse("");
  }

  /** A bound PVC that is too small is expanded instead. */
  private boolean differsFromSpec(VolumeFacts volume) {
    var size = templates.desiredSize(volume.template()).orElseThrow();
    return templates.hasWrongStorageClass(volume)
        || PvcTemplates.isLess(size, volume.requested())
        || (volume.capacity().isEmpty() && PvcTemplates.isLess(volume.requested(), size));
  }

  /** A bound PVC whose member is about to report its content may have data that the user wants. */
  private boolean mayBeAnObstacle(VolumeFacts volume) {
    return volume.capacity().isEmpty()
        || (isUnschedulable(volume.member())
            && input.isPodOlderThan(volume.member(), VolumeFacts.NORMAL_BINDING_TIME))
        || input.state().member(volume.member()).reportedVolumeContent().isPresent();
  }

  private boolean isUnschedulable(MemberId member) {
    return input.pod(member).flatMap(pod -> pod.startDelay().problem()).isPresent();
  }

  private String describeDiffering(List<VolumeFacts> differing) {
    var first = differing.getFirst();
    return ("; PVC %s has %s and %s, but %s asks for %s%s. The operator keeps a PVC that could have"
            + " data. If these PVCs keep the ensemble from starting, and you need no data from"
            + " them, run: %s")
        .formatted(
            first.pvcName(),
            first.requested(),
            StorageClassMismatchRule.describeClasses(List.of(first)),
            templates.specField(first.template()),
            templates.desiredSize(first.template()).orElseThrow(),
            templates
                .desiredStorageClass(first.template())
                .map(name -> " and StorageClass " + (name.isEmpty() ? "\"\"" : name))
                .orElse(""),
            deleteCommand(differing));
  }

  /** If the spec names no class, a PVC from elsewhere may still have a wrong one. */
  private String describeUnbound(VolumeFacts volume) {
    String advice =
        "; PVC %s with %s and %s is not bound. Check that the class exists and can provide the volume, or correct %s"
            .formatted(
                volume.pvcName(),
                volume.requested(),
                StorageClassMismatchRule.describeClasses(List.of(volume)),
                templates.specField(volume.template()));
    var fromElsewhere =
        volumes().stream()
            .filter(v -> v.capacity().isEmpty())
            .filter(v -> !v.neverBoundOrigin().equals(templates.liveOrigin(v.template())))
            .toList();
    return fromElsewhere.isEmpty()
        ? advice
        : advice
            + ". The operator keeps a PVC that it has not created for this resource. If you expect"
            + " no volume with data for it, recreate it from the spec: "
            + deleteCommand(fromElsewhere);
  }

  /** The StatefulSet creates a missing PVC together with the next pod. */
  private String deleteCommand(List<VolumeFacts> volumes) {
    String namespace = input.names().namespace();
    var pvcs = volumes.stream().map(VolumeFacts::pvcName).toList();
    var pods =
        volumes.stream()
            .flatMap(volume -> input.pod(volume.member()).stream())
            .map(PodFacts::name)
            .distinct()
            .toList();
    String command = ShellLine.format("kubectl delete pvc %s -n %s --wait=false", pvcs, namespace);
    return pods.isEmpty()
        ? command
        : command + " && " + ShellLine.format("kubectl delete pod %s -n %s", pods, namespace);
  }

  private List<VolumeFacts> volumes() {
    return input.state().statefulSet(Role.VOTER).orElseThrow().volumes();
  }

  private static String names(List<VolumeFacts> volumes) {
    return volumes.stream().map(VolumeFacts::pvcName).collect(Collectors.joining(", "));
  }
}
