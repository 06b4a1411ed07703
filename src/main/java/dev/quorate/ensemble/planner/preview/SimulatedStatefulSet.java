package dev.quorate.ensemble.planner.preview;

import dev.quorate.ensemble.planner.volume.PvcTemplates;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.ensemble.state.VolumeFacts;
import dev.quorate.ensemble.state.VolumeFacts.Expansion;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.ServerIdMapping;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Builds the state of a StatefulSet and its volumes after an operation has succeeded, for {@link
 * SimulatedState}.
 */
final class SimulatedStatefulSet {
  private SimulatedStatefulSet() {}

  /**
   * Completes any replacement or volume expansion in progress, except for an infeasible expansion.
   */
  static StatefulSetFacts settled(StatefulSetFacts set) {
    return mapVolumes(set, v -> v.expansion().infeasible() ? v : resized(v, v.requested()));
  }

  static StatefulSetFacts resized(
      StatefulSetFacts set, int replicas, ServerIdMapping serverIdMapping) {
    return with(
        set,
        replicas,
        set.claimTemplates(),
        set.volumes().stream()
            .filter(v -> serverIdMapping.isWithinReplicas(v.member(), replicas))
            .toList());
  }

  static StatefulSetFacts created(StatefulSet desired, int replicas) {
    return new StatefulSetFacts(
        new StatefulSetFacts.ObjectVersion("imagined", "imagined", false),
        replicas,
        desired.getSpec().getVolumeClaimTemplates(),
        List.of());
  }

  /** Returns the StatefulSet with the desired volumeClaimTemplates. */
  static StatefulSetFacts recreated(StatefulSetFacts set, StatefulSet desired) {
    return with(set, set.replicas(), desired.getSpec().getVolumeClaimTemplates(), set.volumes());
  }

  static StatefulSetFacts withExpandedPvc(StatefulSetFacts set, String pvcName, String newSize) {
    return mapVolumes(
        set, v -> v.pvcName().equals(pvcName) ? resized(v, new Quantity(newSize)) : v);
  }

  static StatefulSetFacts withNewVolumes(StatefulSetFacts set, MemberId member) {
    return mapVolumes(set, v -> v.member().equals(member) ? recreated(set, v) : v);
  }

  private static VolumeFacts recreated(StatefulSetFacts set, VolumeFacts volume) {
    return set.claimTemplates().stream()
        .filter(template -> template.getMetadata().getName().equals(volume.template()))
        .findFirst()
        .map(template -> recreated(volume, template))
        .orElse(volume);
  }

  private static VolumeFacts recreated(VolumeFacts volume, PersistentVolumeClaim template) {
    var size = template.getSpec().getResources().getRequests().get("storage");
    var storageClass = Optional.ofNullable(template.getSpec().getStorageClassName());
    return provisioned(volume, storageClass.or(volume::storageClass), size, size);
  }

  private static VolumeFacts resized(VolumeFacts volume, Quantity size) {
    var capacity =
        volume.capacity().filter(current -> PvcTemplates.isLess(size, current)).orElse(size);
    return provisioned(volume, volume.storageClass(), size, capacity);
  }

  /** Returns a volume with the requested size and no expansion in progress. */
  private static VolumeFacts provisioned(
      VolumeFacts volume, Optional<String> storageClass, Quantity size, Quantity capacity) {
    return new VolumeFacts(
        volume.member(),
        volume.template(),
        volume.pvcName(),
        volume.uid(),
        volume.resourceVersion(),
        storageClass,
        size,
        Optional.of(capacity),
        Expansion.none(),
        volume.settings(),
        Optional.empty());
  }

  private static StatefulSetFacts mapVolumes(
      StatefulSetFacts set, UnaryOperator<VolumeFacts> change) {
    var volumes = set.volumes().stream().map(change).toList();
    return with(set, set.replicas(), set.claimTemplates(), volumes);
  }

  private static StatefulSetFacts with(
      StatefulSetFacts set,
      int replicas,
      List<PersistentVolumeClaim> templates,
      List<VolumeFacts> volumes) {
    var identity =
        new StatefulSetFacts.ObjectVersion(
            set.version().uid(), set.version().resourceVersion(), false);
    return new StatefulSetFacts(identity, replicas, templates, volumes);
  }
}
