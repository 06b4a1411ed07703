package dev.quorate.ensemble.status;

import dev.quorate.api.MemberStatus;
import dev.quorate.api.RolloutStatus;
import dev.quorate.ensemble.state.DataPvcFacts;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.ServerFacts.Serving;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.quorum.MemberId;
import java.util.Set;

/**
 * Creates Kubernetes events for state changes of individual members. An election that affects all
 * members is not reported per member, because {@link QuorumEvents} reports it once.
 */
record MemberEvents(StatusView before, StatusView after, EventCollector events) {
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

  /** Skips a member if a status has a state for it that this operator does not write. */
  void collect(ObservedState observed) {
    for (var member : after.members()) {
      var from = before.member(member.name()).map(MemberStatus::state).flatMap(MemberState::parse);
      var to = MemberState.parse(member.state());
      if (from.isEmpty() || to.isEmpty() || from.equals(to)) {
        continue;
      }
      if (to.get() == MemberState.SYNCED) {
        reportRecovery(member, observed);
      } else if (isFailure(member.name(), from.get(), to.get())
          && !isPlannedEmptyStart(member, observed)
          && !isMiscounted(member, observed)) {
        events.add(eventReason(to.get()), member.name(), member.name() + ": " + member.message());
      }
    }
  }

  /** With ephemeral storage, every new pod of a rolling restart starts empty. */
  private boolean isPlannedEmptyStart(MemberStatus member, ObservedState observed) {
    return MemberState.WIPED.text().equals(member.state())
        && observed.member(new MemberId(member.id())).pvc().isEmpty()
        && after.rollout().map(RolloutStatus::startedAt).isPresent()
        && after.isTrue(ConditionType.QUORUM_AVAILABLE);
  }

  /**
   * The leader can answer just before a different member has joined, or just after it has left. It
   * then counts fewer followers than report that they follow, and none of them is confirmed.
   */
  private boolean isMiscounted(MemberStatus member, ObservedState observed) {
    return MemberState.SYNCING.text().equals(member.state())
        && reportsBroadcast(member, observed)
        && after.members().stream()
            .anyMatch(other -> reportsBroadcast(other, observed) && joinsOrLeaves(other));
  }

  private boolean joinsOrLeaves(MemberStatus member) {
    return MemberState.TERMINATING.text().equals(member.state())
        || before
            .member(member.name())
            .filter(m -> MemberState.SYNCED.text().equals(m.state()))
            .isEmpty();
  }

  private static boolean reportsBroadcast(MemberStatus member, ObservedState observed) {
    return observed
        .member(new MemberId(member.id()))
        .serving()
        .filter(Serving::isInBroadcast)
        .isPresent();
  }

  private boolean isFailure(String member, MemberState from, MemberState to) {
    boolean lost =
        from == MemberState.SYNCED
            && !PlannedOutage.isActive(after)
            && (isLeftOutOfQuorum(member) || !isElection(to));
    return lost || FAILURE_STATES.contains(to);
  }

  /**
   * Members answer at different moments, so a status can show a leader while the followers of the
   * previous one still elect. A previous leader that has lost its followers is reported.
   */
  private boolean isLeftOutOfQuorum(String member) {
    return after.isTrue(ConditionType.QUORUM_AVAILABLE)
        && (before.leader().equals(after.leader())
            || before.leader().filter(member::equals).isPresent())
        && after
            .leader()
            .flatMap(after::member)
            .filter(leader -> MemberState.TERMINATING.text().equals(leader.state()))
            .isEmpty();
  }

  private void reportRecovery(MemberStatus member, ObservedState observed) {
    boolean hadQuorum =
        before.formed().isPresent() && before.isTrue(ConditionType.QUORUM_AVAILABLE);
    // The PVC records whether the member was ever synced before this reconciliation. A member
    // without a PVC is assumed to have been.
    boolean syncedBefore =
        observed.member(new MemberId(member.id())).pvc().map(DataPvcFacts::hasFormed).orElse(true);
    if (hadQuorum && syncedBefore) {
      events.add(Reason.MEMBER_RECOVERED, member.name(), member.name() + " is synced again");
    }
  }

  private static boolean isElection(MemberState state) {
    return state == MemberState.ELECTING || state == MemberState.SYNCING;
  }

  private static Reason eventReason(MemberState state) {
    return RECOVERING_STATES.contains(state) ? Reason.VOTER_NOT_SYNCED : state.reason();
  }
}
