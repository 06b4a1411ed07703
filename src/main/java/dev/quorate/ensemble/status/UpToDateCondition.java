package dev.quorate.ensemble.status;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Computes the UpToDate condition: whether everything in the spec has been applied, except for the
 * membership. Only existing pods are compared with the spec.
 */
final class UpToDateCondition {
  private static final Set<Reason> FAILED_WRITE_REASONS =
      Set.of(Reason.API_REFUSED, Reason.SITUATION_CHANGED);

  /**
   * Reasons that concern one member's volume, but still mean that the spec is not fully applied.
   */
  private static final Set<Reason> VOLUME_REASONS =
      Set.of(
          Reason.GROWING_VOLUMES,
          Reason.VOLUME_RESIZE_ERROR,
          Reason.VOLUME_CANNOT_GROW,
          Reason.RESTART_WOULD_LOSE_DATA,
          Reason.VOLUME_NEEDS_RESTART,
          Reason.VOLUME_CHANGE_REFUSED,
          Reason.VOLUME_CLASS_DIFFERS,
          Reason.REPLACING_STATEFULSET);

  private static final Set<Reason> IN_PROGRESS_REASONS =
      Set.of(Reason.GROWING_VOLUMES, Reason.REPLACING_STATEFULSET);

  private UpToDateCondition() {}

  static ConditionValue evaluate(ConditionInput input) {
    if (input.ensemble().isEmpty()) {
      return ConditionValue.ofFalse(
          Reason.INVALID_SPEC, "the spec was rejected, so " + input.describeUpkeep());
    }
    if (input.revisions().isEmpty()) {
      var reason = input.planned().orElseThrow().plan().stage().reason();
      return ConditionValue.ofUnknown(
          reason,
          "the operator has not compared the objects and pods with the spec; see the Ready condition");
    }
    var result =
        findVersionMismatch(input)
            .or(() -> findUnappliedChange(input))
            .or(() -> findOutdatedPods(input))
            .or(() -> EncryptedCondition.findSwitchInProgress(input))
            .orElseGet(() -> upToDateResult(input));
    return withPendingVolumeChanges(input, result);
  }

  /** Adds the volume changes that wait for what the ensemble is doing, such as a stop. */
  private static ConditionValue withPendingVolumeChanges(
      ConditionInput input, ConditionValue result) {
    var stage = input.planned().orElseThrow().plan().stage();
    var pending = PendingVolumeChanges.find(input.ensemble().orElseThrow(), input.state());
    if (pending.isEmpty() || stage.isReady() || VOLUME_REASONS.contains(result.reason())) {
      return result;
    }
    String message =
        "the PVCs do not match %s; that change waits for the cause in the Ready condition (%s)"
            .formatted(String.join(" and ", pending), stage.reason().text());
    return result.status() == ConditionValue.ConditionStatus.FALSE
        ? result.withMessage(result.message() + "; " + message)
        : ConditionValue.ofFalse(stage.reason(), message);
  }

  /** Ignores failed writes that name a member, because they concern its pod and not the spec. */
  private static Optional<ConditionValue> findUnappliedChange(ConditionInput input) {
    return input
        .conditionBlockers()
        .filter(UpToDateCondition::blocksSpecChange)
        .findFirst()
        .map(b -> ConditionValue.ofFalse(b.reason(), b.message()))
        .or(() -> findChangeInProgress(input));
  }

  private static boolean blocksSpecChange(Blocker blocker) {
    return VOLUME_REASONS.contains(blocker.reason())
        || (blocker.member().isEmpty() && FAILED_WRITE_REASONS.contains(blocker.reason()));
  }

  private static Optional<ConditionValue> findChangeInProgress(ConditionInput input) {
    var stage = input.planned().orElseThrow().plan().stage();
    return IN_PROGRESS_REASONS.contains(stage.reason())
        ? Optional.of(ConditionValue.ofFalse(stage.reason(), stage.message()))
        : Optional.empty();
  }

  private static Optional<ConditionValue> findOutdatedPods(ConditionInput input) {
    return RolloutProgress.of(input)
        .filter(r -> !r.isComplete())
        .map(r ->
            ConditionValue.ofFalse(r.reason().orElse(Reason.CONFIGURATION_CHANGED), r.describe()));
  }

  private static Optional<ConditionValue> findVersionMismatch(ConditionInput input) {
    var desired = input.ensemble().map(Ensemble::version).orElseThrow();
    List<String> others =
        input.state().members().values().stream()
            .filter(m -> input.isUpToDate(m.id()))
            .filter(m -> runsDifferentVersion(m, desired))
            .map(m -> input.memberName(m.id()) + " runs " + m.serving().orElseThrow().version())
            .toList();
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ConditionValue.ofFalse(
                Reason.VERSION_MISMATCH,
                "spec.version is %s, but %s".formatted(desired, String.join(", ", others))));
  }

  private static boolean runsDifferentVersion(ObservedMember member, ZooKeeperVersion desired) {
    return member
        .serving()
        .map(s -> !ZooKeeperVersion.parse(s.version()).equals(Optional.of(desired)))
        .orElse(false);
  }

  private static ConditionValue upToDateResult(ConditionInput input) {
    return input.state().pods().findAny().isPresent()
        ? ConditionValue.ofTrue(Reason.UP_TO_DATE, "")
        : ConditionValue.ofUnknown(Reason.POD_MISSING, "no member has a pod");
  }
}
