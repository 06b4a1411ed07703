package dev.quorate.status;

import dev.quorate.health.Arithmetic;
import dev.quorate.model.Reason;
import dev.quorate.plan.Stage;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Is the ensemble what this generation of the specification says, and does all of it serve? The
 * planner's stage gives the reason; its word alone is not enough for a yes.
 */
final class ReadyCondition {
  /** What stands in the way is more telling than that something is under way. */
  private static final Set<Reason> TELLING =
      Set.of(
          Reason.API_REFUSED,
          Reason.UNEXPECTED_ERROR,
          Reason.IMAGE_UNAVAILABLE,
          Reason.CRASH_LOOP,
          Reason.CANARY_REGRESSED,
          Reason.VOLUME_CANNOT_GROW,
          Reason.VOLUME_NEEDS_RESTART);

  private static final Set<Reason> UNDER_WAY =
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

  /** What other conditions have found. */
  record Judgements(
      Judgement quorum, Judgement membership, Judgement upToDate, Judgement stalled) {}

  static Judgement judge(ConditionInput situation, Judgements others) {
    return switch (situation.pass()) {
      case Pass.Refused refused ->
          Judgement.no(
              Reason.INVALID_SPEC,
              refused.validated().message() + "; " + untouched(situation, others));
      case Pass.Planned planned ->
          stage(planned.plan().stage(), others.stalled())
              .or(() -> blocker(situation))
              .or(() -> unless(others.quorum()))
              .or(() -> membersNotReady(situation))
              .or(() -> unless(others.upToDate()))
              .or(() -> unless(others.membership()))
              .orElseGet(
                  () -> Judgement.yes(Reason.ENSEMBLE_READY, planned.plan().stage().message()));
    };
  }

  private static String untouched(ConditionInput situation, Judgements others) {
    return others.quorum().holds()
        ? "the ensemble runs on unchanged: " + Arithmetic.of(situation.quorum())
        : "the ensemble is left alone: " + others.quorum().message();
  }

  private static Optional<Judgement> stage(Stage stage, Judgement stalled) {
    if (UNDER_WAY.contains(stage.reason())
        && stalled.holds()
        && TELLING.contains(stalled.reason())) {
      String message =
          stage.message().contains(stalled.message())
              ? stage.message()
              : stalled.message() + "; " + stage.message();
      return Optional.of(Judgement.no(stalled.reason(), message));
    }
    if (stage.isReady()) {
      return Optional.empty();
    }
    return switch (stage.reason()) {
      case QUORUM_UNKNOWN -> Optional.of(Judgement.unknown(stage.reason(), stage.message()));
      default -> Optional.of(Judgement.no(stage.reason(), stage.message()));
    };
  }

  /** A write that met newer facts comes again in the next pass; what is waited for says more. */
  private static Optional<Judgement> blocker(ConditionInput situation) {
    return situation
        .obstacles()
        .filter(b -> b.reason() != Reason.SITUATION_CHANGED && !Stage.isReminder(b.reason()))
        .findFirst()
        .map(b -> Judgement.no(b.reason(), b.message()));
  }

  private static Optional<Judgement> unless(Judgement finding) {
    return finding.holds() ? Optional.empty() : Optional.of(finding);
  }

  private static Optional<Judgement> membersNotReady(ConditionInput situation) {
    String waiting =
        situation.voters().stream()
            .filter(id -> !situation.isReady(id))
            .map(id -> situation.name(id) + ": " + situation.awaited(id))
            .collect(Collectors.joining("; "));
    return waiting.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Judgement.no(
                Reason.MEMBERS_NOT_READY,
                "%s; waiting for %s".formatted(Arithmetic.of(situation.quorum()), waiting)));
  }
}
