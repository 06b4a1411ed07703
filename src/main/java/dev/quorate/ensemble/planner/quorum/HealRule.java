package dev.quorate.ensemble.planner.quorum;

import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.planner.membership.AddMemberRule;
import dev.quorate.ensemble.planner.membership.AddressRepair;
import dev.quorate.ensemble.planner.membership.BrokenPods;
import dev.quorate.ensemble.planner.membership.UnsyncedMembers;
import dev.quorate.ensemble.planner.volume.UrgentExpansion;
import dev.quorate.ensemble.state.health.MembershipDiff;
import dev.quorate.ensemble.state.health.QuorumSummary;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.Role;
import java.util.Optional;

/**
 * Brings back (heals) managed voters that are not synced, or waits for them, so that no other
 * member is disrupted in the meantime. It replaces a broken pod, expands a volume that is smaller
 * than the spec requires, or corrects a voter's address or role in the dynamic configuration. The
 * rule does not wait if the only unsynced voter is to be removed anyway, because the ensemble is
 * better off without it.
 */
public final class HealRule implements PlanningRule {
  @Override
  public RuleResult evaluate(PlanInput input) {
    if (input.areManagedVotersSynced() || isOnlyUnsyncedVoterSurplus(input)) {
      return RuleResult.notApplicable();
    }
    var fix = fixConfigOfOnlyUnsyncedVoter(input);
    if (fix.isPresent()) {
      return fix.get();
    }
    var stage =
        new Stage(
            Reason.MEMBERS_NOT_READY,
            QuorumSummary.format(input.quorum()) + "; " + UnsyncedMembers.describe(input));
    var broken = BrokenPods.findPodToReplace(input);
    return broken.isPresent()
        ? new RuleResult.Act(stage, broken.get())
        : UrgentExpansion.expandForUnsyncedMember(input, stage)
            .orElseGet(() -> new RuleResult.Wait(stage, UnsyncedMembers.blockers(input)));
  }

  /**
   * The voter may be unsynced because an external reconfiguration has changed its address or role.
   */
  private static Optional<RuleResult> fixConfigOfOnlyUnsyncedVoter(PlanInput input) {
    var unsynced = input.quorum().unsyncedVoters();
    return unsynced.size() == 1
        ? AddMemberRule.demoteToObserver(input, unsynced.first())
            .or(() -> AddressRepair.repairMember(input, unsynced.first()))
        : Optional.empty();
  }

  private static boolean isOnlyUnsyncedVoterSurplus(PlanInput input) {
    var unsynced = input.quorum().unsyncedVoters();
    return unsynced.size() == 1
        && MembershipDiff.of(Role.VOTER, input.committedConfig(), input.ensemble())
            .surplus()
            .containsAll(unsynced);
  }
}
