package dev.quorate.simulation;

import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.simulation.Invariant.Actor;
import dev.quorate.simulation.Member.Mode;
import dev.quorate.simulation.SimState.SimStatefulSet;
import dev.quorate.simulation.Transitions.Transition;
import java.util.List;
import java.util.Optional;

/**
 * The observers' StatefulSet, with at most one pod. An observer has no part in any quorum, so the
 * model has only whether it runs and whether it has ever copied the leader's data.
 */
record SimObserver(Optional<SimStatefulSet> statefulSet, Optional<Member.Pod> pod, int nextUid) {
  static final SimObserver NONE = new SimObserver(Optional.empty(), Optional.empty(), 0);
  static final MemberId ID = ServerIdMapping.DEFAULT.idOf(Role.OBSERVER, 0);

  /** The position of the observer in a {@link MemberBitSet}, after those of all voters. */
  static final int BIT = 9;

  SimObserver withStatefulSet(SimStatefulSet set) {
    return new SimObserver(Optional.of(set), pod, nextUid);
  }

  SimObserver withoutPod() {
    return new SimObserver(statefulSet, Optional.empty(), nextUid);
  }

  int replicas() {
    return statefulSet.map(SimStatefulSet::replicas).orElse(0);
  }

  boolean hasData() {
    return pod.filter(p -> p.mode() == Mode.FOLLOWING).isPresent();
  }

  static boolean isServing(SimState state) {
    return state.observer().hasData() && state.leader().isPresent();
  }

  static List<Transition> spontaneous(SimState state) {
    return state.observer().equals(NONE)
        ? List.of()
        : List.of(
            new Transition(
                "observer",
                Actor.PLATFORM,
                () -> state.withObserver(state.observer().next(state))));
  }

  private SimObserver next(SimState state) {
    if (replicas() == 0) {
      return withoutPod();
    }
    if (pod.isEmpty()) {
      var created = Member.Pod.of(nextUid, statefulSet.orElseThrow().template(), false);
      return new SimObserver(statefulSet, Optional.of(created), nextUid + 1);
    }
    if (!hasData()
        && state.membership().filter(SimState.MembershipRecord::asksIfEmpty).isPresent()) {
      return new SimObserver(statefulSet, pod.map(Member.Pod::confirmingEmpty), nextUid);
    }
    var mode = state.leader().isPresent() || hasData() ? Mode.FOLLOWING : Mode.JOINING;
    return new SimObserver(statefulSet, pod.map(p -> p.withMode(mode)), nextUid);
  }
}
