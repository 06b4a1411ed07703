package dev.quorate.ensemble.planner.cure;

import dev.quorate.ensemble.planner.repair.DataDamageCheck;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.testing.ObservedStates;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ObjIntConsumer;

/** What the operator observes of a member that has had a problem for several minutes. */
@SuppressWarnings("ImmutableEnumChecker") // The effects have no state.
enum Problem {
  /** The member is synced and ready. Only its metrics, its log or its clients show the problem. */
  SERVING((_, _) -> {}),
  /** Requests queue up, and many sessions have no connection. */
  OVERLOADED(Problem::overloaded),
  /** The member needs most of {@code initLimit} to load and store its data. */
  SLOW_DATA((states, _) -> states.data(3_000_000, 8000, 12_000)),
  FULL(ObservedStates::full),
  /** The server passes the liveness probe, but is too slow for the other probes. */
  UNRESPONSIVE((states, id) -> states.unreachable(id).change(id, m -> m.served = true)),
  /** The server has served, but now finds no leader or cannot sync. */
  ELECTING((states, id) -> states.electing(id).change(id, m -> m.served = true)),
  /** Like {@link #ELECTING}, but a new pod does not help until the leader has the change too. */
  CANNOT_SYNC(ELECTING.effect),
  CRASHING((states, id) -> crash(states, id, new Exit(1, "Error", ""))),
  OUT_OF_MEMORY((states, id) -> crash(states, id, new Exit(137, "OOMKilled", ""))),
  DISK_FULL((states, id) -> crash(states, id, new Exit(45, "Error", "No space left on device"))),
  CORRUPT((states, id) -> crash(states, id, new Exit(1, "Error", "Unable to run quorum server"))),
  NAME_UNRESOLVED((states, id) -> crash(states, id, new Exit(44, "Error", ""))),
  NO_IMAGE((states, id) -> states.imageUnavailable(id, "not found")),
  UNSCHEDULABLE((states, id) -> states.pending(id, "Unschedulable: Insufficient memory")),
  POD_REFUSED(ObservedStates::podMissing),
  SIDECAR_NOT_READY(ObservedStates::sidecarNotReady);

  private final ObjIntConsumer<ObservedStates> effect;

  Problem(ObjIntConsumer<ObservedStates> effect) {
    this.effect = effect;
  }

  void affect(ObservedStates states, int id) {
    effect.accept(states, id);
    if (states.build().member(new MemberId(id)).pod().filter(PodFacts::ready).isEmpty()) {
      states.change(
          id,
          m -> {
            m.readySince = Optional.empty();
            m.unreadySince = Optional.of(ObservedStates.NOW.minusSeconds(360));
          });
    }
  }

  private static void crash(ObservedStates states, int id, Exit exit) {
    states.change(id, m -> m.setCrashLooping(exit, DataDamageCheck.MIN_CRASHES));
  }

  private static void overloaded(ObservedStates states, int id) {
    var sessions = OptionalLong.of(500);
    states.load(id, new Load(900, 5000, 9, sessions, 1000, 5, 100, 100, OptionalLong.empty(), 0));
  }
}
