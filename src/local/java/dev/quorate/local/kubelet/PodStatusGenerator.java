package dev.quorate.local.kubelet;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Computes the status that the local kubelet reports for a pod from the statuses of its containers.
 *
 * @param restartPolicy Always, OnFailure or Never
 * @param terminating whether the pod is being deleted, in which case terminated containers are not
 *     restarted
 * @param evictionMessage why the kubelet has evicted the pod, or null if it has not
 */
record PodStatusGenerator(
    List<ContainerStatus> initContainers,
    List<ContainerStatus> containers,
    String restartPolicy,
    boolean terminating,
    String evictionMessage,
    String podIp,
    Instant startedAt) {
  private static final Set<String> KUBELET_CONDITIONS =
      Set.of(
          "PodScheduled", "PodReadyToStartContainers", "Initialized", "ContainersReady", "Ready");

  /**
   * Returns the current status. Unchanged conditions keep their transition times, and conditions of
   * other components are preserved.
   */
  PodStatus generate(List<PodCondition> before, Instant now) {
    return new PodStatusBuilder()
        .withPhase(computePhase())
        .withReason(isEvicted() ? "Evicted" : null)
        .withMessage(isEvicted() ? evictionMessage : null)
        .withConditions(computeConditions(before, now))
        .withHostIP("127.0.0.1")
        .withPodIP(podIp)
        .addNewPodIP(podIp)
        .withStartTime(LocalContainerState.formatTime(startedAt))
        .withInitContainerStatuses(initContainers)
        .withContainerStatuses(containers)
        .build();
  }

  private boolean isEvicted() {
    return evictionMessage != null
        && containers.stream().allMatch(c -> c.getState().getRunning() == null);
  }

  private String computePhase() {
    return isEvicted() ? "Failed" : phaseOfContainers();
  }

  private String phaseOfContainers() {
    if (!isInitialized()) {
      return initContainers.stream().anyMatch(PodStatusGenerator::hasFailed) && !mayRestart(true)
          ? "Failed"
          : "Pending";
    }
    boolean failed = !containers.stream().allMatch(PodStatusGenerator::hasSucceeded);
    var finalPhase = failed ? "Failed" : "Succeeded";
    if (terminating) {
      return containers.stream().anyMatch(c -> c.getState().getRunning() != null)
          ? "Running"
          : finalPhase;
    }
    if (containers.stream().anyMatch(PodStatusGenerator::hasNeverRun)) {
      return "Pending";
    }
    boolean unfinished = containers.stream().anyMatch(c -> c.getState().getTerminated() == null);
    return unfinished || mayRestart(failed) ? "Running" : finalPhase;
  }

  private boolean mayRestart(boolean failed) {
    return restartPolicy.equals("Always") || (failed && restartPolicy.equals("OnFailure"));
  }

  /** Returns whether the container is waiting and has never run. */
  private static boolean hasNeverRun(ContainerStatus container) {
    return container.getState().getWaiting() != null
        && (container.getLastState() == null || container.getLastState().getTerminated() == null);
  }

  private static boolean hasFailed(ContainerStatus container) {
    var terminated = container.getState().getTerminated();
    return terminated != null && terminated.getExitCode() != 0;
  }

  private static boolean hasSucceeded(ContainerStatus container) {
    return container.getState().getTerminated() != null && !hasFailed(container);
  }

  private boolean isInitialized() {
    return initContainers.stream().allMatch(PodStatusGenerator::hasSucceeded);
  }

  private List<PodCondition> computeConditions(List<PodCondition> before, Instant now) {
    var unready =
        containers.stream().filter(c -> !c.getReady()).map(ContainerStatus::getName).toList();
    var incomplete =
        initContainers.stream()
            .filter(c -> c.getState().getTerminated() == null || hasFailed(c))
            .map(ContainerStatus::getName)
            .toList();
    var notReadyReason =
        computePhase().equals("Succeeded")
            ? "PodCompleted"
            : computePhase().equals("Failed") ? "PodFailed" : "ContainersNotReady";
    List<PodCondition> all = new ArrayList<>();
    all.add(buildCondition("PodReadyToStartContainers", List.of(), null, null));
    all.add(
        buildCondition(
            "Initialized", incomplete, "ContainersNotInitialized", "containers with incomplete"));
    all.add(buildCondition("Ready", unready, notReadyReason, "containers with unready"));
    all.add(buildCondition("ContainersReady", unready, notReadyReason, "containers with unready"));
    all.add(buildCondition("PodScheduled", List.of(), null, null));
    all.replaceAll(c -> withTransitionTime(c, before, now));
    before.stream().filter(c -> !KUBELET_CONDITIONS.contains(c.getType())).forEach(all::add);
    return all;
  }

  private static PodCondition buildCondition(
      String type, List<String> blockingContainers, String reason, String message) {
    boolean isTrue = blockingContainers.isEmpty();
    return new PodConditionBuilder()
        .withType(type)
        .withStatus(isTrue ? "True" : "False")
        .withReason(isTrue ? null : reason)
        .withMessage(
            isTrue ? null : message + " status: [" + String.join(" ", blockingContainers) + "]")
        .build();
  }

  private static PodCondition withTransitionTime(
      PodCondition condition, List<PodCondition> before, Instant time) {
    var previousTime =
        before.stream()
            .filter(c -> c.getType().equals(condition.getType()))
            .filter(c -> c.getStatus().equals(condition.getStatus()))
            .map(PodCondition::getLastTransitionTime)
            .findFirst();
    condition.setLastTransitionTime(
        previousTime.orElseGet(() -> LocalContainerState.formatTime(time)));
    return condition;
  }
}
