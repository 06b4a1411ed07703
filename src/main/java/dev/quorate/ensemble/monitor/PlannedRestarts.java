package dev.quorate.ensemble.monitor;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.health.FormationState;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks the members that the operator is restarting, so that the diagnosis can tell planned
 * restarts from failures. A restart lasts until the member is synced again, or at most three
 * minutes: one to stop and two to start. A restore restarts all members, and so does recreating an
 * ensemble from its retained PVCs.
 */
record PlannedRestarts(Map<MemberId, Restart> inProgress) {
  static final PlannedRestarts NONE = new PlannedRestarts(Map.of());
  static final Duration MAX_DURATION = Duration.ofMinutes(3);
  private static final Duration TIME_TO_NOTICE_EVICTION = Duration.ofSeconds(20);

  PlannedRestarts {
    inProgress = Map.copyOf(inProgress);
  }

  /**
   * The restart of one member.
   *
   * @param evictedPodUid UID of the previous pod; empty for a restore, or if there was none
   */
  record Restart(String evictedPodUid, Instant startedAt) {}

  /** Returns the restarts after what a reconciliation has observed and done. */
  PlannedRestarts update(ReconcileSummary result) {
    Map<MemberId, Restart> updated = new HashMap<>(inProgress);
    updated
        .entrySet()
        .removeIf(restart -> isComplete(restart.getKey(), restart.getValue(), result.state()));
    if (result instanceof ReconcileSummary.Planned planned) {
      for (Action action : planned.executionResult().done()) {
        if (action instanceof Action.EvictPod evicted) {
          updated.put(evicted.member(), new Restart(evicted.uid(), result.state().now()));
        }
      }
      if (planned.plan().stage().reason() == Reason.RECOVERING && planned.requestsRestore()) {
        var restart = new Restart("", result.state().now());
        result.state().members().keySet().forEach(id -> updated.putIfAbsent(id, restart));
      }
    }
    if (!result.state().formedInStatus()) {
      addRecreatedVoters(result.state(), updated);
    }
    addDrainedSingleVoter(result.state(), updated);
    return new PlannedRestarts(updated);
  }

  /** The outage is planned, unless the voter had failed before its eviction. */
  private static void addDrainedSingleVoter(ObservedState state, Map<MemberId, Restart> restarts) {
    if (state.replicas(Role.VOTER) != 1) {
      return;
    }
    var recently = state.now().minus(TIME_TO_NOTICE_EVICTION);
    for (var member : state.members().values()) {
      member
          .pod()
          .filter(pod -> member.id().isInRangeOf(Role.VOTER) && pod.has(PodFacts.Flag.EVICTED))
          .filter(pod -> pod.readiness().unreadySince().filter(recently::isAfter).isEmpty())
          .ifPresent(pod -> restarts.putIfAbsent(member.id(), new Restart(pod.uid(), state.now())));
    }
  }

  /** The PVCs of a new resource name voters only if a deleted resource has left them. */
  private static void addRecreatedVoters(ObservedState state, Map<MemberId, Restart> restarts) {
    for (MemberId id : FormationState.of(state).recordedVoters()) {
      var pod = state.member(id).pod();
      if (pod.map(PodFacts::terminating).orElse(true)) {
        restarts.putIfAbsent(id, new Restart(pod.map(PodFacts::uid).orElse(""), state.now()));
      }
    }
  }

  private static boolean isComplete(MemberId id, Restart restart, ObservedState state) {
    var newPod = state.member(id).pod().filter(pod -> !pod.uid().equals(restart.evictedPodUid()));
    return newPod.isPresent() && state.quorum().isSyncedOrObserving(id);
  }

  /** The members whose restart is still in progress at the given time. */
  Set<MemberId> restartingAt(Instant time) {
    return inProgress.entrySet().stream()
        .filter(restart -> !restart.getValue().startedAt().plus(MAX_DURATION).isBefore(time))
        .map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
  }
}
