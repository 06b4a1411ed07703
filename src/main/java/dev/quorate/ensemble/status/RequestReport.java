package dev.quorate.ensemble.status;

import dev.quorate.api.Condition;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.status.DiagnosisCondition.ConditionText;
import dev.quorate.model.Reason;
import dev.quorate.model.job.RestoreResult;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.ConditionValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the status shows about the user's destructive requests. A restore or recovery stops all
 * members on purpose, so its outage is described as one of its steps. QuorumAvailable and Degraded
 * keep their values and reasons, because clients have no service whatever the cause is.
 *
 * @param notices pending and ignored requests, for {@code status.blocked}; they affect no condition
 * @param step describes the restore or recovery that is running
 * @param restored what a member's pod reports to have restored
 */
public record RequestReport(
    List<Blocker> notices, Optional<String> step, Optional<RestoreResult> restored) {
  public static final RequestReport NONE =
      new RequestReport(List.of(), Optional.empty(), Optional.empty());

  private static final Set<Reason> EXPECTED_MEMBER_EVENTS =
      Set.of(
          Reason.POD_MISSING,
          Reason.POD_PENDING,
          Reason.POD_TERMINATING,
          Reason.MEMBER_UNREACHABLE,
          Reason.VOTER_NOT_SYNCED);

  /** Whether the event only reports the outage that the running request causes. */
  public boolean explains(ClusterEvent event) {
    return step.isPresent()
        && (QuorumCondition.LOSS_REASONS.contains(event.reason())
            || EXPECTED_MEMBER_EVENTS.contains(event.reason()));
  }

  ConditionValue describeQuorum(ConditionValue quorum) {
    return step.filter(_ -> QuorumCondition.LOSS_REASONS.contains(quorum.reason()))
        .map(quorum::withMessage)
        .orElse(quorum);
  }

  /** A stalled restore keeps its reason, so that those who wait for the restore give up. */
  ConditionValue describeReady(ConditionValue ready, ConditionInput input, boolean isStalled) {
    if (step.isEmpty() || ready.isTrue()) {
      return ready;
    }
    if (!QuorumCondition.LOSS_REASONS.contains(ready.reason())) {
      return ready.withMessage(step.get() + "; " + ready.message());
    }
    return ConditionValue.ofFalse(
        isStalled ? ready.reason() : Reason.RECOVERING,
        Stream.concat(step.stream(), input.blockers().map(Blocker::fullMessage))
            .collect(Collectors.joining("; ")));
  }

  /**
   * Computes the Restored condition. It outlives the pod that has reported it, and ends when the
   * next restore or recovery stops the members.
   */
  Optional<ConditionText> restoredCondition(ConditionInput input, StatusView before) {
    boolean isStopping =
        input.planned().filter(p -> p.plan().stage().reason() == Reason.RECOVERING).isPresent();
    if (isStopping) {
      return Optional.empty();
    }
    if (restored.isPresent() && input.quorum().isAvailable()) {
      var result = restored.get();
      var reason = result.lacksLog() ? Reason.RESTORED_WITHOUT_LOG : Reason.RESTORE_COMPLETED;
      return Optional.of(ConditionText.of(ConditionValue.ofTrue(reason, result.describe())));
    }
    return before.condition(ConditionType.RESTORED).map(ConditionText::stillTrue);
  }

  /** Reports a Restored condition that has appeared or changed. */
  static void reportRestored(StatusView before, StatusView after, EventCollector events) {
    var message = after.condition(ConditionType.RESTORED).map(Condition::message);
    var previous = before.condition(ConditionType.RESTORED).map(Condition::message);
    if (message.isPresent() && !message.equals(previous)) {
      boolean lacksLog = after.hasReason(ConditionType.RESTORED, Reason.RESTORED_WITHOUT_LOG);
      events.add(lacksLog ? Reason.RESTORED_WITHOUT_LOG : Reason.RESTORE_COMPLETED, message.get());
    }
  }
}
