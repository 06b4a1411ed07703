package dev.quorate.ensemble.planner.adoption;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.model.Reason;
import java.util.Optional;

/**
 * Replaces the StatefulSet of the previous operator during an adoption, the takeover of a running
 * ensemble ({@code spec.adopt}). The StatefulSet is deleted without its pods, and the next
 * reconciliation creates a managed one that adopts the running pods. From then on, Kubernetes
 * rejects the previous operator's updates, because its pod template lacks the labels of the new
 * selector.
 */
public final class AdoptionRule implements PlanningRule {
  @Override
  public RuleResult evaluate(PlanInput input) {
    return AdoptionPlanner.findPreviousStatefulSet(input.ensemble(), input.state())
        .<RuleResult>map(set -> {
          String message =
              "replacing the previous StatefulSet %s; its pods keep running and will restart one at a time"
                  .formatted(set.name());
          return new RuleResult.Act(
              new Stage(Reason.ADOPTING, message),
              new Action.OrphanPods(set.name(), set.uid(), set.resourceVersion(), message));
        })
        .or(() -> restartIsolatedMember(input))
        .orElseGet(RuleResult::notApplicable);
  }

  /**
   * A member that still runs without dynamic reconfiguration may no longer find a leader once a
   * member with it has led. It is restarted next, because it serves no clients, all other voters
   * are synced, and it must restart anyway.
   */
  private static Optional<RuleResult> restartIsolatedMember(PlanInput input) {
    var state = input.state();
    var unsynced = state.quorum().unsyncedVoters();
    if (!input.names().origin().isAdoptedStatefulSet()
        || unsynced.size() != 1
        || !state.quorum().isAvailable()
        || input.committedConfig().version() == 0) {
      return Optional.empty();
    }
    var member = state.member(unsynced.first());
    return member
        .pod()
        .filter(pod -> pod.revision().isEmpty() && !pod.terminating())
        .filter(_ -> member.isElecting())
        .map(pod -> {
          String message =
              pod.name()
                  + " restarts next, because it cannot find the leader with its current configuration";
          return new RuleResult.Act(
              new Stage(Reason.ADOPTING, message),
              Action.DeletePod.of(member.id(), pod, Reason.ADOPTING, message));
        });
  }
}
