package dev.quorate.ensemble.status;

import dev.quorate.ensemble.desired.DesiredResources;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.ChangeSlot;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.plan.ExecutionResult.Failure;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.planner.Planner;
import dev.quorate.ensemble.planner.ReconcileIntervals;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.SpecWarning;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.Revisions;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Renderings;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Builds reconciliation summaries by running the real planner on an observed state. Only the
 * revision is replaced by a fixed value.
 */
public final class ReconcileSummaries {
  private static final Planner PLANNER =
      new Planner(
          ReconcileSummaries::renderCached,
          new ReconcileIntervals(Duration.ofSeconds(10), Duration.ofSeconds(1)));
  private static final Map<List<Object>, DesiredResources> RENDERED = new ConcurrentHashMap<>();
  private static final MemberScripts SCRIPTS = MemberScripts.fromClasspath();

  private ReconcileSummaries() {}

  public static ReconcileSummary.Planned planned(
      Ensemble ensemble, ObservedStates states, SpecWarning... warnings) {
    return planned(ensemble, states.build(), warnings);
  }

  /** Plans for a cluster that may have to wait for a change slot. */
  static ReconcileSummary.Planned planned(
      Ensemble ensemble, ObservedStates states, ChangeSlot slot) {
    var state = states.build();
    return new ReconcileSummary.Planned(
        new ValidationResult.Valid(ensemble, List.of(), List.of()),
        state,
        PLANNER.plan(ensemble, state, slot, RecentObservations.NONE),
        ExecutionResult.none());
  }

  static ReconcileSummary.Planned planned(
      Ensemble ensemble, ObservedState state, SpecWarning... warnings) {
    return new ReconcileSummary.Planned(
        new ValidationResult.Valid(ensemble, Arrays.asList(warnings), List.of()),
        state,
        PLANNER.plan(ensemble, state),
        ExecutionResult.none());
  }

  /** Plans for a spec with three voters. */
  static ReconcileSummary.Planned threeVoters(ObservedStates states, SpecWarning... warnings) {
    return planned(Ensembles.three(), states, warnings);
  }

  static ReconcileSummary.InvalidSpec invalidSpec(ObservedStates states, Violation... violations) {
    return new ReconcileSummary.InvalidSpec(
        Ensembles.three().names(),
        new ValidationResult.Invalid(List.of(violations)),
        states.build(),
        Optional.empty());
  }

  /** Returns a copy in which the first matching action failed. */
  static ReconcileSummary.Planned withFailedAction(
      ReconcileSummary.Planned pass, Predicate<Action> filter, Reason reason, String message) {
    var action = pass.plan().actions().stream().filter(filter).findFirst().orElseThrow();
    return new ReconcileSummary.Planned(
        pass.validated(),
        pass.state(),
        pass.plan(),
        new ExecutionResult(List.of(), Optional.of(new Failure(action, reason, message))));
  }

  static Predicate<Action> applies(String kind) {
    return action -> action instanceof Action.Apply apply && apply.desired().getKind().equals(kind);
  }

  static Plan plan(Ensemble ensemble, ObservedState state) {
    return PLANNER.plan(ensemble, state);
  }

  /** Rendering is slow, and the tests use only a few different ensembles. */
  private static DesiredResources renderCached(Ensemble ensemble, Topology topology) {
    return RENDERED.computeIfAbsent(List.of(ensemble, topology), _ -> render(ensemble, topology));
  }

  private static DesiredResources render(Ensemble ensemble, Topology topology) {
    var desired = Renderings.of(ensemble, topology, SCRIPTS);
    return new DesiredResources(
        desired.serviceAccount(),
        desired.configuration(),
        desired.membership(),
        desired.headlessService(),
        desired.pdb(),
        desired.networkPolicy(),
        desired.voters(),
        desired.clientService(),
        desired.connection(),
        desired.observers(),
        desired.voterServices(),
        desired.stableAddressSlice(),
        List.of(),
        desired.previousServices(),
        new Revisions(
            ObservedStates.REVISION, desired.observers().map(_ -> ObservedStates.REVISION), false));
  }
}
