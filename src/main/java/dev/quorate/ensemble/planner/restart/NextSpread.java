package dev.quorate.ensemble.planner.restart;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.health.VoterPlacement;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.quorum.MemberRecords.Spread;
import dev.quorate.model.spec.Ensemble;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Updates the record of the voters' best placement, and chooses the follower that {@link
 * SpreadVotersRule} restarts. The operator may not read nodes or PersistentVolumes, so it relies on
 * what it has seen: the voters were spread, and a volume has moved since.
 */
public final class NextSpread {
  /** Lets a cluster upgrade bring the drained node back first. */
  private static final Duration SETTLE_TIME = Duration.ofMinutes(5);

  private NextSpread() {}

  public static Spread of(Ensemble ensemble, ObservedState state) {
    var recorded = state.memberRecords().spread();
    var voters = ensemble.voterIds();
    var current = VoterPlacement.of(state, voters);
    if (!state.quorum().synced().equals(voters) || current.nodes().size() < voters.size()) {
      return recorded;
    }
    var best = new TreeMap<>(recorded.nodes());
    best.keySet().retainAll(voters);
    if (best.size() < voters.size() || !current.isWorseThan(new VoterPlacement(best))) {
      return asBest(current, state);
    }
    if (!mayRestart(ensemble, state) || hasGivenUp(recorded, current, state)) {
      return recorded;
    }
    var follower = chooseFollower(current, state);
    var podUid = state.member(follower).pod().orElseThrow().uid();
    return new Spread(
        recorded.nodes(), recorded.volumeUids(), Map.of(follower, podUid), current.nodes());
  }

  private static Spread asBest(VoterPlacement current, ObservedState state) {
    if (current.hasMajorityOnOneNode()) {
      return MemberRecords.NONE.spread();
    }
    Map<MemberId, String> volumes = new TreeMap<>();
    current.nodes().keySet().forEach(id -> volumes.put(id, state.member(id).volumeUid()));
    return new Spread(current.nodes(), volumes, Map.of(), Map.of());
  }

  /** Whether spreading is enabled, a volume has moved, and no voter has restarted recently. */
  static boolean mayRestart(Ensemble ensemble, ObservedState state) {
    return ensemble.rollout().spreadVoters()
        && !ensemble.rollout().paused()
        && !ensemble.hasEphemeralStorage()
        && ensemble.voterIds().stream().anyMatch(id -> hasMovedWithVolume(state, id))
        && ensemble.voterIds().stream().allMatch(id -> hasSettled(state, id));
  }

  private static boolean hasSettled(ObservedState state, MemberId id) {
    return state
        .member(id)
        .pod()
        .flatMap(pod -> pod.readiness().readySince())
        .filter(since -> since.plus(SETTLE_TIME).isBefore(state.now()))
        .isPresent();
  }

  private static boolean hasMovedWithVolume(ObservedState state, MemberId id) {
    var recorded = state.memberRecords().spread();
    var member = state.member(id);
    return member.volumeUid().equals(recorded.volumeUids().get(id))
        && member
            .pod()
            .flatMap(pod -> pod.placement().node())
            .filter(node -> !node.equals(recorded.nodes().get(id)))
            .isPresent();
  }

  /** Whether the last restart did not help, and no other voter has moved since. */
  private static boolean hasGivenUp(Spread recorded, VoterPlacement current, ObservedState state) {
    var attempt = recorded.attemptPodUid();
    boolean hasRestarted =
        !attempt.isEmpty() && state.pods().noneMatch(pod -> attempt.containsValue(pod.uid()));
    return hasRestarted
        && !new VoterPlacement(recorded.attemptNodes()).isWorseThan(current)
        && current.nodes().keySet().stream()
            .filter(id -> !attempt.containsKey(id))
            .allMatch(id -> current.nodes().get(id).equals(recorded.attemptNodes().get(id)));
  }

  /** Chooses a follower on the fullest node, preferably one whose volume has moved before. */
  private static MemberId chooseFollower(VoterPlacement current, ObservedState state) {
    return current.nodes().keySet().stream()
        .filter(id -> !state.quorum().knownLeader().equals(Optional.of(id)))
        .max(
            Comparator.comparingInt(current::countOnNodeOf)
                .thenComparing(id -> hasMovedWithVolume(state, id)))
        .orElseThrow();
  }
}
