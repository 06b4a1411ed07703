package dev.quorate.cli.cluster;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.AuthStage;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Converts a member's pod to a {@link PodSummary}, with its state in the terms that {@code kubectl
 * get pods} uses.
 */
public final class PodSummaries {
  private static final String REQUESTED = "true";

  /** The reasons with which a container waits during a normal start. */
  private static final Set<String> STARTING = Set.of("", "ContainerCreating", "PodInitializing");

  private PodSummaries() {}

  public static PodSummary of(Pod pod) {
    var status = Optional.ofNullable(pod.getStatus());
    var server =
        status.map(PodStatus::getContainerStatuses).orElse(List.of()).stream()
            .filter(c -> ResourceKeys.SERVER_CONTAINER.equals(c.getName()))
            .findFirst();
    var annotations =
        Objects.requireNonNullElse(pod.getMetadata().getAnnotations(), Map.<String, String>of());
    return new PodSummary(
        pod.getMetadata().getName(),
        status.map(PodStatus::getPodIP),
        state(pod, server.map(ContainerStatus::getState)),
        server.map(ContainerStatus::getReady).orElse(false) && !isOnUnreachableNode(pod),
        server.map(ContainerStatus::getRestartCount).orElse(0),
        Objects.toString(pod.getSpec().getNodeName(), ""),
        requestedAction(annotations),
        Labels.REFUSED.equals(annotations.get(Labels.PLAINTEXT)),
        AuthStage.of(annotations).sasl() == AuthStage.Sasl.REQUIRED,
        server.flatMap(PodSummaries::currentExit));
  }

  /** Kubernetes then sets only Ready to False. The containers keep their last reported state. */
  private static boolean isOnUnreachableNode(Pod pod) {
    var conditions = pod.getStatus().getConditions();
    return conditions.stream()
            .anyMatch(c -> "ContainersReady".equals(c.getType()) && "True".equals(c.getStatus()))
        && conditions.stream()
            .filter(c -> !"ReadinessGatesNotReady".equals(c.getReason()))
            .anyMatch(c -> "Ready".equals(c.getType()) && "False".equals(c.getStatus()));
  }

  /** Whether the pod cannot be scheduled, or one of its containers cannot start or has crashed. */
  static boolean cannotRun(Pod pod) {
    var status = Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
    return status.getConditions().stream().anyMatch(c -> "Unschedulable".equals(c.getReason()))
        || (pod.getMetadata().getDeletionTimestamp() == null
            && Stream.concat(
                    status.getInitContainerStatuses().stream(),
                    status.getContainerStatuses().stream())
                .anyMatch(PodSummaries::hasFailed));
  }

  /** See {@link PodFacts#currentExit}. */
  private static Optional<PodFacts.Exit> currentExit(ContainerStatus server) {
    var state = Objects.requireNonNullElseGet(server.getState(), ContainerState::new);
    boolean isBackingOff =
        state.getWaiting() != null && "CrashLoopBackOff".equals(state.getWaiting().getReason());
    return Optional.ofNullable(isBackingOff ? server.getLastState() : state)
        .map(ContainerState::getTerminated)
        .map(exit ->
            new PodFacts.Exit(exit.getExitCode(), "", Objects.toString(exit.getMessage(), "")));
  }

  private static boolean hasFailed(ContainerStatus container) {
    var state = Objects.requireNonNullElseGet(container.getState(), ContainerState::new);
    if (state.getTerminated() != null) {
      return !Objects.equals(state.getTerminated().getExitCode(), 0);
    }
    if (state.getWaiting() != null) {
      return !STARTING.contains(Objects.toString(state.getWaiting().getReason(), ""));
    }
    return !Boolean.TRUE.equals(container.getReady())
        && Objects.requireNonNullElse(container.getRestartCount(), 0) > 0;
  }

  private static Optional<String> requestedAction(Map<String, String> annotations) {
    if (REQUESTED.equals(annotations.get(Labels.REPLACE))) {
      return Optional.of("replacement");
    }
    return REQUESTED.equals(annotations.get(Labels.RESTART))
        ? Optional.of("restart")
        : Optional.empty();
  }

  private static String state(Pod pod, Optional<ContainerState> server) {
    if (pod.getMetadata().getDeletionTimestamp() != null) {
      return "Terminating";
    }
    return server
        .map(ContainerState::getWaiting)
        .map(w -> w.getReason())
        .or(() -> server.map(ContainerState::getTerminated).map(t -> t.getReason()))
        .or(() -> Optional.ofNullable(pod.getStatus()).map(PodStatus::getPhase))
        .orElse("Pending");
  }
}
