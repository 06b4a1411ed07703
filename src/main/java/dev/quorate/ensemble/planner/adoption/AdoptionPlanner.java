package dev.quorate.ensemble.planner.adoption;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.planner.migration.MigrationChecks;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.PravegaOperator;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Plans the steps that precede normal planning when an existing ensemble is adopted ({@code
 * spec.adopt}), which means taken over with its running pods and its volumes. Each step is derived
 * from the current state, so the adoption resumes after an operator crash, and a previous operator
 * that comes back returns the ensemble to its earlier state.
 *
 * <ol>
 *   <li>The PVCs lose the label by which the previous operator finds and deletes them.
 *   <li>All members must serve, and their number must match the spec.
 *   <li>The user releases the ensemble from the previous operator, which would undo the next steps.
 *   <li>The StatefulSet and the Services are saved for a rollback.
 *   <li>The pods get the labels with which a managed StatefulSet adopts them while they run.
 *   <li>Normal planning does the rest: PVC records, Services and {@link AdoptionRule}.
 * </ol>
 */
public final class AdoptionPlanner {
  /** The label by which the Pravega operator finds the PVCs that it deletes. */
  private static final String PRAVEGA_UID_LABEL = "uid";

  private static final String POD = "Pod";
  private static final String PVC = "PersistentVolumeClaim";
  private static final Set<String> KINDS_WITHOUT_OWNER_CHECK = Set.of(POD, PVC, "Secret");

  private AdoptionPlanner() {}

  /** The actions and blockers that replace the normal plan. */
  public record Preparation(Stage stage, List<Action> actions, List<Blocker> blockers) {}

  /** Whether the StatefulSet is still the one of the previous operator. */
  public static boolean isPending(Ensemble ensemble, ObservedState state) {
    return findPreviousStatefulSet(ensemble, state).isPresent();
  }

  static Optional<LiveObject> findPreviousStatefulSet(Ensemble ensemble, ObservedState state) {
    var resourceNames = ensemble.names();
    return resourceNames.isAdopted()
        ? state
            .findObject("StatefulSet", resourceNames.votersStatefulSet())
            .filter(set -> !set.managed())
        : Optional.empty();
  }

  /** Returns empty if normal planning can proceed. */
  public static Optional<Preparation> prepare(Ensemble ensemble, ObservedState state) {
    var changed = AdoptionChecks.checkAdoptUnchanged(ensemble, state);
    if (changed.isPresent() || !ensemble.names().isAdopted()) {
      return changed
          .or(() -> MigrationChecks.findBlocker(ensemble, state))
          .map(AdoptionPlanner::blocked);
    }
    var pvcs = findUnmanaged(state, PVC);
    if (!pvcs.isEmpty()) {
      return Optional.of(
          relabel(
              ensemble,
              pvcs,
              "adding the operator's labels to the PVCs, and removing the labels"
                  + " that the previous operator uses to delete them"));
    }
    return AdoptionChecks.checkEnsembleExists(ensemble, state)
        .or(() -> isPending(ensemble, state) ? findBlocker(ensemble, state) : Optional.empty())
        .map(AdoptionPlanner::blocked)
        .or(() -> relabelPods(ensemble, state));
  }

  private static Optional<Blocker> findBlocker(Ensemble ensemble, ObservedState state) {
    return AdoptionChecks.findBlocker(ensemble, state)
        .or(() -> checkLayoutKnown(ensemble, state))
        .or(() -> checkReleasedByPreviousOperator(ensemble, state));
  }

  /** An adoption is under way once a pod has the operator's labels, and then continues. */
  private static Optional<Blocker> checkLayoutKnown(Ensemble ensemble, ObservedState state) {
    boolean isUnderWay =
        state.objects().stream().anyMatch(object -> object.kind().equals(POD) && object.managed());
    return isUnderWay ? Optional.empty() : UnknownLayoutCheck.findBlocker(ensemble, state);
  }

  private static Optional<Preparation> relabelPods(Ensemble ensemble, ObservedState state) {
    var pods = findUnmanaged(state, POD);
    if (pods.isEmpty()) {
      return Optional.empty();
    }
    var relabelling = relabel(ensemble, pods, "adding the operator's labels to the pods");
    List<Action> actions = new ArrayList<>();
    findPreviousStatefulSet(ensemble, state)
        .ifPresent(set -> actions.add(new Action.SaveForRollback(set.uid())));
    actions.addAll(relabelling.actions());
    return Optional.of(new Preparation(relabelling.stage(), actions, List.of()));
  }

  private static List<LiveObject> findUnmanaged(ObservedState state, String kind) {
    return state.objects().stream()
        .filter(object -> object.kind().equals(kind) && !object.managed() && !object.terminating())
        .toList();
  }

  private static Preparation relabel(Ensemble ensemble, List<LiveObject> objects, String message) {
    Map<String, String> labels =
        new TreeMap<>(
            // Sets only the selector labels, because the previous Services may select pods by the
            // others.
            ensemble.names().origin().isAdoptedStatefulSet()
                ? Labels.roleSelector(ensemble.names().cluster(), Role.VOTER)
                : Labels.memberLabels(ensemble.names().cluster(), Role.VOTER));
    return new Preparation(
        new Stage(Reason.ADOPTING, "adopting the ensemble: " + message),
        objects.stream()
            .<Action>map(object ->
                new Action.AdoptObject(
                    object.kind(),
                    object.name(),
                    object.uid(),
                    labels,
                    object.kind().equals(PVC) ? Set.of(PRAVEGA_UID_LABEL) : Set.of()))
            .toList(),
        List.of());
  }

  private static Preparation blocked(Blocker blocker) {
    return new Preparation(
        new Stage(blocker.reason(), blocker.message()), List.of(), List.of(blocker));
  }

  /**
   * The previous operator rewrites its pod template every 30 s, so the adoption waits until it no
   * longer owns the objects.
   */
  private static Optional<Blocker> checkReleasedByPreviousOperator(
      Ensemble ensemble, ObservedState state) {
    Predicate<LiveObject> hasOtherOwner =
        object ->
            !object.managed()
                && object.controllerUid().filter(u -> !u.equals(ensemble.owner().uid())).isPresent()
                && !KINDS_WITHOUT_OWNER_CHECK.contains(object.kind());
    return state.objects().stream()
        .filter(hasOtherOwner)
        .findFirst()
        .map(object ->
            Blocker.of(
                Reason.ADOPTION_HELD,
                ("%s %s is still owned by the previous operator. The PVCs are now safe"
                        + " from that operator, so release the ensemble: %s")
                    .formatted(
                        object.kind(),
                        object.name(),
                        String.join(" && ", PravegaOperator.releaseCommands(ensemble.names())))));
  }

  /** Whether the committed configuration is known and all voters are synced. */
  static boolean areAllVotersSynced(ObservedState state) {
    return state.quorum().config() instanceof Probed.Known<?>
        && state.quorum().areAllVotersSynced();
  }
}
