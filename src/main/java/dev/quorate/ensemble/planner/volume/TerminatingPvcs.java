package dev.quorate.ensemble.planner.volume;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import java.util.List;

/**
 * Reports members whose PVC was deleted while their pod still uses it. Such a member looks healthy,
 * but the next eviction deletes its data.
 */
public final class TerminatingPvcs {
  private TerminatingPvcs() {}

  /** Returns a notice for each such member. The notices hold no action back. */
  public static List<Blocker> findNotices(Ensemble ensemble, ObservedState state) {
    var voters = state.findObject("StatefulSet", ensemble.names().votersStatefulSet());
    if (voters.filter(set -> !set.managed()).isPresent()) {
      return List.of(); // An adoption that has not begun reports the PVC with different advice.
    }
    return state.members().values().stream()
        .filter(member -> member.losesPvcWithPod() && !member.pod().orElseThrow().terminating())
        .map(member ->
            Blocker.of(
                Reason.VOLUME_TERMINATING,
                ensemble.names().pod(member.id()),
                "a PVC is being deleted, so this member loses its data when its pod is deleted or evicted; "
                    + remedy(ensemble, state, member)))
        .toList();
  }

  /** Returns the steps that move the data of a member from its terminating PVC to a new one. */
  public static String remedy(Ensemble ensemble, ObservedState state, ObservedMember member) {
    if (!state.quorum().isAvailable()) {
      return "keep the pod until the ensemble has a quorum, or download its data (docs/how-to/disaster-recovery.md)";
    }
    String command = PlanInput.replaceCommand(ensemble.names(), member.id());
    return member.id().role() == Role.VOTER && ensemble.voters() == 1
        ? "set spec.replicas to 3, and then replace the member: " + command
        : "replace the member: " + command;
  }
}
