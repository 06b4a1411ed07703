package dev.quorate.ensemble.planner.quorum;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.planner.membership.InitialVoters;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts.VolumeContent;
import dev.quorate.ensemble.state.health.EphemeralData;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides whether members may bootstrap with an empty database. They may only if every configured
 * member has reported empty volumes, and never if a backup is to be restored. Otherwise two empty
 * voters could elect a leader, and a third voter that starts later would discard its data. A voter
 * may vote with an empty disk only at a bootstrap (invariant I7).
 */
public final class BootstrapDecision {
  private BootstrapDecision() {}

  /**
   * Returns the answer for the waiting pods; empty if no pod waits or the answer is not known yet.
   */
  public static Optional<Action> answer(PlanInput input) {
    boolean formed = input.formationState().isFormed();
    SortedMap<String, String> waitingPods = new TreeMap<>();
    input.state().members().values().stream()
        .flatMap(member -> member.pod().stream())
        .filter(pod -> pod.bootstrap().isAwaitingDecision() && !pod.terminating())
        .forEach(pod -> waitingPods.put(pod.name(), pod.uid()));
    return waitingPods.isEmpty() || (!formed && !isAllowed(input))
        ? Optional.empty()
        : Optional.of(new Action.AnswerBootstrap(waitingPods, !formed));
  }

  /** Returns whether the members may start with an empty database now. */
  public static boolean isAllowed(PlanInput input) {
    return !input.formationState().isFormed()
        && input.ensemble().requests().restore().isEmpty()
        && !InitialVoters.of(input).areOutdated()
        && membersNotKnownEmpty(input).isEmpty();
  }

  /** Returns the members that have not reported empty volumes. */
  static List<MemberId> membersNotKnownEmpty(PlanInput input) {
    return input.topology().servers().stream()
        .map(ServerLine::id)
        .filter(id -> !isEmpty(input, input.state().member(id)))
        .toList();
  }

  private static boolean isEmpty(PlanInput input, ObservedMember member) {
    if (input.ensemble().hasEphemeralStorage() && member.id().role() == Role.OBSERVER) {
      // An observer keeps its pod, and has no part in the bootstrap.
      return member.pod().isEmpty()
          || (EphemeralData.seemsEmpty(member) && !needsNewPod(input, member));
    }
    return (member.reportedVolumeContent().equals(Optional.of(VolumeContent.EMPTY))
            && !needsNewPod(input, member))
        || (input.ensemble().hasEphemeralStorage() && !hasNode(member));
  }

  static boolean needsNewPod(PlanInput input, ObservedMember member) {
    return input.ensemble().hasEphemeralStorage()
        && EphemeralData.waitsForLostEnsemble(input.state(), member);
  }

  private static boolean hasNode(ObservedMember member) {
    return member.pod().flatMap(pod -> pod.placement().node()).isPresent();
  }
}
