package dev.quorate.model.quorum;

import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Maps StatefulSet pod ordinals to ZooKeeper server IDs and back. Voter IDs start at 1, unless an
 * ensemble that the operator has taken over has different IDs, or the IDs must not overlap with
 * those of the source ensemble of a migration.
 *
 * @param firstVoter the ID of the voter with ordinal 0
 */
public record ServerIdMapping(int firstVoter) {
  public static final ServerIdMapping DEFAULT = new ServerIdMapping(Role.VOTER.idOffset());

  /**
   * The limit for the first voter ID that keeps the IDs of the largest ensemble below the observer
   * IDs.
   */
  public static final int MAX_FIRST_VOTER_ID = 91;

  /** Returns the ID of the member with ordinal 0. */
  public int firstId(Role role) {
    return role == Role.VOTER ? firstVoter : role.idOffset();
  }

  /** Returns the ID for a pod ordinal. */
  public MemberId idOf(Role role, int ordinal) {
    return new MemberId(firstId(role) + ordinal);
  }

  /** Returns the IDs for the pod ordinals {@code from} (inclusive) to {@code to} (exclusive). */
  public List<MemberId> idsOfOrdinalRange(Role role, int from, int to) {
    return IntStream.range(from, to).mapToObj(ordinal -> idOf(role, ordinal)).toList();
  }

  /**
   * Returns the ordinal of the member's pod in the StatefulSet of its role, or a negative number if
   * no pod has this ID.
   */
  public int ordinal(MemberId id) {
    return id.value() - firstId(id.role());
  }

  /**
   * Returns whether the StatefulSet of the ID's role creates a pod for the ID at this replica
   * count.
   */
  public boolean isWithinReplicas(MemberId id, int replicas) {
    return ordinal(id) >= 0 && ordinal(id) < replicas;
  }

  /**
   * Returns the replica count that the StatefulSet of the role needs to include all given members
   * with that role.
   */
  public int requiredReplicas(Role role, Collection<MemberId> members) {
    return members.stream()
        .filter(id -> id.role() == role)
        .mapToInt(id -> ordinal(id) + 1)
        .reduce(0, Math::max);
  }
}
