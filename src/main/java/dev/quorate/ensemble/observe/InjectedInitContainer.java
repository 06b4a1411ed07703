package dev.quorate.ensemble.observe;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.JoinQueue;
import dev.quorate.model.quorum.Revision;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds an init container that is not from the pod template and has work to do. A backup tool
 * copies the volume's files while its init container runs, and a new pod would not have that
 * container.
 */
final class InjectedInitContainer {
  /** Velero's container also counts before it has started, for example while a volume attaches. */
  private static final String VELERO = "restore-wait";

  private InjectedInitContainer() {}

  static Optional<String> findUnfinished(Pod pod, Optional<StatefulSet> statefulSet) {
    return Stream.ofNullable(pod.getSpec())
        .flatMap(spec -> spec.getInitContainers().stream())
        .filter(container -> !PodReadinessIssueFinder.isSidecar(container))
        .map(Container::getName)
        .filter(name -> isUnfinished(name, pod) && !isFromTemplate(name, pod, statefulSet))
        .findFirst();
  }

  private static boolean isUnfinished(String name, Pod pod) {
    var state =
        Stream.ofNullable(pod.getStatus())
            .flatMap(status -> status.getInitContainerStatuses().stream())
            .filter(container -> container.getName().equals(name))
            .flatMap(container -> Stream.ofNullable(container.getState()))
            .findFirst();
    return name.equals(VELERO)
        ? state.map(ContainerState::getTerminated).isEmpty()
        : state.map(ContainerState::getRunning).isPresent();
  }

  /** The pod's annotations cover containers that have since been removed from the template. */
  private static boolean isFromTemplate(String name, Pod pod, Optional<StatefulSet> statefulSet) {
    var annotations = NullSafe.annotations(pod.getMetadata());
    return name.equals(ResourceKeys.VOLUMES_CONTAINER)
        || name.equals(ResourceKeys.RESTORE_CONTAINER)
        || name.equals(JoinQueue.CONTAINER)
        || List.of(annotations.getOrDefault(Labels.INIT_CONTAINERS, "").split(",")).contains(name)
        || Revision.parse(annotations.getOrDefault(Labels.REVISION, "")).isEdited()
        || statefulSet.stream()
            .flatMap(set -> set.getSpec().getTemplate().getSpec().getInitContainers().stream())
            .anyMatch(container -> container.getName().equals(name));
  }
}
