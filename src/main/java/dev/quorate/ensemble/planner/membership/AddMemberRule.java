package dev.quorate.ensemble.planner.membership;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.planner.volume.StorageClassMismatchRule;
import dev.quorate.ensemble.state.DataPvcFacts;
import dev.quorate.ensemble.state.VolumeFacts;
import dev.quorate.ensemble.state.health.MemberHealthCheck;
import dev.quorate.ensemble.state.health.MembershipDiff;
import dev.quorate.ensemble.state.health.MembershipDrift;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MembershipChange;
import dev.quorate.model.quorum.Role;
import java.time.Duration;
import java.util.Optional;

/**
 * Adds desired members that are not yet in the dynamic configuration. A member joins in three
 * steps: its pod is created, it syncs from the leader without a vote (invariant I4), and only then
 * is it added to the configuration. Members join one at a time, voters first, and only while all
 * voters are synced. The pods of later members are created early, and wait ({@link
 * JoinQueueSteps}).
 */
public final class AddMemberRule implements PlanningRule {
  @Override
  public RuleResult evaluate(PlanInput input) {
    return MembershipDiff.nextJoiner(input.committedConfig(), input.ensemble())
        .map(joiner -> nextJoinStep(input, joiner))
        .orElse(RuleResult.notApplicable());
  }

  private static RuleResult nextJoinStep(PlanInput input, MemberId joiner) {
    if (input.quorum().external().contains(joiner)) {
      return waitForId(input, joiner, joiner);
    }
    if (input.committedConfig().server(joiner).isPresent()) {
      return removeBeforeRejoin(input, joiner);
    }
    if (StatefulSetScaling.isReadyToJoin(input.state(), joiner)) {
      return promote(input, joiner);
    }
    if (input.state().isWithinReplicas(joiner)) {
      return recreateBrokenPod(input, joiner)
          .or(() -> JoinQueueSteps.releaseQuota(input, joiner))
          .orElseGet(() ->
              input.state().waitsToJoin(joiner)
                  ? start(input, joiner, " is next to join and has no vote yet")
                  : waitUntilSynced(input, joiner));
    }
    int liveReplicas = input.state().replicas(joiner.role());
    return checkIdConflict(input, joiner, liveReplicas).orElseGet(() -> createPod(input, joiner));
  }

  /**
   * Returns the next step to create the member's pod and sync it; empty once the member is ready to
   * join.
   */
  public static Optional<RuleResult> prepareJoiner(PlanInput input, MemberId joiner) {
    return StatefulSetScaling.isReadyToJoin(input.state(), joiner)
        ? Optional.empty()
        : Optional.of(nextJoinStep(input, joiner));
  }

  /** A pod with the ID of an unmanaged server would be mistaken for that server. */
  private static Optional<RuleResult> checkIdConflict(
      PlanInput input, MemberId joiner, int liveReplicas) {
    return input
        .state()
        .numbering()
        .idsOfOrdinalRange(joiner.role(), liveReplicas, replicasIncluding(input, joiner))
        .stream()
        .filter(input.quorum().external()::contains)
        .findFirst()
        .map(taken -> waitForId(input, joiner, taken));
  }

  private static int replicasIncluding(PlanInput input, MemberId joiner) {
    return input.state().numbering().ordinal(joiner) + 1;
  }

  private static RuleResult waitForId(PlanInput input, MemberId joiner, MemberId taken) {
    String summary =
        "%s cannot join because another server uses its server ID: %s"
            .formatted(
                input.podName(taken),
                MembershipDrift.removalAdvice(
                    input.committedConfig().server(taken).orElseThrow(), input.names()));
    return RuleResult.waitFor(
        stage(input, joiner, summary), Reason.FOREIGN_MEMBER, input.podName(taken), summary);
  }

  /** Starts to demote a managed observer that an external reconfiguration has made a voter. */
  public static Optional<RuleResult> demoteToObserver(PlanInput input, MemberId voter) {
    return MembershipDiff.of(Role.OBSERVER, input.committedConfig(), input.ensemble())
            .missing()
            .contains(voter)
        ? Optional.of(removeBeforeRejoin(input, voter))
        : Optional.empty();
  }

  /**
   * An observer does not acknowledge proposals, so it cannot become a voter in one step, and
   * turning a voter into an observer removes a voter. Only an external change gives a member the
   * wrong role, so this counts as healing.
   */
  private static RuleResult removeBeforeRejoin(PlanInput input, MemberId joiner) {
    String summary =
        "%s has the wrong role in the dynamic configuration; removing it so that it can rejoin as %s"
            .formatted(input.podName(joiner), joiner.role().keyword());
    return new RuleResult.Act(
        stage(input, joiner, summary), MemberRemoval.of(input, joiner, summary));
  }

  private static RuleResult promote(PlanInput input, MemberId joiner) {
    String summary =
        "%s has copied the leader's data and joins as %s"
            .formatted(input.podName(joiner), joiner.role().keyword());
    var line = input.names().serverLine(joiner, joiner.role(), input.committedConfig().servers());
    return new RuleResult.Act(
        stage(input, joiner, summary),
        new Action.Reconfigure(
            joiner,
            MembershipChange.join(line),
            input.committedConfig(),
            ContactPoints.of(input),
            summary));
  }

  private static RuleResult createPod(PlanInput input, MemberId joiner) {
    if (input.state().member(joiner).pvc().map(DataPvcFacts::beingDeleted).orElse(false)) {
      String summary =
          "waiting for the deletion of the old PVC of %s to finish"
              .formatted(input.podName(joiner));
      return RuleResult.waitFor(
          stage(input, joiner, summary), Reason.ADDING_MEMBER, input.podName(joiner), summary);
    }
    return start(input, joiner, " is being created and has no vote yet");
  }

  private static RuleResult start(PlanInput input, MemberId joiner, String description) {
    String summary = input.podName(joiner) + description;
    return new RuleResult.Disrupt(
        stage(input, joiner, summary), JoinQueueSteps.start(input, joiner, summary));
  }

  private static Optional<RuleResult> recreateBrokenPod(PlanInput input, MemberId joiner) {
    return BrokenPods.findPodToReplace(input)
        .map(delete ->
            new RuleResult.Act(
                stage(input, joiner, "recreating a pod that never started"), delete));
  }

  private static RuleResult waitUntilSynced(PlanInput input, MemberId joiner) {
    var health = MemberHealthCheck.of(input.state().member(joiner), input.state());
    String summary =
        "waiting for %s to copy the leader's data before it joins: %s"
            .formatted(input.podName(joiner), health.message());
    boolean late =
        input.isPodOlderThan(joiner, deadline(input))
            && !input
                .state()
                .hasWaitedToJoinSince(joiner, input.state().now().minus(deadline(input)));
    String message = late ? summary + "; " + deadlineMessage(input, joiner) : summary;
    if (input.isPodOlderThan(joiner, VolumeFacts.NORMAL_BINDING_TIME)) {
      message += StorageClassMismatchRule.describeUnboundPvc(input, joiner);
    }
    boolean podRejected = health.reason() == Reason.POD_REFUSED;
    var waitReason = podRejected ? Reason.POD_REFUSED : Reason.ADDING_MEMBER;
    var reason = late ? Reason.JOINING_TAKES_LONG : waitReason;
    return RuleResult.waitFor(
        stage(input, joiner, message), reason, input.podName(joiner), message);
  }

  private static Duration deadline(PlanInput input) {
    return Duration.ofSeconds(input.ensemble().rollout().progressDeadlineSeconds());
  }

  private static String deadlineMessage(PlanInput input, MemberId joiner) {
    return ("this has taken longer than %d s (spec.rollout.progressDeadlineSeconds); to cancel a"
            + " scale-up, restore the previous %s")
        .formatted(deadline(input).toSeconds(), replicasField(joiner));
  }

  private static String replicasField(MemberId joiner) {
    return joiner.role() == Role.VOTER ? "spec.replicas" : "spec.observers.replicas";
  }

  private static Stage stage(PlanInput input, MemberId joiner, String summary) {
    return input.stage(Reason.ADDING_MEMBER, summary + "; " + input.describeScaling(joiner.role()));
  }
}
