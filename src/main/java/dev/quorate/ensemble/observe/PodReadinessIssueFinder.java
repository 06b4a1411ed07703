package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.PodReadinessIssue;
import dev.quorate.model.kubernetes.ResourceKeys;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what a member's pod is waiting for, other than the ZooKeeper container. In order of
 * priority, this is an init container that has to finish or start first, another unready container,
 * an unready pod condition, or the most recently restarted container.
 */
record PodReadinessIssueFinder(PodStatus status, Set<String> sidecars) {

  static Optional<PodReadinessIssue> find(Pod pod) {
    return Optional.ofNullable(pod.getStatus())
        .flatMap(status -> new PodReadinessIssueFinder(status, sidecars(pod)).findFirstIssue());
  }

  private static Set<String> sidecars(Pod pod) {
    return Optional.ofNullable(pod.getSpec()).stream()
        .flatMap(spec -> spec.getInitContainers().stream())
        .filter(PodReadinessIssueFinder::isSidecar)
        .map(Container::getName)
        .collect(Collectors.toSet());
  }

  /**
   * Whether an init container is a native sidecar, which keeps running next to the other
   * containers.
   */
  static boolean isSidecar(Container initContainer) {
    return "Always".equals(initContainer.getRestartPolicy());
  }

  private Optional<PodReadinessIssue> findFirstIssue() {
    return unfinishedInitContainer()
        .or(() ->
            otherContainers().filter(c -> !isReady(c)).findFirst().map(c -> toIssue(c, false)))
        .or(this::notReadyCondition)
        .or(this::lastRestartedContainer);
  }

  private Optional<PodReadinessIssue> unfinishedInitContainer() {
    return hasServerStarted()
        ? Optional.empty()
        : status.getInitContainerStatuses().stream()
            .filter(c -> !isDone(c))
            .findFirst()
            .map(c -> toIssue(c, true));
  }

  private boolean hasServerStarted() {
    return status.getContainerStatuses().stream()
        .filter(c -> ResourceKeys.SERVER_CONTAINER.equals(c.getName()))
        .anyMatch(c ->
            c.getState() != null
                && (c.getState().getRunning() != null || c.getState().getTerminated() != null));
  }

  private boolean isDone(ContainerStatus initContainer) {
    var state = initContainer.getState();
    return state != null
        && (sidecars.contains(initContainer.getName())
            ? state.getRunning() != null && Boolean.TRUE.equals(initContainer.getStarted())
            : state.getTerminated() != null
                && Integer.valueOf(0).equals(state.getTerminated().getExitCode()));
  }

  private Stream<ContainerStatus> otherContainers() {
    return Stream.concat(
        status.getInitContainerStatuses().stream().filter(c -> sidecars.contains(c.getName())),
        status.getContainerStatuses().stream()
            .filter(c -> !ResourceKeys.SERVER_CONTAINER.equals(c.getName())));
  }

  private static boolean isReady(ContainerStatus container) {
    return Boolean.TRUE.equals(container.getReady());
  }

  private Optional<PodReadinessIssue> notReadyCondition() {
    boolean allReady =
        status.getContainerStatuses().stream().allMatch(PodReadinessIssueFinder::isReady);
    return status.getConditions().stream()
        .filter(c -> allReady && "Ready".equals(c.getType()) && !"True".equals(c.getStatus()))
        .findFirst()
        .map(c ->
            new PodReadinessIssue.NotReadyCondition(
                NullSafe.text(c.getReason()), NullSafe.text(c.getMessage())));
  }

  private Optional<PodReadinessIssue> lastRestartedContainer() {
    return otherContainers()
        .map(c -> toIssue(c, false))
        .filter(c -> c.lastExit().isPresent() && c.runningSince().isPresent())
        .max(Comparator.comparing(c -> c.runningSince().orElse(Instant.MIN)))
        .map(c -> c);
  }

  private static PodReadinessIssue.OtherContainer toIssue(
      ContainerStatus container, boolean startsBeforeServer) {
    return new PodReadinessIssue.OtherContainer(
        container.getName(),
        startsBeforeServer,
        isReady(container),
        PodReader.state(container),
        PodReader.lastExit(container),
        PodReader.restarts(container),
        PodReader.runningSince(container));
  }
}
