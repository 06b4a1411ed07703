package dev.quorate.ensemble.status;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.Reason;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Determines why a member stopped being the leader, for {@code status.leaderHistory}. A cause that
 * is an operator action is recorded when the action is performed. Other causes are inferred from
 * the previous leader's pod and process, and stay unknown if there is no evidence.
 */
final class LeaderChangeCause {
  static final String RESTART = "restart by the operator";
  static final String REMOVAL = "taken out of the ensemble by the operator";
  static final String QUORUM_LOST = "quorum was lost";
  static final String FIRST_SEEN = "first leader that was seen";
  private static final String STOP = "ensemble was stopped";
  private static final String LEFT = "leader left the ensemble";
  private static final String POD_DELETED = "leader's pod was deleted";
  private static final String POD_ENDED = "leader's pod ended";
  private static final String NOT_RESPONDING = "leader does not answer";
  static final String UNKNOWN = "unknown";

  private static final Set<String> PLANNED_CAUSES = Set.of(RESTART, REMOVAL, STOP);

  private LeaderChangeCause() {}

  /** Whether the cause is an action of the operator. */
  static boolean isPlanned(String cause) {
    return cause != null && PLANNED_CAUSES.contains(cause);
  }

  /**
   * Returns the cause if this reconciliation performed an action that ends the member's leadership.
   * Actions with an unknown outcome count, because a reconfig that removes the leader often gets no
   * response.
   */
  static Optional<String> fromActions(String leader, ConditionInput input) {
    return input.planned().stream()
        .flatMap(p ->
            Stream.concat(
                p.executionResult().done().stream(),
                actionsWithUnknownOutcome(p.executionResult())))
        .flatMap(action -> fromActions(leader, action, input).stream())
        .findFirst();
  }

  private static Stream<Action> actionsWithUnknownOutcome(ExecutionResult executionResult) {
    return executionResult.failure().stream()
        .filter(failure -> failure.reason() == Reason.OUTCOME_UNKNOWN)
        .map(ExecutionResult.Failure::action);
  }

  /**
   * Whether a planned removal did not take effect, because the member is still a configured voter.
   */
  static boolean isCancelled(String leader, String cause, ConditionInput input) {
    return REMOVAL.equals(cause) && isVoter(leader, input);
  }

  private static boolean isVoter(String leader, ConditionInput input) {
    return input.quorum().config().ifKnown().stream()
        .flatMap(config -> config.voters().stream())
        .map(input::memberName)
        .anyMatch(leader::equals);
  }

  private static Optional<String> fromActions(String leader, Action action, ConditionInput input) {
    return switch (action) {
      case Action.EvictPod evict when evict.pod().equals(leader) -> Optional.of(RESTART);
      case Action.Reconfigure change
          when change.change().leaving().stream().map(input::memberName).anyMatch(leader::equals) ->
          Optional.of(REMOVAL);
      case Action.StopMembers _ when input.isStopped() -> Optional.of(STOP);
      case Action.AddPod _,
          Action.BeginHistory _,
          Action.DeletePod _,
          Action.EvictPod _,
          Action.GrowClaim _,
          Action.OrphanPods _,
          Action.Reconfigure _,
          Action.RemovePods _,
          Action.ReplaceVolumes _,
          Action.StopMembers _,
          Action.NonDisruptive _ ->
          Optional.empty();
    };
  }

  /**
   * Infers the cause from the current state of the previous leader.
   *
   * @param since when the member was seen as the leader, or empty if unknown
   */
  static Optional<String> fromObservedState(
      String leader, Optional<Instant> since, ConditionInput input) {
    if (input.quorum().config().ifKnown().isPresent() && !isVoter(leader, input)) {
      return Optional.of(LEFT);
    }
    return findMember(leader, input).flatMap(member -> fromMember(member, since));
  }

  private static Optional<ObservedMember> findMember(String leader, ConditionInput input) {
    return input.state().members().values().stream()
        .filter(m -> input.memberName(m.id()).equals(leader))
        .findFirst();
  }

  private static Optional<String> fromMember(ObservedMember member, Optional<Instant> since) {
    var pod = member.pod().orElse(null);
    if (pod == null
        || pod.terminating()
        || since.filter(t -> !pod.createdAt().isBefore(t)).isPresent()) {
      return Optional.of(POD_DELETED);
    }
    if (pod.isInTerminalPhase()) {
      return Optional.of(POD_ENDED);
    }
    var exit = since.flatMap(time -> fromProcessExit(pod, time));
    boolean responds = member.server().ifKnown().isPresent();
    return exit.isPresent() || responds ? exit : Optional.of(NOT_RESPONDING);
  }

  /** Considers only exits that are known to have happened after the member became the leader. */
  private static Optional<String> fromProcessExit(PodFacts pod, Instant since) {
    return Stream.of(pod.latestExit(), pod.process().lastExit())
        .flatMap(Optional::stream)
        .filter(exit -> exit.finishedAt().filter(time -> !time.isBefore(since)).isPresent())
        .map(exit -> "process ended (exit code %d)".formatted(exit.code()))
        .findFirst();
  }
}
