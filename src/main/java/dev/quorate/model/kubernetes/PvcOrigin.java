package dev.quorate.model.kubernetes;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Optional;

/**
 * Which resource's StatefulSet has created a PVC, and from which volumeClaimTemplate. The PVC gets
 * this from its template, as the annotation {@link Labels#CREATED_FOR}. A PVC that a backup tool
 * restores names the UID of an earlier resource.
 *
 * @param clusterUid the UID of the {@code ZookeeperCluster}
 * @param template a fingerprint of the template's StorageClass, size and other settings
 */
public record PvcOrigin(String clusterUid, String template) {
  /** Reads the annotation of a PVC or a template. */
  public static Optional<PvcOrigin> of(PersistentVolumeClaim pvc) {
    return Optional.ofNullable(pvc.getMetadata().getAnnotations().get(Labels.CREATED_FOR))
        .map(value -> value.split(" ", -1))
        .filter(parts -> parts.length == 2)
        .map(parts -> new PvcOrigin(parts[0], parts[1]));
  }

  /** Returns the value of the annotation. */
  public String toAnnotationValue() {
    return clusterUid + " " + template;
  }
}
