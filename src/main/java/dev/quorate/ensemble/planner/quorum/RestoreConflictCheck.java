package dev.quorate.ensemble.planner.quorum;

import dev.quorate.ensemble.desired.RestoreFromAnnotation;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.state.DataPvcFacts;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.health.FormationState;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.NewHistoryRequest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resolves the conflict between {@code spec.restoreFrom} and the PVCs of an earlier ensemble of the
 * same name. No member starts until the user has chosen, even if that ensemble had the same {@code
 * restoreFrom}: it may have been a restore drill.
 */
public final class RestoreConflictCheck {
  private RestoreConflictCheck() {}

  /** Returns the reason why no member may start; empty if there is no conflict. */
  public static List<Blocker> findConflicts(
      Ensemble ensemble, ObservedState state, FormationState formationState) {
    if (ensemble.requests().restore().isEmpty()
        || !formationState.isFormed()
        || hasStarted(ensemble, state)) {
      return List.of();
    }
    boolean hasRequest =
        ensemble.requests().newHistory().flatMap(NewHistoryRequest::backup).isPresent();
    if (!hasRequest && hasOwnPvcs(ensemble, state, formationState)) {
      return List.of();
    }
    return List.of(
        Blocker.of(
            Reason.RESTORE_REFUSED,
            ("the operator does not apply spec.restoreFrom and starts no member, because an"
                    + " earlier ensemble of this name has left data%s. To restore the backup, delete those"
                    + " PVCs (%s); to keep the existing data, remove %sspec.restoreFrom")
                .formatted(
                    describePvcs(state.dataPvcs()),
                    ensemble.names().deletePvcsCommand(),
                    hasRequest ? "the annotation " + Labels.RESTORE + " and " : "")));
  }

  /** Warns an ensemble that already serves the data of earlier PVCs instead of the backup. */
  public static RuleResult warnIfRestoreSkipped(PlanInput input) {
    var inherited =
        input
            .state()
            .dataPvcs()
            .filter(pvc ->
                RestoreFromAnnotation.isInherited(input.ensemble(), pvc.records().restoreFrom()))
            .toList();
    return inherited.isEmpty() || input.state().history().isPresent()
        ? RuleResult.notApplicable()
        : RuleResult.reportIfAny(
            List.of(
                Blocker.of(
                    Reason.SPEC_WARNING,
                    ("spec.restoreFrom was not applied: the members serve the data that an earlier"
                            + " ensemble of this name has left%s. To keep that data, remove"
                            + " spec.restoreFrom. To discard it, for example after a restore test, delete"
                            + " this ZookeeperCluster and its PVCs, and create it again")
                        .formatted(describePvcs(inherited.stream())))));
  }

  /**
   * Only existing objects prove that this resource has passed the check. Its status does not, and
   * neither does a ConfigMap of a deleted resource that awaits garbage collection, or the history
   * of requests, which is written before this check.
   */
  private static boolean hasStarted(Ensemble ensemble, ObservedState state) {
    var uid = Optional.of(ensemble.owner().uid());
    boolean hasMembership = !state.membership().equals(new Probed.Known<>(Optional.empty()));
    boolean isLeftOver =
        state
            .findObject("ConfigMap", ensemble.names().membershipConfigMap())
            .flatMap(LiveObject::controllerUid)
            .filter(owner -> !owner.equals(ensemble.owner().uid()))
            .isPresent();
    return (hasMembership && !isLeftOver)
        || state.objects().stream()
            .filter(object -> !object.name().equals(ensemble.names().requestsConfigMap()))
            .anyMatch(object -> object.controllerUid().equals(uid));
  }

  /** The PVCs remember that this resource has served, even if all its other objects are lost. */
  private static boolean hasOwnPvcs(
      Ensemble ensemble, ObservedState state, FormationState formationState) {
    var kept =
        state
            .dataPvcs()
            .filter(pvc ->
                !pvc.beingDeleted()
                    && RestoreFromAnnotation.isOwn(ensemble, pvc.records().restoreFrom()))
            .map(DataPvcFacts::member)
            .toList();
    return !formationState.recordedVoters().isEmpty()
        && kept.containsAll(formationState.recordedVoters());
  }

  private static String describePvcs(Stream<DataPvcFacts> pvcs) {
    var names = pvcs.map(DataPvcFacts::name).collect(Collectors.joining(", "));
    return names.isEmpty() ? "" : " in " + names;
  }
}
