package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.RestartMarkers;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the restart and replace requests that the user made through annotations on a member's pod.
 * An annotation that is also in the StatefulSet's pod template is ignored, because every new pod
 * would inherit it and members would be replaced endlessly. A replace request also counts if it was
 * made on an earlier pod, for example one that a node drain has evicted.
 */
final class UserRequestReader {
  private static final String YES = "true";
  private static final String NO = "false";

  private UserRequestReader() {}

  /**
   * @param replaceRequestPodUid UID of the pod on which the replacement was requested, as recorded
   *     on the PVC
   */
  static PodFacts.UserRequests read(
      Pod pod, Optional<StatefulSet> statefulSet, Optional<String> replaceRequestPodUid) {
    var podAnnotations = NullSafe.annotations(pod.getMetadata());
    var template = statefulSet.map(set -> set.getSpec().getTemplate());
    var templateAnnotations =
        template.map(PodTemplateSpec::getMetadata).map(NullSafe::annotations).orElse(Map.of());
    boolean isFromEarlierPod =
        replaceRequestPodUid.filter(uid -> !uid.equals(pod.getMetadata().getUid())).isPresent();
    return new PodFacts.UserRequests(
        isRequested(Labels.REPLACE, podAnnotations, templateAnnotations)
            || (isFromEarlierPod && !NO.equals(podAnnotations.get(Labels.REPLACE))),
        isRequested(Labels.RESTART, podAnnotations, templateAnnotations)
            || (template.isPresent() && RestartMarkers.isRestartRequested(template.get(), pod)));
  }

  private static boolean isRequested(
      String key, Map<String, String> podAnnotations, Map<String, String> templateAnnotations) {
    return YES.equals(podAnnotations.get(key)) && !YES.equals(templateAnnotations.get(key));
  }
}
