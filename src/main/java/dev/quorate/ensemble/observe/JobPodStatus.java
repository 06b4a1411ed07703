package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.RestoreTrialFacts;
import dev.quorate.model.job.RestoreTrialResult;
import dev.quorate.model.job.TaskJson;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateTerminatedBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the status of a pod that runs one program to completion, such as a backup or a restore
 * trial (a test read of a backup before members are stopped for a restore). Only the job's own
 * container counts, because injected sidecars may keep running.
 */
public final class JobPodStatus {
  /** The containers that run the job, as opposed to injected sidecars. */
  private static final List<String> JOB_CONTAINERS =
      List.of(ResourceKeys.BACKUP_CONTAINER, ResourceKeys.RESTORE_TRIAL_CONTAINER);

  /** The waiting reasons of a normal container start. */
  private static final List<String> STARTUP_REASONS =
      List.of("", "ContainerCreating", "PodInitializing");

  private static final List<String> IMAGE_PULL_ERRORS = List.of("ErrImagePull", "ImagePullBackOff");

  private JobPodStatus() {}

  /**
   * How the job container terminated. A pod that failed without running the container counts as
   * exit code 1.
   */
  public static Optional<ContainerStateTerminated> termination(Pod pod) {
    return jobContainers(pod)
        .flatMap(c -> Stream.ofNullable(c.getState().getTerminated()))
        .findFirst()
        .or(() ->
            pod.getStatus() != null && "Failed".equals(pod.getStatus().getPhase())
                ? Optional.of(
                    new ContainerStateTerminatedBuilder()
                        .withExitCode(1)
                        .withReason(pod.getStatus().getReason())
                        .withMessage(pod.getStatus().getMessage())
                        .build())
                : Optional.empty());
  }

  /**
   * The result that the job wrote as its termination message; empty while the job runs, and if it
   * ended without one.
   */
  public static <T extends Record> Optional<T> result(Pod pod, Class<T> type) {
    try {
      return termination(pod)
          .map(terminated -> NullSafe.text(terminated.getMessage()).strip())
          .filter(message -> message.startsWith("{"))
          .map(message -> TaskJson.read(message, type));
    } catch (IllegalStateException _) {
      return Optional.empty(); // The message is the end of a log, or it was truncated.
    }
  }

  private static Stream<ContainerStatus> jobContainers(Pod pod) {
    return pod.getStatus() == null
        ? Stream.empty()
        : pod.getStatus().getContainerStatuses().stream()
            .filter(c -> JOB_CONTAINERS.contains(c.getName()) && c.getState() != null);
  }

  /**
   * Whether the pod is still running although the job container has terminated. Other containers,
   * such as a service mesh proxy, may never exit.
   */
  public static boolean isRunningAfterJobExit(Pod pod) {
    return jobContainers(pod).anyMatch(c -> c.getState().getTerminated() != null)
        && "Running".equals(pod.getStatus().getPhase());
  }

  /** Whether the job container has exited with code 0. */
  public static boolean hasSucceeded(Pod pod) {
    return termination(pod).filter(termination -> termination.getExitCode() == 0).isPresent();
  }

  /** Whether the job container has started and has not terminated. */
  public static boolean isRunning(Pod pod) {
    return jobContainers(pod).anyMatch(c -> c.getState().getRunning() != null);
  }

  /** Whether the job container is ready, regardless of the other containers. */
  public static boolean isReady(Pod pod) {
    return jobContainers(pod).anyMatch(c -> Boolean.TRUE.equals(c.getReady()));
  }

  /** Whether the job container has been restarted. */
  public static boolean hasRestarted(Pod pod) {
    return jobContainers(pod).anyMatch(c -> c.getRestartCount() != null && c.getRestartCount() > 0);
  }

  /** Why the job container is waiting or the pod is unscheduled, as Kubernetes reports it. */
  public static Optional<String> waitingReason(Pod pod) {
    return jobContainers(pod)
        .flatMap(c -> Stream.ofNullable(c.getState().getWaiting()))
        .map(waiting ->
            formatReason(waiting.getReason(), waiting.getMessage())
                + pullSecretHint(pod, NullSafe.text(waiting.getReason())))
        .findFirst()
        .or(() ->
            Stream.ofNullable(pod.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(condition -> "False".equals(condition.getStatus()))
                .filter(condition -> "PodScheduled".equals(condition.getType()))
                .map(condition -> formatReason(condition.getReason(), condition.getMessage()))
                .findFirst());
  }

  /**
   * Adds a hint to an image pull error, because the pull Secret may exist only in the operator's
   * namespace.
   */
  private static String pullSecretHint(Pod pod, String reason) {
    var names = pod.getSpec().getImagePullSecrets();
    return names.isEmpty() || !IMAGE_PULL_ERRORS.contains(reason)
        ? ""
        : "; if the registry requires a login, namespace %s needs the image pull Secret %s"
            .formatted(
                pod.getMetadata().getNamespace(),
                names.stream()
                    .map(LocalObjectReference::getName)
                    .collect(Collectors.joining(" or ")));
  }

  private static boolean isStarting(Pod pod) {
    return jobContainers(pod)
        .flatMap(c -> Stream.ofNullable(c.getState().getWaiting()))
        .anyMatch(waiting -> STARTUP_REASONS.contains(NullSafe.text(waiting.getReason())));
  }

  private static String formatReason(String reason, String message) {
    return message == null ? reason : reason + ", " + message;
  }

  /** Reads the result of a trial pod, which retries reading a backup until it succeeds. */
  static RestoreTrialFacts toRestoreTrial(Pod pod) {
    return new RestoreTrialFacts(
        NullSafe.text(NullSafe.annotations(pod.getMetadata()).get(Labels.REVISION)),
        hasSucceeded(pod),
        lastFailure(pod).or(() -> waitingReason(pod).filter(_ -> !isStarting(pod))),
        jobContainers(pod).findAny().isPresent(),
        termination(pod)
            .map(termination ->
                RestoreTrialResult.parseSize(NullSafe.text(termination.getMessage())))
            .orElse(OptionalLong.empty()),
        waitingReason(pod).map(_ -> pod.getMetadata().getCreationTimestamp()).map(Instant::parse),
        termination(pod)
            .filter(
                exit -> RestoreTrialResult.reportsAccessRecords(NullSafe.text(exit.getMessage())))
            .isPresent());
  }

  /**
   * The error of the last attempt, which is more informative than the back-off before the next
   * attempt.
   */
  public static Optional<String> lastFailure(Pod pod) {
    return jobContainers(pod)
        .flatMap(c ->
            Stream.of(c.getState(), c.getLastState())
                .flatMap(Stream::ofNullable)
                .flatMap(state -> Stream.ofNullable(state.getTerminated())))
        .findFirst()
        .filter(termination -> termination.getExitCode() != 0)
        .map(termination ->
            NullSafe.text(termination.getMessage()).isBlank()
                ? "exited with code %d (%s)"
                    .formatted(termination.getExitCode(), termination.getReason())
                : termination.getMessage().strip());
  }
}
