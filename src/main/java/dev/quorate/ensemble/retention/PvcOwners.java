package dev.quorate.ensemble.retention;

import dev.quorate.api.RetentionPolicy;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.validation.SpecRetention;
import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.Role;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides who owns the PVCs of one role. With {@code whenDeleted: Delete}, the {@code
 * ZookeeperCluster} does, so that Kubernetes deletes them with it. With {@code Retain}, nothing
 * does. The StatefulSets of earlier releases own their PVCs with {@code Delete}, and give them up.
 *
 * @param snapshot the objects to decide on
 * @param isSpecApplied whether the spec is neither paused nor rejected, so that a change to {@code
 *     Delete} may take effect
 */
record PvcOwners(Role role, Snapshot snapshot, boolean isSpecApplied) {

  /** The resource, and StatefulSets and PVCs of its namespace that include its own. */
  record Snapshot(
      ZookeeperCluster cluster,
      ResourceNames names,
      List<StatefulSet> statefulSets,
      List<PersistentVolumeClaim> pvcs) {

    /** Returns {@code status.deletesPvcsOf}. */
    List<String> recordedRoles() {
      return Optional.ofNullable(cluster.getStatus())
          .map(ZookeeperClusterStatus::deletesPvcsOf)
          .orElse(List.of());
    }
  }

  /** Whether deleting the resource is to delete this role's PVCs. */
  boolean shouldDelete() {
    boolean wasInEffect = snapshot.recordedRoles().contains(role.label()) || mayDeleteNow();
    return SpecRetention.whenDeleted(cluster().getSpec(), role) == RetentionPolicy.DELETE
        && (wasInEffect || (isSpecApplied && controlsMembers()));
  }

  /** Whether deleting the resource or the StatefulSet can delete a PVC of this role. */
  boolean mayDeleteNow() {
    return findDeletingStatefulSet().isPresent() || pvcs().anyMatch(this::isOwned);
  }

  /** Returns the StatefulSet if Kubernetes keeps making it the owner of its PVCs. */
  Optional<StatefulSet> findDeletingStatefulSet() {
    return statefulSet(role)
        .filter(set -> set.getSpec().getPersistentVolumeClaimRetentionPolicy() != null)
        .filter(set ->
            "Delete"
                .equals(set.getSpec().getPersistentVolumeClaimRetentionPolicy().getWhenDeleted()));
  }

  /** Returns the PVCs whose owners differ from {@link #desiredOwners}. */
  List<PersistentVolumeClaim> findOutdatedPvcs() {
    return pvcs().filter(pvc -> !desiredOwners(pvc).equals(owners(pvc))).toList();
  }

  /** Keeps the owners that are neither this resource nor its StatefulSet. */
  List<OwnerReference> desiredOwners(PersistentVolumeClaim pvc) {
    var desired = new ArrayList<>(owners(pvc));
    desired.removeIf(this::isStatefulSet);
    if (!shouldDelete()) {
      desired.removeIf(this::isResource);
    } else if (desired.isEmpty() && controlsMembers()) {
      // A PVC with another owner gets no second one, which would outlive the first. That could keep
      // a part of the data that an earlier resource of this name has asked to delete.
      desired.add(
          new OwnerReferenceBuilder()
              .withApiVersion(cluster().getApiVersion())
              .withKind(cluster().getKind())
              .withName(cluster().getMetadata().getName())
              .withUid(cluster().getMetadata().getUid())
              .build());
    }
    return desired;
  }

  /** A PVC that has lost its labels is still deleted with its owner, so it is included. */
  private Stream<PersistentVolumeClaim> pvcs() {
    var name =
        Pattern.compile(
            "(%s|%s)-%s-\\d+"
                .formatted(
                    MemberMount.DATA.volume(),
                    MemberMount.DATALOG.volume(),
                    Pattern.quote(snapshot.names().statefulSet(role))));
    return snapshot.pvcs().stream()
        .filter(pvc -> name.matcher(pvc.getMetadata().getName()).matches())
        .filter(pvc -> !pvc.isMarkedForDeletion() && (hasClusterLabels(pvc) || isOwned(pvc)));
  }

  /** Until then, the PVCs are those of an earlier resource, or of the source of an adoption. */
  private boolean controlsMembers() {
    return statefulSet(Role.VOTER).filter(set -> set.hasOwnerReferenceFor(cluster())).isPresent();
  }

  /** Includes an orphaned StatefulSet, but not one that is deleted with an earlier resource. */
  private Optional<StatefulSet> statefulSet(Role of) {
    return snapshot.statefulSets().stream()
        .filter(set -> set.getMetadata().getName().equals(snapshot.names().statefulSet(of)))
        .filter(this::hasClusterLabels)
        .filter(set -> owners(set).isEmpty() || set.hasOwnerReferenceFor(cluster()))
        .findFirst();
  }

  private boolean isOwned(PersistentVolumeClaim pvc) {
    return owners(pvc).stream().anyMatch(owner -> isResource(owner) || isStatefulSet(owner));
  }

  private boolean isResource(OwnerReference owner) {
    return owner.getUid().equals(cluster().getMetadata().getUid());
  }

  private boolean isStatefulSet(OwnerReference owner) {
    return statefulSet(role)
        .filter(set -> owner.getUid().equals(set.getMetadata().getUid()))
        .isPresent();
  }

  private boolean hasClusterLabels(HasMetadata object) {
    return SpecValues.sortedMapOrEmpty(object.getMetadata().getLabels())
        .entrySet()
        .containsAll(Labels.clusterSelector(snapshot.names().cluster()).entrySet());
  }

  private static List<OwnerReference> owners(HasMetadata object) {
    return object.getMetadata().getOwnerReferences();
  }

  private ZookeeperCluster cluster() {
    return snapshot.cluster();
  }
}
