package dev.quorate.ensemble.desired;

import dev.quorate.ensemble.desired.object.ObjectMetadata;
import dev.quorate.ensemble.desired.pod.JoinQueueTemplate;
import dev.quorate.ensemble.desired.pod.MemberVolumes;
import dev.quorate.ensemble.desired.pod.RevisionedPodTemplate;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.StorageSettings;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;

/**
 * Builds the StatefulSet of the voters or the observers. It creates all pods in parallel, because
 * no member becomes ready alone. It uses the {@code OnDelete} strategy, because the operator
 * decides which member restarts next.
 */
final class MembersStatefulSet {
  private MembersStatefulSet() {}

  static StatefulSet of(
      Ensemble ensemble, Role role, Topology topology, RevisionedPodTemplate pods) {
    var numbering = ensemble.names().serverIdMapping();
    boolean hasWaitingPods =
        topology.data().memberRecords().joinQueue().waitingPods().keySet().stream()
            .anyMatch(
                id -> id.role() == role && numbering.isWithinReplicas(id, topology.replicas(role)));
    return new StatefulSetBuilder()
        .withMetadata(ObjectMetadata.of(ensemble, ensemble.names().statefulSet(role)))
        .withNewSpec()
        .withServiceName(ensemble.names().membersService())
        .withReplicas(topology.replicas(role))
        .withPodManagementPolicy("Parallel")
        .withNewUpdateStrategy()
        .withType("OnDelete")
        .endUpdateStrategy()
        .withRevisionHistoryLimit(3)
        .withPersistentVolumeClaimRetentionPolicy(retention(ensemble.storage()))
        .withNewSelector()
        .withMatchLabels(Labels.roleSelector(ensemble.names().cluster(), role))
        .endSelector()
        .withTemplate(hasWaitingPods ? JoinQueueTemplate.applyTo(pods.template()) : pods.template())
        .withVolumeClaimTemplates(MemberVolumes.pvcTemplates(ensemble, role))
        .endSpec()
        .build();
  }

  /**
   * Scaling never deletes a PVC: a member without a pod may still be in the ensemble, and
   * Kubernetes cannot know that. The operator itself deletes the PVCs of removed members (invariant
   * I10). Neither does deleting the StatefulSet, because {@code whenDeleted} is about the resource.
   */
  private static StatefulSetPersistentVolumeClaimRetentionPolicy retention(
      StorageSettings storageSettings) {
    return switch (storageSettings) {
      case StorageSettings.Persistent _ ->
          new StatefulSetPersistentVolumeClaimRetentionPolicy("Retain", "Retain");
      case StorageSettings.Ephemeral _ -> null;
    };
  }
}
