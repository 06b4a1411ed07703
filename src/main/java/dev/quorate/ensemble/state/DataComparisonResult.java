package dev.quorate.ensemble.state;

import dev.quorate.model.quorum.MemberId;
import java.util.Map;
import java.util.Set;

/**
 * The result of comparing each member's data with the data of the majority. A member that is
 * neither cleared nor divergent has not been compared since it last counted a digest mismatch.
 *
 * @param cleared the members whose digest mismatches, if they have any, are harmless
 * @param evidence where each member was last seen to differ from the majority
 */
public record DataComparisonResult(
    Set<MemberId> cleared, Map<MemberId, Evidence> evidence, Verdict verdict) {
  /** No member has been compared. */
  public static final DataComparisonResult NONE =
      new DataComparisonResult(Set.of(), Map.of(), Verdict.PENDING);

  public DataComparisonResult {
    cleared = Set.copyOf(cleared);
    evidence = Map.copyOf(evidence);
  }

  /**
   * The volume that had the different data, and the pod that served it.
   *
   * @param podUid empty if an earlier operator process made the comparison
   */
  public record Evidence(String volumeUid, String podUid) {}

  /** What the comparison shows about the whole ensemble. */
  public enum Verdict {
    /** No member shows a sign of different data. */
    CONSISTENT,
    /** There is no sample yet, or a digest mismatch is not explained yet. */
    PENDING,
    /** A follower or an observer differs from the majority. */
    MEMBER_DIVERGED,
    /** The leader differs from the majority. */
    LEADER_DIVERGED,
    /** Members differ, and no majority of the voters agrees. */
    DISPUTED;

    /** Whether a copy of the leader's data may be wrong. */
    public boolean distrustsLeader() {
      return this == LEADER_DIVERGED || this == DISPUTED;
    }
  }

  /** The members whose data differs from that of the majority. */
  public Set<MemberId> diverged() {
    return evidence.keySet();
  }

  /** Whether the member's current pod was seen to differ, and a majority agrees (invariant I15). */
  public boolean provesDivergenceOf(ObservedMember member) {
    var seen = evidence.get(member.id());
    return verdict != Verdict.DISPUTED
        && seen != null
        && member.pod().filter(pod -> pod.uid().equals(seen.podUid())).isPresent();
  }

  /** Whether no comparison has found members with different data. */
  public boolean showsNoDifference() {
    return evidence.isEmpty() && verdict != Verdict.DISPUTED;
  }
}
