package dev.quorate.ensemble.planner.adjust;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.planner.volume.TerminatingPvcs;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.NewHistoryRequest;
import java.util.List;

/**
 * Keeps every action from removing a pod whose terminating PVC has data that the ensemble needs,
 * because Kubernetes deletes that PVC together with the pod (invariant I15). It applies to the
 * result of every rule. A rule only has to look at such PVCs if it can choose a different member or
 * step instead.
 */
public final class TerminatingPvcGuard {
  private TerminatingPvcGuard() {}

  /** Returns the result, or a wait if its action would lose data. */
  public static RuleResult check(PlanInput input, RuleResult result) {
    var blockers = result.findAction().map(action -> findBlockers(input, action)).orElse(List.of());
    return blockers.isEmpty() ? result : RuleResult.waitIfBlocked(blockers);
  }

  private static List<Blocker> findBlockers(PlanInput input, Action action) {
    return switch (action) {
      case Action.EvictPod evict -> checkRestart(input, evict.member());
      case Action.DeletePod delete -> checkRestart(input, delete.member());
      case Action.StopMembers stop ->
          stop.reason() == Reason.RECOVERING ? checkRecovery(input) : checkStop(input);
      // These members have left, and a write commits without them first (invariant I5).
      case Action.RemovePods _, Action.ReplaceVolumes _ -> List.of();
      // These actions remove no pod.
      case Action.AddPod _,
          Action.BeginHistory _,
          Action.GrowClaim _,
          Action.OrphanPods _,
          Action.Reconfigure _ ->
          List.of();
      // These delete only pods that never ran a server, and PVCs that no member needs.
      case Action.NonDisruptive _ -> List.of();
    };
  }

  /** A voter that starts empty needs a leader to copy from. A terminated pod never serves again. */
  private static List<Blocker> checkRestart(PlanInput input, MemberId id) {
    var member = input.state().member(id);
    boolean canCopyData =
        input.quorum().isAvailable()
            && input.committedConfig().voters().stream().anyMatch(voter -> !voter.equals(id));
    if (canCopyData
        || !isEndangeredVoter(member)
        || !input.formationState().isFormed()
        || member.pod().filter(PodFacts::isInTerminalPhase).isPresent()) {
      return List.of();
    }
    return List.of(
        Blocker.of(
            Reason.RESTART_WOULD_LOSE_DATA,
            input.podName(id),
            "a new pod would lose the data on a terminating PVC, and no other voter can send it. "
                + backupAdvice(input, id)));
  }

  private static boolean isEndangeredVoter(ObservedMember member) {
    return member.id().role() == Role.VOTER && member.losesPvcWithPod();
  }

  private static List<Blocker> checkStop(PlanInput input) {
    return input
        .state()
        .expectedMembers()
        .filter(TerminatingPvcGuard::isEndangeredVoter)
        .map(member ->
            Blocker.of(
                Reason.RESTART_WOULD_LOSE_DATA,
                input.podName(member.id()),
                "stopping would delete the data on a terminating PVC; set spec.stopped to false, and "
                    + TerminatingPvcs.remedy(input.ensemble(), input.state(), member)))
        .toList();
  }

  /** A recovery needs only the data of the chosen member, and a restore needs none. */
  private static List<Blocker> checkRecovery(PlanInput input) {
    return input.ensemble().requests().newHistory().stream()
        .filter(request -> request.backup().isEmpty())
        .map(NewHistoryRequest::member)
        .filter(id -> input.state().member(id).losesPvcWithPod())
        .map(id ->
            Blocker.of(
                Reason.RECOVERY_REFUSED,
                "stopping %s would delete the data on its terminating PVC. %s"
                    .formatted(input.podName(id), backupAdvice(input, id))))
        .toList();
  }

  private static String backupAdvice(PlanInput input, MemberId id) {
    var names = input.names();
    return "Keep the pod, and download the data for a new ensemble (docs/how-to/disaster-recovery.md): "
        + ShellLine.format(
            "kubectl zk backup %s -n %s --from %s",
            names.cluster(), names.namespace(), input.podName(id));
  }
}
