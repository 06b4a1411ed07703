package dev.quorate.ensemble.desired.pod;

import dev.quorate.ensemble.desired.object.Fingerprint;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAffinityTermBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the pod affinity that places all pods using the same backup PVC on one node, because most
 * volumes can be attached to only one node at a time. The affinity is only preferred, until it is
 * known that the volume cannot be attached to a second node.
 */
public final class BackupPvcAffinity {
  public static final String HOSTNAME_LABEL = "kubernetes.io/hostname";

  private static final int MAX_LABEL_LENGTH = 63;

  private BackupPvcAffinity() {}

  /** Returns the name of the PVC among a pod's volumes. */
  public static Optional<String> findPvcName(List<Volume> volumes) {
    return volumes.stream()
        .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
        .map(PersistentVolumeClaimVolumeSource::getClaimName)
        .findFirst();
  }

  /** Returns the label that identifies the pods that use the PVC. */
  public static Map<String, String> label(String pvcName) {
    return Map.of(
        Labels.BACKUP_CLAIM,
        pvcName.length() > MAX_LABEL_LENGTH ? Fingerprint.of(pvcName) : pvcName);
  }

  /**
   * Labels a pod as a user of the PVC, and makes it prefer the node of the other users.
   *
   * @param memberPods the names of member pods that may also have the PVC mounted
   */
  public static PodBuilder withPreferredAffinity(
      PodBuilder pod, String pvcName, List<String> memberPods) {
    List<WeightedPodAffinityTerm> terms = new ArrayList<>();
    terms.add(weightedByNode(label(pvcName)));
    memberPods.forEach(name -> terms.add(weightedByNode(Map.of(Labels.POD_NAME, name))));
    return pod.editMetadata()
        .addToLabels(label(pvcName))
        .endMetadata()
        .editSpec()
        .editOrNewAffinity()
        .withNewPodAffinity()
        .withPreferredDuringSchedulingIgnoredDuringExecution(terms)
        .endPodAffinity()
        .endAffinity()
        .endSpec();
  }

  /**
   * Returns a copy of the pod that must run on the same node as other pods. If the pod has these
   * labels itself and is the first, it can run anywhere, because it matches its own term.
   *
   * @param others the labels of the other pods
   */
  public static Pod withRequiredAffinity(Pod pod, Map<String, String> others) {
    return new PodBuilder(pod)
        .editSpec()
        .editOrNewAffinity()
        .editOrNewPodAffinity()
        .withRequiredDuringSchedulingIgnoredDuringExecution(term(others, HOSTNAME_LABEL))
        .endPodAffinity()
        .endAffinity()
        .endSpec()
        .build();
  }

  static WeightedPodAffinityTerm weightedByNode(Map<String, String> labels) {
    return new WeightedPodAffinityTerm(term(labels, HOSTNAME_LABEL), 100);
  }

  /** Returns a term that selects pods with these labels within a topology domain. */
  public static PodAffinityTerm term(Map<String, String> labels, String topologyKey) {
    return new PodAffinityTermBuilder()
        .withTopologyKey(topologyKey)
        .withNewLabelSelector()
        .withMatchLabels(labels)
        .endLabelSelector()
        .build();
  }
}
