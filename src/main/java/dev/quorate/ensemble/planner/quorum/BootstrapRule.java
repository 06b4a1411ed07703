package dev.quorate.ensemble.planner.quorum;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.planner.membership.BrokenPods;
import dev.quorate.ensemble.planner.membership.InitialVoters;
import dev.quorate.ensemble.planner.membership.UnsyncedMembers;
import dev.quorate.ensemble.planner.volume.InitialVolumes;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.health.EphemeralData;
import dev.quorate.ensemble.state.health.FormationState;
import dev.quorate.model.Reason;
import dev.quorate.model.job.RestoreSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Waits for the first quorum of a new ensemble, or of one that has lost all its ephemeral data.
 * Until then there is nothing to protect except the bootstrap itself, so a corrected spec reaches
 * the list of voters, the volumes and the pods without a rolling restart.
 */
public final class BootstrapRule implements PlanningRule {
  private static final Stage DATA_LOST =
      new Stage(Reason.EPHEMERAL_DATA_LOST, Reason.EPHEMERAL_DATA_LOST.meaning());

  @Override
  public RuleResult evaluate(PlanInput input) {
    if (input.formationState().isFormed()) {
      return RuleResult.notApplicable();
    }
    // The pods are replaced only after all records are gone. Otherwise their successors would find
    // a formed ensemble again.
    if (FormationState.of(input.state()).isFormed()) {
      return new RuleResult.Wait(DATA_LOST, List.of());
    }
    var stage = stage(input);
    return InitialVoters.of(input)
        .nextStep(input)
        .or(() -> InitialVolumes.of(input).flatMap(volumes -> volumes.nextStep(stage)))
        .or(() -> findPodToReplace(input).map(action -> new RuleResult.Act(stage, action)))
        .or(() -> InitialVolumes.of(input).flatMap(volumes -> volumes.expand(stage)))
        .orElseGet(() -> new RuleResult.Wait(stage, UnsyncedMembers.blockers(input)));
  }

  private static Optional<Action> findPodToReplace(PlanInput input) {
    return BrokenPods.findPodToReplace(input)
        .or(() -> findPodWithOutdatedRestore(input))
        .or(() -> findPodOfLostEnsemble(input));
  }

  /** The revision does not cover the restore, because its end must not restart the member. */
  private static Optional<Action> findPodWithOutdatedRestore(PlanInput input) {
    return input.state().members().values().stream()
        .flatMap(member ->
            member
                .pod()
                .filter(pod -> pod.has(PodFacts.Flag.OUTDATED_RESTORE) && !pod.terminating())
                .<Action>map(pod ->
                    Action.DeletePod.of(
                        member.id(), pod, Reason.HEALING, "spec.restoreFrom has changed"))
                .stream())
        .findFirst();
  }

  private static Optional<Action> findPodOfLostEnsemble(PlanInput input) {
    return input.state().members().values().stream()
        .filter(member -> BootstrapDecision.needsNewPod(input, member))
        .filter(EphemeralData::isEmpty)
        .findFirst()
        .map(member ->
            Action.DeletePod.of(
                member.id(),
                member.pod().orElseThrow(),
                Reason.HEALING,
                "the pod has no data, and waits for an ensemble that no longer exists"));
  }

  private static Stage stage(PlanInput input) {
    return input
        .ensemble()
        .requests()
        .restore()
        .map(restoreSource -> restoringStage(input, restoreSource))
        .orElseGet(() -> formingStage(input));
  }

  private static Stage restoringStage(PlanInput input, RestoreSource restoreSource) {
    return new Stage(
        Reason.RESTORING,
        "%s is restoring %s from the storage path %s; the other members then copy its data; %s%s"
            .formatted(
                input.podName(input.topology().servers().getFirst().id()),
                restoreSource.displayName(),
                restoreSource.storage().path(),
                UnsyncedMembers.describe(input),
                describeVolumeObstacles(input)));
  }

  private static Stage formingStage(PlanInput input) {
    return new Stage(
        Reason.FORMING,
        "waiting for the first quorum of %d voters%s; %s%s%s"
            .formatted(
                input.topology().servers().size(),
                describeSizeChange(input),
                describeUnknownVolumes(input),
                UnsyncedMembers.describe(input),
                describeVolumeObstacles(input)));
  }

  private static String describeVolumeObstacles(PlanInput input) {
    return InitialVolumes.of(input).map(InitialVolumes::describeObstacles).orElse("");
  }

  /** If no member has reported yet, the state of the pods explains the wait. */
  private static String describeUnknownVolumes(PlanInput input) {
    var unknown = BootstrapDecision.membersNotKnownEmpty(input);
    return unknown.isEmpty() || unknown.size() == input.topology().servers().size()
        ? ""
        : ("members with empty volumes wait until the operator knows"
                + " whether the volumes of %s contain data; ")
            .formatted(unknown.stream().map(input::podName).collect(Collectors.joining(" and ")));
  }

  /**
   * Members that may have started with the initial configuration keep it until they serve. See
   * {@link InitialVoters}.
   */
  private static String describeSizeChange(PlanInput input) {
    int desired = input.ensemble().voterIds().size();
    return desired == input.topology().servers().size()
        ? ""
        : " (spec.replicas has changed to %d; scaling starts after the first quorum, unless you delete the ZookeeperCluster and its PVCs and create it again)"
            .formatted(desired);
  }
}
