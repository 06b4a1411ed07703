package dev.quorate.ensemble.plan;

import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.PodReadinessIssue;
import dev.quorate.model.quorum.JoinQueue;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Volume;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells a member that is on its way back, for example after a drain, from one that is broken. Both
 * have an outdated pod that does not serve, but only the broken one needs the pending change, which
 * may be its correction.
 */
record ReturningMember(PendingTemplate change, ObservedMember member) {
  /** Covers a failed image pull or a crash that the next attempt does not repeat. */
  private static final Duration FAILURE_GRACE_PERIOD = Duration.ofMinutes(1);

  private static final Set<String> STARTING_REASONS =
      Set.of("ContainerCreating", "PodInitializing");

  /** Whether the member has had enough time to come back with the settings that it has. */
  boolean isOverdue() {
    return member.pod().filter(this::isOverdue).isPresent();
  }

  /**
   * Whether admission denies the member's pod. A full quota counts only if the change could lower
   * what the pod needs.
   */
  boolean isRejected() {
    return !change.input().admission().endedDenials().contains(member.id())
        && member
            .podDenial()
            .filter(message -> !message.contains("exceeded quota") || mayNeedLessQuota())
            .isPresent();
  }

  /** A quota can be limited to a priority class, and a runtime class adds an overhead. */
  private boolean mayNeedLessQuota() {
    var live = change.live().asApplied().getSpec();
    var desired = change.desired().getSpec();
    var liveAmounts = sumResources(live);
    var desiredAmounts = sumResources(desired);
    return !Objects.equals(live.getPriorityClassName(), desired.getPriorityClassName())
        || !Objects.equals(live.getRuntimeClassName(), desired.getRuntimeClassName())
        // A LimitRange can give a missing value any default.
        || !liveAmounts.keySet().equals(desiredAmounts.keySet())
        || liveAmounts.keySet().stream()
            .anyMatch(key -> desiredAmounts.get(key).compareTo(liveAmounts.get(key)) < 0);
  }

  /** Returns the pod's totals, with keys such as {@code requests.memory}. */
  private static Map<String, BigDecimal> sumResources(PodSpec spec) {
    Map<String, BigDecimal> totals = new HashMap<>();
    Stream.concat(Stream.of(spec.getResources()), containers(spec).map(Container::getResources))
        .filter(Objects::nonNull)
        .forEach(resources -> {
          resources
              .getRequests()
              .forEach((name, amount) ->
                  totals.merge("requests." + name, amount.getNumericalAmount(), BigDecimal::add));
          resources
              .getLimits()
              .forEach((name, amount) ->
                  totals.merge("limits." + name, amount.getNumericalAmount(), BigDecimal::add));
        });
    return totals;
  }

  private boolean isOverdue(PodFacts pod) {
    var input = change.input();
    var deadline = Duration.ofSeconds(input.ensemble().rollout().progressDeadlineSeconds());
    if (isUnschedulable(pod)) {
      // It may wait for a drained or a new node, for any length of time.
      return affectsScheduling()
          && hasPassed(
              input.quorum().isAvailable() ? deadline : FAILURE_GRACE_PERIOD, pod.createdAt());
    }
    // Only the kubelet reports readiness, so the time without a node does not count.
    return pod.readiness()
        .unreadySince()
        .filter(since ->
            hasPassed(deadline, since)
                || (isFailing(pod) && hasPassed(FAILURE_GRACE_PERIOD, since)))
        .isPresent();
  }

  private boolean hasPassed(Duration period, Instant since) {
    var state = change.input().state();
    var latest = state.now().minus(period);
    return since.isBefore(latest) && !state.hasWaitedToJoinSince(member.id(), latest);
  }

  private static boolean isUnschedulable(PodFacts pod) {
    return pod.phase() == PodFacts.Phase.PENDING && pod.startDelay().problem().isPresent();
  }

  private boolean isFailing(PodFacts pod) {
    return isFailing(pod.container())
        || (pod.readiness().readinessIssue().orElse(null)
                instanceof PodReadinessIssue.OtherContainer other
            && isFailing(other.state()))
        || mountsMissingObject();
  }

  private static boolean isFailing(ContainerState state) {
    return state instanceof ContainerState.Waiting waiting
        && !STARTING_REASONS.contains(waiting.reason());
  }

  /** Other mount failures are normal while a volume moves to a different node. */
  private boolean mountsMissingObject() {
    return member
        .knownWarning()
        .filter(event ->
            event.reason().equals("FailedMount") && event.message().endsWith("\" not found"))
        .isPresent();
  }

  private boolean affectsScheduling() {
    return !schedulingInputs(change.live().asApplied()).equals(schedulingInputs(change.desired()));
  }

  private static List<Object> schedulingInputs(PodTemplateSpec template) {
    var spec = template.getSpec();
    return Arrays.asList(
        template.getMetadata().getLabels(),
        spec.getAffinity(),
        spec.getNodeSelector(),
        spec.getTolerations(),
        spec.getTopologySpreadConstraints(),
        spec.getPriorityClassName(),
        spec.getRuntimeClassName(),
        spec.getSchedulerName(),
        spec.getSchedulingGates(),
        spec.getHostNetwork(),
        spec.getResources(),
        containers(spec).map(Container::getResources).toList(),
        containers(spec)
            .flatMap(c -> c.getPorts().stream())
            .filter(port -> port.getHostPort() != null)
            .toList(),
        spec.getVolumes().stream()
            .map(Volume::getPersistentVolumeClaim)
            .filter(Objects::nonNull)
            .toList());
  }

  private static Stream<Container> containers(PodSpec spec) {
    return Stream.concat(spec.getInitContainers().stream(), spec.getContainers().stream())
        .filter(container -> !JoinQueue.CONTAINER.equals(container.getName()));
  }
}
