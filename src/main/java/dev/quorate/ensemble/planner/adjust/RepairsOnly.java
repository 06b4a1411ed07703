package dev.quorate.ensemble.planner.adjust;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.Reason;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Limits a plan to repairs while the removal of {@code spec.sasl} waits for clients. The desired
 * pod template must not be applied then, but a member can still restart from the current one.
 *
 * @param blockers the blockers of the precondition that has failed
 */
public record RepairsOnly(PlanInput input, List<Blocker> blockers) {
  private static final Set<Reason> REJOINING =
      Set.of(Reason.REPAIRING_MEMBER, Reason.REPLACING_MEMBER, Reason.ADDING_MEMBER);

  public boolean areAllowed() {
    return blockers.getFirst().reason() == Reason.CLIENTS_WITH_LOGIN
        && input.formationState().isFormed();
  }

  /** Replaces everything but a repair with a wait, if only repairs are allowed. */
  public static Decision selectRepair(Decision decision) {
    return decision
        .origin()
        .repairsOnly()
        .map(repairs -> decision.with(repairs.select(decision.result())))
        .orElse(decision);
  }

  private RuleResult select(RuleResult result) {
    return result instanceof RuleResult.Act act && isRepair(act)
        ? result
        : RuleResult.waitIfBlocked(blockers);
  }

  private boolean isRepair(RuleResult.Act act) {
    boolean rejoins = REJOINING.contains(act.stage().reason());
    return switch (act.action()) {
      // A pod that is merely outdated would come back with the same revision.
      case Action.DeletePod delete ->
          delete.reason() == Reason.REPAIRING_MEMBER
              || input.pod(delete.member()).filter(PodFacts::isInTerminalPhase).isPresent();
      // A second voter must not join, because the pod of the third cannot be created.
      case Action.Reconfigure change -> rejoins && change.from().voters().size() > 1;
      case Action.AnnotatePvc _, Action.ReplaceVolumes _ -> rejoins;
      case Action.GrowClaim _ -> true;
      case Action.AddPod _,
          Action.BeginHistory _,
          Action.EvictPod _,
          Action.OrphanPods _,
          Action.RemovePods _,
          Action.StopMembers _,
          Action.NonDisruptive _ ->
          false;
    };
  }

  /** Keeps the selected repair, and the routine actions that do not depend on the template. */
  public Plan restrict(Plan plan) {
    return new Plan(
        Plan.Outcome.REPAIRS_ONLY,
        plan.stage(),
        plan.actions().stream().filter(this::isKept).toList(),
        blockers,
        plan.health(),
        Optional.empty(),
        plan.formedVersion(),
        Probed.unknown("the removal of spec.sasl waits for clients"),
        plan.requeueDelay(),
        plan.rejectionPolicy());
  }

  private boolean isKept(Action action) {
    return switch (action) {
      // Only the selected repair is disruptive.
      case Action.Disruptive _ -> true;
      case Action.Apply(var object) ->
          object instanceof PodDisruptionBudget || object.equals(input.desired().membership());
      case Action.AnnotatePvc _, Action.CreateCertificates _, Action.AutoExpandPvc _ -> true;
      case Action.AdoptObject _,
          Action.AdvanceCaRotation _,
          Action.AnswerBootstrap _,
          Action.CopyCredentials _,
          Action.CreateSuperuser _,
          Action.DeleteVolumes _,
          Action.Prune _,
          Action.RecreateUnboundPvcs _,
          Action.RetryStart _,
          Action.SaveForRollback _,
          Action.UpdateMetadata _,
          Action.UpdatePvc _ ->
          false;
    };
  }
}
