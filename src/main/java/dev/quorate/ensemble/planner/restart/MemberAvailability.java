package dev.quorate.ensemble.planner.restart;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.planner.membership.ContactPoints;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.health.PodReadiness;
import dev.quorate.ensemble.state.health.QuorumSummary;
import dev.quorate.ensemble.state.health.RestartReason;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that the other members are available before a rolling restart takes the next one down.
 * Each public method is one check of the {@link RestartGate}, and returns a blocker if it fails.
 */
public final class MemberAvailability {
  private MemberAvailability() {}

  /**
   * Blocks unless every voter is synced (invariant I1). If the unsynced voter is one that the
   * operator manages, an earlier rule has already named it.
   */
  public static Optional<Blocker> unsyncedVoter(PlanInput input) {
    return input.quorum().areAllVotersSynced()
        ? Optional.empty()
        : Optional.of(Blocker.of(Reason.VOTER_NOT_SYNCED, QuorumSummary.format(input.quorum())));
  }

  /**
   * Blocks unless the pod of every voter is ready, because both the PDB and the client Service
   * count only ready pods.
   *
   * @param next the member to restart; it is exempt if it serves no clients anyway
   */
  public static Optional<Blocker> unreadyVoter(PlanInput input, MemberId next) {
    return managedMembers(input, Role.VOTER)
        .filter(m -> !m.id().equals(next) || !servesNoClients(input, m))
        .filter(m -> !m.pod().map(PodFacts::ready).orElse(false) || staysUnready(input, m))
        .findFirst()
        .map(m -> notReady(input, m));
  }

  /**
   * Blocks while an observer is down, so that a bad change stops at the observers and reaches no
   * voter. The check is skipped if every voter rejects the superuser password, because repairing
   * the observer may need a restarted voter that accepts it.
   */
  public static Optional<Blocker> unavailableObserver(PlanInput input) {
    return managedMembers(input, Role.OBSERVER)
        .filter(_ -> !ContactPoints.allRejectPassword(input))
        .map(m -> input.health().get(m.id()))
        .filter(h -> h != null && !h.isSynced())
        .findFirst()
        .map(h -> Blocker.of(h.reason(), input.podName(h.id()), h.message()))
        .or(() ->
            managedMembers(input, Role.OBSERVER)
                .filter(m -> staysUnready(input, m))
                .findFirst()
                .map(m -> notReady(input, m)));
  }

  /** Such a member restarts first: its outdated pod template may be what keeps it unready. */
  public static boolean servesNoClients(PlanInput input, ObservedMember member) {
    return member
            .pod()
            .filter(pod -> !pod.ready() && !pod.process().wasReadySinceStart())
            .isPresent()
        || isKeptUnready(input, member);
  }

  /** Returns why the member needs a restart, or empty if its pod is up to date. */
  public static Optional<RestartReason> restartReason(PlanInput input, ObservedMember member) {
    return RestartReason.of(
        member, input.desired().revisions(), input.ensemble(), input.state().superuser());
  }

  private static boolean isKeptUnready(PlanInput input, ObservedMember member) {
    return member
        .pod()
        .filter(pod -> PodReadiness.isUnreadyDespiteServer(pod, input.state().now()))
        .isPresent();
  }

  /**
   * A pending restart may remove what keeps a pod unready, so waiting for such a pod could block
   * the rolling restart indefinitely.
   */
  private static boolean staysUnready(PlanInput input, ObservedMember member) {
    return isKeptUnready(input, member) && restartReason(input, member).isEmpty();
  }

  private static Blocker notReady(PlanInput input, ObservedMember member) {
    return Blocker.of(
        Reason.MEMBERS_NOT_READY,
        input.podName(member.id()),
        "the member is synced, " + PodReadiness.explainNotReady(member, input.state().now()));
  }

  private static Stream<ObservedMember> managedMembers(PlanInput input, Role role) {
    return input.committedConfig().members(role).stream()
        .filter(id -> !input.quorum().external().contains(id))
        .map(input.state()::member);
  }
}
