package dev.quorate.ensemble.status;

import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.state.health.QuorumSummary;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Computes the Ready condition: whether the ensemble matches this generation of the spec and all
 * voters serve. The reason comes from the planner's stage, its summary of what the ensemble is
 * doing, such as restarting members. A ready stage alone is not enough for True.
 */
final class ReadyCondition {
  /**
   * Reasons of Stalled that replace an in-progress reason, because the cause of the delay is more
   * useful.
   */
  private static final Set<Reason> PREFERRED_STALL_REASONS =
      Set.of(
          Reason.API_REFUSED,
          Reason.UNEXPECTED_ERROR,
          Reason.IMAGE_UNAVAILABLE,
          Reason.CRASH_LOOP,
          Reason.CANARY_REGRESSED,
          Reason.VOLUME_CANNOT_GROW,
          Reason.RESTART_WOULD_LOSE_DATA,
          Reason.VOLUME_NEEDS_RESTART);

  private static final Set<Reason> IN_PROGRESS_REASONS =
      Set.of(
          Reason.FORMING,
          Reason.CREATING_ENSEMBLE,
          Reason.ADOPTING,
          Reason.MOVING,
          Reason.MEMBERS_NOT_READY,
          Reason.HEALING,
          Reason.REPAIRING_MEMBER,
          Reason.REPLACING_MEMBER,
          Reason.ADDING_MEMBER,
          Reason.REMOVING_MEMBER,
          Reason.RESTARTING_MEMBERS,
          Reason.MEMBERSHIP_DRIFT,
          Reason.GROWING_VOLUMES,
          Reason.REPLACING_STATEFULSET);

  private ReadyCondition() {}

  /** The results of the conditions on which Ready depends. */
  record OtherConditions(
      ConditionValue quorum,
      ConditionValue membership,
      ConditionValue upToDate,
      ConditionValue stalled) {}

  static ConditionValue evaluate(ConditionInput input, OtherConditions others) {
    return switch (input.summary()) {
      case ReconcileSummary.InvalidSpec invalid ->
          ConditionValue.ofFalse(
              Reason.INVALID_SPEC,
              invalid.validated().message() + "; " + describeUnchangedEnsemble(input, others));
      case ReconcileSummary.Planned planned ->
          fromStage(planned.plan().stage(), others.stalled())
              .or(() -> fromBlockers(input))
              .or(() -> ifNotTrue(others.quorum()))
              .or(() -> membersNotReady(input))
              .or(() -> ifNotTrue(others.upToDate()))
              .or(() -> ifNotTrue(others.membership()))
              .orElseGet(() ->
                  ConditionValue.ofTrue(Reason.ENSEMBLE_READY, planned.plan().stage().message()));
    };
  }

  private static String describeUnchangedEnsemble(ConditionInput input, OtherConditions others) {
    return others.quorum().isTrue()
        ? "the ensemble keeps running unchanged: " + QuorumSummary.format(input.quorum())
        : input.describeUpkeep() + ": " + others.quorum().message();
  }

  private static Optional<ConditionValue> fromStage(Stage stage, ConditionValue stalled) {
    if (IN_PROGRESS_REASONS.contains(stage.reason())
        && stalled.isTrue()
        && PREFERRED_STALL_REASONS.contains(stalled.reason())) {
      String message =
          stage.message().contains(stalled.message())
              ? stage.message()
              : stalled.message() + "; " + stage.message();
      return Optional.of(ConditionValue.ofFalse(stalled.reason(), message));
    }
    if (stage.isReady()) {
      return Optional.empty();
    }
    return switch (stage.reason()) {
      case QUORUM_UNKNOWN -> Optional.of(ConditionValue.ofUnknown(stage.reason(), stage.message()));
      default -> Optional.of(ConditionValue.ofFalse(stage.reason(), stage.message()));
    };
  }

  /**
   * Skips reminders and write conflicts. A conflicting write is retried in the next reconciliation,
   * and what the ensemble waits for is more useful.
   */
  private static Optional<ConditionValue> fromBlockers(ConditionInput input) {
    return input
        .conditionBlockers()
        .filter(b -> b.reason() != Reason.SITUATION_CHANGED && !Stage.isReminder(b.reason()))
        .findFirst()
        .map(b -> ConditionValue.ofFalse(b.reason(), b.message()));
  }

  private static Optional<ConditionValue> ifNotTrue(ConditionValue result) {
    return result.isTrue() ? Optional.empty() : Optional.of(result);
  }

  private static Optional<ConditionValue> membersNotReady(ConditionInput input) {
    String waiting =
        input.voters().stream()
            .filter(id -> !input.isReady(id))
            .map(input::describeNotReady)
            .collect(Collectors.joining("; "));
    return waiting.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ConditionValue.ofFalse(
                Reason.MEMBERS_NOT_READY,
                "%s; waiting for %s".formatted(QuorumSummary.format(input.quorum()), waiting)));
  }
}
