package dev.quorate.ensemble.status;

import dev.quorate.api.MemberStatus;
import dev.quorate.api.RolloutStatus;
import dev.quorate.ensemble.state.DataPvcFacts;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.ClusterEvent;
import dev.quorate.model.ConditionType;
import dev.quorate.model.MemberId;
import dev.quorate.model.Reason;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Creates Kubernetes events for state changes of individual members. An election that affects all
 * members is not reported per member, because {@link QuorumEvents} reports it once.
 */
final class MemberEvents {
  /** States that are always reported, whatever the previous state was. */
  private static final Set<MemberState> FAILURE_STATES =
      Set.of(
          MemberState.REFUSED,
          MemberState.VOLUME_UNAVAILABLE,
          MemberState.IMAGE_UNAVAILABLE,
          MemberState.CRASH_LOOP,
          MemberState.WIPED,
          MemberState.FAILED);

  /** States in which a lost member is first seen if no reconciliation ran while it was down. */
  private static final Set<MemberState> RECOVERING_STATES =
      Set.of(MemberState.STARTING, MemberState.ELECTING, MemberState.SYNCING);

  private MemberEvents() {}

  static Stream<ClusterEvent> of(StatusView before, StatusView after, ObservedState observed) {
    return after.members().stream()
        .filter(current -> !isPlannedEmptyStart(current, after, observed))
        .flatMap(current ->
            before
                .member(current.name())
                .flatMap(previous -> findTransition(previous, current, observed))
                .stream())
        .flatMap(transition -> of(before, after, transition).stream());
  }

  /** With ephemeral storage, every new pod of a rolling restart starts empty. */
  private static boolean isPlannedEmptyStart(
      MemberStatus member, StatusView after, ObservedState observed) {
    return MemberState.WIPED.text().equals(member.state())
        && observed.member(new MemberId(member.id())).pvc().isEmpty()
        && after.rollout().map(RolloutStatus::startedAt).isPresent()
        && after.isTrue(ConditionType.QUORUM_AVAILABLE);
  }

  /**
   * A change of a member's state between two statuses.
   *
   * @param syncedBefore whether the member was ever synced before this reconciliation, according to
   *     the record on its PVC; true for a member without a PVC
   */
  private record Transition(
      MemberState from, MemberState to, boolean syncedBefore, String name, String message) {}

  /**
   * Returns empty if the state is unchanged, or if a status has a state that this operator does not
   * write.
   */
  private static Optional<Transition> findTransition(
      MemberStatus previous, MemberStatus current, ObservedState observed) {
    boolean syncedBefore =
        observed.member(new MemberId(current.id())).pvc().map(DataPvcFacts::hasFormed).orElse(true);
    return MemberState.parse(previous.state())
        .flatMap(from ->
            MemberState.parse(current.state())
                .filter(to -> to != from)
                .map(to ->
                    new Transition(
                        from,
                        to,
                        syncedBefore,
                        current.name(),
                        current.name() + ": " + current.message())));
  }

  private static Optional<ClusterEvent> of(
      StatusView before, StatusView after, Transition transition) {
    if (transition.to() == MemberState.SYNCED) {
      return recoveredEvent(before, transition);
    }
    boolean lost =
        transition.from() == MemberState.SYNCED
            && !PlannedOutage.isActive(after)
            && (after.isTrue(ConditionType.QUORUM_AVAILABLE) || !isElection(transition.to()));
    return lost || FAILURE_STATES.contains(transition.to())
        ? Optional.of(
            ClusterEvent.of(eventReason(transition.to()), transition.name(), transition.message()))
        : Optional.empty();
  }

  private static Optional<ClusterEvent> recoveredEvent(StatusView before, Transition transition) {
    boolean hadQuorum =
        before.formed().isPresent() && before.isTrue(ConditionType.QUORUM_AVAILABLE);
    return hadQuorum && transition.syncedBefore()
        ? Optional.of(
            ClusterEvent.of(
                Reason.MEMBER_RECOVERED, transition.name(), transition.name() + " is synced again"))
        : Optional.empty();
  }

  private static boolean isElection(MemberState state) {
    return state == MemberState.ELECTING || state == MemberState.SYNCING;
  }

  private static Reason eventReason(MemberState state) {
    return RECOVERING_STATES.contains(state) ? Reason.VOTER_NOT_SYNCED : state.reason();
  }
}
