package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MembershipChange;

/**
 * Builds the reconfiguration that removes a member from the dynamic configuration. The request is
 * sent to the other members, because the leaving member could not report the outcome.
 */
public final class MemberRemoval {
  private MemberRemoval() {}

  public static Action.Reconfigure of(PlanInput input, MemberId leaver, String message) {
    return new Action.Reconfigure(
        leaver,
        MembershipChange.leave(leaver),
        input.committedConfig(),
        ContactPoints.excluding(input, leaver),
        message);
  }
}
