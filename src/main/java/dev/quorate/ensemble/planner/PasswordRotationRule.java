package dev.quorate.ensemble.planner;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.planner.membership.ContactPoints;
import dev.quorate.ensemble.planner.membership.RemoveMemberRule;
import dev.quorate.ensemble.state.health.QuorumSummary;
import dev.quorate.ensemble.state.health.RestartReason;
import dev.quorate.model.Reason;
import java.util.Optional;

/**
 * Restarts members after the superuser Secret has been replaced. Members read the password digest
 * only at startup, so until they restart they reject the new password and no member can join or
 * leave. This rolling restart therefore precedes every reconfiguration, with the usual safety
 * checks. Urgent work continues as soon as one member accepts the password.
 */
record PasswordRotationRule(PlanningRule rollingRestart) implements PlanningRule {

  @Override
  public RuleResult evaluate(PlanInput input) {
    if (input.state().superuser().outdatedMembers().isEmpty() || isFinishingRemoval(input)) {
      return RuleResult.notApplicable();
    }
    if (ContactPoints.allRejectPassword(input)) {
      return restartJoiner(input)
          .orElseGet(() ->
              areAllVotersSynced(input)
                  ? rollingRestart.evaluate(input)
                  : RuleResult.notApplicable());
    }
    boolean mayGoFirst =
        areAllVotersSynced(input)
            && input.quorum().observing().containsAll(input.committedConfig().observers())
            && !input.ensemble().rollout().paused();
    return mayGoFirst ? rollingRestart.evaluate(input) : RuleResult.notApplicable();
  }

  /**
   * The pods of removed members are deleted first, because the PDB counts them and they may not be
   * ready.
   */
  private static boolean isFinishingRemoval(PlanInput input) {
    return RemoveMemberRule.finishRemoval(input)
        .filter(v -> requireAcceptedPassword(input, v).equals(v))
        .isPresent();
  }

  /**
   * A joining member has no vote and keeps the data that it has synced, so it can restart safely.
   * The request to add it is then sent to that member itself.
   */
  private static Optional<RuleResult> restartJoiner(PlanInput input) {
    for (var id : input.quorum().joinable()) {
      var pod = input.pod(id);
      if (pod.isPresent() && !pod.get().terminating()) {
        String cause = RestartReason.outdatedPasswordMessage(input.names());
        String message = "restarting %s before it joins: %s".formatted(pod.get().name(), cause);
        var delete = Action.DeletePod.of(id, pod.get(), Reason.RESTARTING_MEMBERS, message);
        return Optional.of(new RuleResult.Act(input.stage(Reason.ADDING_MEMBER, message), delete));
      }
    }
    return Optional.empty();
  }

  private static boolean areAllVotersSynced(PlanInput input) {
    return input.quorum().areAllVotersSynced() && input.areManagedVotersSynced();
  }

  /** Waits instead of sending a reconfiguration that every member would reject. */
  static RuleResult requireAcceptedPassword(PlanInput input, RuleResult result) {
    var action = result.findAction().orElse(null);
    boolean needsPassword =
        action instanceof Action.Reconfigure
            || (action instanceof Action.RemovePods remove && remove.fence().isPresent());
    return needsPassword
            && (!input.state().superuser().exists() || ContactPoints.allRejectPassword(input))
        ? waitForPassword(input)
        : result;
  }

  private static RuleResult waitForPassword(PlanInput input) {
    String secret = input.names().superuserSecret();
    return input.state().superuser().exists()
        ? RuleResult.waitFor(
            Reason.SUPERUSER_REFUSED,
            ("cannot add or remove members because they still use the old superuser password, not"
                    + " the one in Secret %s. The rolling restart that loads the new password waits until"
                    + " every voter is synced (%s). If a voter cannot sync, restore the old Secret,"
                    + " or delete a member's pod when a short outage is acceptable")
                .formatted(secret, QuorumSummary.format(input.quorum())))
        : RuleResult.waitFor(
            Reason.SITUATION_CHANGED,
            ("the superuser Secret %s is missing; members cannot be added or"
                    + " removed until the operator has recreated it")
                .formatted(secret));
  }
}
