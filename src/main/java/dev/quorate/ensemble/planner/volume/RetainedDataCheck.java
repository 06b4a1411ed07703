package dev.quorate.ensemble.planner.volume;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.DataLayout;
import dev.quorate.model.quorum.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a resource from starting pods on retained PVCs that its spec would misread. The CRD and
 * {@link PvcTemplates} reject such an edit, but after a deletion only the PVCs show how the data
 * was written. Observers are not checked, because they can copy their data from the voters.
 */
public final class RetainedDataCheck {
  private RetainedDataCheck() {}

  /** Returns the reason why no member may start; empty if the spec fits the data. */
  public static List<Blocker> findBlockers(PlanInput input) {
    if (input.state().statefulSet(Role.VOTER).isPresent()) {
      return hasOrphanedStatefulSet(input) ? findBlockersForOrphans(input) : List.of();
    }
    var retained = RetainedPvcs.of(input);
    var needed = findNeededSettings(input, retained);
    return needed.isEmpty()
        ? List.of()
        : List.of(Blocker.of(Reason.RETAINED_DATA_MISMATCH, describe(input, retained, needed)));
  }

  private static boolean hasOrphanedStatefulSet(PlanInput input) {
    return input
        .state()
        .findObject("StatefulSet", input.names().votersStatefulSet())
        .filter(set -> set.managed() && set.controllerUid().isEmpty())
        .isPresent();
  }

  /**
   * After {@code kubectl delete --cascade=orphan}, the StatefulSets show the storage of both roles.
   * The CRD rejects the edit that would make the spec fit, so the remedy is a new resource.
   */
  private static List<Blocker> findBlockersForOrphans(PlanInput input) {
    var needed = new ArrayList<String>();
    PvcTemplates.all(input).forEach(set -> set.findNeededSetting().ifPresent(needed::add));
    needed.addAll(findNeededIdentity(input, RetainedPvcs.of(input)));
    if (needed.isEmpty()) {
      return List.of();
    }
    var names = input.names();
    String message =
        ("the operator changes no member, because the spec does not fit the members and the data"
                + " that an earlier ensemble has left. To use them, delete this ZookeeperCluster"
                + " (%s), which keeps the members and their PVCs, and apply it again %s.")
            .formatted(
                ShellLine.format(
                    "kubectl delete zkc %s -n %s --cascade=orphan",
                    names.cluster(), names.namespace()),
                String.join(" and ", needed));
    return List.of(Blocker.of(Reason.RETAINED_DATA_MISMATCH, message));
  }

  /** Returns phrases such as "with spec.firstServerId: 4" for the settings that differ. */
  private static List<String> findNeededSettings(PlanInput input, RetainedPvcs retained) {
    var desired = DataLayout.of(input.ensemble());
    List<String> needed = new ArrayList<>();
    if (input.ensemble().hasEphemeralStorage() && !retained.names().isEmpty()) {
      needed.add("with spec.storage.type: Persistent");
    }
    findDifferent(desired.hasLogVolume(), retained.hasLogVolume())
        .map(hasLog ->
            hasLog
                ? "with spec.storage.log" + describeLogSize(retained)
                : "without spec.storage.log")
        .ifPresent(needed::add);
    needed.addAll(findNeededIdentity(input, retained));
    return needed;
  }

  /** Returns the phrases for the settings that decide a member's ID, name and directory. */
  private static List<String> findNeededIdentity(PlanInput input, RetainedPvcs retained) {
    var desired = DataLayout.of(input.ensemble());
    List<String> needed = new ArrayList<>();
    findDifferent(desired.firstServerId(), retained.firstServerIds())
        .map(id -> "with spec.firstServerId: " + id)
        .ifPresent(needed::add);
    findDifferent(desired.adopted(), retained.recorded(DataLayout::adopted))
        .map(adopted -> adopted ? "with spec.adopt" : "without spec.adopt")
        .ifPresent(needed::add);
    findDifferent(desired.subPath(), retained.recorded(DataLayout::subPath))
        .map(path ->
            path.isEmpty() ? "without spec.adopt.subPath" : "with spec.adopt.subPath: " + path)
        .ifPresent(needed::add);
    return needed;
  }

  private static String describeLogSize(RetainedPvcs retained) {
    return retained.logSize().map(": {size: %s}"::formatted).orElse("");
  }

  /**
   * The PVCs can disagree, for example if one was not in use while a setting changed. The start
   * script then refuses those that do not fit.
   */
  private static <T> Optional<T> findDifferent(T desired, List<T> written) {
    return written.contains(desired) ? Optional.empty() : written.stream().findFirst();
  }

  /** A resource without a StatefulSet owns no PVC, so its deletion is safe with any retention. */
  private static String describe(PlanInput input, RetainedPvcs retained, List<String> needed) {
    var names = input.names();
    return ("the operator starts no member, because the spec does not fit the data that an earlier"
            + " ensemble has left in %s. To use that data, delete this ZookeeperCluster (%s), which"
            + " keeps the PVCs, and apply it again %s.%s To delete the data permanently and start"
            + " empty, run: %s")
        .formatted(
            String.join(", ", retained.names()),
            ShellLine.format("kubectl delete zkc %s -n %s", names.cluster(), names.namespace()),
            String.join(" and ", needed),
            describeDoubt(input, retained),
            names.deletePvcsCommand());
  }

  /** Without a record, only the presence of log PVCs shows whether the data has a log volume. */
  private static String describeDoubt(PlanInput input, RetainedPvcs retained) {
    boolean desired = input.ensemble().storage().hasLogVolume();
    return retained.recorded(DataLayout::hasLogVolume).isEmpty()
            && findDifferent(desired, retained.hasLogVolume()).isPresent()
        ? " If the log PVCs are lost or were never used, see docs/how-to/delete.md."
        : "";
  }
}
