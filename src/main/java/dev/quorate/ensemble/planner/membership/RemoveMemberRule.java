package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.state.health.MembershipDiff;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MembershipChange;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Removes members that are no longer desired. A member leaves in three steps (invariant I5): it is
 * removed from the committed configuration, a write commits without it, and its pod is deleted. Its
 * PVCs are deleted afterwards if the retention policy says so. Members leave one at a time, so that
 * a corrected spec takes effect after at most one more removal.
 */
public final class RemoveMemberRule implements PlanningRule {
  @Override
  public RuleResult evaluate(PlanInput input) {
    return finishRemoval(input)
        .or(() -> removeNextMember(input, Role.OBSERVER))
        .or(() -> removeNextMember(input, Role.VOTER))
        .orElse(RuleResult.notApplicable());
  }

  /** Deletes the pods of members that have left the configuration. */
  public static Optional<RuleResult> finishRemoval(PlanInput input) {
    return scaleDownStatefulSet(input, Role.OBSERVER)
        .or(() -> scaleDownStatefulSet(input, Role.VOTER))
        .or(() -> waitForPodDeletion(input));
  }

  private static Optional<RuleResult> removeNextMember(PlanInput input, Role role) {
    return MembershipDiff.of(role, input.committedConfig(), input.ensemble())
        .nextLeaver(input.state())
        .map(leaver -> remove(input, leaver));
  }

  /** Removes the pods above the highest ordinal that is configured or desired. */
  private static Optional<RuleResult> scaleDownStatefulSet(PlanInput input, Role role) {
    int needed = StatefulSetScaling.requiredReplicas(role, input);
    int liveReplicas = input.state().replicas(role);
    if (liveReplicas <= needed) {
      return Optional.empty();
    }
    List<MemberId> removed =
        input.state().numbering().idsOfOrdinalRange(role, needed, liveReplicas);
    String names = removed.stream().map(input::podName).collect(Collectors.joining(", "));
    return Optional.of(
        new RuleResult.Act(
            input.stage(
                Reason.REMOVING_MEMBER, "deleting the pods that are no longer needed: " + names),
            new Action.RemovePods(
                removed,
                fence(input, removed),
                StatefulSetScaling.withReplicas(role, input, needed),
                ContactPoints.of(input),
                names + (removed.size() == 1 ? " is" : " are") + " not in the ensemble")));
  }

  /**
   * A request with an unknown outcome may still make a recorded joiner a voter. Committing the same
   * configuration under a new version makes ZooKeeper reject that request, however late it arrives.
   */
  private static Optional<Action.Reconfigure> fence(PlanInput input, List<MemberId> removed) {
    var committed = input.committedConfig();
    var unchanged = committed.server(committed.voters().first());
    return JoiningMembers.recordedJoiners(input.state(), committed).stream()
        .map(ServerLine::id)
        .filter(removed::contains)
        .findFirst()
        .map(joiner ->
            new Action.Reconfigure(
                joiner,
                MembershipChange.join(unchanged.orElseThrow()),
                committed,
                ContactPoints.of(input),
                ("canceling the join of %s: committing the unchanged membership again, so"
                        + " that no earlier request can still add the member")
                    .formatted(input.podName(joiner))));
  }

  private static Optional<RuleResult> waitForPodDeletion(PlanInput input) {
    List<Blocker> terminating =
        input.health().values().stream()
            .filter(h -> h.reason() == Reason.POD_TERMINATING)
            .filter(h -> input.committedConfig().server(h.id()).isEmpty())
            .filter(h -> !isOnLostNode(input, h.id()))
            .map(h -> Blocker.of(h.reason(), input.podName(h.id()), h.message()))
            .toList();
    return terminating.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new RuleResult.Wait(
                new Stage(
                    Reason.REMOVING_MEMBER,
                    "waiting for the pods of removed members to terminate: "
                        + terminating.stream()
                            .flatMap(b -> b.member().stream())
                            .collect(Collectors.joining(", "))),
                terminating));
  }

  /** The pod of a lost node never reports that it has terminated. The member has no vote anyway. */
  private static boolean isOnLostNode(PlanInput input, MemberId id) {
    var deadline = Duration.ofSeconds(input.ensemble().rollout().progressDeadlineSeconds());
    return input
        .pod(id)
        .flatMap(facts -> facts.readiness().unreadySince())
        .filter(since -> since.plus(deadline).isBefore(input.state().now()))
        .isPresent();
  }

  private static RuleResult remove(PlanInput input, MemberId leaver) {
    var remaining = input.ensemble().desiredIds(Role.VOTER);
    if (leaver.role() == Role.VOTER
        && remaining.stream().allMatch(id -> input.state().member(id).losesPvcWithPod())) {
      return RuleResult.waitFor(
          Reason.VOLUME_TERMINATING,
          ("removing %s would leave the data only on terminating PVCs; restore spec.replicas, and"
                  + " replace a member first: %s")
              .formatted(input.podName(leaver), input.replaceCommand(remaining.getFirst())));
    }
    String message =
        "removing %s: %s".formatted(input.podName(leaver), input.describeScaling(leaver.role()));
    var stage = input.stage(Reason.REMOVING_MEMBER, message);
    return RuleResult.disruptIfServing(
        input, leaver, new RuleResult.Act(stage, MemberRemoval.of(input, leaver, message)));
  }
}
