package dev.quorate.ensemble.reconcile;

import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.ensemble.validation.context.SpecWarning;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Warns when a node autoscaler could delete the nodes that hold the voters' data. The operator may
 * not read PersistentVolumes or StorageClasses, so it relies on the provisioner that each PVC
 * names. An unknown fact counts as unsafe (invariant I2), so any provisioner that is not known to
 * create network storage is assumed to create local volumes.
 *
 * @param pvcs the PVCs of the voters
 */
record LocalVolumeWarnings(Ensemble ensemble, List<PersistentVolumeClaim> pvcs) {
  private static final String DO_NOT_DISRUPT = "karpenter.sh/do-not-disrupt";

  private static final Pattern LOCAL_PROVISIONERS =
      Pattern.compile("(?i).*(local|host-?path|lvm|directpv|zfs\\.csi\\.openebs).*");

  private static final Pattern NETWORK_PROVISIONERS =
      Pattern.compile(
          String.join(
              "|",
              "(ebs|efs)\\.csi\\.(aws|eks\\.amazonaws)\\.com",
              "(pd|filestore)\\.csi\\.storage\\.gke\\.io",
              "(disk|file)\\.csi\\.azure\\.com",
              "kubernetes\\.io/(aws-ebs|gce-pd|azure-disk|azure-file|cinder|vsphere-volume)",
              "cinder\\.csi\\.openstack\\.org",
              "csi\\.vsphere\\.vmware\\.com",
              "dobs\\.csi\\.digitalocean\\.com",
              "csi\\.hetzner\\.cloud",
              "blockvolume\\.csi\\.oraclecloud\\.com",
              "diskplugin\\.csi\\.alibabacloud\\.com",
              "csi\\.trident\\.netapp\\.io",
              "nfs\\.csi\\.k8s\\.io"));

  /** Without pods, neither the PDB nor a pod annotation protects a node. */
  Optional<SpecWarning> forStoppedEnsemble() {
    var atRisk = pvcsAtRisk().toList();
    if (atRisk.isEmpty()) {
      return Optional.empty();
    }
    var local = atRisk.stream().filter(LocalVolumeWarnings::isLocal).findFirst();
    var example = local.orElse(atRisk.getFirst());
    return Optional.of(
        new SpecWarning(
            Reason.SPEC_WARNING,
            "spec.stopped",
            ("PVC %s %s a local volume (%s). Node autoscalers delete nodes without pods, and with"
                    + " them every copy of the data on local volumes. Keep a backup, and protect the nodes: %s")
                .formatted(
                    example.getMetadata().getName(),
                    local.isPresent() ? "uses" : "may use",
                    provisioner(example).map("provisioner "::concat).orElse("no provisioner"),
                    ShellLine.format(
                        "kubectl annotate node %s cluster-autoscaler.kubernetes.io/scale-down-disabled=true %s=true",
                        nodes(atRisk), DO_NOT_DISRUPT))));
  }

  /** Karpenter ignores the node affinity of a local volume when it plans to move a pod. */
  Optional<SpecWarning> forRunningEnsemble(List<Pod> pods) {
    if (!selectsKarpenterNodes() || pvcsAtRisk().noneMatch(LocalVolumeWarnings::isLocal)) {
      return Optional.empty();
    }
    var movable =
        pods.stream()
            .filter(pod -> annotation(pod, DO_NOT_DISRUPT).filter("true"::equals).isEmpty())
            .map(pod -> pod.getMetadata().getName())
            .toList();
    return movable.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new SpecWarning(
                Reason.SPEC_WARNING,
                "spec.pod.annotations",
                ("members use local volumes on Karpenter's nodes, and Karpenter can delete such a node"
                        + " with its data. Add %s: \"true\" here (a rolling restart), or protect the running pods: %s")
                    .formatted(
                        DO_NOT_DISRUPT,
                        ShellLine.format(
                            "kubectl annotate pod -n %s %s %s=true",
                            ensemble.names().namespace(), movable, DO_NOT_DISRUPT))));
  }

  private Stream<PersistentVolumeClaim> pvcsAtRisk() {
    return pvcs.stream()
        .filter(pvc -> !SpecValues.orDefault(pvc.getSpec().getVolumeName(), "").isEmpty())
        .filter(pvc -> provisioner(pvc).filter(NETWORK_PROVISIONERS.asMatchPredicate()).isEmpty());
  }

  /** A PVC that is bound to a static volume names no provisioner, only its StorageClass. */
  private static boolean isLocal(PersistentVolumeClaim pvc) {
    return provisioner(pvc)
        .or(() -> Optional.ofNullable(pvc.getSpec().getStorageClassName()))
        .filter(LOCAL_PROVISIONERS.asMatchPredicate())
        .isPresent();
  }

  private static Optional<String> provisioner(PersistentVolumeClaim pvc) {
    return annotation(pvc, "volume.kubernetes.io/storage-provisioner")
        .or(() -> annotation(pvc, "volume.beta.kubernetes.io/storage-provisioner"));
  }

  /**
   * The scheduler records the node only on PVCs whose provisioning waited for the pod to be
   * scheduled.
   */
  private static List<String> nodes(List<PersistentVolumeClaim> pvcs) {
    return pvcs.stream()
        .map(pvc -> annotation(pvc, "volume.kubernetes.io/selected-node").orElse("NODE"))
        .distinct()
        .toList();
  }

  private boolean selectsKarpenterNodes() {
    var required =
        Optional.ofNullable(ensemble.pod().spec().affinity())
            .map(Affinity::getNodeAffinity)
            .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
            .stream()
            .flatMap(selector -> SpecValues.listOrEmpty(selector.getNodeSelectorTerms()).stream())
            .flatMap(term -> SpecValues.listOrEmpty(term.getMatchExpressions()).stream())
            .filter(requirement -> !"DoesNotExist".equals(requirement.getOperator()))
            .map(NodeSelectorRequirement::getKey);
    return Stream.concat(ensemble.pod().spec().nodeSelector().keySet().stream(), required)
        .anyMatch(key -> key != null && key.startsWith("karpenter."));
  }

  private static Optional<String> annotation(HasMetadata object, String key) {
    return Optional.ofNullable(
        SpecValues.sortedMapOrEmpty(object.getMetadata().getAnnotations()).get(key));
  }
}
