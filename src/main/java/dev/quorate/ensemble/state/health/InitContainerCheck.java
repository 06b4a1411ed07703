package dev.quorate.ensemble.state.health;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.PodReadinessIssue;
import dev.quorate.model.Reason;
import dev.quorate.model.SecretRedactor;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.JoinQueue;
import dev.quorate.model.quorum.MemberId;
import java.util.Optional;

/**
 * Detects that a member's server cannot start because an init container has not completed or
 * started.
 */
record InitContainerCheck(
    MemberId member, PodFacts pod, PodReadinessIssue.OtherContainer otherContainer) {

  /** Returns empty if the state of the server container is more informative. */
  static Optional<MemberHealth> findProblem(MemberId member, PodFacts pod) {
    var issue = pod.readiness().readinessIssue().orElse(null);
    return issue instanceof PodReadinessIssue.OtherContainer container
            && container.startsBeforeServer()
        ? new InitContainerCheck(member, pod, container).findProblem()
        : Optional.empty();
  }

  private Optional<MemberHealth> findProblem() {
    String name = "the init container " + otherContainer.name();
    if (otherContainer.state() instanceof ContainerState.Waiting(String reason, String message)
        && !isVolumesContainer()
        && MemberHealthCheck.IMAGE_PROBLEMS.contains(reason)) {
      return problem(
          Reason.IMAGE_UNAVAILABLE,
          "the image of init container %s cannot be pulled (%s): %s"
              .formatted(otherContainer.name(), reason, message));
    }
    if (JoinQueue.CONTAINER.equals(otherContainer.name())
        && otherContainer.state() instanceof ContainerState.Running) {
      return problem(
          Reason.POD_STARTING,
          "the member waits for its turn, because new members join one at a time");
    }
    var exit = otherContainer.latestExit();
    if (exit.isPresent()) {
      return problem(
          Reason.CRASH_LOOP,
          "the server is waiting for %s, which %s".formatted(name, describeExit(exit.get())));
    }
    return isVolumesContainer() ? Optional.empty() : findUnfinished(name);
  }

  /**
   * The restore container explains its failure in one line. That line contains the remedy, so it
   * must not be truncated like a log line.
   */
  private String describeExit(Exit exit) {
    return ResourceKeys.RESTORE_CONTAINER.equals(otherContainer.name())
            && exit.message().lines().count() == 1
        ? "has failed and is restarting: %s. If you change spec.restoreFrom, also delete pod %s"
            .formatted(SecretRedactor.redact(exit.message().strip()), pod.name())
        : PodReadiness.describeExit(pod, otherContainer, exit);
  }

  private Optional<MemberHealth> findUnfinished(String name) {
    String protection =
        pod.startDelay().injectedInitContainer().isPresent()
            ? "; it is not from the pod template and may be restoring files, so the operator does not replace the pod until it has finished"
            : "";
    return switch (otherContainer.state()) {
      case ContainerState.Running _ ->
          problem(
              Reason.POD_STARTING,
              "the server is waiting for %s, which is still running%s".formatted(name, protection));
      case ContainerState.Waiting(String reason, String message)
          when MemberHealthCheck.CONTAINER_PROBLEMS.contains(reason) ->
          problem(Reason.CRASH_LOOP, "%s cannot start (%s): %s".formatted(name, reason, message));
      default -> Optional.empty();
    };
  }

  /**
   * This container uses the server's image, so whatever blocks it also blocks the server container.
   */
  private boolean isVolumesContainer() {
    return ResourceKeys.VOLUMES_CONTAINER.equals(otherContainer.name());
  }

  private Optional<MemberHealth> problem(Reason reason, String message) {
    return Optional.of(new MemberHealth(member, reason, message));
  }
}
