package dev.quorate.ensemble.planner.volume;

import dev.quorate.api.RetentionPolicy;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.spec.StorageSettings;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the PVCs that {@code retention.whenScaled: Delete} removes. The StatefulSet always retains
 * them, because Kubernetes cannot distinguish a member that has left from one that was scaled down
 * manually. A volume may be deleted only after its member has left (invariant I10). The result
 * depends only on the current state, so an operator that restarts during a scale-down still finds
 * them.
 */
public final class ScaledDownPvcs {
  private ScaledDownPvcs() {}

  /** Empty unless every remaining member is synced and has no terminating PVC. */
  public static List<Action.Prune> findPvcsToDelete(PlanInput input) {
    if (!input.state().isFullyHealthy()
        || input.state().expectedMembers().anyMatch(ObservedMember::losesPvcWithPod)) {
      return List.of();
    }
    return input.state().members().values().stream()
        .filter(member -> hasLeft(input, member) && deletesWhenScaled(input, member.id()))
        .flatMap(member -> pvcs(input, member.id()))
        .map(pvc -> new Action.Prune(Action.Prune.Kind.PVC, pvc.name(), pvc.uid()))
        .toList();
  }

  /** Whether the member has no pod, and neither the spec nor the membership gives it one. */
  static boolean hasLeft(PlanInput input, ObservedMember member) {
    var id = member.id();
    return member.pod().isEmpty()
        && !input.state().isWithinReplicas(id)
        && !input.ensemble().desiredIds(id.role()).contains(id)
        && input.topology().servers().stream().noneMatch(server -> server.id().equals(id));
  }

  private static boolean deletesWhenScaled(PlanInput input, MemberId id) {
    return input.ensemble().forRole(id.role()).storage()
            instanceof StorageSettings.Persistent storage
        && storage.retention().whenScaled() == RetentionPolicy.DELETE;
  }

  /** The data PVC is last, because the member is found through it. */
  private static Stream<LiveObject> pvcs(PlanInput input, MemberId id) {
    return Stream.of(MemberMount.DATALOG, MemberMount.DATA)
        .map(memberMount -> input.names().pvc(memberMount.volume(), id))
        .flatMap(name -> input.state().findObject("PersistentVolumeClaim", name).stream())
        .filter(pvc -> pvc.managed() && !pvc.terminating());
  }
}
