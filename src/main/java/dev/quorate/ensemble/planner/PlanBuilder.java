package dev.quorate.ensemble.planner;

import dev.quorate.ensemble.desired.DesiredResources;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.ActionPrerequisites;
import dev.quorate.ensemble.plan.BegunRollout;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.Plan.Outcome;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.planner.adoption.AdoptionPlanner;
import dev.quorate.ensemble.planner.auth.AuthRule;
import dev.quorate.ensemble.planner.recovery.RestoreTrialRule;
import dev.quorate.ensemble.planner.repair.DivergenceGate;
import dev.quorate.ensemble.planner.repair.PodStartRetry;
import dev.quorate.ensemble.planner.tls.CertificateRule;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.health.FormationState;
import dev.quorate.ensemble.state.health.MemberHealth;
import dev.quorate.ensemble.state.health.MemberHealthCheck;
import dev.quorate.ensemble.state.health.QuorumSummary;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns the planner's decision into a {@link Plan}, adding the actions that disturb no member
 * ({@link RoutineActions}), the health of every member and the requeue delay.
 */
record PlanBuilder(
    Ensemble ensemble,
    ObservedState state,
    FormationState formationState,
    Optional<Topology> topology,
    ReconcileIntervals intervals) {

  SortedMap<MemberId, MemberHealth> health() {
    return topology
        .map(t -> MemberHealthCheck.ofConfigured(ensemble, state, t.servers()))
        .orElseGet(() -> MemberHealthCheck.ofDesired(ensemble, state));
  }

  Plan buildPaused() {
    var hazards = findPausedHazards(ensemble.names(), state, topology).toList();
    return build(
        Outcome.PAUSED,
        new Stage(
            Reason.PAUSED,
            "spec.paused is true, so the operator changes nothing, except to retain PVCs; "
                + QuorumSummary.format(state.quorum())
                + BegunRollout.describe(state)
                    .map(
                        "; %s; to revert it, restore the previous spec with spec.paused set to false"
                            ::formatted)
                    .orElse("")
                + hazards.stream().map(b -> "; " + b.message()).collect(Collectors.joining())),
        List.of(),
        Stream.concat(
                CertificateRule.checkExpiryWhilePaused(state.tls(), state.now()).stream(),
                hazards.stream())
            .toList(),
        Optional.empty(),
        intervals.steadyState());
  }

  /** Builds a plan that only prepares an adoption and does nothing else. */
  Plan buildAdoptionPreparation(AdoptionPlanner.Preparation preparation) {
    return build(
        preparation.blockers().isEmpty() ? Outcome.PREPARING_ADOPTION : Outcome.PRECONDITION_FAILED,
        preparation.stage(),
        preparation.actions(),
        preparation.blockers(),
        Optional.empty(),
        intervals.busy());
  }

  Plan buildBlocked(Outcome outcome, List<Blocker> blockers) {
    var first = blockers.getFirst();
    return build(
        outcome,
        new Stage(first.reason(), first.message()),
        List.of(),
        blockers,
        Optional.empty(),
        intervals.busy());
  }

  Plan buildFromResult(PlanInput input, RuleResult result) {
    return withActions(input, result).with(prerequisites(result)).withProblems(findProblems(input));
  }

  /** Builds a plan that only keeps the ensemble working while an edit is rejected. */
  Plan buildUpkeep(PlanInput input, List<Blocker> rejection) {
    return buildBlocked(Outcome.UPKEEP, rejection)
        .withFirstActions(RoutineActions.upkeep(input))
        .with(prerequisites(RuleResult.notApplicable()))
        .withProblems(findProblems(input));
  }

  /** Certificates and keys expire whatever else the operator does or waits for. */
  static List<Blocker> findProblems(PlanInput input) {
    return Stream.concat(
            CertificateRule.findProblems(input).stream(), AuthRule.findProblems(input).stream())
        .toList();
  }

  private ActionPrerequisites prerequisites(RuleResult result) {
    var resourceNames = ensemble.names();
    return new ActionPrerequisites(
        resourceNames,
        state.findObject("ServiceAccount", resourceNames.serviceAccount()).isPresent(),
        state.objects().stream()
            .filter(object -> object.kind().equals("Service") && !object.managed())
            .map(LiveObject::name)
            .collect(Collectors.toSet()),
        result instanceof RuleResult.Disrupt && result.removesVoter());
  }

  private Plan withActions(PlanInput input, RuleResult result) {
    List<Action> actions = new ArrayList<>(RoutineActions.of(input));
    var desired = Optional.of(input.desired());
    var outcome = Outcome.RULES_EVALUATED;
    return switch (result) {
      case RuleResult.NotApplicable _ -> {
        actions.addAll(RoutineActions.pruneActions(input));
        RoutineActions.deleteVolumes(input).ifPresent(actions::add);
        actions.addAll(new MetadataUpdates(input).actions());
        yield build(outcome, readyStage(), actions, List.of(), desired, intervals.steadyState());
      }
      case RuleResult.Report(Stage stage, List<Blocker> blockers) -> {
        actions.addAll(RoutineActions.pruneActions(input));
        RoutineActions.deleteVolumes(input).ifPresent(actions::add);
        actions.addAll(new MetadataUpdates(input).actions());
        yield build(outcome, stage, actions, blockers, desired, intervals.steadyState());
      }
      case RuleResult.Wait(Stage stage, List<Blocker> blockers) -> {
        List<Blocker> all = new ArrayList<>(blockers);
        Stream.of(
                SuperuserSecretRule.findBlocker(input),
                RestoreTrialRule.findBlocker(input),
                DivergenceGate.findBlocker(input))
            .flatMap(Optional::stream)
            .filter(b -> !all.contains(b))
            .forEach(all::add);
        PodStartRetry.of(input).forEach(actions::add);
        actions.addAll(new MetadataUpdates(input).actions());
        yield build(outcome, stage, actions, all, desired, intervals.busy());
      }
      case RuleResult.Held(Stage stage, List<Blocker> blockers, Instant until) -> {
        actions.addAll(new MetadataUpdates(input).actions());
        yield build(
            outcome, stage, actions, blockers, desired, intervals.delayUntil(state.now(), until));
      }
      case RuleResult.Act(Stage stage, Action action) -> {
        // A repair does not wait for optional objects.
        List<Action> optional = new ArrayList<>(actions);
        optional.retainAll(RoutineActions.optionalActions(input));
        actions.removeAll(optional);
        actions.add(action);
        actions.addAll(optional);
        yield build(outcome, stage, actions, List.of(), desired, intervals.busy());
      }
      case RuleResult.Disrupt(Stage stage, Action action) -> {
        actions.add(action);
        yield build(outcome, stage, actions, List.of(), desired, intervals.busy());
      }
    };
  }

  /** Returns the stage of an ensemble to which no rule applies. */
  private Stage readyStage() {
    return new Stage(Reason.ENSEMBLE_READY, QuorumSummary.format(state.quorum()));
  }

  private Plan build(
      Outcome outcome,
      Stage stage,
      List<Action> actions,
      List<Blocker> blockers,
      Optional<DesiredResources> desired,
      Duration requeueDelay) {
    return new Plan(
        outcome,
        stage,
        actions,
        blockers,
        health(),
        desired.map(DesiredResources::revisions),
        formationState.version(),
        Probed.unknown("no plan was computed in this reconciliation"),
        requeueDelay,
        Plan.RejectionPolicy.STOP);
  }

  /**
   * Reports harmful objects that the operator would correct if the cluster were not paused, such as
   * a PDB that blocks node drains. The operator writes nothing for a paused cluster, because the
   * user may have edited the objects on purpose.
   */
  private static Stream<Blocker> findPausedHazards(
      ResourceNames resourceNames, ObservedState state, Optional<Topology> topology) {
    boolean mayEvict = topology.filter(decided -> decided.maxUnavailable() > 0).isPresent();
    var blockingPdbs =
        state.findObject("PodDisruptionBudget", resourceNames.pdb()).stream()
            .filter(pdb -> mayEvict && pdb.has(LiveObject.Flag.BLOCKS_EVICTIONS))
            .map(pdb -> blockingPdbWarning(resourceNames, pdb));
    var deletingSets =
        Stream.of(resourceNames.votersStatefulSet(), resourceNames.observersStatefulSet())
            .flatMap(name -> state.findObject("StatefulSet", name).stream())
            .filter(set -> set.managed() && set.has(LiveObject.Flag.DELETES_CLAIMS_WHEN_SCALED))
            .map(set -> pvcDeletionWarning(resourceNames, set));
    return Stream.concat(blockingPdbs, deletingSets);
  }

  private static Blocker blockingPdbWarning(ResourceNames resourceNames, LiveObject pdb) {
    return Blocker.of(
        Reason.EVICTION_REFUSED,
        ("PodDisruptionBudget %s has maxUnavailable: 0 and blocks node drains and upgrades;"
                + " set spec.paused to false, or run: %s")
            .formatted(
                pdb.name(),
                ShellLine.format(
                    "kubectl patch pdb %s -n %s --type=merge -p {\"spec\":{\"maxUnavailable\":1}}",
                    pdb.name(), resourceNames.namespace())));
  }

  private static Blocker pvcDeletionWarning(ResourceNames resourceNames, LiveObject set) {
    return Blocker.of(
        Reason.PAUSED,
        ("StatefulSet %s has whenScaled: Delete, so scaling it down deletes PVCs; set"
                + " spec.paused to false, or run: %s")
            .formatted(
                set.name(),
                ShellLine.format(
                    "kubectl patch sts %s -n %s -p {\"spec\":{\"persistentVolumeClaimRetentionPolicy\":{\"whenScaled\":\"Retain\"}}}",
                    set.name(), resourceNames.namespace())));
  }
}
