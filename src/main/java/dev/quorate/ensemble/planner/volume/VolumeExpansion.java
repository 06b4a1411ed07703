package dev.quorate.ensemble.planner.volume;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.state.VolumeFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Determines, for the volumes of one role, which PVC is expanded next or what an expansion in
 * progress is waiting for.
 */
record VolumeExpansion(PlanInput input, PvcTemplates templates) {
  static Stream<VolumeExpansion> all(PlanInput input) {
    return PvcTemplates.all(input).map(templates -> new VolumeExpansion(input, templates));
  }

  /** Reports sizes in the spec that would shrink a volume. */
  List<String> findViolations() {
    return templates.findShrinkViolations(
        input.state().statefulSet(templates.role()).orElseThrow().volumes());
  }

  /**
   * Returns empty if every volume has at least the desired size. A volume with the wrong storage
   * class is skipped: its driver may not support expansion, and the volume is to be replaced
   * anyway.
   */
  Optional<RuleResult> nextStep() {
    List<VolumeFacts> volumes =
        volumes().stream().filter(volume -> !templates.hasWrongStorageClass(volume)).toList();
    return volumes.stream()
        .filter(volume -> !isExpanded(volume))
        .findFirst()
        .map(volume -> stepFor(volume, volumes));
  }

  /**
   * Returns the expansions of the other PVCs, to try if the planned one is rejected. Empty while a
   * volume is being expanded, so that volumes are still expanded one at a time. While a member is
   * down, the volumes of serving members are skipped.
   */
  Stream<Action.GrowClaim> alternativesTo(Action.GrowClaim planned) {
    var pending =
        volumes().stream()
            .filter(volume -> !templates.hasWrongStorageClass(volume) && !isExpanded(volume))
            .toList();
    return pending.stream().allMatch(this::needsNewRequest)
            && pending.stream().anyMatch(volume -> volume.pvcName().equals(planned.pvc()))
        ? pending.stream()
            .filter(v -> !v.pvcName().equals(planned.pvc()))
            .filter(v -> input.state().isFullyHealthy() || !input.isServing(v.member()))
            .map(this::expand)
        : Stream.empty();
  }

  /** Returns the volumes grouped by member, with the leader's last. */
  List<VolumeFacts> volumes() {

    return input.state().statefulSet(templates.role()).orElseThrow().volumes().stream()
        .filter(volume -> templates.desiredSize(volume.template()).isPresent())
        .sorted(
            Comparator.comparing((VolumeFacts v) -> input.isLeader(v.member()))
                .thenComparing(VolumeFacts::member)
                .thenComparing(VolumeFacts::template))
        .toList();
  }

  /** Returns the size in the spec, or the PVC's request if automatic expansion has raised it. */
  private Quantity desiredSize(VolumeFacts volume) {
    var specSize = templates.desiredSize(volume.template()).orElseThrow();
    return findLoweredSize(volume)
        .orElseGet(() ->
            maxSize(volume).isPresent() && PvcTemplates.isLess(specSize, volume.requested())
                ? volume.requested()
                : specSize);
  }

  /**
   * Returns the smaller size from the spec for a PVC whose request the driver found infeasible.
   * Kubernetes allows a request to be lowered to any size above the capacity.
   */
  private Optional<Quantity> findLoweredSize(VolumeFacts volume) {
    var specSize = templates.desiredSize(volume.template()).orElseThrow();
    var current = volume.capacity().orElseGet(volume::requested);
    return (PvcTemplates.isLess(current, specSize) ? Optional.of(specSize) : maxSize(volume))
        .filter(_ -> volume.expansion().infeasible())
        .filter(size -> PvcTemplates.isLess(current, size))
        .filter(size -> PvcTemplates.isLess(size, volume.requested()));
  }

  Optional<Quantity> maxSize(VolumeFacts volume) {
    return input
        .ensemble()
        .forRole(templates.role())
        .storage()
        .maxSize(volume.template())
        .map(Quantity::new);
  }

  private boolean isExpanded(VolumeFacts volume) {
    var desired = desiredSize(volume);
    return !needsNewRequest(volume)
        && volume.capacity().filter(current -> !PvcTemplates.isLess(current, desired)).isPresent();
  }

  boolean needsNewRequest(VolumeFacts volume) {
    return PvcTemplates.isLess(volume.requested(), desiredSize(volume))
        || findLoweredSize(volume).isPresent();
  }

  private RuleResult stepFor(VolumeFacts volume, List<VolumeFacts> volumes) {
    String message =
        "expanding PVC %s from %s to %s"
            .formatted(
                volume.pvcName(),
                volume.capacity().orElseGet(volume::requested),
                desiredSize(volume));
    var stage =
        input.stage(
            Reason.GROWING_VOLUMES,
            "%s; %d of %d volumes have the requested size"
                .formatted(
                    message, volumes.stream().filter(this::isExpanded).count(), volumes.size()));
    if (needsNewRequest(volume)) {
      return new RuleResult.Disrupt(stage, expand(volume));
    }
    return volume.expansion().infeasible() || volume.expansion().error().isPresent()
        ? waitAfterFailure(stage, volume, message)
        : volume
            .expansion()
            .resizePendingSince()
            .map(since -> new FileSystemResize(input, volume, since).nextStep(stage, message))
            .orElseGet(() -> waitFor(stage, volume, Reason.GROWING_VOLUMES, message));
  }

  Action.GrowClaim expand(VolumeFacts volume) {
    return expand(volume, desiredSize(volume));
  }

  Action.GrowClaim expand(VolumeFacts volume, Quantity size) {
    return new Action.GrowClaim(
        volume.pvcName(),
        volume.uid(),
        volume.resourceVersion(),
        volume.requested().toString(),
        size.toString(),
        remedy(volume));
  }

  private String remedy(VolumeFacts volume) {
    var field = templates.specField(volume.template());
    var current = volume.capacity().orElseGet(volume::requested);
    boolean isRequestedBySpec =
        PvcTemplates.isLess(current, templates.desiredSize(volume.template()).orElseThrow());
    return ("set allowVolumeExpansion: true on StorageClass %s if its"
            + " driver supports volume expansion, or %s")
        .formatted(
            volume.storageClass().orElse("of the PVC"),
            isRequestedBySpec
                ? "set %s.size back to %s".formatted(field, current)
                : "remove %s.maxSize, raise the size, and replace the members".formatted(field));
  }

  private RuleResult waitAfterFailure(Stage stage, VolumeFacts volume, String message) {
    String error =
        volume
            .expansion()
            .error()
            .orElse("the storage driver reports that the expansion is infeasible");
    if (volume.expansion().infeasible()) {
      return waitFor(
          stage,
          volume,
          Reason.VOLUME_CANNOT_GROW,
          ("%s: %s; if the driver accepts a smaller size, set %s.size"
                  + " or maxSize to that size; otherwise %s")
              .formatted(message, error, templates.specField(volume.template()), remedy(volume)));
    }
    // With this gRPC code a CSI driver reports that it expands only volumes that are not in use.
    return error.contains("FailedPrecondition")
        ? waitFor(
            stage,
            volume,
            Reason.VOLUME_NEEDS_RESTART,
            ("%s: %s; if the driver expands only detached volumes, set spec.stopped to true, which"
                    + " is an outage, and back to false when %s shows the new size or FileSystemResizePending")
                .formatted(
                    message,
                    error,
                    ShellLine.format(
                        "kubectl describe pvc %s -n %s",
                        volume.pvcName(), input.names().namespace())))
        : waitFor(stage, volume, Reason.VOLUME_RESIZE_ERROR, message + ": " + error);
  }

  private RuleResult waitFor(Stage stage, VolumeFacts volume, Reason reason, String message) {
    return RuleResult.waitFor(stage, reason, input.podName(volume.member()), message);
  }
}
