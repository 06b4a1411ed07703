package dev.quorate.ensemble.planner;

import dev.quorate.ensemble.desired.DesiredResources;
import dev.quorate.ensemble.plan.AdmissionResults;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.ChangeSlot;
import dev.quorate.ensemble.plan.DecisionTrail;
import dev.quorate.ensemble.plan.Named;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.Plan.Outcome;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.planner.adjust.Decision;
import dev.quorate.ensemble.planner.adjust.RepairsOnly;
import dev.quorate.ensemble.planner.adjust.RuleEvaluator;
import dev.quorate.ensemble.planner.adjust.TemplateHold;
import dev.quorate.ensemble.planner.adoption.AdoptionPlanner;
import dev.quorate.ensemble.planner.membership.TopologyResolver;
import dev.quorate.ensemble.planner.quorum.PodLabelRepair;
import dev.quorate.ensemble.planner.recovery.UnscheduledSurvivor;
import dev.quorate.ensemble.planner.repair.MissingObjects;
import dev.quorate.ensemble.planner.repair.NextQuarantine;
import dev.quorate.ensemble.planner.restart.EvictionPause;
import dev.quorate.ensemble.planner.restart.NextSpread;
import dev.quorate.ensemble.planner.volume.AutomaticExpansion;
import dev.quorate.ensemble.planner.volume.LogFileSizes;
import dev.quorate.ensemble.planner.volume.MissingPvcs;
import dev.quorate.ensemble.planner.volume.TerminatingPvcs;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.health.FormationState;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Decides what one reconciliation does. This is a pure function from the spec and the observed
 * state to a {@link Plan}.
 *
 * <ol>
 *   <li>It determines the membership and whether the ensemble has formed (ever had a quorum);
 *       everything else follows from these two.
 *   <li>It adds the actions that disturb no member, such as applying Services and ConfigMaps.
 *   <li>It evaluates the preconditions, rules and adjustments of {@link DecisionOrder}, which yield
 *       at most one disruptive action or the reason to wait.
 * </ol>
 *
 * <p>A plan has at most one disruptive action (invariant I1). An unknown fact blocks every step
 * that depends on it (invariant I2). No destructive action depends on the status (invariant I11).
 * Equal input gives an equal plan (invariant I12).
 */
public final class Planner {
  private final BiFunction<Ensemble, Topology, DesiredResources> render;
  private final ReconcileIntervals intervals;
  private final RuleEvaluator evaluation;

  /**
   * @param render renders the desired objects for a topology
   */
  public Planner(
      BiFunction<Ensemble, Topology, DesiredResources> render, ReconcileIntervals intervals) {
    this(
        render,
        intervals,
        new RuleEvaluator(
            DecisionOrder.RULES, DecisionOrder.ADJUSTMENTS, DecisionOrder.DISRUPTION_POLICY));
  }

  Planner(
      BiFunction<Ensemble, Topology, DesiredResources> render,
      ReconcileIntervals intervals,
      RuleEvaluator evaluation) {
    this.render = render;
    this.intervals = intervals;
    this.evaluation = evaluation;
  }

  /** Plans for an ensemble that does not compete with others for a change slot. */
  public Plan plan(Ensemble ensemble, ObservedState state) {
    return plan(ensemble, state, ChangeSlot.granted(), RecentObservations.NONE);
  }

  /** Plans without the result of a dry run. */
  public Plan plan(
      Ensemble ensemble, ObservedState state, ChangeSlot slot, RecentObservations recent) {
    return plan(ensemble, state, slot, recent, AdmissionResults.NONE);
  }

  /**
   * Plans the next step.
   *
   * @param slot whether the limit on concurrent changes lets this ensemble change now
   * @param recent what earlier reconciliations and samples have shown, such as a recent election
   */
  public Plan plan(
      Ensemble requested,
      ObservedState state,
      ChangeSlot slot,
      RecentObservations recent,
      AdmissionResults admission) {
    return planNextStep(requested, state, slot, recent, admission)
        .withProblems(findNotices(requested, state))
        .withProblems(UnscheduledSurvivor.findNotice(requested, state).stream().toList());
  }

  /** Returns the problems with members' objects that are reported in every state. */
  private static List<Blocker> findNotices(Ensemble ensemble, ObservedState state) {
    return Stream.of(
            TerminatingPvcs.findNotices(ensemble, state),
            MissingPvcs.findNotices(ensemble, state),
            new PodLabelRepair(ensemble.names(), state).findNotices())
        .flatMap(List::stream)
        .toList();
  }

  private Plan planNextStep(
      Ensemble requested,
      ObservedState state,
      ChangeSlot slot,
      RecentObservations recent,
      AdmissionResults admission) {
    var ensemble = LogFileSizes.forCurrentVolumes(withTemporaryThirdVoter(requested, state), state);
    var formationState = FormationState.of(ensemble, state);
    var records =
        new MemberRecords(
            NextQuarantine.of(ensemble, state, recent.dataComparison()),
            NextSpread.of(ensemble, state),
            state.memberRecords().joinQueue());
    var accessRules = recent.needsAccessRules() ? AccessRulesStage.WANTED : AccessRulesStage.NONE;
    var topology =
        TopologyResolver.resolve(ensemble, state, formationState, records)
            .map(resolved -> resolved.advanceAccessRules(accessRules));
    var builder = new PlanBuilder(ensemble, state, formationState, topology, intervals);
    var earlyPlan = DecisionOrder.earlyExit(ensemble, state, topology.isPresent(), builder);
    if (earlyPlan.isPresent()) {
      return earlyPlan.get().withProblems(findMissingWhilePaused(builder));
    }
    var input = input(builder, slot, recent, admission);
    return DecisionOrder.failedPrecondition(input)
        .map(failure -> planAfterFailure(input, failure, builder))
        .orElseGet(() -> toPlan(evaluation.evaluate(input), builder));
  }

  private List<Blocker> findMissingWhilePaused(PlanBuilder builder) {
    return builder.ensemble().paused() && runsEnsemble(builder)
        ? new MissingObjects(input(builder, RecentObservations.NONE)).findWhilePaused()
        : List.of();
  }

  private Plan planAfterFailure(
      PlanInput input, Named<List<Blocker>> precondition, PlanBuilder builder) {
    var repairs = new RepairsOnly(input, precondition.value());
    if (!repairs.areAllowed()) {
      return builder
          .buildBlocked(Outcome.PRECONDITION_FAILED, precondition.value())
          .endedBy(precondition.name());
    }
    var decision = evaluation.evaluate(repairs);
    var result = DecisionTrail.startWith(precondition.name(), decision.result());
    return repairs
        .restrict(toPlan(decision.with(result), builder))
        .withProblems(PlanBuilder.findProblems(input));
  }

  /**
   * Plans what continues while an edit is rejected. No rule is evaluated, so no member is
   * disturbed.
   *
   * @param accepted the last accepted spec
   * @param rejection why the current spec is not applied
   * @return empty if this resource does not run an ensemble yet, or its membership is unknown
   */
  public Optional<Plan> planUpkeep(
      Ensemble accepted, ObservedState state, List<Blocker> rejection, RecentObservations recent) {
    var formationState = FormationState.of(state);
    var topology = TopologyResolver.resolve(accepted, state, formationState);
    var builder = new PlanBuilder(accepted, state, formationState, topology, intervals);
    if (!runsEnsemble(builder)) {
      return Optional.empty();
    }
    if (accepted.paused()) {
      return Optional.of(
          builder
              .buildBlocked(Outcome.UPKEEP, rejection)
              .withProblems(builder.buildPaused().blockers())
              .withProblems(findNotices(accepted, state))
              .withProblems(findMissingWhilePaused(builder)));
    }
    var input = input(builder, recent);
    boolean pausesEvictions =
        EvictionPause.findReason(input, RuleResult.notApplicable(), recent).isPresent();
    var plan = builder.buildUpkeep(pausesEvictions ? withoutEvictions(input) : input, rejection);
    return Optional.of(
        AutomaticExpansion.addTo(plan, input, recent)
            .withProblems(findNotices(accepted, state))
            .withProblems(new MissingObjects(input).findWhileRejected()));
  }

  private static boolean runsEnsemble(PlanBuilder builder) {
    return builder.topology().isPresent()
        && builder.formationState().isFormed()
        && ownsMembers(builder.ensemble(), builder.state());
  }

  private static boolean ownsMembers(Ensemble ensemble, ObservedState state) {
    return !AdoptionPlanner.isPending(ensemble, state)
        && Stream.of(
                state.findObject("StatefulSet", ensemble.names().votersStatefulSet()),
                state.findObject("ConfigMap", ensemble.names().membershipConfigMap()))
            .flatMap(Optional::stream)
            .anyMatch(object ->
                object.managed()
                    && object.controllerUid().stream().allMatch(ensemble.owner().uid()::equals));
  }

  private Plan toPlan(Decision decision, PlanBuilder builder) {
    var input = decision.input();
    var recent = input.recent();
    var result = decision.result();
    var evictionPause = EvictionPause.findReason(input, result, recent);
    var effectiveInput =
        result.removesVoter() || evictionPause.isPresent() ? withoutEvictions(input) : input;
    var plan =
        builder
            .buildFromResult(
                TemplateHold.keepLiveTemplates(effectiveInput, decision.heldTemplates()), result)
            .withPendingSteps(DecisionOrder.PREVIEW.pendingSteps(effectiveInput));
    return AutomaticExpansion.addTo(
        evictionPause.map(plan::withReadyNote).orElse(plan), input, recent);
  }

  /**
   * Forbids evictions: a member that is evicted while another one leaves would be the second one
   * down.
   */
  private PlanInput withoutEvictions(PlanInput input) {
    var topology = input.topology().withoutEvictions();
    return input.with(topology, render.apply(input.ensemble(), topology));
  }

  /** Returns a plan without actions that still reports the members' health. */
  public Plan planNothing(Ensemble ensemble, ObservedState state, Blocker blocker) {
    return new PlanBuilder(ensemble, state, FormationState.of(state), Optional.empty(), intervals)
        .buildBlocked(Outcome.DISCARDED, List.of(blocker));
  }

  /**
   * Resolves a deadlock during a scale-down to one voter: if the two remaining voters both reject
   * the superuser password, neither can be removed, and neither can restart without losing the
   * quorum. A third voter, which accepts the password, joins temporarily so that each of the two
   * can restart. Returns the ensemble with three desired voters while the deadlock exists, and
   * unchanged otherwise.
   */
  private static Ensemble withTemporaryThirdVoter(Ensemble desired, ObservedState state) {
    return state.quorum().hasTwoManagedVoters()
            && state.quorum().areAllVotersSynced()
            && desired.voters() == 1
            && state.superuser().outdatedMembers().containsAll(state.quorum().synced())
        ? desired.withVoters(3)
        : desired;
  }

  /** Returns the input of a plan that disturbs no member. */
  private PlanInput input(PlanBuilder builder, RecentObservations recent) {
    return input(builder, ChangeSlot.granted(), recent, AdmissionResults.NONE);
  }

  private PlanInput input(
      PlanBuilder builder, ChangeSlot slot, RecentObservations recent, AdmissionResults admission) {
    var topology = builder.topology().orElseThrow();
    return new PlanInput(
        builder.ensemble(),
        builder.state(),
        builder.formationState(),
        topology,
        render.apply(builder.ensemble(), topology),
        builder.health(),
        slot,
        recent,
        admission);
  }
}
