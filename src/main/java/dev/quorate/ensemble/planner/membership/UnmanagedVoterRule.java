package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.state.health.MembershipDiff;
import dev.quorate.ensemble.state.health.MembershipDrift;
import dev.quorate.ensemble.state.health.QuorumSummary;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import java.util.ArrayList;
import java.util.List;

/**
 * Waits while an unmanaged voter (one that the operator did not add) is not synced. Such a voter
 * still raises the quorum size, and a voter may be disrupted only while all other voters are synced
 * (invariant I1). Work that does not cost a vote continues: managed members join, and client
 * addresses are corrected.
 *
 * @param addRule adds managed members once they are synced, which never reduces fault tolerance
 */
public record UnmanagedVoterRule(PlanningRule addRule) implements PlanningRule {

  @Override
  public RuleResult evaluate(PlanInput input) {
    var unsynced = input.quorum().unsyncedExternalVoters();
    if (unsynced.isEmpty()) {
      return RuleResult.notApplicable();
    }
    var joining = wouldRemoveVoter(input) ? RuleResult.notApplicable() : addRule.evaluate(input);
    return joining instanceof RuleResult.Act || joining instanceof RuleResult.Disrupt
        ? joining
        : repairClientAddressOrWait(input, joining);
  }

  /** Never returns "not applicable", because later rules must not be evaluated. */
  @Override
  public RuleResult evaluateWhileHeld(PlanInput input) {
    return repairClientAddressOrWait(input, RuleResult.notApplicable());
  }

  private static RuleResult repairClientAddressOrWait(PlanInput input, RuleResult joining) {
    return AddressRepair.repairNextClientAddress(input)
        .orElseGet(() -> waitForUnmanagedVoters(input, joining));
  }

  /** A managed observer that an external change has made a voter is removed before it rejoins. */
  private static boolean wouldRemoveVoter(PlanInput input) {
    return MembershipDiff.nextJoiner(input.committedConfig(), input.ensemble())
        .filter(input.committedConfig().voters()::contains)
        .isPresent();
  }

  private static RuleResult waitForUnmanagedVoters(PlanInput input, RuleResult joining) {
    List<Blocker> blockers = new ArrayList<>(blockers(input));
    if (joining instanceof RuleResult.Wait(Stage _, List<Blocker> joinBlockers)) {
      blockers.addAll(joinBlockers);
    }
    return RuleResult.waitIfBlocked(blockers);
  }

  /** Returns a blocker for each unmanaged voter that is not known to be synced. */
  static List<Blocker> blockers(PlanInput input) {
    return input.quorum().unsyncedExternalVoters().stream()
        .map(id ->
            Blocker.of(
                Reason.VOTER_NOT_SYNCED, MembershipDrift.displayName(id), message(input, id)))
        .toList();
  }

  private static String message(PlanInput input, MemberId id) {
    return ("%s is a voter that the operator does not manage; %s: %s; the operator"
            + " restarts no other %s until this server is synced or removed")
        .formatted(
            input.committedConfig().server(id).orElseThrow().render(),
            MembershipDrift.explainNotSynced(id, input.quorum()),
            QuorumSummary.format(input.quorum()),
            Role.VOTER.label());
  }
}
