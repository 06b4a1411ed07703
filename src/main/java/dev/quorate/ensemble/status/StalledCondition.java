package dev.quorate.ensemble.status;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.PodReadinessIssue;
import dev.quorate.ensemble.state.health.MemberHealth;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import java.time.Instant;
import java.util.Optional;

/**
 * Computes the Stalled condition: whether the ensemble can make no progress without manual action.
 * Only states that cannot resolve themselves count, because GitOps tools immediately treat Stalled
 * as a failure (kstatus). An unscheduled pod does not count, as an autoscaler may add a node, and
 * neither does a single crash. A crash loop counts, and so does a member that is not ready within
 * {@code spec.rollout.progressDeadlineSeconds}.
 */
final class StalledCondition {
  /**
   * After this many restarts the kubelet's back-off lasts minutes, which a race at startup cannot
   * explain.
   */
  private static final int CRASH_LOOP_RESTARTS = 5;

  private StalledCondition() {}

  static ConditionValue evaluate(ConditionInput input) {
    return switch (input.summary()) {
      case ReconcileSummary.InvalidSpec invalid ->
          ConditionValue.ofTrue(
              Reason.INVALID_SPEC,
              "%s; %s until you correct the spec"
                  .formatted(invalid.validated().message(), input.describeUpkeep()));
      case ReconcileSummary.Planned _ when input.isPaused() -> ConditionValue.asExpected();
      case ReconcileSummary.Planned planned ->
          fromBlockers(input)
              .or(() -> hasDisruptiveAction(planned) ? Optional.empty() : findCrashLoop(input))
              .or(() -> findExceededDeadline(input, planned))
              .orElseGet(ConditionValue::asExpected);
    };
  }

  private static Optional<ConditionValue> fromBlockers(ConditionInput input) {
    return input
        .conditionBlockers()
        .filter(b -> b.reason().needsManualAction())
        .findFirst()
        .map(b -> ConditionValue.ofTrue(b.reason(), b.fullMessage()));
  }

  private static boolean hasDisruptiveAction(ReconcileSummary.Planned planned) {
    return planned.plan().actions().stream().anyMatch(Action::isDisruptive);
  }

  private static Optional<ConditionValue> findExceededDeadline(
      ConditionInput input, ReconcileSummary.Planned planned) {
    int deadline = planned.validated().ensemble().rollout().progressDeadlineSeconds();
    Instant latest = input.state().now().minusSeconds(deadline);
    return input.health().values().stream()
        .filter(h -> !input.isReady(h.id()) && !input.state().hasWaitedToJoinSince(h.id(), latest))
        .filter(h -> input.pod(h.id()).filter(pod -> becameUnreadyBefore(pod, latest)).isPresent())
        .map(h ->
            ConditionValue.ofTrue(
                Reason.PROGRESS_DEADLINE_EXCEEDED,
                "%s has not become ready within %d s (spec.rollout.progressDeadlineSeconds): %s"
                    .formatted(input.memberName(h.id()), deadline, input.notReadyMessage(h.id()))))
        .findFirst();
  }

  private static boolean becameUnreadyBefore(PodFacts pod, Instant time) {
    var unreadySince = pod.readiness().unreadySince();
    boolean isReady = pod.ready() && unreadySince.isEmpty();
    return !isReady && unreadySince.orElse(pod.createdAt()).isBefore(time);
  }

  private static Optional<ConditionValue> findCrashLoop(ConditionInput input) {
    return input.health().values().stream()
        .filter(h -> h.reason() == Reason.CRASH_LOOP || h.reason() == Reason.POD_STARTING)
        .flatMap(h -> input.pod(h.id()).flatMap(p -> findCrashLoop(input, h, p)).stream())
        .findFirst()
        .or(() -> findFailingOtherContainer(input));
  }

  private static Optional<ConditionValue> findFailingOtherContainer(ConditionInput input) {
    return input.health().keySet().stream()
        .filter(id -> input.pod(id).filter(StalledCondition::hasFailingContainer).isPresent())
        .map(id -> ConditionValue.ofTrue(Reason.CRASH_LOOP, input.describeNotReady(id)))
        .findFirst();
  }

  private static boolean hasFailingContainer(PodFacts pod) {
    var issue = pod.readiness().readinessIssue().orElse(null);
    return issue instanceof PodReadinessIssue.OtherContainer otherContainer
        && !otherContainer.ready()
        && (isMisconfigured(otherContainer.state())
            || (otherContainer.restarts() >= CRASH_LOOP_RESTARTS
                && otherContainer.latestExit().isPresent()));
  }

  private static boolean isMisconfigured(ContainerState state) {
    return state instanceof ContainerState.Waiting waiting
        && waiting.reason().equals("CreateContainerConfigError");
  }

  private static Optional<ConditionValue> findCrashLoop(
      ConditionInput input, MemberHealth health, PodFacts pod) {
    String name = input.memberName(health.id());
    if (pod.container() instanceof ContainerState.Waiting waiting && isMisconfigured(waiting)) {
      return Optional.of(ConditionValue.ofTrue(Reason.CRASH_LOOP, name + ": " + waiting.message()));
    }
    return pod.process()
        .lastExit()
        .filter(_ -> pod.process().restarts() >= CRASH_LOOP_RESTARTS && !pod.ready())
        .map(Exit::code)
        .map(code ->
            ConditionValue.ofTrue(
                Reason.CRASH_LOOP,
                ("%s keeps crashing, most recently with exit code %d; check"
                        + " its log with kubectl logs --previous")
                    .formatted(name, code)));
  }
}
