package dev.quorate.scenario;

import java.util.List;
import java.util.function.Predicate;

/**
 * The statements in the status that a reader relies on. No status can be correct at the instant
 * when a server dies, so each statement may be wrong until the operator has reconciled, but no
 * longer. The limit is counted in reconciliations, because their duration depends on the machine.
 */
@SuppressWarnings("ImmutableEnumChecker") // The predicates are stateless lambdas.
public enum StatusInvariant {
  QUORUM_NEEDS_A_LEADER(m -> !m.isConditionTrue("QuorumAvailable") || m.leader().isPresent()),
  A_LEADER_MAKES_QUORUM(m -> m.isConditionTrue("QuorumAvailable") || m.leader().isEmpty()),
  READY_NEEDS_EVERY_MEMBER(m -> !m.isConditionTrue("Ready") || m.allMembersServe()),
  EVERY_MEMBER_MAKES_READY(
      m -> m.isConditionTrue("Ready") || !m.allMembersServe() || !m.podsReady()),
  THE_LEADER_IS_THE_LEADER(StatusSample::isReportedLeaderCorrect),
  SYNCED_MEMBERS_SERVE(StatusSample::syncedMembersServe);

  /**
   * One reconciliation may have started before the change, and one may time out on a member. The
   * next one must be correct.
   */
  public static final int MAX_STALE_RECONCILES = 3;

  private final Predicate<StatusSample> holds;

  StatusInvariant(Predicate<StatusSample> holds) {
    this.holds = holds;
  }

  /**
   * Returns the largest number of consecutive reconciliations during which the statement was wrong.
   */
  public int longestViolation(List<StatusSample> samples) {
    int longest = 0;
    StatusSample first = null;
    for (var sample : samples) {
      if (holds.test(sample)) {
        first = null;
      } else {
        first = first == null ? sample : first;
        longest = Math.max(longest, sample.reconciles() - first.reconciles());
      }
    }
    return longest;
  }
}
