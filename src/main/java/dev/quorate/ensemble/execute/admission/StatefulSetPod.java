package dev.quorate.ensemble.execute.admission;

import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds the pod that the StatefulSet controller creates from a StatefulSet. */
final class StatefulSetPod {
  private StatefulSetPod() {}

  /**
   * Two details differ from the controller's pod. The revision label has a placeholder for its
   * hash. The owner reference lacks {@code blockOwnerDeletion}, which OpenShift allows only to
   * users who may update the finalizers of the StatefulSet.
   */
  static Pod of(StatefulSet set, String name) {
    var template = set.getSpec().getTemplate();
    String setName = set.getMetadata().getName();
    return new PodBuilder()
        .withNewMetadata()
        .withNamespace(set.getMetadata().getNamespace())
        .withName(name)
        .withGenerateName(setName + "-")
        .withLabels(template.getMetadata().getLabels())
        .addToLabels(Labels.POD_NAME, name)
        .addToLabels("apps.kubernetes.io/pod-index", name.substring(setName.length() + 1))
        .addToLabels(Labels.CONTROLLER_REVISION_HASH, setName + "-dryrun")
        .withAnnotations(template.getMetadata().getAnnotations())
        .withFinalizers(template.getMetadata().getFinalizers())
        .addNewOwnerReference()
        .withApiVersion(set.getApiVersion())
        .withKind(set.getKind())
        .withName(setName)
        .withUid(set.getMetadata().getUid())
        .withController(true)
        .endOwnerReference()
        .endMetadata()
        .withNewSpecLike(template.getSpec())
        .withHostname(name)
        .withSubdomain(set.getSpec().getServiceName())
        .withVolumes(volumes(set, name))
        .endSpec()
        .build();
  }

  private static List<Volume> volumes(StatefulSet set, String pod) {
    Map<String, Volume> volumes = new LinkedHashMap<>();
    for (var pvc : set.getSpec().getVolumeClaimTemplates()) {
      String name = pvc.getMetadata().getName();
      volumes.put(
          name,
          new VolumeBuilder()
              .withName(name)
              .withNewPersistentVolumeClaim(name + "-" + pod, null)
              .build());
    }
    set.getSpec()
        .getTemplate()
        .getSpec()
        .getVolumes()
        .forEach(volume -> volumes.putIfAbsent(volume.getName(), volume));
    return List.copyOf(volumes.values());
  }
}
