package dev.quorate.ensemble.planner.quorum;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PendingTemplate;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.health.LeaderAbsence;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Selects a running member to restart with a corrected template while there is no leader. With some
 * settings a server can follow but cannot lead, so the last restart of a rolling restart causes an
 * outage that only a new template ends. No client is being served, so these conditions protect only
 * the data and the chance that an election still succeeds:
 *
 * <ul>
 *   <li>A majority is running and has been electing for so long that waiting will not help.
 *   <li>No member may be serving unnoticed, because an unknown state counts as unsafe (invariant
 *       I2).
 *   <li>Every member with the new template is running, so a template that does not start costs only
 *       one member.
 *   <li>While a voter is down, a change that is held back waits until the progress deadline (I17).
 *   <li>A member with no PVC or a terminating one keeps its pod, because it would lose its data.
 * </ul>
 */
final class LeaderlessRestart {
  /** With default settings, an election and a snapshot transfer take less time. */
  private static final Duration ELECTION_TIMEOUT = Duration.ofMinutes(1);

  private LeaderlessRestart() {}

  static Optional<Action> findPodToRestart(PlanInput input) {
    List<ObservedMember> voters =
        input.topology().voterIds().stream().map(input.state()::member).toList();
    return mayAnyRestart(input, voters)
        ? voters.reversed().stream()
            .filter(member -> !input.runsDesiredRevision(member) && member.isElecting())
            .filter(member -> member.pvc().isPresent() && !member.losesPvcWithPod())
            .filter(member -> !waitsForReturningVoter(input, member))
            .findFirst()
            .map(member -> restart(input, member))
        : Optional.empty();
  }

  private static boolean mayAnyRestart(PlanInput input, List<ObservedMember> voters) {
    var absence = LeaderAbsence.of(input.state(), voters.stream().map(ObservedMember::id).toList());
    return absence.reason() == Reason.NO_LEADER
        && absence.mayServe() == 0
        && possibleVoters(input)
            .allMatch(member -> member.pod().filter(pod -> !pod.terminating()).isPresent())
        && voters.stream()
            .filter(ObservedMember::isElecting)
            .allMatch(member -> isElectingTooLong(input, member))
        && possibleVoters(input)
            .filter(input::runsDesiredRevision)
            .allMatch(ObservedMember::isElecting);
  }

  /**
   * A reconfiguration may have committed just before the outage, so a majority of the recorded
   * voters need not be a quorum. A voter that is down can then be the only cause of the outage.
   */
  private static boolean waitsForReturningVoter(PlanInput input, ObservedMember member) {
    return !possibleVoters(input).allMatch(ObservedMember::isElecting)
        && PendingTemplate.protects(input, member.id());
  }

  /** A member that is recorded as joining may have got its vote just before the leader was lost. */
  private static Stream<ObservedMember> possibleVoters(PlanInput input) {
    return input.topology().servers().stream()
        .filter(server -> server.role() == Role.VOTER || server.id().isInRangeOf(Role.VOTER))
        .map(server -> input.state().member(server.id()));
  }

  private static boolean isElectingTooLong(PlanInput input, ObservedMember member) {
    return member
        .pod()
        .flatMap(PodFacts::serverUnreadySince)
        .filter(since -> since.plus(ELECTION_TIMEOUT).isBefore(input.state().now()))
        .isPresent();
  }

  /**
   * The highest ID restarts first: with equal data it wins the election, so one restart is enough.
   */
  private static Action restart(PlanInput input, ObservedMember member) {
    MemberId id = member.id();
    var pod = member.pod().orElseThrow();
    return Action.DeletePod.of(
        id,
        pod,
        Reason.HEALING,
        ("the ensemble has no leader, and the pod runs the outdated"
                + " revision %s; the current revision is %s")
            .formatted(
                pod.describeRevision(),
                input.desired().revisions().forMember(id).orElse("unknown")));
  }
}
