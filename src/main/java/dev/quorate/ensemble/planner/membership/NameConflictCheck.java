package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.Reason;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Detects objects of other owners that have a name that this ensemble needs. Such an object is
 * never adopted or modified. If it belongs to a deleted {@code ZookeeperCluster} of the same name,
 * the planner waits until it is garbage collected.
 */
public final class NameConflictCheck {
  private NameConflictCheck() {}

  public static List<Blocker> findConflicts(
      Ensemble ensemble, ObservedState state, List<HasMetadata> desired) {
    return desired.stream()
        .flatMap(d -> state.findObject(d.getKind(), d.getMetadata().getName()).stream())
        .flatMap(live -> findConflict(ensemble, live).stream())
        .toList();
  }

  /**
   * Waits for the PVCs that Kubernetes deletes with an earlier resource of this name. Their records
   * and their pods would tell the new ensemble that it has formed, so it would never start empty.
   */
  public static List<Blocker> findPvcsOfDeletedCluster(Ensemble ensemble, ObservedState state) {
    var uid = Optional.of(ensemble.owner().uid());
    boolean hasMembers =
        state
            .findObject("StatefulSet", ensemble.names().votersStatefulSet())
            .filter(set -> set.controllerUid().equals(uid))
            .isPresent();
    return state.objects().stream()
        .filter(object -> !hasMembers && object.kind().equals("PersistentVolumeClaim"))
        .filter(pvc -> pvc.clusterOwnerUid().isPresent() && !pvc.clusterOwnerUid().equals(uid))
        .map(LiveObject::name)
        .min(Comparator.naturalOrder())
        .map(name ->
            Blocker.of(
                Reason.CREATING_ENSEMBLE,
                ("PVC %s still belongs to a deleted ZookeeperCluster of the same name, which had"
                        + " whenDeleted: Delete; waiting for Kubernetes to delete it")
                    .formatted(name)))
        .stream()
        .toList();
  }

  /**
   * An adopted ensemble takes over objects without an owner. A StatefulSet is an exception: it
   * cannot be converted and is replaced instead. So are the TLS Secrets, whose content would be
   * lost.
   */
  private static boolean isAdopted(Ensemble ensemble, LiveObject live) {
    var names = ensemble.names();
    boolean isTlsSecret =
        live.kind().equals("Secret")
            && List.of(names.caSecret(), names.tlsSecret()).contains(live.name());
    return names.isAdopted() && !live.kind().equals("StatefulSet") && !isTlsSecret;
  }

  static Optional<Blocker> findConflict(Ensemble ensemble, LiveObject live) {
    var owner = ensemble.owner();
    String objectName = live.kind() + " " + live.name();
    if (live.controllerUid().isEmpty()) {
      return live.managed() || isAdopted(ensemble, live)
          ? Optional.empty()
          : Optional.of(
              Blocker.of(
                  Reason.NAME_CONFLICT,
                  objectName
                      + " already exists and is not managed by Quorate; rename that object or this ZookeeperCluster"));
    }
    if (live.controllerUid().get().equals(owner.uid())) {
      return Optional.empty();
    }
    String controllerName = live.controllerName().orElse("");
    return Optional.of(
        live.managed() && controllerName.equals(owner.name())
            ? Blocker.of(
                Reason.CREATING_ENSEMBLE,
                objectName
                    + " still belongs to a deleted ZookeeperCluster of the same"
                    + " name; waiting for Kubernetes to delete it")
            : Blocker.of(
                Reason.NAME_CONFLICT,
                "%s is already owned by %s; use a different name for one of the two"
                    .formatted(objectName, controllerName)));
  }
}
