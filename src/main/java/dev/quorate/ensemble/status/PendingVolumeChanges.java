package dev.quorate.ensemble.status;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.VolumeFacts;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.StorageSettings;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the sizes and StorageClasses in the spec that the members' PVCs do not have. The planner
 * reports them only when it gets to them, which it does not while something else waits.
 */
final class PendingVolumeChanges {

  private PendingVolumeChanges() {}

  /** Returns one phrase for each field. */
  static List<String> find(Ensemble ensemble, ObservedState state) {
    var members = state.recordedServers().stream().map(ServerLine::id).toList();
    return Stream.of(Role.values())
        .flatMap(role -> state.statefulSet(role).stream())
        .flatMap(set -> set.allVolumes().stream())
        .filter(pvc -> members.contains(pvc.member()))
        .flatMap(pvc ->
            ensemble.forRole(pvc.member().role()).storage().volume(pvc.template()).stream()
                .flatMap(desired -> describeDifferences(pvc, desired)))
        .distinct()
        .toList();
  }

  private static Stream<String> describeDifferences(
      VolumeFacts pvc, StorageSettings.Volume desired) {
    String section = StorageSettings.specField(pvc.member().role(), pvc.template());
    var size = new Quantity(desired.size()).getNumericalAmount();
    boolean isSmaller = pvc.requested().getNumericalAmount().compareTo(size) < 0;
    return Stream.concat(
        Stream.of("%s.size (%s)".formatted(section, desired.size())).filter(_ -> isSmaller),
        desired.storageClassName().stream()
            .filter(name -> !name.equals(pvc.storageClass().orElse("")))
            .map(name -> "%s.storageClassName (\"%s\")".formatted(section, name)));
  }
}
