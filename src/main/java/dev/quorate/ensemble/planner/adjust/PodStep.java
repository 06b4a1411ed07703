package dev.quorate.ensemble.planner.adjust;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PendingTemplate;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.planner.policy.DisruptionPolicy;
import dev.quorate.ensemble.planner.recovery.RecoveryRule;
import dev.quorate.ensemble.planner.volume.PvcTemplates;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.NewHistoryRequest;
import java.util.List;
import java.util.Optional;

/**
 * The next action, if it concerns the pods of a role, and what it needs from their pod template.
 *
 * @param isAllowedDisruption whether it has passed the {@link DisruptionPolicy}
 */
record PodStep(
    PlanInput input,
    Stage stage,
    Action.Disruptive action,
    Role role,
    boolean isAllowedDisruption) {
  static Optional<PodStep> of(PlanInput input, RuleResult result) {
    if (!(result.findAction().orElse(null) instanceof Action.Disruptive action)) {
      return Optional.empty();
    }
    var stage = result.findStage().orElseThrow();
    return findRole(input, action)
        .map(role -> new PodStep(input, stage, action, role, result instanceof RuleResult.Disrupt));
  }

  private static Optional<Role> findRole(PlanInput input, Action.Disruptive action) {
    return action instanceof Action.StopMembers stop
        ? Optional.of(input.roleOf(stop.statefulSet().getMetadata().getName()))
        : action.members().stream().findFirst().map(MemberId::role);
  }

  /** Whether the step is the first one of the change, or is pointless without it. */
  boolean needs(PendingTemplate change) {
    if (stopsMembersForRestore()) {
      return true;
    }
    // The voter that joins after a recovery is exempt from approvals and windows.
    boolean mayStartChange =
        isAllowedDisruption
            && !input.ensemble().rollout().paused()
            && !RecoveryRule.addsSecondVoter(input, action);
    return role == change.role()
        && (restartsForTemplate()
            || (createsMember() && (mayStartChange || needsNewStatefulSet())));
  }

  /** The backup is loaded by an init container, which only the desired template has. */
  private boolean stopsMembersForRestore() {
    return action instanceof Action.StopMembers stop
        && stop.reason() == Reason.RECOVERING
        && input.ensemble().requests().newHistory().flatMap(NewHistoryRequest::backup).isPresent();
  }

  /** Other repairs, such as a quarantine, work with the template that the member has. */
  private boolean restartsForTemplate() {
    boolean isForTemplate =
        switch (action) {
          case Action.EvictPod _ ->
              isAllowedDisruption || stage.reason() == Reason.RESTARTING_MEMBERS;
          case Action.DeletePod delete -> isAllowedDisruption || delete.reason() == Reason.HEALING;
          case Action.AddPod _,
              Action.BeginHistory _,
              Action.GrowClaim _,
              Action.OrphanPods _,
              Action.Reconfigure _,
              Action.RemovePods _,
              Action.ReplaceVolumes _,
              Action.StopMembers _ ->
              false;
        };
    return isForTemplate
        && action
            .onlyMember()
            .map(input.state()::member)
            .filter(member -> !input.runsDesiredRevision(member))
            .flatMap(ObservedMember::pod)
            .filter(pod -> !pod.isInTerminalPhase())
            .isPresent();
  }

  private boolean createsMember() {
    return switch (action) {
      case Action.AddPod _, Action.ReplaceVolumes _ -> true;
      case Action.Reconfigure change ->
          stage.reason() == Reason.REPLACING_MEMBER && !change.change().leaving().isEmpty();
      case Action.BeginHistory _,
          Action.DeletePod _,
          Action.EvictPod _,
          Action.GrowClaim _,
          Action.OrphanPods _,
          Action.RemovePods _,
          Action.StopMembers _ ->
          false;
    };
  }

  /** New volumes need the volumeClaimTemplates of the spec, and so a replaced StatefulSet. */
  private boolean needsNewStatefulSet() {
    var desired = input.desired().statefulSet(role).orElseThrow();
    return !PvcTemplates.withApplicableTemplates(role, desired, input.state())
        .getSpec()
        .getVolumeClaimTemplates()
        .equals(desired.getSpec().getVolumeClaimTemplates());
  }

  /** Returns empty if the step can run with the template that the StatefulSet has now. */
  Optional<RuleResult> waitForTemplate(List<PendingTemplate> held) {
    if (held.stream().anyMatch(change -> change.role() == role)) {
      // Only a rejected dry run holds back a template that a restart or new volumes need.
      return input
          .admission()
          .podRejection()
          .filter(_ -> restartsForTemplate() || (createsMember() && needsNewStatefulSet()))
          .map(rejection -> new RuleResult.Wait(stage, List.of(rejection)));
    }
    if (PendingTemplate.of(input, role).isEmpty()
        && (!restartsForTemplate() || isTemplateInEffect())) {
      return Optional.empty();
    }
    String message =
        "waiting until StatefulSet %s has the new pod template; next: %s"
            .formatted(input.names().statefulSet(role), stage.message());
    return Optional.of(new RuleResult.Wait(new Stage(stage.reason(), message), List.of()));
  }

  private boolean isTemplateInEffect() {
    var desired = action.onlyMember().flatMap(input.desired().revisions()::forMember);
    // The access rules do not change the revision, but a pod without them would restart again.
    boolean needsAccessRules = input.desired().revisions().rolesWithAccessRules().contains(role);
    return input.state().statefulSet(role).stream()
        .allMatch(set ->
            set.version().observed()
                && set.template().stream()
                    .allMatch(live -> !needsAccessRules || live.hasAccessRules())
                && set.template().flatMap(ObservedPodTemplate::revision).stream()
                    .allMatch(live -> desired.stream().allMatch(live::equals)));
  }
}
