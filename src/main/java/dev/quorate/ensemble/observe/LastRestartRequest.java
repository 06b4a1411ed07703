package dev.quorate.ensemble.observe;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds the value of the {@code restart-at} annotation that all members have been restarted for. It
 * applies when the resource has no such annotation, so that removing the annotation withdraws an
 * unfinished restart, and does not start a new one.
 */
public final class LastRestartRequest {
  private LastRestartRequest() {}

  /** The oldest pod has the previous value until a rolling restart is complete. */
  public static Optional<String> of(ResourceNames names, LiveObjects objects) {
    var template =
        objects
            .get(StatefulSet.class, names.votersStatefulSet())
            .map(set -> set.getSpec().getTemplate().getMetadata())
            .map(NullSafe::annotations)
            .orElse(Map.of());
    var applied =
        objects
            .all(Pod.class)
            .map(Pod::getMetadata)
            .filter(pod -> NullSafe.labels(pod).containsKey(Labels.ROLE))
            .min(Comparator.comparing(ObjectMeta::getCreationTimestamp))
            .map(NullSafe::annotations)
            .filter(pod -> !Objects.equals(pod.get(Labels.REVISION), template.get(Labels.REVISION)))
            .orElse(template);
    return Optional.ofNullable(applied.get(Labels.RESTART_AT));
  }
}
