package dev.quorate.ensemble.state.health;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The difference between the committed and the desired members of one role, and the order in which
 * members join and leave. Unmanaged servers are ignored.
 *
 * @param surplus managed members that are committed but not desired
 * @param missing desired members that are not committed in this role
 */
public record MembershipDiff(SortedSet<MemberId> surplus, SortedSet<MemberId> missing) {

  public static MembershipDiff of(Role role, QuorumConfig committed, Ensemble ensemble) {
    SortedSet<MemberId> desired = ensemble.desiredIds(role);
    SortedSet<MemberId> surplus = new TreeSet<>();
    committed.servers().stream()
        .filter(server -> server.id().role() == role && ensemble.names().isManaged(server))
        .map(ServerLine::id)
        .filter(id -> !desired.contains(id))
        .forEach(surplus::add);
    SortedSet<MemberId> missing = new TreeSet<>(desired);
    missing.removeAll(committed.members(role));
    return new MembershipDiff(
        Collections.unmodifiableSortedSet(surplus), Collections.unmodifiableSortedSet(missing));
  }

  /** Returns the next member to join, voters before observers. */
  public static Optional<MemberId> nextJoiner(QuorumConfig committed, Ensemble ensemble) {
    return Stream.of(Role.VOTER, Role.OBSERVER)
        .flatMap(role -> of(role, committed, ensemble).nextJoiner().stream())
        .findFirst();
  }

  public boolean isEmpty() {
    return surplus.isEmpty() && missing.isEmpty();
  }

  /** Whether a missing member has a pod or is about to get one again. The PDB counts that pod. */
  public boolean hasNewPods(ObservedState state) {
    return missingWithPod(state).findAny().isPresent();
  }

  /** A member without a pod, or in the join queue, has not started to join and can wait. */
  public boolean isJoinInProgress(ObservedState state) {
    return missingWithPod(state).anyMatch(id -> !state.isQueued(id));
  }

  private Stream<MemberId> missingWithPod(ObservedState state) {
    return missing.stream()
        .filter(id -> state.member(id).pod().isPresent() || state.isWithinReplicas(id));
  }

  /**
   * Returns the next member to remove. An unsynced member is first, because it adds no fault
   * tolerance. Then the highest ordinal follows, because a StatefulSet removes pods in that order,
   * and the leader is last (invariant I6). A serving member stays until the desired number of other
   * members is present, because it may have the only copy of the data.
   */
  public Optional<MemberId> nextLeaver(ObservedState state) {
    var quorum = state.quorum();
    Predicate<MemberId> isServing = quorum::isSyncedOrObserving;
    return surplus.stream()
        .filter(id -> surplus.size() > missing.size() || !isServing.test(id))
        .min(
            Comparator.comparing(isServing::test)
                .thenComparing(id -> quorum.knownLeader().equals(Optional.of(id)))
                .thenComparing(Comparator.reverseOrder()));
  }

  /** Members join one at a time, in the order in which a StatefulSet creates pods. */
  private Optional<MemberId> nextJoiner() {
    return missing.isEmpty() ? Optional.empty() : Optional.of(missing.first());
  }
}
