package dev.quorate.ensemble.status;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.health.LeaderAbsence;
import dev.quorate.ensemble.state.health.QuorumSummary;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.quorum.MemberId;
import java.util.Set;

/**
 * Computes the QuorumAvailable condition: whether writes commit. It is True only if a confirmed
 * leader reports so, False only if so many voters are known not to serve that there can be no
 * leader, and otherwise Unknown, because a fact that could not be read is never assumed (invariant
 * I2). The reason distinguishes an election, which ends without intervention, from the loss of a
 * majority.
 */
final class QuorumCondition {
  static final Set<Reason> LOSS_REASONS =
      Set.of(Reason.QUORUM_LOST, Reason.NO_LEADER, Reason.QUORUM_UNKNOWN);

  private QuorumCondition() {}

  /**
   * A leader keeps counting lost followers for some seconds, so its count alone does not end an
   * outage.
   */
  static ConditionValue evaluate(ConditionInput input, StatusView before) {
    var quorum = input.quorum();
    boolean wasLost = before.hasAnyReason(ConditionType.QUORUM_AVAILABLE, LOSS_REASONS);
    return wasLost && quorum.canCommitWrites() && !quorum.hasSyncedMajority()
        ? ConditionValue.ofUnknown(
            Reason.QUORUM_UNKNOWN,
            "too few voters confirm that they follow the leader; " + QuorumSummary.format(quorum))
        : evaluate(input);
  }

  static ConditionValue evaluate(ConditionInput input) {
    var quorum = input.quorum();
    if (quorum.leader() instanceof Probed.Unknown<MemberId>(String cause)) {
      return withoutLeader(input, cause);
    }
    String summary = QuorumSummary.format(quorum);
    if (!quorum.isAvailable()) {
      return ConditionValue.ofUnknown(Reason.QUORUM_UNKNOWN, summary);
    }
    String leader = input.memberName(quorum.knownLeader().orElseThrow());
    return quorum.canCommitWrites()
        ? ConditionValue.ofTrue(Reason.LEADER_ELECTED, leader + " is the leader; " + summary)
        : ConditionValue.ofUnknown(
            Reason.QUORUM_UNKNOWN,
            leader + " is the leader, but its followers are still copying its data; " + summary);
  }

  private static ConditionValue withoutLeader(ConditionInput input, String cause) {
    var absence = LeaderAbsence.of(input.state(), input.electionVoters());
    if (absence.reason() == Reason.QUORUM_UNKNOWN) {
      return ConditionValue.ofUnknown(absence.reason(), absence.describe() + ": " + cause);
    }
    var remedy = absence.findRemedy(input.resourceNames());
    // Lost data also proves that a quorum existed earlier, even if that was not recorded.
    return input.formed() || remedy.isPresent()
        ? ConditionValue.ofFalse(
            absence.reason(), absence.describe() + remedy.map(advice -> "; " + advice).orElse(""))
        : neverFormed(input);
  }

  private static ConditionValue neverFormed(ConditionInput input) {
    return input.planned().isPresent()
        ? ConditionValue.ofFalse(Reason.FORMING, "the first quorum has not formed yet")
        : ConditionValue.ofFalse(
            Reason.INVALID_SPEC, "the ensemble cannot form until you correct the spec");
  }
}
