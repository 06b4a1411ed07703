package dev.quorate.model.job;

import io.fabric8.kubernetes.api.model.LocalObjectReference;
import java.util.List;
import java.util.stream.Stream;

/**
 * The container image of the pods that take and restore backups.
 *
 * @param name the image reference; an empty string if it is not known
 * @param pullSecrets the names of the image pull Secrets of the operator's own pod. A pod in a
 *     different namespace needs Secrets with these names in its namespace
 */
public record JobImage(String name, List<String> pullSecrets) {
  public static final JobImage UNKNOWN = new JobImage("", List.of());

  public JobImage {
    pullSecrets = List.copyOf(pullSecrets);
  }

  public boolean isKnown() {
    return !name.isEmpty();
  }

  /** Returns the pull Secrets for a pod that runs this image in addition to other images. */
  public List<LocalObjectReference> mergePullSecrets(List<LocalObjectReference> existing) {
    return Stream.concat(existing.stream(), pullSecrets.stream().map(LocalObjectReference::new))
        .distinct()
        .toList();
  }
}
