package dev.quorate.ensemble.state.health;

import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.PodReadinessIssue;
import dev.quorate.model.ShellLine;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Determines whether clients can reach a member through the Service, which requires the whole pod
 * to be ready, including sidecars. A crash-looping container is ready briefly after each start, so
 * it must run for a while before it counts. An unready sidecar never causes a restart or repair of
 * the member.
 */
public final class PodReadiness {
  private static final Duration MIN_STABLE_UPTIME = Duration.ofMinutes(1);

  private PodReadiness() {}

  /** Whether the server container and the rest of the pod are ready. */
  public static boolean isStablyReady(PodFacts pod, Instant now) {
    return pod.ready() && findUnreadyCause(pod, now).isEmpty();
  }

  /** Whether the server container is ready but something else keeps the pod unready. */
  public static boolean isUnreadyDespiteServer(PodFacts pod, Instant now) {
    return pod.ready() && findUnreadyCause(pod, now).isPresent();
  }

  /** Explains why the pod of a synced member is not ready, as the end of a sentence. */
  public static String explainNotReady(ObservedMember member, Instant now) {
    return member
        .pod()
        .filter(PodFacts::ready)
        .flatMap(
            p -> findUnreadyCause(p, now).map(o -> "but its pod is not ready: " + describe(p, o)))
        .orElse("but its pod is not ready yet");
  }

  private static Optional<PodReadinessIssue> findUnreadyCause(PodFacts pod, Instant now) {
    return pod.readiness()
        .readinessIssue()
        .filter(o ->
            !(o instanceof PodReadinessIssue.OtherContainer otherContainer)
                || !otherContainer.ready()
                || otherContainer
                    .runningSince()
                    .filter(t -> t.plus(MIN_STABLE_UPTIME).isAfter(now))
                    .isPresent());
  }

  private static String describe(PodFacts pod, PodReadinessIssue podReadinessIssue) {
    return switch (podReadinessIssue) {
      case PodReadinessIssue.OtherContainer otherContainer -> describe(pod, otherContainer);
      case PodReadinessIssue.NotReadyCondition(String reason, String message)
          when reason.isEmpty() ->
          message.isEmpty()
              ? "Kubernetes reports no reason; check whether the node is ready"
              : message;
      case PodReadinessIssue.NotReadyCondition(String reason, String message) ->
          reason + ": " + message;
    };
  }

  private static String describe(PodFacts pod, PodReadinessIssue.OtherContainer otherContainer) {
    String name = "the container " + otherContainer.name();
    return otherContainer
        .latestExit()
        .filter(_ -> !isRunningUnready(otherContainer))
        .map(exit -> "%s %s".formatted(name, describeExit(pod, otherContainer, exit)))
        .orElseGet(() ->
            otherContainer.state() instanceof ContainerState.Waiting(String reason, String message)
                ? "%s cannot start (%s)%s"
                    .formatted(name, reason, message.isEmpty() ? "" : ": " + message)
                : name + " is not ready");
  }

  private static boolean isRunningUnready(PodReadinessIssue.OtherContainer otherContainer) {
    return otherContainer.state() instanceof ContainerState.Running && !otherContainer.ready();
  }

  /**
   * Returns the same text whether the container is running briefly or waiting for its next restart.
   */
  static String describeExit(
      PodFacts pod, PodReadinessIssue.OtherContainer otherContainer, Exit exit) {
    String summary = TerminationSummary.of(exit.message());
    return "exited with code %d (%s) and is restarting; %s"
        .formatted(
            exit.code(),
            exit.reason(),
            summary.isEmpty()
                ? "see "
                    + ShellLine.format(
                        "kubectl logs --previous %s -c %s", pod.name(), otherContainer.name())
                : "log: " + summary);
  }
}
