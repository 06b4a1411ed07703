package dev.quorate.backup.controller;

import dev.quorate.ensemble.desired.pod.BackupPvcAffinity;
import dev.quorate.model.Labels;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Places pods that share a backup PVC on the same node. A volume without the ReadWriteMany access
 * mode attaches to only one node at a time, so a pod on a different node would wait indefinitely.
 */
record BackupPvcPlacement(KubernetesClient client) {
  private static final String READ_WRITE_MANY = "ReadWriteMany";
  private static final String READ_WRITE_ONCE_POD = "ReadWriteOncePod";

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
    boolean hasNode =
        pvcUsers.all().stream().anyMatch(user -> user.getSpec().getNodeName() != null);
    return hasNode ? withoutNodeAffinity(placed) : placed;
  }

  /** Only one node is possible, and an affinity that excludes it would stop every job. */
  private static Pod withoutNodeAffinity(Pod pod) {
    return pod.edit()
        .editSpec()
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
        .filter(user -> findPvcName(user).filter(pvc::equals).isPresent())
        .filter(user -> !OwnedPods.hasTerminated(user))
        .toList();
  }
}
