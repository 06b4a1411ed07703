package dev.quorate.model.kubernetes;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The annotations and variables that {@code kubectl rollout restart} and Stakater's Reloader add to
 * a pod template in order to restart its pods.
 */
public final class RestartMarkers {
  private static final List<String> ANNOTATIONS =
      List.of(Labels.RESTARTED_AT, "reloader.stakater.com/last-reloaded-from");
  private static final String VARIABLE_PREFIX = "STAKATER_";

  private RestartMarkers() {}

  /** Whether a restart was requested in the template after the pod was created. */
  public static boolean isRestartRequested(PodTemplateSpec template, Pod pod) {
    return !of(pod.getMetadata(), pod.getSpec())
        .containsAll(of(template.getMetadata(), template.getSpec()));
  }

  public static boolean isMarker(EnvVar variable) {
    return variable.getName().startsWith(VARIABLE_PREFIX);
  }

  /** Whether a key of a field set stands for a marker. */
  static boolean isMarkerField(String key) {
    return key.startsWith("k:{\"name\":\"" + VARIABLE_PREFIX)
        || ANNOTATIONS.stream().anyMatch(annotation -> key.equals("f:" + annotation));
  }

  private static Set<String> of(ObjectMeta metadata, PodSpec spec) {
    var annotations =
        Stream.ofNullable(metadata)
            .flatMap(meta -> Stream.ofNullable(meta.getAnnotations()))
            .flatMap(all -> all.entrySet().stream())
            .filter(annotation -> ANNOTATIONS.contains(annotation.getKey()))
            .map(Map.Entry::toString);
    var variables =
        Stream.ofNullable(spec)
            .flatMap(pod -> pod.getContainers().stream())
            .flatMap(container -> container.getEnv().stream())
            .filter(RestartMarkers::isMarker)
            .map(variable -> variable.getName() + "=" + variable.getValue());
    return Stream.concat(annotations, variables).collect(Collectors.toSet());
  }
}
