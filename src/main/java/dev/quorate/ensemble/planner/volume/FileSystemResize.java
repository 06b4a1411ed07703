package dev.quorate.ensemble.planner.volume;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.VolumeFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Waits for the file system resize that follows a volume expansion. Most nodes resize it while the
 * pod runs. If that does not happen, the pod is restarted, provided that the quorum can tolerate
 * it.
 *
 * @param since the time when the volume was expanded
 */
record FileSystemResize(PlanInput input, VolumeFacts volume, Instant since) {
  /** A kubelet that supports online resizing finishes within seconds. */
  private static final Duration ONLINE_RESIZE_TIMEOUT = Duration.ofMinutes(2);

  RuleResult nextStep(Stage stage, String message) {
    Optional<PodFacts> pod = input.pod(volume.member());
    if (pod.isEmpty() || pod.get().terminating() || isWithinTimeout(pod.get())) {
      return waitFor(
          stage, Reason.GROWING_VOLUMES, message + ": waiting for the file system resize");
    }
    if (pod.get().createdAt().isAfter(since)) {
      return waitFor(
          stage,
          Reason.VOLUME_RESIZE_ERROR,
          message
              + ": the file system was not resized, although the pod was"
              + " recreated; check the events of the PVC and the pod");
    }
    boolean isNeededForQuorum =
        volume.member().isInRangeOf(Role.VOTER) && input.quorum().tolerableFailures() < 1;
    return isNeededForQuorum
        ? waitFor(
            stage,
            Reason.VOLUME_NEEDS_RESTART,
            ("%s: the file system resize requires a pod restart, which would lose the"
                    + " quorum; delete pod %s when an outage is acceptable")
                .formatted(message, pod.get().name()))
        : restart(stage, pod.get(), message);
  }

  private boolean isWithinTimeout(PodFacts pod) {
    Instant start = pod.createdAt().isAfter(since) ? pod.createdAt() : since;
    return input.state().now().isBefore(start.plus(ONLINE_RESIZE_TIMEOUT));
  }

  private RuleResult restart(Stage stage, PodFacts pod, String message) {
    if (input.ensemble().rollout().paused()) {
      return waitFor(
          stage,
          Reason.ROLLOUT_PAUSED,
          message + ": the file system resize requires a restart, but spec.rollout.paused is true");
    }
    var evict =
        Action.EvictPod.of(
            volume.member(),
            pod,
            false,
            message + ": restarting the pod to resize the file system");
    return RuleResult.disruptIfServing(input, volume.member(), new RuleResult.Act(stage, evict));
  }

  private RuleResult waitFor(Stage stage, Reason reason, String message) {
    return RuleResult.waitFor(stage, reason, input.podName(volume.member()), message);
  }
}
