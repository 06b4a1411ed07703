package dev.quorate.backup.controller;

import dev.quorate.ensemble.desired.pod.BackupPvcAffinity;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Places pods that share a backup PVC on the same node. A volume without the ReadWriteMany access
 * mode attaches to only one node at a time, so a pod on a different node would wait indefinitely.
 */
record BackupPvcPlacement(KubernetesClient client) {
  private static final String READ_WRITE_MANY = "ReadWriteMany";
  private static final String READ_WRITE_ONCE_POD = "ReadWriteOncePod";

  /** The prefix of the taints for which the API server adds tolerations itself. */
  private static final String NODE_CONDITION = "node.kubernetes.io/";

  /** Returns the name of the pod's backup PVC if only one pod can use it at a time. */
  Optional<String> findExclusivePvc(Pod pod) {
    return findPvcName(pod)
        .filter(pvc -> accessModes(pod, pvc).equals(List.of(READ_WRITE_ONCE_POD)));
  }

  /**
   * Returns the pod with a required affinity to the other users of the PVC, if the access mode
   * needs it. If their node is lost, the affinity stays a preference, because some volumes can move
   * to another node.
   */
  Pod withPlacement(Pod pod, Instant now) {
    var pvc = findPvcName(pod);
    if (pvc.isEmpty() || accessModes(pod, pvc.get()).contains(READ_WRITE_MANY)) {
      return pod;
    }
    var pvcUsers = new OwnedPods(listPodsUsing(pod, pvc.get()), now);
    boolean isNodeLost =
        pvcUsers.all().stream()
            .anyMatch(user -> user.isMarkedForDeletion() || pvcUsers.isOnUnreachableNode(user));
    var member =
        pvcUsers.all().stream()
            .filter(user -> !hasLabel(user, Labels.BACKUP_CLAIM) && hasLabel(user, Labels.POD_NAME))
            .map(user -> Map.of(Labels.POD_NAME, OwnedPods.name(user)))
            .findFirst();
    if (isNodeLost) {
      return pod;
    }
    var placed =
        BackupPvcAffinity.withRequiredAffinity(
            pod, member.orElseGet(() -> BackupPvcAffinity.label(pvc.get())));
    return pvcUsers.all().stream()
        .map(Pod::getSpec)
        .filter(user -> user.getNodeName() != null)
        .findFirst()
        .map(user -> allowNodeOf(user, placed))
        .orElse(placed);
  }

  /** Only one node is possible, and settings that exclude it would stop every job. */
  private static Pod allowNodeOf(PodSpec user, Pod pod) {
    var sharedSelector = new TreeMap<>(pod.getSpec().getNodeSelector());
    sharedSelector.entrySet().retainAll(user.getNodeSelector().entrySet());
    var missingTolerations =
        user.getTolerations().stream()
            .filter(toleration -> !pod.getSpec().getTolerations().contains(toleration))
            .filter(toleration -> !String.valueOf(toleration.getKey()).startsWith(NODE_CONDITION))
            .toList();
    return pod.edit()
        .editSpec()
        .withNodeSelector(sharedSelector)
        .addAllToTolerations(missingTolerations)
        .editAffinity()
        .withNodeAffinity(null)
        .endAffinity()
        .endSpec()
        .build();
  }

  private static boolean hasLabel(Pod pod, String label) {
    var labels = pod.getMetadata().getLabels();
    return labels != null && labels.containsKey(label);
  }

  private static Optional<String> findPvcName(Pod pod) {
    return BackupPvcAffinity.findPvcName(pod.getSpec().getVolumes());
  }

  /**
   * Returns the access modes of the bound volume, or else the requested modes. The PVC may not
   * exist yet.
   */
  private List<String> accessModes(Pod pod, String pvc) {
    return find(pod.getMetadata().getNamespace(), pvc)
        .map(BackupPvcPlacement::accessModes)
        .orElse(List.of(READ_WRITE_MANY));
  }

  private static List<String> accessModes(PersistentVolumeClaim pvc) {
    var status = pvc.getStatus();
    boolean isBound = status != null && !status.getAccessModes().isEmpty();
    return isBound ? status.getAccessModes() : pvc.getSpec().getAccessModes();
  }

  /** The operator may list PVCs, but not get them. */
  Optional<PersistentVolumeClaim> find(String namespace, String name) {
    return client
        .persistentVolumeClaims()
        .inNamespace(namespace)
        .withField("metadata.name", name)
        .list()
        .getItems()
        .stream()
        .findFirst();
  }

  private List<Pod> listPodsUsing(Pod pod, String pvc) {
    return client.pods().inNamespace(pod.getMetadata().getNamespace()).list().getItems().stream()
        .filter(user -> mounts(user, pvc) && !OwnedPods.hasTerminated(user))
        .toList();
  }

  /** A member that has restored a backup also has its own PVCs. */
  private static boolean mounts(Pod pod, String pvc) {
    return pod.getSpec().getVolumes().stream()
        .map(Volume::getPersistentVolumeClaim)
        .anyMatch(claim -> claim != null && pvc.equals(claim.getClaimName()));
  }
}
