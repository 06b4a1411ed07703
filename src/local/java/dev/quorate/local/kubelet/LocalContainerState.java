package dev.quorate.local.kubelet;

import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The state of a container in the local kubelet: waiting, running or terminated. */
sealed interface LocalContainerState {
  /** The container has not started, or is waiting until {@code retryAt} for its next start. */
  record Waiting(String reason, String message, Instant retryAt) implements LocalContainerState {}

  /**
   * The container's process is running. {@code killAt} is null unless the container has been asked
   * to stop.
   */
  record Running(
      PodSandbox.ContainerContext context,
      Process process,
      ContainerProbes probes,
      Instant startedAt,
      Instant killAt)
      implements LocalContainerState {
    boolean isStopping() {
      return killAt != null;
    }
  }

  /**
   * The container's process has exited.
   *
   * @param message the termination message, or null if there is none
   */
  record Terminated(
      int exitCode, String reason, Instant startedAt, Instant finishedAt, String message)
      implements LocalContainerState {}

  /**
   * The process has exited and will be restarted. The kubelet reports the exit as the current state
   * until its next sync of the pod, and only then reports the backoff. A real kubelet needs between
   * one and 15 seconds for that.
   */
  record Exited(Terminated exit, Instant nextSync, Duration backOff)
      implements LocalContainerState {}

  /** Converts the state to its Kubernetes API form. */
  default io.fabric8.kubernetes.api.model.ContainerState toApi() {
    var builder = new ContainerStateBuilder();
    return switch (this) {
      case Waiting w ->
          builder
              .withNewWaiting()
              .withReason(w.reason())
              .withMessage(w.message())
              .endWaiting()
              .build();
      case Running r ->
          builder.withNewRunning().withStartedAt(formatTime(r.startedAt())).endRunning().build();
      case Exited e -> e.exit().toApi();
      case Terminated t ->
          builder
              .withNewTerminated()
              .withExitCode(t.exitCode())
              .withReason(t.reason())
              .withMessage(t.message())
              .withStartedAt(formatTime(t.startedAt()))
              .withFinishedAt(formatTime(t.finishedAt()))
              .endTerminated()
              .build();
    };
  }

  /** Formats a time as a Kubernetes timestamp, in whole seconds. Null stays null. */
  static String formatTime(Instant instant) {
    return instant == null ? null : instant.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
