package dev.quorate.ensemble.observe;

import dev.quorate.model.job.RestoreResult;
import dev.quorate.model.job.TaskJson;
import dev.quorate.model.kubernetes.ResourceKeys;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads what a member has restored from the termination message of its init container. */
public final class RestoreResultReader {
  private RestoreResultReader() {}

  /** Returns empty if no pod reports a restore. */
  public static Optional<RestoreResult> find(LiveObjects objects) {
    return objects
        .all(Pod.class)
        .flatMap(pod -> Stream.ofNullable(pod.getStatus()))
        .flatMap(status -> status.getInitContainerStatuses().stream())
        .filter(c -> ResourceKeys.RESTORE_CONTAINER.equals(c.getName()) && c.getState() != null)
        .flatMap(container -> Stream.ofNullable(container.getState().getTerminated()))
        .flatMap(exit -> parse(NullSafe.text(exit.getMessage())).stream())
        .findFirst();
  }

  /** A container that has failed or has restored nothing writes no JSON. */
  private static Optional<RestoreResult> parse(String message) {
    try {
      return message.startsWith("{")
          ? Optional.of(TaskJson.read(message, RestoreResult.class))
          : Optional.empty();
    } catch (IllegalStateException _) {
      return Optional.empty();
    }
  }
}
