package dev.quorate.ensemble.planner.repair;

import dev.quorate.ensemble.desired.config.ZooCfg;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.planner.membership.ContactPoints;
import dev.quorate.ensemble.planner.restart.MemberAvailability;
import dev.quorate.ensemble.state.DataTimes;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.ensemble.state.health.MembershipDiff;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import java.util.Optional;

/**
 * Moves a member to new volumes when the user requests it, for example to change its storage class,
 * zone or node. The member leaves the configuration, a write commits without it, its PVCs and pod
 * are deleted, and it rejoins with the ones that the StatefulSet creates.
 */
public final class ReplaceMemberRule implements PlanningRule {
  @Override
  public RuleResult evaluate(PlanInput input) {
    if (mayRemoveLostVoters(input)) {
      var lost = input.state().member(input.quorum().unsyncedVoters().first());
      return leave(input, lost).orElseThrow();
    }
    return RejoinSteps.findFirstStep(
        input,
        member ->
            member
                .pod()
                .filter(p -> p.userRequests().replace())
                .flatMap(pod ->
                    RejoinSteps.isConfigured(input, member)
                        ? leaveUnlessAnotherJoins(input, member)
                        : replaceVolumes(input, member, pod)));
  }

  /**
   * Voters that are down together would wait for each other indefinitely. If all of them are to be
   * replaced, they leave first, which costs no working vote. Their volumes are deleted only after
   * that.
   */
  private static boolean mayRemoveLostVoters(PlanInput input) {
    var quorum = input.quorum();
    return !quorum.unsyncedVoters().isEmpty()
        && quorum.external().isEmpty()
        && quorum.hasSyncedMajority()
        && quorum.synced().size() > 2
        && quorum.synced().stream().allMatch(input::isServing)
        && quorum.unsyncedVoters().stream()
            .map(input.state()::member)
            .allMatch(ReplaceMemberRule::isDownAndToBeReplaced);
  }

  private static boolean isDownAndToBeReplaced(ObservedMember member) {
    return member.server().ifKnown().isEmpty()
        && member
            .pod()
            .filter(pod -> pod.userRequests().replace() && !pod.terminating())
            .filter(pod -> !(pod.container() instanceof PodFacts.ContainerState.Running))
            .isPresent();
  }

  /**
   * A previously replaced member must sync first. Otherwise the copies of the data would be deleted
   * one after another.
   */
  private static Optional<RuleResult> leaveUnlessAnotherJoins(
      PlanInput input, ObservedMember member) {
    boolean anotherJoins =
        MembershipDiff.of(member.id().role(), input.committedConfig(), input.ensemble())
            .isJoinInProgress(input.state());
    boolean restartGoesFirst = waitsForLongerInitLimit(input) || waitsForCorrection(input, member);
    return anotherJoins || (areAllSynced(input) && restartGoesFirst)
        ? Optional.empty()
        : leave(input, member);
  }

  /** A corrected spec is first tried on the member that the previous spec has left unready. */
  private static boolean waitsForCorrection(PlanInput input, ObservedMember member) {
    return !MemberAvailability.servesNoClients(input, member)
        && DivergenceGate.findBlocker(input).isEmpty()
        && input.state().members().values().stream()
            .filter(other -> MemberAvailability.servesNoClients(input, other))
            .anyMatch(other -> MemberAvailability.restartReason(input, other).isPresent());
  }

  /** Otherwise no rolling restart can start, and the replacement may be what repairs the member. */
  private static boolean areAllSynced(PlanInput input) {
    return input.health().keySet().stream()
        .allMatch(id -> input.isServing(id) || input.state().waitsToJoin(id));
  }

  /**
   * The leader's {@code initLimit} applies to the member's sync. If that is too short and the spec
   * has a longer one, the rolling restart goes first.
   */
  private static boolean waitsForLongerInitLimit(PlanInput input) {
    long required =
        DataTimes.of(input.state()).map(t -> t.requiredInitLimit().toMillis()).orElse(0L);
    return ZooCfg.initLimit(input.ensemble()).toMillis() >= required
        && input.quorum().knownLeader().stream()
            .flatMap(leader -> input.state().member(leader).serving().stream())
            .flatMapToDouble(leader -> leader.timings().initLimitMillis().stream())
            .anyMatch(running -> running < required);
  }

  private static Optional<RuleResult> leave(PlanInput input, ObservedMember member) {
    boolean hasOthers =
        member.id().role() != Role.VOTER || input.committedConfig().voters().size() > 2;
    if (hasOthers) {
      var leave =
          RejoinSteps.removeTemporarily(
              input,
              member,
              Reason.REPLACING_MEMBER,
              "its pod has the annotation %s".formatted(Labels.REPLACE));
      return Optional.of(RuleResult.disruptIfServing(input, member.id(), leave));
    }
    boolean isScaling =
        !MembershipDiff.of(Role.VOTER, input.committedConfig(), input.ensemble()).isEmpty();
    return isScaling
        ? Optional.empty()
        : Optional.of(waitAsOnlyVoter(input, input.podName(member.id())));
  }

  private static RuleResult waitAsOnlyVoter(PlanInput input, String name) {
    String message =
        ("cannot replace %s because it is the only voter and has the only copy of the data; set"
                + " spec.replicas to 3 first, or remove the annotation %s from its pod")
            .formatted(name, Labels.REPLACE);
    return RejoinSteps.waitResult(input, Reason.REPLACING_MEMBER, name, message);
  }

  /**
   * Returns empty while the StatefulSet is being recreated, because its volumes are then unknown.
   */
  private static Optional<RuleResult> replaceVolumes(
      PlanInput input, ObservedMember member, PodFacts pod) {
    String message = pod.name() + " has left the ensemble; replacing its pod and PVCs";
    return input
        .state()
        .statefulSet(member.id().role())
        .map(StatefulSetFacts::volumes)
        .map(volumes -> volumes.stream().filter(v -> v.member().equals(member.id())).toList())
        .map(volumes ->
            RejoinSteps.act(
                input,
                Reason.REPLACING_MEMBER,
                message,
                new Action.ReplaceVolumes(
                    pod.name(),
                    pod.uid(),
                    pod.resourceVersion(),
                    volumes,
                    ContactPoints.of(input),
                    message)));
  }
}
