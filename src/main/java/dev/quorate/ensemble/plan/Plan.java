package dev.quorate.ensemble.plan;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.health.MemberHealth;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Revisions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The planner's decision for one reconciliation: the actions to execute, and the reasons why the
 * remaining work waits.
 *
 * @param outcome how far the planning got
 * @param stage the overall state of the ensemble, such as restarting members; provides the reason
 *     of the Ready condition
 * @param actions in execution order; at most one is disruptive (invariant I1)
 * @param blockers why the next disruptive step waits; empty in the steady state
 * @param health the health of every member, ordered by ID
 * @param revisions the hashes of the pod templates and configuration files that members should run;
 *     empty if the desired resources could not be rendered
 * @param formedVersion the config version (hex) that is recorded as proof that the ensemble has had
 *     a quorum, if any
 * @param pendingSteps the steps that require approval; a known, empty value if there are none
 * @param requeueDelay when to reconcile again if no event arrives
 * @param rejectionPolicy how to continue if the API server rejects a write
 */
public record Plan(
    Outcome outcome,
    Stage stage,
    List<Action> actions,
    List<Blocker> blockers,
    SortedMap<MemberId, MemberHealth> health,
    Optional<Revisions> revisions,
    Optional<String> formedVersion,
    Probed<Optional<PendingSteps>> pendingSteps,
    Duration requeueDelay,
    RejectionPolicy rejectionPolicy) {

  public Plan {
    actions = List.copyOf(actions);
    blockers = List.copyOf(blockers);
  }

  /** Whether the ensemble is ready and there is no blocker. */
  public boolean isSteadyState() {
    return stage.reason() == Reason.ENSEMBLE_READY && blockers.isEmpty();
  }

  /** Whether the next step waits only for a {@link ChangeSlot}. */
  public boolean waitsForChangeSlot() {
    return blockers.stream().anyMatch(b -> b.reason() == Reason.WAITING_FOR_TURN);
  }

  /** Returns a copy that names the check which ended the planning before the rules. */
  public Plan endedBy(String check) {
    return copy(stage.withDecidedBy(List.of(check)), actions, blockers);
  }

  public Plan withoutActions() {
    return copy(stage, List.of(), blockers).with(RejectionPolicy.STOP);
  }

  public Plan withPendingSteps(Probed<Optional<PendingSteps>> steps) {
    return new Plan(
        outcome,
        stage,
        actions,
        blockers,
        health,
        revisions,
        formedVersion,
        steps,
        requeueDelay,
        rejectionPolicy);
  }

  /** Returns a copy in which a rejected write skips only the actions that depend on it. */
  public Plan with(ActionPrerequisites actionPrerequisites) {
    return with(
        new RejectionPolicy(
            Optional.of(actionPrerequisites), rejectionPolicy.fallbackExpansions()));
  }

  private Plan with(RejectionPolicy other) {
    return new Plan(
        outcome,
        stage,
        actions,
        blockers,
        health,
        revisions,
        formedVersion,
        pendingSteps,
        requeueDelay,
        other);
  }

  /** Returns a copy with volume expansions to try if the planned one is rejected. */
  public Plan withFallbackExpansions(List<Action.GrowClaim> alternatives) {
    return with(new RejectionPolicy(rejectionPolicy.prerequisites(), alternatives));
  }

  /** Returns a copy with the action appended. */
  public Plan withAction(Action last) {
    return copy(stage, Stream.concat(actions.stream(), Stream.of(last)).toList(), blockers);
  }

  /** Returns a copy that starts with the given actions. */
  public Plan withFirstActions(List<Action> first) {
    return copy(stage, Stream.concat(first.stream(), actions.stream()).toList(), blockers);
  }

  /** Returns a copy that also reports the given problems, which hold no action back. */
  public Plan withProblems(List<Blocker> problems) {
    var added = problems.stream().filter(problem -> !blockers.contains(problem));
    return copy(stage, actions, Stream.concat(blockers.stream(), added).toList());
  }

  private Plan copy(Stage newStage, List<Action> newActions, List<Blocker> newBlockers) {
    return new Plan(
        outcome,
        newStage,
        newActions,
        newBlockers,
        health,
        revisions,
        formedVersion,
        pendingSteps,
        requeueDelay,
        rejectionPolicy);
  }

  /** Returns a copy with the note appended to the stage message, if the ensemble is ready. */
  public Plan withReadyNote(String note) {
    var newStage =
        stage.isReady()
            ? new Stage(stage.reason(), stage.message() + "; " + note, stage.decidedBy())
            : stage;
    return copy(newStage, actions, blockers);
  }

  /** Whether the plan sets the PDB to {@code maxUnavailable: 0}. */
  public boolean blocksEvictions() {
    return actions.stream()
        .anyMatch(action -> action instanceof Action.Apply apply && apply.blocksEvictions());
  }

  /**
   * Defines how the execution of a {@link Plan} continues when the API server rejects one of its
   * writes.
   *
   * @param prerequisites empty if every action depends on all earlier ones
   * @param fallbackExpansions volume expansions to try, in order, if the planned one is rejected
   */
  public record RejectionPolicy(
      Optional<ActionPrerequisites> prerequisites, List<Action.GrowClaim> fallbackExpansions) {
    /** The first rejected write ends the reconciliation. */
    public static final RejectionPolicy STOP = new RejectionPolicy(Optional.empty(), List.of());

    public RejectionPolicy {
      fallbackExpansions = List.copyOf(fallbackExpansions);
    }
  }

  /** How far the planning got. */
  public enum Outcome {
    /** The spec is applied, and the rules have chosen the next step, if there is one. */
    RULES_EVALUATED,
    /** {@code spec.paused} is true. */
    PAUSED,
    /** The plan only prepares an adoption. */
    PREPARING_ADOPTION,
    /** The spec must not be applied, so the plan has no actions. */
    PRECONDITION_FAILED,
    /** The spec must not be applied, but members are still repaired. */
    REPAIRS_ONLY,
    /** The planner has failed, or a check that needs API requests has rejected its plan. */
    DISCARDED,
    /** The plan only maintains the last accepted spec. */
    UPKEEP
  }
}
