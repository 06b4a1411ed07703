package dev.quorate.ensemble.plan;

import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import java.util.Optional;

/**
 * Recognizes the actions that give up a working member's pod to get a new one. They are safe only
 * if the API server admits the new pod. Repairs and disaster recoveries are not among them, because
 * they remove nothing that works.
 */
public final class PodReplacement {
  private PodReplacement() {}

  /** Returns the serving member whose pod the plan would replace. */
  public static Optional<MemberId> findMember(Plan plan, ObservedState state) {
    return plan.actions().stream()
        .flatMap(action -> findMember(plan.stage(), action, state).stream())
        .findFirst();
  }

  /**
   * Returns the serving member whose pod the action would replace. A restore replaces all pods, so
   * one voter stands for them.
   */
  public static Optional<MemberId> findMember(Stage stage, Action action, ObservedState state) {
    return state.members().values().stream()
        .filter(member -> member.serving().isPresent() && member.pod().isPresent())
        .map(ObservedMember::id)
        .filter(id -> replacesPodOf(id, stage.reason(), action))
        .findFirst();
  }

  private static boolean replacesPodOf(MemberId id, Reason stage, Action action) {
    return switch (action) {
      case Action.EvictPod evict -> evict.member().equals(id);
      case Action.DeletePod delete -> stage == Reason.MOVING && delete.member().equals(id);
      case Action.Reconfigure leave ->
          stage == Reason.REPLACING_MEMBER && leave.change().leaving().contains(id);
      case Action.StopMembers stop -> stop.reason() == Reason.RECOVERING && id.role() == Role.VOTER;
      case Action.AddPod _,
          Action.BeginHistory _,
          Action.GrowClaim _,
          Action.OrphanPods _,
          Action.RemovePods _,
          Action.ReplaceVolumes _,
          Action.NonDisruptive _ ->
          false;
    };
  }
}
