package dev.quorate.ensemble.status;

import dev.quorate.api.Condition;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.quorum.AccessRulesStage;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Creates the Kubernetes events for the actions that a reconciliation performed. Applying a desired
 * object is reported only in steady state, because then it reverts a change that was made outside
 * the operator.
 */
record ActionEvents(StatusView before, StatusView after, EventCollector events) {

  void collect(ObservedState observed, List<Action> done) {
    boolean steadyState =
        before.isTrue(ConditionType.READY)
            && after.isTrue(ConditionType.READY)
            && before.generation().equals(after.generation())
            && conditionMessages(before).equals(conditionMessages(after));
    for (Action action : done) {
      // Edits are reported in any state, because they may have ended the steady state.
      var edits =
          action instanceof Action.Apply(StatefulSet set)
              ? StatefulSetEditMessages.of(set, observed)
              : List.<String>of();
      edits.forEach(edit -> events.add(Reason.OBJECT_REPAIRED, edit));
      if (edits.isEmpty()
          && !addsMissingLayout(action, observed)
          && !advancesAccessRules(action, observed)) {
        report(action, steadyState);
      }
    }
  }

  /** Earlier releases recorded no layout, so its absence is no sign of a manual change. */
  private static boolean addsMissingLayout(Action action, ObservedState observed) {
    return action instanceof Action.AnnotatePvc annotate
        && observed
            .dataPvcs()
            .filter(pvc -> pvc.name().equals(annotate.pvc()))
            .anyMatch(pvc -> pvc.hasFormed() && pvc.records().layout().isEmpty());
  }

  /** The first user of an ensemble changes these records, but neither the spec nor the status. */
  private static boolean advancesAccessRules(Action action, ObservedState observed) {
    if (action instanceof Action.Apply(ConfigMap configMap)) {
      var stage = AccessRulesStage.parse(configMap.getData().get(RecordKeys.ACCESS_RULES));
      return observed.knownMembership().isPresent()
          && stage.compareTo(observed.recordedAccessRules()) > 0;
    }
    return action instanceof Action.AnnotatePvc annotate
        && annotate.annotations().containsKey(Labels.ACCESS_RULES)
        && observed
            .dataPvcs()
            .filter(pvc -> pvc.name().equals(annotate.pvc()))
            .anyMatch(pvc -> pvc.hasFormed() && !pvc.records().requiresAccessRules());
  }

  /**
   * Returns the messages of Ready and SpecWarnings. They also change when a PDB or an address
   * changes without a spec change, so such an update is not mistaken for a repair.
   */
  private static List<Optional<String>> conditionMessages(StatusView status) {
    return Stream.of(ConditionType.READY, ConditionType.SPEC_WARNINGS)
        .map(type -> status.condition(type).map(Condition::message))
        .toList();
  }

  /**
   * During an adoption the superuser Secret is created for the first time, although the ensemble
   * formed long ago.
   */
  private boolean wasAdopting() {
    return before.hasAnyReason(ConditionType.READY, Set.of(Reason.ADOPTING, Reason.ADOPTION_HELD));
  }

  /**
   * Warns if the ensemble has already formed, because its members were started with the digest of
   * the previous password.
   */
  private void reportRecreatedSuperuser() {
    if (before.formed().isPresent() && !wasAdopting()) {
      events.add(
          Reason.OBJECT_REPAIRED,
          "The superuser Secret was missing, so the operator recreated it with a new"
              + " password. The members restart one at a time to load the new password");
    }
  }

  private void report(Action action, boolean steadyState) {
    switch (action) {
      case Action.DeletePod delete when delete.reason() == Reason.REMOVING_MEMBER ->
          events.add(delete.reason(), delete.message() + "; deleting its pod");
      case Action.DeletePod delete ->
          events.add(
              delete.reason(),
              delete.pod(),
              "Deleted pod %s so that it is recreated: %s"
                  .formatted(delete.pod(), delete.message()));
      case Action.EvictPod evict ->
          events.add(Reason.RESTARTING_MEMBERS, evict.pod(), evict.message());
      case Action.Reconfigure change -> events.add(reconfigureReason(change), change.message());
      case Action.RemovePods remove ->
          events.add(
              Reason.REMOVING_MEMBER,
              remove.message()
                  + (remove.members().size() == 1
                      ? "; deleting its pod"
                      : "; deleting their pods"));
      case Action.ReplaceVolumes replace ->
          events.add(Reason.REPLACING_MEMBER, replace.pod(), replace.message());
      case Action.DeleteVolumes delete ->
          events.add(
              Reason.REMOVING_MEMBER,
              "Deleted the PVCs of removed members, because retention.whenScaled is Delete: "
                  + delete.pvcNames());
      case Action.RecreateUnboundPvcs recreate -> events.add(Reason.FORMING, recreate.message());
      case Action.StopMembers stop -> events.add(stop.reason(), stop.message());
      case Action.BeginHistory begin -> events.add(Reason.RECOVERING, begin.message());
      case Action.AddPod add -> events.add(Reason.ADDING_MEMBER, add.message());
      case Action.GrowClaim grow ->
          events.add(
              Reason.GROWING_VOLUMES,
              "Expanding PVC %s from %s to %s".formatted(grow.pvc(), grow.from(), grow.to()));
      case Action.AutoExpandPvc(var growth) -> report(growth, steadyState);
      case Action.OrphanPods orphan -> events.add(Reason.REPLACING_STATEFULSET, orphan.message());
      case Action.Apply(var object) when steadyState ->
          reportRepaired("%s %s".formatted(object.getKind(), object.getMetadata().getName()));
      case Action.CreateSuperuser _ -> reportRecreatedSuperuser();
      case Action.AdvanceCaRotation _ ->
          events.add(
              Reason.CHANGING_AUTHORITIES, "Advanced the CA rotation; see the Encrypted condition");
      case Action.AnnotatePvc annotate
          when steadyState && annotate.annotations().containsKey(Labels.FORMED) ->
          reportRepaired("The operator's annotation on PVC " + annotate.pvc());
      case Action.Apply _,
          Action.CreateCertificates _,
          Action.CopyCredentials _,
          Action.AnnotatePvc _,
          Action.UpdatePvc _,
          Action.UpdateMetadata _,
          Action.SaveForRollback _,
          Action.AdoptObject _,
          Action.AnswerBootstrap _,
          Action.RetryStart _,
          Action.Prune _ -> {}
    }
  }

  private static Reason reconfigureReason(Action.Reconfigure action) {
    if (!action.change().leaving().isEmpty()) {
      return Reason.MEMBER_REMOVED;
    }
    return action.from().server(action.member()).isPresent()
        ? Reason.MEMBERSHIP_REPAIRED
        : Reason.MEMBER_ADDED;
  }

  private void reportRepaired(String description) {
    events.add(
        Reason.OBJECT_REPAIRED, description + " was changed or deleted; the operator restored it");
  }
}
