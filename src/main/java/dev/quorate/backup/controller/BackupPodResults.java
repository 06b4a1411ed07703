package dev.quorate.backup.controller;

import dev.quorate.backup.job.BackupResult;
import dev.quorate.ensemble.observe.JobPodStatus;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;

/**
 * Reads the result of a backup pod from its termination message or, if that has no result, from its
 * exit code.
 */
final class BackupPodResults {
  private BackupPodResults() {}

  /**
   * Returns empty while the pod runs, and also if it was interrupted, because another pod can then
   * retry.
   */
  static Optional<BackupResult> read(Pod pod) {
    return reportedResult(pod)
        .or(() -> wasInterrupted(pod) ? Optional.empty() : failureFromExitCode(pod));
  }

  private static Optional<BackupResult> reportedResult(Pod pod) {
    return JobPodStatus.result(pod, BackupResult.class)
        .filter(result -> result.manifest() != null || result.failure() != null);
  }

  private static String terminationMessage(ContainerStateTerminated terminated) {
    return Optional.ofNullable(terminated.getMessage()).orElse("").strip();
  }

  /**
   * Returns whether the pod was deleted, evicted or rejected by its node before it reported a
   * result. A pod that exceeded its own limits does not count, because Kubernetes does not mark it
   * as a DisruptionTarget.
   */
  static boolean wasInterrupted(Pod pod) {
    return JobPodStatus.termination(pod).isPresent()
        && reportedResult(pod).isEmpty()
        && (pod.isMarkedForDeletion()
            || OwnedPods.hasCondition(pod, "DisruptionTarget", "True")
            || wasRejectedByKubelet(pod));
  }

  private static boolean wasRejectedByKubelet(Pod pod) {
    return pod.getStatus().getContainerStatuses().isEmpty()
        && !"DeadlineExceeded".equals(pod.getStatus().getReason());
  }

  private static Optional<BackupResult> failureFromExitCode(Pod pod) {
    return JobPodStatus.termination(pod)
        .map(terminated ->
            BackupResult.failed(
                List.of(),
                "pod %s exited with code %d (%s) %s"
                    .formatted(
                        OwnedPods.name(pod),
                        terminated.getExitCode(),
                        Optional.ofNullable(terminated.getReason()).orElse("no reason"),
                        terminationMessage(terminated))
                    .strip()));
  }
}
