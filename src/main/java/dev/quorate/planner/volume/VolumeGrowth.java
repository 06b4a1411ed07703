package dev.quorate.planner.volume;

import dev.quorate.facts.VolumeFacts;
import dev.quorate.health.Arithmetic;
import dev.quorate.model.Reason;
import dev.quorate.plan.Action;
import dev.quorate.plan.Blocker;
import dev.quorate.plan.PlanInput;
import dev.quorate.plan.RuleResult;
import dev.quorate.plan.Stage;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Which volume of one role grows next, and what does it wait for? */
record VolumeGrowth(PlanInput input, ClaimTemplates templates) {

  /** What a volume cannot become. */
  List<String> refused() {
    return templates.smaller(input.state().set(templates.role()).orElseThrow().volumes());
  }

  /**
   * Empty when every volume has at least the size that is wanted. One of another class is not
   * grown: its driver may not be able to, and its member gets another volume anyway.
   */
  Optional<RuleResult> next() {
    List<VolumeFacts> volumes =
        volumes().stream().filter(volume -> !templates.isOfOtherClass(volume)).toList();
    return volumes.stream()
        .filter(volume -> !hasGrown(volume))
        .findFirst()
        .map(volume -> step(volume, volumes));
  }

  /**
   * The requests of the other PVCs, for when the planned one is rejected. Empty while a volume is
   * being expanded, so that they still grow one at a time. While a member is down, the volumes of
   * those that serve are left alone.
   */
  Stream<Action.GrowClaim> insteadOf(Action.GrowClaim planned) {
    var pending =
        volumes().stream()
            .filter(volume -> !templates.isOfOtherClass(volume) && !hasGrown(volume))
            .toList();
    return pending.stream().allMatch(this::needsNewRequest)
            && pending.stream().anyMatch(volume -> volume.claim().equals(planned.claim()))
        ? pending.stream()
            .filter(v -> !v.claim().equals(planned.claim()))
            .filter(v -> input.state().isWhole() || !input.serves(v.member()))
            .map(this::grow)
        : Stream.empty();
  }

  /** The leader's last, and those of one member together. */
  List<VolumeFacts> volumes() {
    var leading = input.state().quorum().leading();
    return input.state().set(templates.role()).orElseThrow().volumes().stream()
        .filter(volume -> templates.wantedSize(volume.template()).isPresent())
        .sorted(
            Comparator.comparing((VolumeFacts v) -> leading.equals(Optional.of(v.member())))
                .thenComparing(VolumeFacts::member)
                .thenComparing(VolumeFacts::template))
        .toList();
  }

  /** What the specification says, or more when it has begun to grow by itself. */
  private Quantity wanted(VolumeFacts volume) {
    var written = templates.wantedSize(volume.template()).orElseThrow();
    return lowered(volume)
        .orElseGet(() ->
            maxSize(volume).isPresent() && ClaimTemplates.isLess(written, volume.requested())
                ? volume.requested()
                : written);
  }

  /**
   * The smaller size that the spec names for a PVC whose request the driver found infeasible.
   * Kubernetes lets a request be lowered to any size above the capacity.
   */
  private Optional<Quantity> lowered(VolumeFacts volume) {
    var written = templates.wantedSize(volume.template()).orElseThrow();
    var has = volume.capacity().orElseGet(volume::requested);
    return (ClaimTemplates.isLess(has, written) ? Optional.of(written) : maxSize(volume))
        .filter(_ -> volume.growth().infeasible())
        .filter(size -> ClaimTemplates.isLess(has, size))
        .filter(size -> ClaimTemplates.isLess(size, volume.requested()));
  }

  Optional<Quantity> maxSize(VolumeFacts volume) {
    return input
        .ensemble()
        .as(templates.role())
        .storage()
        .maxSize(volume.template())
        .map(Quantity::new);
  }

  private boolean hasGrown(VolumeFacts volume) {
    var wanted = wanted(volume);
    return !needsNewRequest(volume)
        && volume.capacity().filter(has -> !ClaimTemplates.isLess(has, wanted)).isPresent();
  }

  boolean needsNewRequest(VolumeFacts volume) {
    return ClaimTemplates.isLess(volume.requested(), wanted(volume)) || lowered(volume).isPresent();
  }

  private RuleResult step(VolumeFacts volume, List<VolumeFacts> volumes) {
    String what =
        "%s grows from %s to %s"
            .formatted(
                volume.claim(), volume.capacity().orElseGet(volume::requested), wanted(volume));
    var stage =
        new Stage(
            Reason.GROWING_VOLUMES,
            "%s; %d of %d volumes have the size; %s"
                .formatted(
                    what,
                    volumes.stream().filter(this::hasGrown).count(),
                    volumes.size(),
                    Arithmetic.of(input.state().quorum())));
    if (needsNewRequest(volume)) {
      return new RuleResult.Begin(stage, grow(volume));
    }
    return volume.growth().infeasible() || volume.growth().error().isPresent()
        ? failed(stage, volume, what)
        : volume
            .growth()
            .waitsForNodeSince()
            .map(since -> new NodeResize(input, volume, since).next(stage, what))
            .orElseGet(() -> waitFor(stage, volume, Reason.GROWING_VOLUMES, what));
  }

  Action.GrowClaim grow(VolumeFacts volume) {
    return grow(volume, wanted(volume));
  }

  Action.GrowClaim grow(VolumeFacts volume, Quantity size) {
    return new Action.GrowClaim(
        volume.claim(),
        volume.uid(),
        volume.resourceVersion(),
        volume.requested().toString(),
        size.toString(),
        remedy(volume));
  }

  private String remedy(VolumeFacts volume) {
    var field = templates.field(volume.template());
    var has = volume.capacity().orElseGet(volume::requested);
    boolean isWritten =
        ClaimTemplates.isLess(has, templates.wantedSize(volume.template()).orElseThrow());
    return "set allowVolumeExpansion: true on StorageClass %s if its driver can grow volumes, else %s"
        .formatted(
            volume.storageClass().orElse("of the claim"),
            isWritten
                ? "put %s.size back to %s".formatted(field, has)
                : "remove %s.maxSize, and replace the members with larger volumes"
                    .formatted(field));
  }

  private RuleResult failed(Stage stage, VolumeFacts volume, String what) {
    String error = volume.growth().error().orElse("the storage driver has given up");
    if (volume.growth().infeasible()) {
      return waitFor(
          stage,
          volume,
          Reason.VOLUME_CANNOT_GROW,
          "%s: %s; if the driver accepts a smaller size, write it as %s.size or maxSize; otherwise %s"
              .formatted(what, error, templates.field(volume.template()), remedy(volume)));
    }
    // With this gRPC code a CSI driver reports that it expands only volumes that are not in use.
    return error.contains("FailedPrecondition")
        ? waitFor(
            stage,
            volume,
            Reason.VOLUME_NEEDS_RESTART,
            "%s: %s; if the driver expands only detached volumes, set spec.stopped to true, which is an outage, and back to false when kubectl describe pvc %s shows the new size or FileSystemResizePending"
                .formatted(what, error, volume.claim()))
        : waitFor(stage, volume, Reason.VOLUME_RESIZE_ERROR, what + ": " + error);
  }

  private RuleResult waitFor(Stage stage, VolumeFacts volume, Reason reason, String what) {
    return new RuleResult.Wait(
        stage, List.of(Blocker.of(reason, input.name(volume.member()), what)));
  }
}
